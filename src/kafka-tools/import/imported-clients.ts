import type { ClusterSpec } from '../../engine/world/scenario.ts';
import { steadyProducer } from '../../scenario/format/building-blocks.ts';
import { type DescribedGroup, usesConsumerProtocol } from './described-cluster.ts';
import type { ImportNote } from './import-notes.ts';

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

/** Creates one producer for each of the first few topics. */
export function producersFor(topics: readonly string[]): ClusterSpec['producers'] {
  return topics
    .slice(0, MAX_PRODUCERS)
    .map((topic, i) => ({ name: `producer-${i + 1}`, config: { ...steadyProducer(2), topic } }));
}

/** Creates a consumer for each member of each group, subscribed to the group's topics. */
export function consumersOf(
  groups: readonly DescribedGroup[],
  note: (one: ImportNote) => void,
): ClusterSpec['consumers'] {
  const taken = new Set(Array.from({ length: MAX_PRODUCERS }, (_, i) => `producer-${i + 1}`));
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
      name: uniqueMachineName(instanceId ?? clientId, taken),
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
