import { requestGroups } from './list-groups.ts';
import { UsageError, type ToolOptions } from './tool-options.ts';
import {
  expectSuccess,
  ToolError,
  type ToolStep,
  type ToolRun,
  type ToolContext,
  expectResult,
  listBrokerIds,
  listTopicNames,
} from './tool.ts';
import { entityWords } from '../../engine/client/admin/config-calls.ts';
import { parseProperties } from './properties.ts';
import { duplicatesOf } from '../../engine/kernel/duplicates.ts';
import type { Release } from '../../engine/kernel/release.ts';
import { unsupportedQuotaMessage } from '../../engine/metadata/client-quotas.ts';
import { alterQuotas, describeQuotas, type ConfigChanges } from './client-quotas.ts';

type Entity = { readonly topic: string } | { readonly group: string } | { readonly broker: number | 'default' };

/** Maps each shorthand option to its entity type. */
const FLAGS = {
  topic: 'topics',
  group: 'groups',
  broker: 'brokers',
  'broker-defaults': 'brokers',
  client: 'clients',
  'client-defaults': 'clients',
  user: 'users',
  'user-defaults': 'users',
  ip: 'ips',
  'ip-defaults': 'ips',
} as const;

/** Implements kafka-configs.sh (ConfigCommand) for topics, groups, brokers and clients. `line` holds the arguments as typed. */
export function* kafkaConfigs(options: ToolOptions, site: ToolContext, line: string): ToolRun {
  const action = options.action(['alter', 'describe'], '--describe, --alter');
  options.forbid('describe', ['add-config', 'delete-config']);
  const lines: string[] = [];
  try {
    if (parseEntityType(options) === 'clients') return yield* runForClients(action, options, site);
    const entity = parseEntity(options);
    if (site.release !== '4.4' && parseEntityType(options) === 'groups')
      throw new ToolError('IllegalArgumentException', 'Groups have their own configs only in KRaft mode (Kafka 4).');
    if (action === 'alter') lines.push(...(yield* alter(entity, options, site)));
    else if (entity !== null && site.release === '4.4' && !options.has('all') && !(yield* exists(entity, site)))
      lines.push(`The ${entityWords(entity).join(" '")}' doesn't exist and doesn't have dynamic config.`);
    else
      for (const each of entity === null ? yield* allEntities(options, site) : [entity])
        yield* describe(each, options, lines);
  } catch (error) {
    if (!(error instanceof ToolError)) throw error;
    if (error.origin === 'tool') lines.push(error.message);
    else
      lines.push(
        `Error while executing config command with args '${options.has('bootstrap-server') ? '' : `--bootstrap-server ${site.bootstrapServer} `}${line}'`,
        `java.util.concurrent.ExecutionException: ${error.text}`,
        `Caused by: ${error.text}`,
      );
  }
  return lines;
}

function* runForClients(action: 'alter' | 'describe', options: ToolOptions, { release = '3.9' }: ToolContext): ToolRun {
  const name = options.one('entity-name') ?? options.one('client');
  // Kafka's tool treats an empty name as the default.
  const isDefault = name === '' || options.has('entity-default') || options.has('client-defaults');
  if (name !== null && name !== '' && isDefault)
    throw new UsageError(
      action === 'alter'
        ? 'Exactly one entity name must be specified for every entity type'
        : 'More entity names specified than entity types',
    );
  const clientId = isDefault ? null : (name ?? undefined);
  if (action === 'describe') return yield* describeQuotas(clientId);
  if (clientId === undefined) throw new UsageError(nameOrDefaultMessage(release));
  return yield* alterQuotas(clientId, parseChanges(options), release);
}

function nameOrDefaultMessage(release: Release | undefined): string {
  return `${release === '4.4' ? 'An' : 'an'} entity-name or default entity must be specified with --alter of users, clients, brokers or ips`;
}

/**
 * Returns the entity selected by the long or shorthand options (`--topic shop`, `--broker 1`, `--broker-defaults`), or
 * null for all entities of that type.
 */
function parseEntity(options: ToolOptions): Entity | null {
  const type = parseEntityType(options);
  const name = options.one('entity-name') ?? options.one('topic') ?? options.one('group') ?? options.one('broker');
  if (type === 'groups') return name === null ? null : { group: name };
  if (type === 'topics') return name === null ? null : { topic: name };
  if (name !== null && !/^\d+$/.test(name))
    throw new ToolError(
      'IllegalArgumentException',
      `The entity name for brokers must be a valid integer broker id, but it is: ${name}`,
    );
  // If both a name and the default are specified, the first one wins (entityNames.head).
  const first = options.names().find((option) => option === 'entity-name' || option === 'entity-default');
  if (first === 'entity-default' || options.has('broker-defaults')) return { broker: 'default' };
  return name === null ? null : { broker: Number(name) };
}

function parseEntityType(options: ToolOptions): 'topics' | 'groups' | 'brokers' | 'clients' {
  const types = [
    ...options.all('entity-type'),
    ...Object.entries(FLAGS).flatMap(([name, type]) => (options.has(name) ? [type] : [])),
  ];
  const [type, another] = types;
  const duplicates = [...duplicatesOf(types)];
  if (duplicates.length > 0) throw new UsageError(`Duplicate entity type(s) specified: ${duplicates.join(',')}`);
  if (type === undefined) throw new UsageError('At least one entity type must be specified');
  const unsupported = types.find((one) => one === 'users' || one === 'ips');
  if (unsupported !== undefined) throw new UsageError(unsupportedQuotaMessage(`the entity type ${unsupported}`));
  if (another !== undefined) throw new UsageError("Only 'users' and 'clients' entity types may be specified together");
  if (type !== 'topics' && type !== 'groups' && type !== 'brokers' && type !== 'clients')
    throw new ToolError(
      'IllegalArgumentException',
      `Highwater supports configs only for topics, groups, brokers and clients, not for ${type}`,
    );
  if (
    ['entity-type', 'entity-name', 'entity-default'].some((name) => options.has(name)) &&
    Object.keys(FLAGS).some((name) => options.has(name))
  )
    throw new UsageError('--entity-{type,name,default} should not be used in conjunction with specific entity flags');
  return type;
}

function* allEntities(options: ToolOptions, site: ToolContext): ToolStep<readonly Entity[]> {
  if (parseEntityType(options) === 'groups')
    return (yield* requestGroups(site)).map(({ groupId }) => ({ group: groupId }));
  if (parseEntityType(options) === 'brokers')
    return [...(yield* listBrokerIds()).map((broker) => ({ broker })), { broker: 'default' }];
  const topics = yield* listTopicNames();
  return topics.map((topic) => ({ topic }));
}

function* exists(entity: Entity, site: ToolContext): ToolStep<boolean> {
  if ('group' in entity)
    return (
      (yield* dynamicConfigs(entity)).size > 0 ||
      (yield* requestGroups(site)).some(({ groupId }) => groupId === entity.group)
    );
  if ('broker' in entity) return entity.broker === 'default' || (yield* listBrokerIds()).includes(entity.broker);
  return (yield* listTopicNames()).includes(entity.topic);
}

function* describe(entity: Entity, options: ToolOptions, lines: string[]): ToolStep<void> {
  const response = yield { type: 'describeConfigs', ...entity, ...(options.has('all') ? { all: true } : {}) };
  // Kafka's tool has already printed the header when the request fails.
  if (!response.ok)
    lines.push(`${options.has('all') ? 'All' : 'Dynamic'} configs for ${entityWords(entity).join(' ')} are:`);
  lines.push(...expectSuccess(response).split('\n'));
}

function* alter(entity: Entity | null, options: ToolOptions, { release }: ToolContext): ToolStep<readonly string[]> {
  if (entity === null)
    throw new UsageError(
      parseEntityType(options) !== 'brokers'
        ? `an entity name must be specified with --alter of ${parseEntityType(options)}`
        : nameOrDefaultMessage(release),
    );
  const { set, remove } = parseChanges(options);
  // Kafka 4's tool sends the changes without reading the present configs (KIP-1011).
  if (release === '4.4') return [expectSuccess(yield { type: 'alterConfig', ...entity, set, remove })];
  const present = yield* dynamicConfigs(entity);
  const invalid = remove.filter((name) => !present.has(name));
  if (invalid.length > 0)
    throw new ToolError('InvalidConfigurationException', `Invalid config(s): ${invalid.join(',')}`);
  // The tool resends all of a broker's configs, but cannot read the values of sensitive ones.
  const hidden = [...present].filter(
    ([name, value]) => 'broker' in entity && value === null && set[name] === undefined && !remove.includes(name),
  );
  if (hidden.length > 0) {
    const names = hidden.map(([name]) => name).join(', ');
    throw new ToolError(
      'InvalidConfigurationException',
      `All sensitive broker config entries must be specified for --alter, missing entries: Set(${names})`,
    );
  }
  return [expectSuccess(yield { type: 'alterConfig', ...entity, set, remove })];
}

function parseChanges(options: ToolOptions): ConfigChanges {
  if (!options.has('add-config') && !options.has('add-config-file') && !options.has('delete-config'))
    throw new UsageError(
      'At least one of --add-config, --add-config-file, or --delete-config must be specified with --alter',
    );
  if (options.has('entity-name') && options.has('entity-default'))
    throw new UsageError('An entity name must be specified for every entity type');
  options.forbid('add-config', ['add-config-file']);
  const set = { ...configsToAdd(options.one('add-config')), ...parseProperties(options.one('add-config-file') ?? '') };
  const remove = (options.one('delete-config') ?? '')
    .split(',')
    .map((name) => name.trim())
    .filter((name) => name !== '');
  return { set, remove };
}

/** Parses `a=1,b=[x,y]`. Values that contain commas are enclosed in brackets. */
function configsToAdd(text: string | null): Readonly<Record<string, string>> {
  if (text === null) return {};
  const pairs = text.split(/,(?=[^\]]*(?:\[|$))/).map((pair) => pair.split(/\s*=\s*/));
  if (pairs.some((pair) => pair.length !== 2))
    throw new ToolError(
      'IllegalArgumentException',
      'requirement failed: Invalid entity config: all configs to be added must be in the format "key=val".',
    );
  return Object.fromEntries(pairs.map(([name = '', value = '']) => [name.trim(), value.replace(/[[\]]/g, '').trim()]));
}

function* dynamicConfigs(entity: Entity): ToolStep<ReadonlyMap<string, string | null>> {
  return new Map(Object.entries(expectResult('configs', yield { type: 'describeConfigs', ...entity }).configs));
}
