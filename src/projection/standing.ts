import { minIsrOf } from './min-isr.ts';
import type { BrokerOutline, PartitionView, ProcessView, View } from './view.ts';

/** How the cluster stands, by the worst that is so now. `keys`: of the partitions that it concerns; the one in focus comes first. */
export type Standing =
  /** Nobody who could answer leads them. `isDecidable`: ZooKeeper has its majority, so a leader can be chosen. */
  | { readonly kind: 'leaderless'; readonly keys: readonly string[]; readonly isDecidable: boolean }
  | { readonly kind: 'undecidable' }
  /** Fewer in sync than `min.insync.replicas`. Those that lack as many as the first. */
  | { readonly kind: 'belowMinIsr'; readonly keys: readonly string[]; readonly inSync: number; readonly wanted: number }
  /** The ISR has followers that cannot fetch, as they do not work or are cut off from the leader. Those that wait for the same as the first. */
  | { readonly kind: 'waiting'; readonly keys: readonly string[]; readonly brokerIds: readonly number[] }
  /** In sync and wanted: copies of each partition, or of all together where they differ. */
  | {
      readonly kind: 'underReplicated';
      readonly keys: readonly string[];
      readonly inSync: number;
      readonly wanted: number;
    }
  /** Whole again, but not with all that was promised. */
  | { readonly kind: 'lost'; readonly recordCount: number }
  | { readonly kind: 'whole' }
  /** There is no partition yet. */
  | { readonly kind: 'empty' };

/** It leads and follows. One that was told to stop still does, until it has handed over what it leads. */
export function isAtWork(process: ProcessView): boolean {
  return process === 'running' || process === 'stopping';
}

interface Cluster extends Pick<
  View,
  'partitions' | 'topics' | 'configs' | 'run' | 'ensemble' | 'links' | 'lostRecordCount'
> {
  readonly brokers: readonly BrokerOutline[];
}

export function standingOf(cluster: Cluster, focus: string | null): Standing {
  const { partitions, brokers, run, ensemble, lostRecordCount } = cluster;
  const known = partitions.filter(({ leader }) => leader !== null);
  if (known.length === 0) return { kind: 'empty' };
  const serving = new Set(brokers.filter(({ process }) => isAtWork(process)).map(({ brokerId }) => brokerId));
  const isDecidable = ensemble.inQuorumCount > ensemble.servers.length / 2;
  const thoseThat = (holds: (partition: PartitionView) => boolean): readonly PartitionView[] =>
    known.filter(holds).toSorted((a, b) => Number(b.key === focus) - Number(a.key === focus));
  const keysOf = (rows: readonly PartitionView[]): readonly string[] => rows.map(({ key }) => key);

  const leaderless = thoseThat(({ leader }) => leader === null || !serving.has(leader));
  if (leaderless.length > 0) return { kind: 'leaderless', keys: keysOf(leaderless), isDecidable };
  if (!isDecidable) return { kind: 'undecidable' };
  // Since 3.7 no more are needed than there are replicas (Partition.effectiveMinIsr).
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
  const awaitedBy = awaitedIn(cluster, serving);
  const waiting = thoseThat((row) => awaitedBy(row).length > 0);
  if (waiting[0] !== undefined) {
    const brokerIds = awaitedBy(waiting[0]);
    return {
      kind: 'waiting',
      keys: keysOf(waiting.filter((row) => awaitedBy(row).join() === brokerIds.join())),
      brokerIds,
    };
  }
  const under = thoseThat((row) => row.isr.length < copiesOf(row));
  if (under.length > 0) return { kind: 'underReplicated', keys: keysOf(under), ...inSyncOf(under) };
  return lostRecordCount > 0 ? { kind: 'lost', recordCount: lostRecordCount } : { kind: 'whole' };
}

/** Tells who of a partition's ISR cannot fetch from its leader. A fetch needs both directions of the cable. */
function awaitedIn(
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

function copiesOf({ replicas, adding }: PartitionView): number {
  return replicas.length - adding.length;
}

function inSyncOf(partitions: readonly PartitionView[]): { readonly inSync: number; readonly wanted: number } {
  const rows = partitions.map((row) => ({ inSync: row.isr.length, wanted: copiesOf(row) }));
  const [first] = rows;
  if (first !== undefined && rows.every((row) => row.inSync === first.inSync && row.wanted === first.wanted))
    return first;
  return {
    inSync: rows.reduce((sum, row) => sum + row.inSync, 0),
    wanted: rows.reduce((sum, row) => sum + row.wanted, 0),
  };
}
