import type { View } from '../view.ts';

/** How long the strip names a decision. */
const DECISION_US = 10_000_000;

export interface Decision {
  readonly kind: 'elected' | 'reassigning' | 'reassigned';
  /** The number of partitions. */
  readonly count: number;
}

/** Returns what the controller has lately decided about these topics, or is still carrying out. */
export function latestDecisionOf({ events, nowUs, partitions }: View, topics: readonly string[]): Decision | null {
  const recent = events.slice(events.findLastIndex(({ atUs }) => atUs < nowUs - DECISION_US) + 1);
  const decisions = recent.flatMap(({ event }): Decision['kind'][] => {
    if (event.type === 'ReassignmentCompleted') return topics.includes(event.topic) ? ['reassigned'] : [];
    const isElection = event.type === 'LeaderElected' && event.strategy !== 'newPartition' && event.leader >= 0;
    return isElection && topics.includes(event.topic) ? ['elected'] : [];
  });
  const moving = partitions.filter(
    ({ topic, adding, removing }) => adding.length + removing.length > 0 && topics.includes(topic),
  );
  const kind = decisions.at(-1);
  if (kind !== 'elected' && moving.length > 0) return { kind: 'reassigning', count: moving.length };
  return kind === undefined ? null : { kind, count: decisions.filter((one) => one === kind).length };
}
