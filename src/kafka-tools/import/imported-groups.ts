import { LIMITS } from '../../engine/kernel/limits.ts';
import type { ClusterSpec } from '../../engine/world/scenario.ts';
import { consumerOf } from '../../scenario/format/building-blocks.ts';
import { NOTES } from './config-notes.ts';
import { applicationClients, rackField } from './declared-cluster.ts';
import {
  isInternalTopic,
  usesConsumerProtocol,
  type DescribedCluster,
  type DescribedGroup,
  type TrafficChoice,
} from './described-cluster.ts';
import type { ImportNote } from './import-notes.ts';
import { importedConfigs, isSecret, type ConfigContext } from './imported-configs.ts';
import { UNSET } from './variables.ts';

/** The number of topics that a consumer reads if its settings name none. */
const MAX_ASSUMED_TOPICS = 4;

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

/**
 * Returns the described members with the settings of their group's application, and a consumer for each other
 * application. Config files without any consumer get one if traffic is added.
 */
export function groupsOf(
  cluster: DescribedCluster,
  { addsTraffic }: TrafficChoice,
  context: ConfigContext,
): ClusterSpec['consumers'] {
  const { declared, topics } = cluster;
  const { note } = context;
  const own = topics.map(({ topic }) => topic).filter((name) => !isInternalTopic(name));
  let members = consumersOf(cluster.groups, note);
  const stated = applicationClients(declared, 'consumer');
  const lacksGroup =
    stated.length + members.length + declared.consumers.length === 0 && declared.hasConfigFiles === true && addsTraffic;
  const added: ClusterSpec['consumers'][number][] = [];
  const assumed: typeof stated = [{ role: 'consumer', prefix: 'consumer', topics: [], configs: {} }];
  for (const { prefix, topics: named, configs } of lacksGroup ? assumed : stated) {
    const settings = importedConfigs('consumer', configs, context);
    const id = configs['group.id'] ?? '';
    const group = id === '' || id.includes(UNSET) || isSecret('', id) ? undefined : id.slice(0, LIMITS.nameChars);
    const zone = configs['client.rack']?.includes(UNSET) === true ? {} : rackField(settings['client.rack']);
    const commit =
      settings['enable.auto.commit']?.toLowerCase() === 'false' ? { commit: 'afterProcessing' as const } : {};
    const applies = ({ config }: ClusterSpec['consumers'][number]): boolean =>
      config.group === group || (group === undefined && stated.length === 1);
    if (members.some(applies)) {
      // Described members have their own instance id, protocol and assignor.
      const common = Object.fromEntries(Object.entries(settings).filter(([name]) => !name.startsWith('group.')));
      members = members.map((member) =>
        applies(member)
          ? {
              ...member,
              ...zone,
              config: { ...member.config, ...commit, configs: { ...member.config.configs, ...common } },
            }
          : member,
      );
      continue;
    }
    const [topic, ...moreTopics] =
      named.length === 0 ? own.slice(0, MAX_ASSUMED_TOPICS) : own.filter((one) => named.includes(one));
    if (topic === undefined) continue;
    const assumedCount = added.filter(({ config }) => config.group?.startsWith(ASSUMED_GROUP)).length;
    const name = group ?? (assumedCount === 0 ? ASSUMED_GROUP : `${ASSUMED_GROUP}-${assumedCount + 1}`);
    if (named.length === 0 || group === undefined) note(NOTES.consumerAssumed(name));
    const base = consumerOf(topic);
    added.push({
      name: `${prefix}-${added.filter((one) => one.name.startsWith(prefix)).length + 1}`,
      ...zone,
      config: {
        ...base,
        ...(moreTopics.length === 0 ? {} : { moreTopics }),
        group: name,
        ...commit,
        configs: { ...base.configs, ...settings },
      },
    });
  }
  return [...members, ...added];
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
