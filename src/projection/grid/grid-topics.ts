import { knownIsrOf } from '../diagnosis/known-isr.ts';
import type { BrokerId } from '../../engine/kernel/units.ts';
import { conditionOf } from '../diagnosis/condition.ts';
import { partitionsByKey } from '../lookup.ts';
import { memoize } from '../memoize.ts';
import type { View } from '../view.ts';
import { gridRowOf } from './grid-row.ts';
import type { GridTopic, RowStatus, TopicSummary } from './grid-view.ts';

const WORST_FIRST: readonly RowStatus['kind'][] = [
  'deleting',
  'unavailable',
  'rejectsWrites',
  'writesWait',
  'changingLeader',
  'underReplicated',
  'reassigning',
  'creating',
  'healthy',
];

/** Summarises a topic's rows. */
export function topicSummaryOf(topic: GridTopic, view: View): TopicSummary {
  return summaryOf(topic, conditionOf(view));
}

const summaryOf = memoize(({ keys }: GridTopic, view: View): TopicSummary => {
  const partitions = partitionsByKey(view.partitions);
  const leaderCounts: Record<BrokerId, number> = {};
  const followerCounts: Record<BrokerId, number> = {};
  const outOfSyncCounts: Record<BrokerId, number> = {};
  const statusCounts = new Map<RowStatus['kind'], number>();
  for (const key of keys) {
    const partition = partitions.get(key);
    if (partition === undefined) continue;
    const { cells, status } = gridRowOf(partition, view);
    const isr = knownIsrOf(view, partition);
    statusCounts.set(status.kind, (statusCounts.get(status.kind) ?? 0) + 1);
    for (const { brokerId, state } of cells) {
      if (state === 'leader' || state === 'downLeader') leaderCounts[brokerId] = (leaderCounts[brokerId] ?? 0) + 1;
      else if (isr.includes(brokerId) && state !== 'down')
        followerCounts[brokerId] = (followerCounts[brokerId] ?? 0) + 1;
      const isExpected = partition.replicas.includes(brokerId) && !partition.adding.includes(brokerId);
      if (isExpected && partition.leader !== null && !isr.includes(brokerId))
        outOfSyncCounts[brokerId] = (outOfSyncCounts[brokerId] ?? 0) + 1;
    }
  }
  const status = WORST_FIRST.find((kind) => statusCounts.has(kind)) ?? 'healthy';
  return { status, statusCount: statusCounts.get(status) ?? 0, leaderCounts, followerCounts, outOfSyncCounts };
});

/** Counts the crowns in a broker's column. An elected broker gets its crown when it learns that it is the leader. */
export function leaderCountOf(view: View, topics: readonly GridTopic[], brokerId: BrokerId): number {
  return topics.reduce((sum, topic) => sum + (topicSummaryOf(topic, view).leaderCounts[brokerId] ?? 0), 0);
}

/** Returns the topics with their partitions' keys. The result keeps its identity while only leaders and ISRs change. */
export const gridTopicsOf = memoize(
  (_run: View['run'], topics: readonly string[], partitions: View['partitions']): readonly GridTopic[] => {
    const keys = new Map(topics.map((topic) => [topic, [] as string[]]));
    for (const { topic, key } of partitions) keys.get(topic)?.push(key);
    return topics.map((topic) => ({ topic, keys: keys.get(topic) ?? [] }));
  },
);
