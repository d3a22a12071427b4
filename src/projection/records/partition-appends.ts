import type { HostName, InstantUs, LeaderEpoch, Offset } from '../../engine/kernel/units.ts';
import type { LogState } from '../../engine/log/log-state.ts';
import { batchesBetween } from '../../engine/log/read.ts';
import { baseOffset, partitionLeaderEpoch, storedCrc } from '../../engine/protocol/record-batch.ts';
import { countBelow } from '../packed-list.ts';
import { presenceOf, type Append, type Batch, type Read } from './batch.ts';

export interface BatchAppend {
  readonly batch: Batch;
  readonly append: Append;
}

/** A broker has become a partition's leader. `leader` is null from the deletion of its topic on. */
export interface Leadership {
  readonly atUs: InstantUs;
  readonly leader: HostName | null;
  readonly leaderEpoch: LeaderEpoch;
  readonly topicId: string;
}

const MAX_LEADERSHIPS = 64;

/** Finds the appends of one partition by offset, and adds to them what replicas, leaders and consumers do with them. */
export class PartitionAppends {
  /** The latest ones, oldest first. */
  readonly leaderships: Leadership[];
  /** Sorted by base offset. Lost appends overlap with those that took their offsets. */
  private readonly appends: BatchAppend[] = [];
  private maxRecordCount = 1;

  constructor(leaderships: Leadership[] = []) {
    this.leaderships = leaderships;
  }

  index(entry: BatchAppend): void {
    this.appends.splice(this.countBelow(entry.append.baseOffset + 1), 0, entry);
    this.maxRecordCount = Math.max(this.maxRecordCount, entry.batch.recordCount);
  }

  /** Returns the appends with an offset in `[from, end)`, ascending. */
  overlapping(from: Offset, end: Offset): readonly BatchAppend[] {
    return this.appends
      .slice(this.countBelow(from - this.maxRecordCount + 1), this.countBelow(end))
      .filter(({ append }) => append.endOffset > from);
  }

  /** Adds a leader's append. That of a leader which has been replaced, and does not know it, is lost from the start. */
  append(entry: BatchAppend): void {
    const { atUs, broker, changes } = entry.append;
    const leader = this.leaderships.at(-1)?.leader;
    if (leader === null) changes.push({ atUs, presence: 'deleted' });
    else if (leader !== undefined && leader !== broker) changes.push({ atUs, presence: 'lost', leader });
    this.index(entry);
  }

  copy(broker: HostName, copied: Pick<Append, 'atUs' | 'baseOffset' | 'leaderEpoch' | 'crc'>): void {
    const original = this.overlapping(copied.baseOffset, copied.baseOffset + 1).findLast(
      ({ append }) => append.leaderEpoch === copied.leaderEpoch && append.crc === copied.crc,
    )?.append;
    if (original !== undefined && !original.copies.some((copy) => copy.broker === broker))
      original.copies.push({ atUs: copied.atUs, broker });
  }

  /** Commits what a leader's high watermark has passed since `from`. A replaced leader commits only its own appends. */
  commit(from: Offset, commit: NonNullable<Append['commit']>): void {
    const isLatestLeader = (this.leaderships.at(-1)?.leader ?? commit.broker) === commit.broker;
    for (const { append } of this.overlapping(from, commit.highWatermark)) {
      const isInLog = isLatestLeader ? presenceOf(append) === 'stored' : append.broker === commit.broker;
      if (isInLog && append.endOffset <= commit.highWatermark) append.commit ??= commit;
    }
  }

  /** Compares every append with the log of a new leader, which decides what is lost. */
  changeLeader(next: Leadership & { readonly leader: HostName }, log: LogState, logEndOffset: Offset): void {
    const { atUs, leader } = next;
    const last = this.leaderships.at(-1);
    if (last?.topicId === next.topicId && (last.leader === null || next.leaderEpoch < last.leaderEpoch)) return;
    this.addLeadership(next);
    for (const { append } of this.appends) {
      const presence = presenceOf(append);
      if (presence === 'stored' && (append.endOffset > logEndOffset || isReplacedIn(log, append)))
        append.changes.push({ atUs, presence: 'lost', leader });
      else if (presence === 'lost' && isIn(log, append)) append.changes.push({ atUs, presence: 'stored', leader });
    }
    this.commit(0, { atUs, broker: leader, highWatermark: log.highWatermark });
  }

  delete(atUs: InstantUs): void {
    this.addLeadership({ atUs, leader: null, leaderEpoch: -1, topicId: this.leaderships.at(-1)?.topicId ?? '' });
    for (const { append } of this.appends)
      if (presenceOf(append) === 'stored') append.changes.push({ atUs, presence: 'deleted' });
  }

  read(read: Read): void {
    const committed = this.overlapping(read.from, read.end)
      .map(({ append }) => append)
      .filter(({ commit }) => commit !== null);
    for (const append of committed) {
      const [from, end] = [Math.max(read.from, append.baseOffset), Math.min(read.end, append.endOffset)];
      const isRepeated = append.reads.some((old) => old.client === read.client && old.from <= from && end <= old.end);
      if (!isRepeated && isSourceOf(read, append, committed)) append.reads.push({ ...read, from, end });
    }
  }

  commitOffset(commit: Append['offsetCommits'][number]): void {
    const { group, offset } = commit;
    for (let i = this.countBelow(offset) - 1; i >= 0; i--) {
      const append = this.appends[i]?.append;
      if (append === undefined || presenceOf(append) !== 'stored') continue;
      const reached = append.offsetCommits.findLast((earlier) => earlier.group === group)?.offset ?? 0;
      if (reached >= Math.min(offset, append.endOffset)) return;
      append.offsetCommits.push(commit);
    }
  }

  private addLeadership(leadership: Leadership): void {
    if (this.leaderships.push(leadership) > MAX_LEADERSHIPS) this.leaderships.shift();
  }

  private countBelow(offset: Offset): number {
    return countBelow(this.appends, ({ append }) => append.baseOffset, offset);
  }
}

/** Returns whether a log has a record of another leader epoch where an append was. */
function isReplacedIn(
  { leaderEpochs, logStartOffset }: LogState,
  { baseOffset: offset, leaderEpoch }: Append,
): boolean {
  const span = leaderEpochs.findLast(({ startOffset }) => startOffset <= offset);
  return offset >= logStartOffset && span !== undefined && span.epoch !== leaderEpoch;
}

function isIn(log: LogState, append: Append): boolean {
  return batchesBetween(log, append.baseOffset, append.baseOffset + 1).some(
    (bytes) =>
      baseOffset(bytes) === append.baseOffset &&
      partitionLeaderEpoch(bytes) === append.leaderEpoch &&
      storedCrc(bytes) === append.crc,
  );
}

/**
 * Returns whether a consumer read this append, and not another that was committed at the same offsets. Only group members
 * report leader epochs, so any other consumer is taken to have read the later commit.
 */
function isSourceOf({ delivered }: Read, append: Append, committed: readonly Append[]): boolean {
  const ranges = (delivered ?? []).filter(({ from, end }) => from < append.endOffset && append.baseOffset < end);
  const hasEpochOf = ({ leaderEpoch }: Append): boolean =>
    ranges.length === 0 || ranges.some((range) => range.leaderEpoch === leaderEpoch);
  if (!hasEpochOf(append)) return false;
  if (presenceOf(append) === 'stored') return true;
  return !committed.some(
    (other) =>
      other.atUs > append.atUs &&
      other.baseOffset < append.endOffset &&
      append.baseOffset < other.endOffset &&
      (ranges.length === 0 || other.leaderEpoch === append.leaderEpoch),
  );
}
