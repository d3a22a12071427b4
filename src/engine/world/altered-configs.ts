import type { ConfigTexts } from '../configs/config-def.ts';
import { configProblem } from './config-problem.ts';

/** What a client goes by after a change: what is null goes back to the profile's value, or to Kafka's default. */
export function alteredConfigs(
  configs: ConfigTexts,
  changes: Readonly<Record<string, string | null>>,
  profile: ConfigTexts,
): Record<string, string> {
  const altered: Record<string, string> = { ...configs };
  for (const [name, value] of Object.entries(changes)) {
    const given = value ?? profile[name];
    if (given === undefined) delete altered[name];
    else altered[name] = given;
  }
  return altered;
}

/** Why a client would not start with such configs, in Kafka's words; null when it would. What the profile says counts as a default, not as asked for. */
export function alteredConfigsProblem(
  program: 'producer' | 'consumer',
  altered: ConfigTexts,
  profile: ConfigTexts,
): string | null {
  const given = Object.fromEntries(Object.entries(altered).filter(([name, value]) => profile[name] !== value));
  return configProblem(program, given, profile)?.reason ?? null;
}
