import type { ConfigError } from '../configs/broker-conflicts.ts';
import { normalizeClientConfigs } from '../configs/client-values.ts';
import type { ConfigTexts } from '../configs/config-def.ts';
import { validateProgramConfigs, type ClientProgramName } from './validate-config.ts';
import type { Release } from '../kernel/release.ts';

/** Returns a client's configs after a change. Null restores the profile's value or Kafka's default. */
export function alteredConfigs(
  configs: ConfigTexts,
  changes: Readonly<Record<string, string | null>>,
  profile: ConfigTexts,
): ConfigTexts {
  const altered: Record<string, string> = { ...configs };
  for (const [name, value] of Object.entries(changes)) {
    const explicit = value ?? profile[name];
    if (explicit === undefined) delete altered[name];
    else altered[name] = explicit;
  }
  return normalizeClientConfigs(altered);
}

/**
 * Returns Kafka's error if a client would not start with these configs, or null. Profile values count as defaults
 * rather than explicit settings.
 */
export function validateAlteredConfigs(
  program: ClientProgramName,
  altered: ConfigTexts,
  profile: ConfigTexts,
  release: Release,
): ConfigError | null {
  const explicit = Object.fromEntries(Object.entries(altered).filter(([name, value]) => profile[name] !== value));
  return validateProgramConfigs(program, explicit, profile, release);
}
