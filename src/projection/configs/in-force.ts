import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { findConfig } from '../../engine/configs/config-tables.ts';

/** Returns a client's effective config: the configured value, or else Kafka's default. */
export function inForce(kind: 'producer' | 'consumer', given: ConfigTexts, name: string): string {
  return given[name] ?? findConfig(kind, name)?.defaultText ?? '';
}
