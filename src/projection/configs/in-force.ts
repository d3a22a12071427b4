import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { findConfig } from '../../engine/configs/config-tables.ts';

/** What a client goes by: the text that it was given, else Kafka's default. */
export function inForce(kind: 'producer' | 'consumer', given: ConfigTexts, name: string): string {
  return given[name] ?? findConfig(kind, name)?.defaultText ?? '';
}
