import { mapGet } from '../engine/kernel/persistent-map.ts';
import type { InstantUs, LeaderEpoch, Offset } from '../engine/kernel/units.ts';
import type { TraceRecord } from '../engine/machine/contract.ts';
import { brokerInProcess } from '../engine/machine/process-kinds.ts';
import type { World } from '../engine/world/world-state.ts';
import { leadersOf, runningBrokers } from './leaders.ts';
import { firstEpochMismatch, sharedEpochStart } from './replica-rows.ts';
import type { CommitView, EpochSpan, PartitionKey } from './view.ts';
import { parsePartitionName } from '../engine/kernel/partition-name.ts';

/** What was committed in a partition at some time. */
export interface CommitPoint extends Pick<CommitView, 'highWatermark' | 'rollback'> {
  readonly atUs: InstantUs;
  readonly leaderEpoch: LeaderEpoch;
  /** The leader's epoch cache, which distinguishes the committed records from others at the same offsets. */
  readonly epochs: readonly EpochSpan[];
  /** Whether the leader's own state has this point too, so that its next advance can replace the point. */
  readonly isReplaceable: boolean;
}

/** Returns a partition's latest commit point. A running leader may have advanced beyond it. */
export type CommitLookup = (key: PartitionKey) => CommitPoint | undefined;

/**
 * Remembers what each partition has committed, which no broker knows once the leader has crashed. It stores only the
 * start and the last advance of each leadership, because between them the leader itself has the high watermark.
 */
export class CommitHistory {
  private readonly points = new Map<PartitionKey, CommitPoint[]>();

  /** Starts a history at the world's time, with the earlier part of a parent branch's history. */
  constructor(world: World, parent?: CommitHistory) {
    for (const [key, points] of parent?.points ?? [])
      this.points.set(
        key,
        points.filter(({ atUs }) => atUs < world.nowUs),
      );
    for (const [key, { leaderEpoch, log }] of leadersOf(runningBrokers(world))) {
      const last = this.points.get(key)?.at(-1) ?? { ...NOTHING_COMMITTED, leaderEpoch, epochs: log.leaderEpochs };
      if (leaderEpoch >= last.leaderEpoch && log.highWatermark >= last.highWatermark)
        this.add(key, { ...last, atUs: world.nowUs - 1, highWatermark: log.highWatermark, isReplaceable: true });
    }
  }

  before(untilUs: InstantUs): CommitLookup {
    return (key) => this.points.get(key)?.findLast(({ atUs }) => atUs < untilUs);
  }

  traced({ event, id: { atUs, machine } }: TraceRecord, world: World): void {
    if (event.type === 'TopicDeleted')
      for (const key of this.points.keys())
        if (parsePartitionName(key).topic === event.topic) this.add(key, { ...NOTHING_COMMITTED, atUs });
    if (event.type !== 'BecameLeader' && (event.type !== 'HighWatermarkAdvanced' || event.role !== 'leader')) return;
    const { leaderEpoch, highWatermark } = event;
    const key = `${event.topic}-${event.partition}`;
    const last = this.points.get(key)?.at(-1) ?? NOTHING_COMMITTED;
    const broker = brokerInProcess(world.runners[machine]?.state.process.state ?? null);
    const log = broker === null ? undefined : mapGet(broker.partitions, key)?.log;
    const epochs = log?.leaderEpochs ?? last.epochs;
    const sharedEnd = (end: Offset): Offset => commonEnd(epochs, last.epochs, end, log?.config.compact === true);
    if (event.type === 'HighWatermarkAdvanced') {
      // The leader of a deleted topic can still advance until it is notified.
      if (last.leaderEpoch < 0) return;
      const isCurrent = leaderEpoch >= last.leaderEpoch;
      // What a deposed leader commits counts only as far as its successor has the same records.
      const reached = isCurrent ? highWatermark : sharedEnd(highWatermark);
      if (reached > last.highWatermark)
        this.add(key, { ...last, atUs, highWatermark: reached, isReplaceable: isCurrent });
    } else if (leaderEpoch >= last.leaderEpoch) {
      const inherited = sharedEnd(Math.min(last.highWatermark, event.logEndOffset));
      const rollback =
        inherited < last.highWatermark ? { atUs, from: inherited, end: last.highWatermark } : last.rollback;
      this.add(key, {
        atUs,
        leaderEpoch,
        epochs,
        highWatermark: Math.max(inherited, highWatermark),
        rollback,
        isReplaceable: false,
      });
    }
  }

  private add(key: PartitionKey, point: CommitPoint): void {
    const points = this.points.get(key) ?? [];
    if (point.isReplaceable && points.at(-1)?.isReplaceable === true) points.pop();
    points.push(point);
    this.points.set(key, points);
  }
}

const NOTHING_COMMITTED: CommitPoint = {
  atUs: 0,
  leaderEpoch: -1,
  epochs: [],
  highWatermark: 0,
  rollback: null,
  isReplaceable: false,
};

/** Returns the offset, at most `end`, up to which two logs have the same records. */
export function commonEnd(a: readonly EpochSpan[], b: readonly EpochSpan[], end: Offset, isCompacted = false): Offset {
  const from = Math.max(a[0]?.startOffset ?? end, b[0]?.startOffset ?? end, isCompacted ? sharedEpochStart(a, b) : 0);
  return firstEpochMismatch(a, b, { from, end }) ?? end;
}

/** Returns a partition's high watermark, given the replica that acts as its leader in the highest epoch. */
export function currentHighWatermark(
  point: CommitPoint | undefined,
  leader: { readonly leaderEpoch: LeaderEpoch; readonly highWatermark: Offset } | undefined,
): Offset {
  const { leaderEpoch, highWatermark } = point ?? NOTHING_COMMITTED;
  return leader !== undefined && leader.leaderEpoch >= leaderEpoch
    ? Math.max(leader.highWatermark, highWatermark)
    : highWatermark;
}
