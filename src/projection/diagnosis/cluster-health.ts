import { type PartitionView, type View, hasQuorum } from '../view.ts';
import { diagnose, isNewPartition, replicationFactorOf, type Diagnosis } from './diagnose.ts';
import { conditionOf } from './condition.ts';
import { knownIsrOf } from './known-isr.ts';
import { memoize } from '../memoize.ts';
import { shownPartitions } from '../lookup.ts';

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

/** Summarises the diagnoses of the partitions that the stage shows. Other partitions count only while they are offline. */
export function clusterHealthOf(view: View, focus: string | null): HealthStatus {
  return healthOf(conditionOf(view), focus);
}

const healthOf = memoize((view: View, focus: string | null): HealthStatus => {
  const rows = shownPartitions(view.partitions, focus)
    .filter(({ leader }) => leader !== null)
    .sort((a, b) => Number(b.key === focus) - Number(a.key === focus))
    .map((committed) => {
      const partition = { ...committed, isr: knownIsrOf(view, committed) };
      const diagnosis = diagnose(committed, view);
      // The leader already waits for a follower that it has asked to add.
      return { partition, diagnosis: diagnosis.kind === 'stalled' ? diagnosis : diagnose(partition, view) };
    })
    // A new partition whose leader is about to learn of it is being created, which is no outage.
    .filter(
      ({ partition, diagnosis }) =>
        !(diagnosis.kind === 'unavailable' && diagnosis.awaits === 'notification' && isNewPartition(view, partition)),
    );
  if (rows.length === 0) return { kind: 'empty' };
  const ofKind = (kind: Diagnosis['kind']): typeof rows => rows.filter(({ diagnosis }) => diagnosis.kind === kind);
  const keysOf = (some: typeof rows): readonly string[] => some.map(({ partition }) => partition.key);

  const isDecidable = hasQuorum(view.quorum);
  const leaderless = keysOf(ofKind('unavailable'));
  if (leaderless.length > 0) return { kind: 'leaderless', keys: leaderless, isDecidable };
  if (!isDecidable) return { kind: 'undecidable' };
  // The stage does not show internal topics, but their outage stops groups or transactions. One is named, because a
  // count would seem to be of the shown partitions.
  const offline = view.partitions.find(({ topic, leader }) => topic.startsWith('__') && leader === -1);
  if (offline !== undefined) return { kind: 'leaderless', keys: [offline.key], isDecidable };
  const blocked = [...ofKind('belowMinIsr'), ...ofKind('stalled')].flatMap(({ partition: { key, isr }, diagnosis }) => {
    if (diagnosis.kind === 'unavailable') return [];
    const status =
      diagnosis.kind === 'stalled'
        ? ({ kind: 'waiting', brokerIds: diagnosis.stalledFollowers } as const)
        : ({ kind: 'belowMinIsr', inSync: isr.length, wanted: diagnosis.minIsr } as const);
    return [{ key, status, signature: JSON.stringify(status) }];
  });
  const [first] = blocked;
  if (first !== undefined)
    return {
      ...first.status,
      keys: blocked.flatMap(({ key, signature }) => (signature === first.signature ? [key] : [])),
    };
  const under = ofKind('underReplicated');
  if (under.length > 0)
    return { kind: 'underReplicated', keys: keysOf(under), ...inSyncOf(under.map(({ partition }) => partition)) };
  return view.lostRecordCount > 0 ? { kind: 'lost', recordCount: view.lostRecordCount } : { kind: 'whole' };
});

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
