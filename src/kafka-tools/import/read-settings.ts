import { findConfig } from '../../engine/configs/config-tables.ts';
import { isSupportedConfig } from '../../engine/configs/supported-configs.ts';
import { CLIENT_ROLES } from './application-settings.ts';
import { NOTES } from './config-notes.ts';
import { itemsOf, nodeIdOf, type DeclaredCluster, type SettingOwner } from './declared-cluster.ts';
import { DescriptionError } from './described-cluster.ts';
import { baseName } from './given-files.ts';
import { interpolate, UNSET, type Variables } from './variables.ts';
import type { ConfigTexts } from '../../engine/configs/config-def.ts';

const OWNERS = ['producer', 'consumer', 'broker'] as const;
/** Properties with one of these configs describe a node, and others a fragment for all nodes. */
const NODE_CONFIGS = ['node.id', 'broker.id', 'process.roles', 'zookeeper.connect', 'controller.quorum.voters'];
/** A node's properties with one of these configs are its whole file, and others an excerpt. */
const WHOLE_FILE_CONFIGS = ['process.roles', 'zookeeper.connect', 'listeners'];

/** A line of a properties file, or a value of a YAML document under its dotted path. The name `---` separates documents. */
export interface Setting {
  readonly name: string;
  readonly value: string;
  readonly line: number;
  /** Whether a comment or quotes were removed from the value. Java's parser of properties files would keep them. */
  readonly isDecorated?: true;
}

/** Returns the names whose last setting has a comment or quotes. */
export function decoratedNames(settings: readonly Setting[]): readonly string[] {
  const last = new Map(settings.map((setting) => [setting.name, setting]));
  return [...last.values()].flatMap(({ name, isDecorated }) => (isDecorated === true ? name : []));
}

export function isKafkaSetting(name: string): boolean {
  return ownersOf(configOfVariable(name) ?? name).length > 0;
}

/** Returns the config that an image's environment variable sets, such as `node.id` for `KAFKA_CFG_NODE_ID`. */
function configOfVariable(variable: string): string | undefined {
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

/** Reads the plain properties of servers and clients in one file or paste. Returns whether any is about Kafka. */
export function readSettings(
  settings: readonly Setting[],
  { path, variables }: { readonly path: string; readonly variables: Variables },
  declared: DeclaredCluster,
): boolean {
  const plain = withOwners(
    settings
      .filter(({ name }) => name !== '---')
      .map(({ name, value, line }) => ({
        name: configOfVariable(name) ?? name,
        value: interpolate(value, variables, name.startsWith('KAFKA_') ? 'compose' : 'spring'),
        line,
      })),
    baseName(path).toLowerCase(),
  );
  const collect = (
    owner: SettingOwner,
    entries: readonly Omit<Setting, 'line'>[],
    into: Record<string, string> = {},
  ): ConfigTexts => {
    for (const { name, value } of entries) {
      if ((into[name] ?? value) !== value && isSupportedConfig(owner, name))
        declared.notes.push(NOTES.overridden(owner, name));
      into[name] = value;
    }
    return into;
  };
  const clients = CLIENT_ROLES.filter((role) => plain.some(({ owner }) => owner === role)).map((role) => ({
    role,
    topics: [],
    configs: collect(
      role,
      plain.filter(({ owner, name }) => owner === role || (owner !== 'broker' && ownersOf(name).includes(role))),
    ),
  }));
  const name = baseName(path)
    .replace(/\.\w+$/, '')
    .replace(/^(?:producer|consumer|-)$/, '');
  if (clients.length > 0) declared.applications.push({ name, clients });
  // An image adds to the variables of an env file.
  const hasVariables = settings.some((one) => configOfVariable(one.name) !== undefined);
  for (const configs of serverFiles(plain.filter(({ owner }) => owner === 'broker'))) {
    const id = nodeIdOf(configs);
    const twin = declared.nodes.find(
      (node) => id !== null && node.id === id && node.origin !== undefined && !node.isListed,
    );
    // One file may be given twice.
    if (twin?.origin === path && JSON.stringify(twin.configs) === JSON.stringify(configs)) continue;
    if (twin !== undefined && id !== null) declared.notes.push(NOTES.sameId([twin.origin ?? '', path], id));
    if (NODE_CONFIGS.some((config) => config in configs))
      declared.nodes.push({
        id,
        isListed: false,
        origin: path,
        configs,
        decoratedConfigs: /\.properties$/i.test(path) ? decoratedNames(settings) : [],
        isWholeFile: !hasVariables && WHOLE_FILE_CONFIGS.some((config) => config in configs),
      });
    else
      collect(
        'broker',
        Object.entries(configs).map(([config, value]) => ({ name: config, value })),
        declared.serverConfigs,
      );
  }
  return plain.length > 0;
}

function ownersOf(name: string): readonly SettingOwner[] {
  return OWNERS.filter((owner) => (findConfig(owner, name, '4.4') ?? findConfig(owner, name, '3.9')) !== undefined);
}

/**
 * Finds the program of each setting. A file belongs to the programs that its name or content shows, even if it has
 * configs of others. In a paste, a name that several programs have goes with the nearest name that only one has.
 */
function withOwners(
  settings: readonly Setting[],
  file: string,
): readonly (Setting & { readonly owner: SettingOwner })[] {
  const NEIGHBOURS = 100;
  const all = settings.map((one) => ({ ...one, owners: ownersOf(one.name) }));
  if (all.every(({ owners }) => owners.length === 0)) return [];
  const programs = programsOf(file, all);
  return all.map(({ owners, ...setting }, i) => {
    const nearest = all
      .slice(Math.max(0, i - NEIGHBOURS), i + NEIGHBOURS)
      .filter((other) => other.owners.length === 1)
      .sort((a, b) => Math.abs(a.line - setting.line) - Math.abs(b.line - setting.line))
      .flatMap((other) => other.owners);
    const candidates = [...nearest, ...programs].filter((one) => programs.includes(one));
    return { ...setting, owner: candidates.find((one) => owners.includes(one)) ?? candidates[0] ?? 'producer' };
  });
}

function programsOf(file: string, settings: readonly Setting[]): readonly SettingOwner[] {
  const has = (...names: readonly string[]): boolean => settings.some(({ name }) => names.includes(name));
  if (file === '' || file === '-') return OWNERS;
  const named = CLIENT_ROLES.filter((role) => file.includes(role));
  if (named.length > 0) return named;
  if (has('bootstrap.servers') || file.includes('client')) return has(...NODE_CONFIGS) ? OWNERS : CLIENT_ROLES;
  return /server|broker|controller/.test(file) || (has(...NODE_CONFIGS) && file.endsWith('.properties'))
    ? ['broker']
    : OWNERS;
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
