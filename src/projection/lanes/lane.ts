import type { BrokerId, Offset } from '../../engine/kernel/units.ts';
import { committedOffsetOf, highWatermarkOf } from '../committed.ts';
import { diagnosisOf } from '../diagnosis/diagnose.ts';
import { NEWEST_RECORDS, type LaneWatch } from '../focus/lanes-view.ts';
import { isDown, type ReplicaRow } from '../leading-replica.ts';
import { replicaOn } from '../lookup.ts';
import type { OffsetRange, PartitionView, View } from '../view.ts';
import type { Reader } from './readers.ts';
import { shareLagOf, type SharePartitionView } from '../share-groups-view.ts';

/** One partition as its leader stores it, with the progress of the readers that are shown. */
export interface Lane extends Pick<PartitionView, 'key' | 'topic' | 'partition' | 'isr' | 'replicas'> {
  readonly leader: BrokerId | null;
  /** An `elected` leader is running, and has not learned of its election yet. */
  readonly problem: 'creating' | 'noLeader' | 'elected' | 'unavailable' | 'belowMinIsr' | 'stalled' | null;
  /** The broker whose log is drawn. Without a leader, it is the one with the most committed records. */
  readonly source: BrokerId | null;
  readonly logStartOffset: Offset;
  readonly logEndOffset: Offset;
  readonly highWatermark: Offset;
  /** This is set while an open transaction holds it below the high watermark. */
  readonly lastStableOffset: Offset | null;
  readonly isCompacted: boolean;
  /** The base offsets of the newest segments, or null if retention and compaction play no part. */
  readonly rolledAt: readonly Offset[] | null;
  readonly progress: readonly Progress[];
}

/** How far one reader has come in a partition. */
export interface Progress {
  readonly reader: string;
  readonly owner: string | null;
  readonly committed: Offset | null;
  readonly position: Offset | null;
  /** It counts from the position, or from the committed offset while nobody reads. */
  readonly lag: number | null;
  /** Whether the group has no members, so that its offset can be reset. */
  readonly canReset: boolean;
  /** The records that were not processed exactly once. `times` is 0 for skipped ones. */
  readonly faults: readonly (OffsetRange & { readonly times: number })[];
  /** Set for a share group, whose `owner` lists all members that are assigned the partition. */
  readonly share?: SharePartitionView;
}

const CLEANUP_CONFIG = /^(segment\.|retention\.|cleanup\.policy)/;

export function laneOf(view: View, partition: PartitionView): Omit<Lane, 'progress'> {
  const { key, topic, leader, isr } = partition;
  const source = sourceOf(view, partition);
  const replica = source?.replica;
  const isCleaned = view.topics.some(
    (row) => row.topic === topic && Object.keys(row.configs).some((name) => CLEANUP_CONFIG.test(name)),
  );
  const isLeading = source !== undefined && !isDown(source.broker) && source.replica.role === 'leader';
  return {
    key,
    topic,
    partition: partition.partition,
    isr,
    replicas: partition.replicas,
    leader: leader === null || leader < 0 ? null : leader,
    problem: problemOf(view, partition),
    source: source?.broker.brokerId ?? null,
    logStartOffset: replica?.logStartOffset ?? 0,
    logEndOffset: replica?.logEndOffset ?? 0,
    highWatermark: highWatermarkOf(view, key),
    lastStableOffset:
      isLeading && source.replica.lastStableOffset < source.replica.highWatermark
        ? source.replica.lastStableOffset
        : null,
    isCompacted: (replica?.holes.count ?? 0) > 0,
    rolledAt: replica !== undefined && (isCleaned || replica.logStartOffset > 0) ? replica.rolledAt : null,
  };
}

function sourceOf({ brokers }: View, { key, leader, replicas }: PartitionView): ReplicaRow | undefined {
  const rows = brokers.flatMap((broker) => {
    const replica = replicas.includes(broker.brokerId) ? replicaOn(broker, key) : undefined;
    return replica === undefined ? [] : [{ broker, replica }];
  });
  const isLeader = ({ broker }: ReplicaRow): number => Number(broker.brokerId === leader);
  return rows.sort(
    (a, b) => committedOffsetOf(b.replica) - committedOffsetOf(a.replica) || isLeader(b) - isLeader(a),
  )[0];
}

function problemOf(view: View, partition: PartitionView): Lane['problem'] {
  const diagnosis = diagnosisOf(partition, view);
  if (diagnosis.kind !== 'unavailable')
    return diagnosis.kind === 'belowMinIsr' || diagnosis.kind === 'stalled' ? diagnosis.kind : null;
  if (diagnosis.cause === 'notNotified') return partition.leaderEpoch === 0 ? 'creating' : 'elected';
  return diagnosis.cause === 'creating' || diagnosis.cause === 'noLeader' ? diagnosis.cause : 'unavailable';
}

export function progressOf(lane: Omit<Lane, 'progress'>, reader: Reader): Progress {
  const ofLane = ({ key }: { readonly key: string }): boolean => key === lane.key;
  const lagWithoutOffset = lane.highWatermark === 0 ? 0 : null;
  const share = reader.share?.partitions.find(ofLane);
  if (share !== undefined) {
    const names = reader.members.filter(({ partitions }) => partitions.some(ofLane)).map(({ name }) => name);
    const lag = shareLagOf(share, lane.highWatermark) ?? lagWithoutOffset;
    return {
      reader: reader.id,
      owner: names.join(', ') || null,
      committed: null,
      position: null,
      lag,
      canReset: false,
      faults: [],
      share,
    };
  }
  const owner = reader.members.find(({ partitions }) => partitions.some(ofLane));
  const owned = owner?.partitions.find(ofLane);
  const committed = reader.committed.find(ofLane)?.offset ?? null;
  const outcomes = reader.outcomes.find(ofLane);
  const end = (reader.isolation === 'read_committed' ? lane.lastStableOffset : null) ?? lane.highWatermark;
  return {
    reader: reader.id,
    owner: owner?.name ?? null,
    committed,
    position: owned?.position ?? null,
    lag: owned?.lag ?? (committed === null ? lagWithoutOffset : Math.max(0, end - committed)),
    canReset:
      reader.isGroup &&
      reader.state === 'empty' &&
      reader.members.every(({ process }) => process !== null && isDown({ process })),
    faults: [
      ...(outcomes?.repeated ?? []).map((range) => ({ from: range.from, end: range.end, times: range.times })),
      ...(outcomes?.skipped ?? []).map((range) => ({ from: range.from, end: range.end, times: 0 })),
    ].sort((a, b) => a.from - b.from),
  };
}

/** Returns the sum of the partitions' lags, or null if there are none or any of them is unknown. */
export function totalLagOf(partitions: readonly { readonly lag: number | null }[]): number | null {
  const lags = partitions.flatMap(({ lag }) => lag ?? []);
  return lags.length === 0 || lags.length < partitions.length ? null : lags.reduce((sum, lag) => sum + lag);
}

/** Repeated and skipped records stay in view until the log has grown by this many offsets. */
const FAULT_SHOWN_OFFSETS = 60;

export function recentFaultsOf({ progress, logEndOffset }: Lane): Progress['faults'] {
  return progress.flatMap((one) => one.faults.slice(-1)).filter(({ end }) => end > logEndOffset - FAULT_SHOWN_OFFSETS);
}

/** Returns the offsets that should not fold away, most important first. */
export function anchorsOf(lane: Lane): readonly Offset[] {
  const { progress, highWatermark, lastStableOffset } = lane;
  const faults = recentFaultsOf(lane);
  const nthOfFaults = (n: number): readonly Offset[] => faults.map(({ from, end }) => Math.min(from + n, end - 1));
  return [
    ...nthOfFaults(0),
    lastStableOffset,
    ...progress.flatMap(({ share }) => (share === undefined ? [] : shareAnchorsOf(share, lane))),
    ...progress.flatMap(({ position, committed }) => [position, committed]),
    highWatermark,
    ...nthOfFaults(1),
    ...nthOfFaults(2),
    ...progress.flatMap(({ share }) => (share === undefined ? [] : aroundLatestDelivery(share))),
  ].filter((offset) => offset !== null);
}

/** A share group that lags is busy far from the newest records. */
function aroundLatestDelivery({ records }: SharePartitionView): readonly Offset[] {
  const end = records.at(-1)?.end;
  return end === undefined ? [] : [1, 2, 3, 0, 4, 5].map((back) => Math.max(0, end - back));
}

const MAX_ANCHORED_LOCKS = 6;

/** Returns the oldest offsets that the members of a share group have locked. */
export function lockedOffsetsOf({ records }: SharePartitionView): readonly Offset[] {
  return records
    .filter(({ state }) => state === 'acquired')
    .slice(0, MAX_ANCHORED_LOCKS)
    .map(({ from }) => from);
}

function shareAnchorsOf(share: SharePartitionView, { logEndOffset }: Lane): readonly (Offset | null)[] {
  const { startOffset, failures } = share;
  return [
    startOffset,
    ...failures
      .slice(-1)
      .map(({ event }) => event.firstOffset)
      .filter((offset) => offset > logEndOffset - NEWEST_RECORDS),
    ...lockedOffsetsOf(share),
  ];
}

/** Returns the request for a lane's records. The offsets are rounded, so that it rarely changes. */
export function watchOf(lane: Lane, browsed: Offset | null): readonly LaneWatch[] {
  const step = NEWEST_RECORDS / 2;
  const around = [...anchorsOf(lane), ...(browsed === null ? [] : [browsed])]
    .filter((offset) => offset < lane.logEndOffset - step)
    .map((offset) => Math.round(offset / step) * step);
  return lane.source === null ? [] : [{ key: lane.key, brokerId: lane.source, around: [...new Set(around)] }];
}
