import type { HostName, InstantUs, Offset } from '../engine/kernel/units.ts';

/**
 * What a group's applications did with each record, from the group's first position on, and from the start of
 * a partition that was added later. A transactional processor's work counts when its transaction commits.
 */
export interface GroupProcessingView {
  readonly groupId: string;
  readonly partitions: readonly PartitionProcessingView[];
  /** What each member that is now down had processed but not committed. */
  readonly uncommitted: readonly (ClientRange & { readonly key: string })[];
}

export interface ProcessingCounts {
  /** Each record counts once, however often it was processed. */
  readonly processedCount: number;
  /** The records that were processed more than once. */
  readonly repeatedCount: number;
  readonly skippedCount: number;
}

/** The lists are ascending and have only the newest ranges. Truncated records leave the lists, but not the counts. */
export interface PartitionProcessingView extends ProcessingCounts {
  readonly key: string;
  readonly repeated: readonly RepeatedRange[];
  readonly skipped: readonly SkippedRange[];
  /** The member that last processed each record. */
  readonly recent: readonly ClientRange[];
}

export interface ClientRange {
  readonly from: Offset;
  readonly end: Offset;
  readonly client: HostName;
}

/** Why a position moved. `offsetReset` is a committed offset that was set from outside the group. */
export type MoveCause = 'committedOffset' | 'offsetReset' | 'seek' | 'autoOffsetReset' | 'truncation';

/** A `zombie` finished its batch after another member had taken over. */
export type RepeatCause = MoveCause | 'zombie';

/** `committedOffset` means that the records were committed before processing. `retention` includes DeleteRecords. */
export type SkipCause = MoveCause | 'retention' | 'failed';

/** Records that `client` repeated or skipped after its position was set to `resumedOffset` at `resumedUs`. */
interface Anomaly<Cause> extends ClientRange {
  readonly cause: Cause;
  /** The member that had received the records before, if any. */
  readonly previousClient: HostName | null;
  readonly resumedOffset: Offset;
  readonly resumedUs: InstantUs;
  /** When the first of the records was repeated or skipped. */
  readonly atUs: InstantUs;
}

export type RepeatedRange = Anomaly<RepeatCause> & { readonly times: number };
export type SkippedRange = Anomaly<SkipCause>;

/** Returns the sum of the partitions' counts. */
export function tallyOf(partitions: readonly ProcessingCounts[]): ProcessingCounts {
  const sum = (name: keyof ProcessingCounts): number => partitions.reduce((total, row) => total + row[name], 0);
  return {
    processedCount: sum('processedCount'),
    repeatedCount: sum('repeatedCount'),
    skippedCount: sum('skippedCount'),
  };
}
