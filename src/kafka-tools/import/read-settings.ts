import { findConfig } from '../../engine/configs/config-tables.ts';
import { isSupportedConfig } from '../../engine/configs/supported-configs.ts';
import { applicationSetting, dottedName } from './application-settings.ts';
import { NOTES } from './config-notes.ts';
import { itemsOf, nodeIdOf, type DeclaredCluster, type SettingOwner } from './declared-cluster.ts';
import { DescriptionError } from './described-cluster.ts';
import { parseTopicName } from './read-topics.ts';
import { interpolate, UNSET, type Variables } from './variables.ts';

const OWNERS = ['producer', 'consumer', 'broker'] as const;

/** A line of a properties file, or a value of a YAML document under its dotted path. The name `---` separates documents. */
export interface Setting {
  readonly name: string;
  readonly value: string;
  readonly line: number;
}

export function isKafkaSetting(name: string): boolean {
  return ownersOf(configOfVariable(name) ?? name).length > 0;
}

/** Returns the config that an image's environment variable sets, such as `node.id` for `KAFKA_CFG_NODE_ID`. */
export function configOfVariable(variable: string): string | undefined {
  return /^KAFKA_(?:CFG_)?(.+)/.exec(variable)?.[1]?.toLowerCase().replaceAll('_', '.');
}

/** Throws if a node's id or roles would stop it from starting. */
export function validateNodeSetting({ name, value, line }: Setting, owner = ''): void {
  if (value.includes(UNSET)) return;
  if (/^(?:node|broker)\.id$/.test(name) && !/^(?:\d{0,10}|-1)$/.test(value.trim()))
    throw new DescriptionError(line, `${name}${owner} must be a whole number`);
  if (name === 'process.roles' && itemsOf(value).some((role) => role !== 'broker' && role !== 'controller'))
    throw new DescriptionError(line, `${name}${owner} must be broker, controller or both`);
}

/** Reads the settings of one file or paste. Returns whether any of them is about Kafka. */
export function readSettings(
  settings: readonly Setting[],
  context: { readonly file: string; readonly variables: Variables },
  declared: DeclaredCluster,
): boolean {
  const active = activeSettings(settings, context.variables, declared);
  const variables = new Map([
    ...context.variables,
    ...active.map(({ name, value }) => [name, interpolate(value, context.variables, 'spring')] as const),
  ]);
  const resolved = active.map((one) => ({
    ...one,
    value: interpolate(one.value, variables, one.name.startsWith('KAFKA_') ? 'compose' : 'spring'),
  }));
  const set = (owner: SettingOwner, name: string, value: string): void => {
    if ((declared.settings[owner][name] ?? value) !== value && isSupportedConfig(owner, name))
      declared.notes.push(NOTES.overridden(owner, name));
    declared.settings[owner][name] = value;
  };
  const prefixed = resolved.flatMap(({ name, value, line }) => {
    const setting = isKafkaSetting(name) ? null : applicationSetting(name, value);
    return setting === null ? [] : [{ ...setting, line, property: name }];
  });
  for (const { owners, name, value, line } of prefixed.toSorted((a, b) => a.precedence - b.precedence))
    if (name === 'template.default.topic' && value !== '' && !value.includes(UNSET))
      declared.topics.push({ topic: parseTopicName(value, line), configs: {} });
    else for (const owner of owners) set(owner, name, value);
  // Spring's listener container commits by itself unless the application asks for automatic commits.
  if (
    prefixed.some(({ property }) => /^spring.kafka.consumer/i.test(property)) &&
    !('enable.auto.commit' in declared.settings.consumer)
  ) {
    set('consumer', 'enable.auto.commit', 'false');
    declared.notes.push(NOTES.springCommits());
  }
  const taken = new Set(prefixed.map(({ property }) => property));
  const plain = withOwners(
    resolved
      .filter(({ name }) => !taken.has(name))
      .map((one) => ({ ...one, name: configOfVariable(one.name) ?? one.name })),
    context.file,
  );
  for (const { owner, name, value } of plain) if (owner !== 'broker') set(owner, name, value);
  for (const configs of serverFiles(plain.filter(({ owner }) => owner === 'broker')))
    if (
      ['node.id', 'broker.id', 'process.roles', 'zookeeper.connect', 'controller.quorum.voters'].some(
        (name) => name in configs,
      )
    )
      declared.nodes.push({ id: nodeIdOf(configs), isListed: false, configs });
    else for (const [name, value] of Object.entries(configs)) set('broker', name, value);
  return prefixed.length + plain.length > 0;
}

function ownersOf(name: string): readonly SettingOwner[] {
  return OWNERS.filter((owner) => (findConfig(owner, name, '4.4') ?? findConfig(owner, name, '3.9')) !== undefined);
}

/** Leaves out the documents of inactive Spring profiles. A text that is only one profile's document counts as active. */
function activeSettings(
  settings: readonly Setting[],
  variables: Variables,
  { notes }: DeclaredCluster,
): readonly Setting[] {
  const starts = [-1, ...settings.flatMap(({ name }, i) => (name === '---' ? [i] : []))];
  const documents = starts
    .map((start, i) => settings.slice(start + 1, starts[i + 1]))
    .filter(({ length }) => length > 0);
  const chosen =
    variables.get('SPRING_PROFILES_ACTIVE') ??
    settings.findLast(({ name }) => name === 'spring.profiles.active')?.value;
  const active = itemsOf(interpolate(chosen ?? 'default', variables, 'spring'));
  return documents.flatMap((document) => {
    const profiles = document.find(({ name }) =>
      /^spring\.(?:profiles|config\.activate\.on\.profile)$/.test(dottedName(name)),
    )?.value;
    if (
      profiles === undefined ||
      documents.length === 1 ||
      itemsOf(profiles.replaceAll('|', ',')).some((one) =>
        one.startsWith('!') ? !active.includes(one.slice(1)) : active.includes(one),
      )
    )
      return document;
    notes.push(NOTES.profile(profiles));
    return [];
  });
}

/** Finds the program of each setting. A name that several programs have goes with the nearest name that only one has. */
function withOwners(
  settings: readonly Setting[],
  file: string,
): readonly (Setting & { readonly owner: SettingOwner })[] {
  const NEIGHBOURS = 100;
  const all = settings.map((one) => ({ ...one, owners: ownersOf(one.name) }));
  if (all.every(({ owners }) => owners.length === 0)) return [];
  const named = OWNERS.filter((owner) => file.toLowerCase().replace('server', 'broker').includes(owner));
  return all.map(({ owners, ...setting }, i) => {
    const nearest = all
      .slice(Math.max(0, i - NEIGHBOURS), i + NEIGHBOURS)
      .filter((other) => other.owners.length === 1)
      .sort((a, b) => Math.abs(a.line - setting.line) - Math.abs(b.line - setting.line))
      .map((other) => other.owners[0]);
    const owner = [...nearest, ...named, ...OWNERS].find(
      (one) => owners.length === 0 || owners.some((own) => own === one),
    );
    return { ...setting, owner: owner ?? 'producer' };
  });
}

/** Splits the pasted properties of several nodes wherever a name repeats after a node's id. */
function serverFiles(settings: readonly Setting[]): readonly Record<string, string>[] {
  const lastId = settings.findLastIndex(({ name }) => name === 'node.id' || name === 'broker.id');
  let configs: Record<string, string> = {};
  const files = [configs];
  for (const [i, setting] of settings.entries()) {
    validateNodeSetting(setting);
    if (i <= lastId && Object.hasOwn(configs, setting.name) && nodeIdOf(configs) !== null) files.push((configs = {}));
    configs[setting.name] = setting.value;
  }
  return files;
}
