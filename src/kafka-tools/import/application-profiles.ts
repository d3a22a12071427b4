import { dottedName, lettersOf } from './application-settings.ts';
import { NOTES } from './config-notes.ts';
import { itemsOf } from './declared-cluster.ts';
import { baseName } from './given-files.ts';
import type { AddNote } from './import-notes.ts';
import type { SettingsSource } from './read-applications.ts';
import type { Setting } from './read-settings.ts';
import { interpolate, type Variables } from './variables.ts';

export const APPLICATION_FILE = /^(?:application|bootstrap)(?:-(.+))?\.(?:ya?ml|properties)$/;

/** A part of an application's settings, and the profiles of which one must be active for it to apply. */
interface Layer {
  readonly settings: readonly Setting[];
  readonly conditions: readonly string[];
  readonly rank: number;
}

export function profileOfFile(path: string): string | undefined {
  return APPLICATION_FILE.exec(baseName(path))?.[1];
}

/**
 * Returns the settings that an application ends up with, each once and with its placeholders replaced. As in Spring Boot
 * and Quarkus, an active profile overrides the plain file, .properties overrides YAML, and the environment overrides all.
 */
export function effectiveSettings(
  sources: readonly SettingsSource[],
  outer: Variables,
  note: AddNote,
): readonly Setting[] {
  const layers = sources.flatMap(layersOf).sort((a, b) => a.rank - b.rank);
  const environment = layers.filter(({ rank }) => rank === ENVIRONMENT).flatMap(({ settings }) => settings);
  const variables = new Map([...outer, ...environment.map(({ name, value }) => [name, value] as const)]);
  const active = activeProfiles(layers, variables);
  const holds = (expression: string): boolean =>
    itemsOf(expression.replaceAll('|', ',').replaceAll(/[()]/g, '')).some((term) =>
      term.split('&').every((one) => active.includes(one.replace('!', '').trim()) !== one.includes('!')),
    );
  // Of several active profiles, the last one wins.
  const orderOf = ({ rank, conditions }: Layer): number =>
    rank < PROFILE_FILE || rank === ENVIRONMENT ? rank : rank + (1 + active.indexOf(conditions[0] ?? '')) * 2;
  const merged = new Map<string, Setting>();
  for (const { settings, conditions } of layers.toSorted((a, b) => orderOf(a) - orderOf(b))) {
    const unmet = conditions.find((condition) => !holds(condition));
    if (unmet === undefined) for (const setting of settings) merged.set(lettersOf(setting.name), setting);
    else if (settings.some(({ name }) => /kafka|stream|messaging/i.test(name))) note(NOTES.profile(unmet));
  }
  const all = [...merged.values()];
  const known = new Map([
    ...variables,
    ...all.map(({ name, value }) => [name, interpolate(value, variables, 'spring')] as const),
  ]);
  return all.map((setting) => ({ ...setting, value: interpolate(setting.value, known, 'spring') }));
}

const PROFILE_FILE = 4;
const ENVIRONMENT = 1_000_000;

function layersOf({ path, service, settings }: SettingsSource): readonly Layer[] {
  const profile = profileOfFile(path);
  const fileRank = (profile === undefined ? 0 : PROFILE_FILE) + Number(path.endsWith('.properties'));
  const rank = service === undefined ? fileRank : ENVIRONMENT;
  const starts = [-1, ...settings.flatMap(({ name }, i) => (name === '---' ? [i] : []))];
  return starts
    .flatMap((start, i): Layer[] => {
      const document = settings.slice(start + 1, starts[i + 1]);
      const stated = document.find(({ name }) =>
        /^spring\.(?:profiles|config\.activate\.on\.profile)$/.test(dottedName(name)),
      );
      const conditions = [profile, stated?.value].filter((one) => one !== undefined);
      // Quarkus puts the profile in front of a name, as in `%prod.kafka.acks`.
      const prefixed = document.flatMap((setting) => {
        const [, profiles, name] = /^%([\w,-]+)\.(.+)/.exec(setting.name) ?? [];
        return profiles === undefined || name === undefined
          ? []
          : [
              {
                settings: [{ ...setting, name }],
                conditions: [...conditions, profiles],
                rank: rank + (rank < PROFILE_FILE ? 2 : 0),
              },
            ];
      });
      return [{ settings: document.filter(({ name }) => !name.startsWith('%')), conditions, rank }, ...prefixed];
    })
    .filter((layer) => layer.settings.length > 0);
}

function activeProfiles(layers: readonly Layer[], variables: Variables): readonly string[] {
  const plain = layers.filter(({ conditions }) => conditions.length === 0).flatMap(({ settings }) => settings);
  const stated = (name: string): readonly string[] | undefined => {
    const variable = variables.get(name.toUpperCase().replaceAll('.', '_'));
    const value = variable ?? plain.findLast((one) => lettersOf(one.name) === lettersOf(name))?.value;
    return value === undefined ? undefined : itemsOf(interpolate(value, variables, 'spring'));
  };
  const isQuarkus = layers.some(({ settings }) => settings.some(({ name }) => /^(?:quarkus|mp)[._]/i.test(name)));
  if (isQuarkus) return stated('quarkus.profile') ?? ['prod'];
  // The settings of a single profile, given without any others, are meant to count.
  const only = layers.some(({ conditions, rank }) => conditions.length === 0 && rank !== ENVIRONMENT)
    ? undefined
    : itemsOf(layers[0]?.conditions[0]);
  const chosen = stated('spring.profiles.active') ?? only ?? stated('spring.profiles.default') ?? ['default'];
  return [...(stated('spring.profiles.include') ?? []), ...chosen].flatMap((profile) => [
    profile,
    ...(stated(`spring.profiles.group.${profile}`) ?? []),
  ]);
}
