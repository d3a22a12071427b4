import type { InstantUs, LeaderEpoch, Offset, PartitionId } from '../../../kernel/units.ts';
import type { ConsumedRecord } from '../../trace.ts';

/** The next position to read in a partition. */
export interface PartitionPosition {
  readonly topic: string;
  readonly partition: PartitionId;
  readonly offset: Offset;
  readonly leaderEpoch: LeaderEpoch;
}

/** An exception that a call of the client throws. `error` is a protocol error or the name of a Java class. */
export interface ClientException {
  readonly error: string;
  readonly message: string;
}

/** The application that uses the consumer. It polls, processes records and may commit manually. */
export interface Application {
  /**
   * `polling` is inside poll(), where rebalances progress. `processing` is between polls, where only heartbeats
   * continue. `committing` is inside commitSync(), and `closing` is inside close().
   */
  readonly status: 'polling' | 'processing' | 'committing' | 'closing';
  /** The records from the last poll(). The one at `next` is being processed. */
  readonly records: readonly PolledRecord[];
  readonly next: number;
  /** The time at which the current record is done or a commit may be retried. */
  readonly doneUs: InstantUs;
  /** The progress of commitSync(). */
  readonly commit: 'toSend' | 'sent' | 'committed' | 'refused';
  /** Whether close() has sent the requests that close the fetch sessions. */
  readonly endsSessions: boolean;
  /**
   * The positions captured when commitSync() or close() was called. Retries reuse them, because a leader change may
   * since have invalidated a position.
   */
  readonly offsets: readonly PartitionPosition[];
  /** The deadline of commitSync() or close(). */
  readonly untilUs: InstantUs;
  /** The time at which poll() last returned, from which `max.poll.interval.ms` counts. */
  readonly sinceUs: InstantUs;
  /** Whether all partitions are paused, including those assigned later. */
  readonly isPaused: boolean;
  readonly processedCount: number;
  readonly failedCount: number;
  /** The poison records that the application keeps retrying, at most one for each partition. */
  readonly blocked: readonly BlockedRecord[];
  /** The exception that the next poll() throws or, while the application is closing, that it has thrown. */
  readonly exception: ClientException | null;
}

export interface BlockedRecord {
  /** The partition's name, such as `orders-0`. */
  readonly key: string;
  readonly offset: Offset;
  readonly attempts: number;
}

interface Work {
  readonly processingMs?: number;
  readonly failEvery?: number;
  readonly poisonValue?: string;
  readonly commit?: 'beforeProcessing' | 'afterProcessing';
}

/** Returns whether the application simulates processing. Otherwise records are consumed instantly. */
export function simulatesProcessing(
  { processingMs, failEvery, poisonValue, commit }: Work,
  isMember: boolean,
): boolean {
  return (
    (processingMs ?? 0) > 0 || (failEvery ?? 0) > 0 || poisonValue !== undefined || (commit !== undefined && isMember)
  );
}

export interface PolledRecord {
  readonly topic: string;
  readonly partition: PartitionId;
  readonly offset: Offset;
  readonly value: string;
  /** The key, headers and nullable value, which only an embedded consumer keeps. */
  readonly complete?: ConsumedRecord;
}

export const NEW_APPLICATION: Application = {
  status: 'polling',
  records: [],
  next: 0,
  doneUs: Infinity,
  commit: 'committed',
  endsSessions: false,
  offsets: [],
  untilUs: Infinity,
  sinceUs: 0,
  isPaused: false,
  processedCount: 0,
  failedCount: 0,
  blocked: [],
  exception: null,
};
