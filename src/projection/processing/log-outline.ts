import type { ConsumedRange } from '../../engine/client/trace.ts';
import type { LeaderEpoch, Offset } from '../../engine/kernel/units.ts';
import type { EndTxnResult } from '../../engine/protocol/control-batch.ts';
import type { EpochSpan, OffsetRange } from '../view.ts';
import { overwrite, without, type Ranges } from './ranges.ts';

/** Which offsets of a partition hold records for applications. Unlike the log, it outlasts retention. */
export interface LogOutline {
  readonly topicId: string | null;
  /** The leader's epoch cache, which ends with its own epoch. */
  readonly epochs: readonly EpochSpan[];
  /** The offsets of transaction markers and compacted records. */
  readonly empty: Ranges;
  readonly aborted: Ranges;
  readonly open: Ranges<{ readonly producerId: number }>;
}

export const NEW_OUTLINE: LogOutline = { topicId: null, epochs: [], empty: [], aborted: [], open: [] };

export interface TransactionalBatch extends OffsetRange {
  readonly producerId: number;
  readonly marker: EndTxnResult | null;
}

export function withBatch(log: LogOutline, { from, end, producerId, marker }: TransactionalBatch): LogOutline {
  if (marker === null) return { ...log, open: overwrite(log.open, [{ from, end, producerId }]) };
  const ended = log.open.filter((range) => range.producerId === producerId);
  return {
    ...log,
    empty: overwrite(log.empty, [{ from, end }]),
    aborted: marker === 'ABORT' ? overwrite(log.aborted, ended) : log.aborted,
    open: without(log.open, ended),
  };
}

export function truncateOutline(log: LogOutline, from: Offset): LogOutline {
  const tail = [{ from, end: Infinity }];
  return {
    ...log,
    empty: without(log.empty, tail),
    aborted: without(log.aborted, tail),
    open: without(log.open, tail),
  };
}

/** Returns the offset from which the records of a leader epoch were truncated. Other records reuse those offsets. */
export function endOfEpoch({ epochs }: LogOutline, leaderEpoch: LeaderEpoch): Offset {
  const next = epochs.findIndex(({ epoch }) => epoch > leaderEpoch);
  if (next < 0 || leaderEpoch < 0) return Infinity;
  return next === 0 || epochs[next - 1]?.epoch === leaderEpoch ? (epochs[next]?.startOffset ?? 0) : 0;
}

/** Returns the offsets of those records that have not been truncated. */
export function surviving(log: LogOutline, ranges: readonly ConsumedRange[]): OffsetRange[] {
  return ranges
    .map(({ from, end, leaderEpoch }) => ({ from, end: Math.min(end, endOfEpoch(log, leaderEpoch)) }))
    .filter(({ from, end }) => from < end);
}
