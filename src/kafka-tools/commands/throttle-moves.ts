import type { Command } from '../../engine/world/command.ts';
import type { ReassignmentPlan } from './reassignment-plan.ts';
import { requestAll, type ToolStep } from './tool.ts';
import type { OngoingReassignment } from '../../engine/client/command-result.ts';
import { partitionName } from '../../projection/narration/format.ts';

/** The brokers that have a partition and the brokers that will copy it. */
interface PartitionMove {
  readonly topic: string;
  readonly partition: number;
  readonly sources: readonly number[];
  readonly destinations: readonly number[];
}

export interface Moves {
  readonly plan: ReassignmentPlan;
  readonly current: ReassignmentPlan;
  /** The reassignments in progress, by partition name. */
  readonly underWay: ReadonlyMap<string, OngoingReassignment>;
}

/**
 * Implements `--throttle` (KIP-73) for the plan and for all running reassignments. Source replicas are throttled as
 * leaders, destination replicas as followers, and the rate is set on each of their brokers.
 */
export function* throttleMoves(moves: Moves, bytesPerSecond: bigint): ToolStep<void> {
  const all = partitionMoves(moves);
  const ofTopics = [...new Set(all.map((one) => one.topic))].map((topic): Command => {
    const replicas = (side: 'sources' | 'destinations'): string =>
      all
        .flatMap((one) => (one.topic === topic ? one[side].map((brokerId) => `${one.partition}:${brokerId}`) : []))
        .toSorted((a, b) => (a < b ? -1 : 1))
        .join(',');
    const set = {
      'leader.replication.throttled.replicas': replicas('sources'),
      'follower.replication.throttled.replicas': replicas('destinations'),
    };
    return { type: 'alterConfig', topic, set };
  });
  yield* requestAll(ofTopics);
  const set = {
    'leader.replication.throttled.rate': String(bytesPerSecond),
    'follower.replication.throttled.rate': String(bytesPerSecond),
  };
  const brokers = new Set(all.flatMap(({ sources, destinations }) => [...sources, ...destinations]));
  yield* requestAll([...brokers].sort((a, b) => a - b).map((broker) => ({ type: 'alterConfig', broker, set })));
}

function partitionMoves({ plan, current, underWay }: Moves): readonly PartitionMove[] {
  const all = new Map<string, PartitionMove>();
  for (const [name, { topic, partition, replicas, adding }] of underWay)
    all.set(name, { topic, partition, sources: replicas.filter((id) => !adding.includes(id)), destinations: adding });
  for (const { topic, partition, replicas } of plan) {
    const name = partitionName({ topic, partition });
    const sources = all.get(name)?.sources ?? current.find((row) => partitionName(row) === name)?.replicas ?? [];
    all.set(name, { topic, partition, sources, destinations: replicas.filter((id) => !sources.includes(id)) });
  }
  return [...all.values()];
}
