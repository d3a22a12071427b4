import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { findConfig } from '../../engine/configs/config-tables.ts';
import type { Release } from '../../engine/kernel/release.ts';

/** Returns a client's effective config: the configured value, or else Kafka's default. */
export function effectiveClientConfig(
  kind: 'producer' | 'consumer',
  configured: ConfigTexts,
  name: string,
  release: Release,
): string {
  return configured[name] ?? findConfig(kind, name, release)?.defaultText ?? '';
}
