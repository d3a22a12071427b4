import { minIsrOf } from './min-isr.ts';
import { type BrokerOutline, type PartitionView, type ProcessView, type View, hasQuorum } from './view.ts';

/**
 * The most severe current condition of the cluster. `keys` lists the affected partitions, with the focused one first.
 */
export type HealthStatus =
  /**
   * The partitions have no working leader. `isDecidable` is true if the control plane has a quorum, so that one can be elected.
   */
  | { readonly kind: 'leaderless'; readonly keys: readonly string[]; readonly isDecidable: boolean }
  | { readonly kind: 'undecidable' }
  /** The ISR is smaller than `min.insync.replicas`. Lists only the partitions with the same counts as the first. */
  | { readonly kind: 'belowMinIsr'; readonly keys: readonly string[]; readonly inSync: number; readonly wanted: number }
  /**
   * Commits are stalled by ISR members that are down or cut off from the leader. Lists only the partitions that wait
   * for the same brokers as the first.
   */
  | { readonly kind: 'waiting'; readonly keys: readonly string[]; readonly brokerIds: readonly number[] }
  /** `inSync` and `wanted` are replica counts per partition, or totals if the partitions differ. */
  | {
      readonly kind: 'underReplicated';
      readonly keys: readonly string[];
      readonly inSync: number;
      readonly wanted: number;
    }
  /** All replicas are in sync, but acknowledged records were lost. */
  | { readonly kind: 'lost'; readonly recordCount: number }
  | { readonly kind: 'whole' }
  /** There are no partitions yet. */
  | { readonly kind: 'empty' };

/**
 * Returns whether a broker process is serving. It keeps serving during a graceful shutdown, until its leadership has
 * moved.
 */
export function isServing(process: ProcessView): boolean {
  return process === 'running' || process === 'stopping';
}

interface Cluster extends Pick<
  View,
  'partitions' | 'topics' | 'configs' | 'run' | 'quorum' | 'links' | 'lostRecordCount'
> {
  readonly brokers: readonly BrokerOutline[];
}

export function clusterHealthOf(cluster: Cluster, focus: string | null): HealthStatus {
  const { partitions, brokers, run, quorum, lostRecordCount } = cluster;
  const known = partitions.filter(({ leader }) => leader !== null);
  if (known.length === 0) return { kind: 'empty' };
  const serving = new Set(brokers.filter(({ process }) => isServing(process)).map(({ brokerId }) => brokerId));
  const isDecidable = hasQuorum(quorum);
  const thoseThat = (holds: (partition: PartitionView) => boolean): readonly PartitionView[] =>
    known.filter(holds).toSorted((a, b) => Number(b.key === focus) - Number(a.key === focus));
  const keysOf = (rows: readonly PartitionView[]): readonly string[] => rows.map(({ key }) => key);

  const leaderless = thoseThat(({ leader }) => leader === null || !serving.has(leader));
  if (leaderless.length > 0) return { kind: 'leaderless', keys: keysOf(leaderless), isDecidable };
  if (!isDecidable) return { kind: 'undecidable' };
  // Since Kafka 3.7, the minimum is capped at the number of replicas (Partition.effectiveMinIsr).
  const mostOf = ({ replicas }: PartitionView): number =>
    run.features.holdsBelowMinIsr === false ? Infinity : replicas.length;
  const neededBy = (row: PartitionView): number => Math.min(minIsrOf(cluster, row), mostOf(row));
  const below = thoseThat((row) => row.isr.length < mostOf(row) && row.isr.length < neededBy(row));
  const [first] = below;
  if (first !== undefined) {
    const [inSync, wanted] = [first.isr.length, neededBy(first)];
    return {
      kind: 'belowMinIsr',
      keys: keysOf(below.filter((row) => row.isr.length === inSync && neededBy(row) === wanted)),
      inSync,
      wanted,
    };
  }
  const awaitedBy = unreachableIsrMembers(cluster, serving);
  const waiting = thoseThat((row) => awaitedBy(row).length > 0);
  if (waiting[0] !== undefined) {
    const brokerIds = awaitedBy(waiting[0]);
    return {
      kind: 'waiting',
      keys: keysOf(waiting.filter((row) => awaitedBy(row).join() === brokerIds.join())),
      brokerIds,
    };
  }
  const under = thoseThat((row) => row.isr.length < replicationFactorOf(row));
  if (under.length > 0) return { kind: 'underReplicated', keys: keysOf(under), ...inSyncOf(under) };
  return lostRecordCount > 0 ? { kind: 'lost', recordCount: lostRecordCount } : { kind: 'whole' };
}

/**
 * Returns a function that lists the ISR members of a partition that cannot fetch from the leader. A link cut in either
 * direction blocks a fetch.
 */
function unreachableIsrMembers(
  { brokers, links }: Cluster,
  serving: ReadonlySet<number>,
): (row: PartitionView) => readonly number[] {
  const ids = new Map(brokers.map(({ host, brokerId }) => [host, brokerId]));
  const cuts = new Set(
    links.flatMap(({ a, b, cut }) =>
      cut === 'no' ? [] : [`${ids.get(a)} ${ids.get(b)}`, `${ids.get(b)} ${ids.get(a)}`],
    ),
  );
  return ({ leader, isr }) =>
    isr.filter((id) => !serving.has(id) || (cuts.size > 0 && cuts.has(`${leader} ${id}`))).sort((a, b) => a - b);
}

function replicationFactorOf({ replicas, adding }: PartitionView): number {
  return replicas.length - adding.length;
}

function inSyncOf(partitions: readonly PartitionView[]): { readonly inSync: number; readonly wanted: number } {
  const rows = partitions.map((row) => ({ inSync: row.isr.length, wanted: replicationFactorOf(row) }));
  const [first] = rows;
  if (first !== undefined && rows.every((row) => row.inSync === first.inSync && row.wanted === first.wanted))
    return first;
  return {
    inSync: rows.reduce((sum, row) => sum + row.inSync, 0),
    wanted: rows.reduce((sum, row) => sum + row.wanted, 0),
  };
}
