import type { ClusterSpec } from '../../engine/world/scenario.ts';
import { consumerOf, steadyProducer } from '../../scenario/format/building-blocks.ts';
import {
  type DescribedCluster,
  isInternalTopic,
  type DescribedGroup,
  usesConsumerProtocol,
} from './described-cluster.ts';
import type { ImportNote } from './import-notes.ts';
import { LIMITS } from '../../engine/kernel/limits.ts';
import { MAX_MACHINES } from '../../scenario/format/parse-scenario.ts';
import { NOTES } from './config-notes.ts';
import { rackField } from './declared-cluster.ts';
import { importedConfigs, isSecret, type ConfigContext } from './imported-configs.ts';
import { sample } from './representative-part.ts';
import { UNSET } from './variables.ts';

export const MAX_PRODUCERS = 4;

/** Assignor classes, keyed by the names that `--state` prints. */
const ASSIGNORS = new Map(
  Object.entries({
    range: 'org.apache.kafka.clients.consumer.RangeAssignor',
    roundrobin: 'org.apache.kafka.clients.consumer.RoundRobinAssignor',
    sticky: 'org.apache.kafka.clients.consumer.StickyAssignor',
    'cooperative-sticky': 'org.apache.kafka.clients.consumer.CooperativeStickyAssignor',
  }),
);
/** The coordinator's assignors, for the consumer protocol. */
const REMOTE_ASSIGNORS = ['uniform', 'range'];

/** The name of the group that a cluster without any gets. */
const ASSUMED_GROUP = 'app';
const RECORDS_PER_TRANSACTION = 4;

type Clients = Pick<ClusterSpec, 'producers' | 'consumers'>;

/** Returns the declared and described clients with the stated settings, and adds producers for the `written` topics. */
export function clientsFor(
  cluster: DescribedCluster,
  written: readonly string[],
  context: ConfigContext,
): Clients & { readonly statesAcks: boolean } {
  const { declared } = cluster;
  const { note } = context;
  const added = written
    .slice(0, MAX_PRODUCERS)
    .map((topic, i) => ({ name: `producer-${i + 1}`, config: { ...steadyProducer(2), topic, configs: {} } }));
  const taken = new Set<string>();
  let statesAcks = added.length + declared.producers.length > 0;
  const producers = [...added, ...declared.producers].map((client, i) => {
    const configs = {
      ...importedConfigs('producer', { ...declared.settings.producer, ...client.config.configs }, context),
    };
    statesAcks &&= 'acks' in configs;
    if (i < added.length) configs['acks'] ??= 'all';
    const id = configs['transactional.id'];
    // Producers that share a transactional id would fence each other.
    if (i > 0 && id !== undefined && id === declared.settings.producer['transactional.id'])
      configs['transactional.id'] = `${id}${i}`;
    const transaction = id === undefined ? {} : { transaction: { recordCount: RECORDS_PER_TRANSACTION } };
    return {
      ...client,
      name: uniqueMachineName(client.name, taken),
      config: { ...client.config, configs, ...transaction },
    };
  });
  const consumers = [
    ...withSettings(cluster, consumersOf(cluster.groups, note), context),
    ...declared.consumers.map((client) => ({
      ...client,
      config: {
        ...client.config,
        configs: importedConfigs('consumer', { ...declared.settings.consumer, ...client.config.configs }, context),
      },
    })),
  ];
  const writers = sample(producers, MAX_MACHINES, ({ config }) => config.topic);
  const readers = sample(consumers, MAX_MACHINES, ({ config }) => config.group);
  for (const [kind, { dropped }] of [
    ['producer', writers],
    ['consumer', readers],
  ] as const)
    if (dropped.length > 0)
      note(
        NOTES.limit(
          kind,
          MAX_MACHINES,
          dropped.map(({ name }) => name),
        ),
      );
  return {
    statesAcks,
    producers: writers.kept,
    consumers: readers.kept.map((client) => ({ ...client, name: uniqueMachineName(client.name, taken) })),
  };
}

/** Applies the consumer settings to the members of their group, and adds a member if config files leave it without any. */
function withSettings(
  { declared, topics }: DescribedCluster,
  members: Clients['consumers'],
  context: ConfigContext,
): Clients['consumers'] {
  const settings = importedConfigs('consumer', declared.settings.consumer, context);
  const id = declared.settings.consumer['group.id'] ?? '';
  if (id.includes(UNSET)) context.note(NOTES.unset('group.id'));
  const group = id === '' || id.includes(UNSET) || isSecret('', id) ? undefined : id.slice(0, LIMITS.nameChars);
  const applies = ({ config }: Clients['consumers'][number]): boolean => group === undefined || config.group === group;
  const [topic, ...moreTopics] = topics
    .map((one) => one.topic)
    .filter((name) => !isInternalTopic(name))
    .slice(0, MAX_PRODUCERS);
  const isWanted =
    group !== undefined ||
    Object.keys(settings).length > 0 ||
    (declared.hasConfigFiles === true && declared.isExport !== true);
  const all = [...members];
  if (topic !== undefined && isWanted && ![...members, ...declared.consumers].some(applies)) {
    context.note(NOTES.consumerAssumed(group ?? ASSUMED_GROUP));
    all.push({
      name: 'consumer-1',
      config: {
        ...consumerOf(topic),
        ...(moreTopics.length === 0 ? {} : { moreTopics }),
        group: group ?? ASSUMED_GROUP,
      },
    });
  }
  // Described members have their own instance id, protocol and assignor.
  const common = Object.fromEntries(Object.entries(settings).filter(([name]) => !name.startsWith('group.')));
  const commit =
    settings['enable.auto.commit']?.toLowerCase() === 'false' ? { commit: 'afterProcessing' as const } : {};
  return all.map((client, i) =>
    applies(client)
      ? {
          ...client,
          ...rackField(settings['client.rack']),
          config: {
            ...client.config,
            ...commit,
            configs: { ...client.config.configs, ...(i < members.length ? common : settings) },
          },
        }
      : client,
  );
}

/** Creates a consumer for each member of each group, subscribed to the group's topics. */
function consumersOf(groups: readonly DescribedGroup[], note: (one: ImportNote) => void): ClusterSpec['consumers'] {
  return groups.flatMap((described) => {
    const { group, isNamed, isActive, members, topics } = described;
    const [first, ...more] = topics.map(({ topic }) => topic);
    if (members.length === 0 || first === undefined) {
      note({
        type: members.length > 0 ? 'groupWithoutTopics' : isActive ? 'membersNotNamed' : 'groupWithoutMembers',
        group,
      });
      return [];
    }
    if (!isNamed) note({ type: 'groupNotNamed', group });
    const assignment = assignmentConfigs(described, note);
    return members.map(({ clientId, instanceId }) => ({
      name: instanceId ?? clientId,
      config: {
        configs: {
          'auto.offset.reset': 'earliest',
          ...assignment,
          ...(instanceId === null ? {} : { 'group.instance.id': instanceId }),
        },
        topic: first,
        ...(more.length === 0 ? {} : { moreTopics: more }),
        group,
      },
    }));
  });
}

/** Returns the configs that select a group's protocol and assignor. */
function assignmentConfigs(
  described: DescribedGroup,
  note: (one: ImportNote) => void,
): Readonly<Record<string, string>> {
  const { group, assignor } = described;
  const isRemote = usesConsumerProtocol(described);
  const value = isRemote ? REMOTE_ASSIGNORS.find((name) => name === assignor) : ASSIGNORS.get(assignor ?? '');
  if (assignor !== null && value === undefined) note({ type: 'assignorUnknown', group, assignor });
  return {
    ...(isRemote ? { 'group.protocol': 'consumer' } : {}),
    ...(value === undefined ? {} : { [isRemote ? 'group.remote.assignor' : 'partition.assignment.strategy']: value }),
  };
}

/**
 * Returns a unique machine name that does not clash with a server's. Members of one application often share a client
 * id.
 */
function uniqueMachineName(wanted: string, taken: Set<string>): string {
  const plain = wanted.replace(/[^\w.-]/g, '-').slice(0, 50);
  const base = plain === '' || plain === 'admin' || /^(b|c|zk)\d+$/.test(plain) ? `consumer-${plain}` : plain;
  let name = base;
  for (let n = 2; taken.has(name); n++) name = `${base}-${n}`;
  taken.add(name);
  return name;
}
