import type { ClusterSpec } from '../../engine/world/scenario.ts';
import { steadyProducer } from '../../scenario/format/building-blocks.ts';
import type { DescribedGroup } from './described-cluster.ts';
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
  return groups.flatMap(({ group, isNamed, assignor, isActive, members, topics }) => {
    const [first, ...more] = topics.map(({ topic }) => topic);
    if (members.length === 0 || first === undefined) {
      note({
        type: members.length > 0 ? 'groupWithoutTopics' : isActive ? 'membersNotNamed' : 'groupWithoutMembers',
        group,
      });
      return [];
    }
    if (!isNamed) note({ type: 'groupNotNamed', group });
    const strategy = assignor === null ? undefined : ASSIGNORS.get(assignor);
    if (assignor !== null && strategy === undefined) note({ type: 'assignorUnknown', group, assignor });
    return members.map(({ clientId, instanceId }) => ({
      name: uniqueMachineName(instanceId ?? clientId, taken),
      config: {
        configs: {
          'auto.offset.reset': 'earliest',
          ...(strategy === undefined ? {} : { 'partition.assignment.strategy': strategy }),
          ...(instanceId === null ? {} : { 'group.instance.id': instanceId }),
        },
        topic: first,
        ...(more.length === 0 ? {} : { moreTopics: more }),
        group,
      },
    }));
  });
}

/**
 * Returns a unique machine name that does not clash with a server's. Members of one application often share a client
 * id.
 */
function uniqueMachineName(wanted: string, taken: Set<string>): string {
  const plain = wanted.replace(/[^\w.-]/g, '-').slice(0, 50);
  const base = plain === '' || plain === 'admin' || /^(b|zk)\d+$/.test(plain) ? `consumer-${plain}` : plain;
  let name = base;
  for (let n = 2; taken.has(name); n++) name = `${base}-${n}`;
  taken.add(name);
  return name;
}
