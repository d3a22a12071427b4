import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { findConfig } from '../../engine/configs/config-tables.ts';

/** Returns a client's effective config: the configured value, or else Kafka's default. */
export function effectiveClientConfig(kind: 'producer' | 'consumer', configured: ConfigTexts, name: string): string {
  return configured[name] ?? findConfig(kind, name)?.defaultText ?? '';
}
