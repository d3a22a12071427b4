import type { ConfigError } from '../configs/broker-conflicts.ts';
import type { ConfigTexts } from '../configs/config-def.ts';
import { validateProgramConfigs } from './validate-config.ts';
import type { Release } from '../kernel/release.ts';

/** Returns a client's configs after a change. Null restores the profile's value or Kafka's default. */
export function alteredConfigs(
  configs: ConfigTexts,
  changes: Readonly<Record<string, string | null>>,
  profile: ConfigTexts,
): Record<string, string> {
  const altered: Record<string, string> = { ...configs };
  for (const [name, value] of Object.entries(changes)) {
    const explicit = value ?? profile[name];
    if (explicit === undefined) delete altered[name];
    else altered[name] = explicit;
  }
  return altered;
}

/**
 * Returns Kafka's error if a client would not start with these configs, or null. Profile values count as defaults
 * rather than explicit settings.
 */
export function validateAlteredConfigs(
  program: 'producer' | 'consumer',
  altered: ConfigTexts,
  profile: ConfigTexts,
  release: Release,
): ConfigError | null {
  return validateProgramConfigs(program, statedConfigs(altered, profile), profile, release);
}

/** Returns the configs of a client that do not come from the timing profile. */
export function statedConfigs(configs: ConfigTexts, profile: ConfigTexts): ConfigTexts {
  return Object.fromEntries(Object.entries(configs).filter(([name, value]) => profile[name] !== value));
}
