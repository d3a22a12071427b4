import type { InstantUs, LeaderEpoch, Offset, PartitionId } from '../../../kernel/units.ts';

/** Where a partition is read next. */
export interface ReadPlace {
  readonly topic: string;
  readonly partition: PartitionId;
  readonly offset: Offset;
  readonly leaderEpoch: LeaderEpoch;
}

/** The program around the consumer: it polls, works through what it was given, and may commit by itself. */
export interface Application {
  /**
   * `polling`: in poll(), where rebalances go on. `processing`: between two polls, where only heartbeats do. `committing`: in
   * commitSync(). `closing`: in close().
   */
  readonly status: 'polling' | 'processing' | 'committing' | 'closing';
  /** What the last poll() returned; the one at `next` is being processed. */
  readonly records: readonly PolledRecord[];
  readonly next: number;
  /** When that one is done, or a commit may be tried again. */
  readonly doneUs: InstantUs;
  /** How far commitSync() is. */
  readonly commit: 'toSend' | 'sent' | 'committed' | 'refused';
  /** In close(): the nodes have been told that nothing is fetched any more. */
  readonly endsSessions: boolean;
  /**
   * What commitSync() or close() commits, however often it has to try: where all partitions stood when it was called. A new leader may have made a position doubtful
   * since.
   */
  readonly offsets: readonly ReadPlace[];
  /** When commitSync() or close() gives up. */
  readonly untilUs: InstantUs;
  /** When poll() last returned: `max.poll.interval.ms` counts from here. */
  readonly sinceUs: InstantUs;
  /** All partitions are paused, also those that come later. */
  readonly isPaused: boolean;
  readonly processedCount: number;
  readonly failedCount: number;
}

interface Work {
  readonly processingMs?: number;
  readonly failEvery?: number;
  readonly commit?: 'beforeProcessing' | 'afterProcessing';
}

/** Whether an application has something to do with what it is given; else all that comes is done with at the same instant. */
export function worksOnRecords({ processingMs, failEvery, commit }: Work, isMember: boolean): boolean {
  return (processingMs ?? 0) > 0 || (failEvery ?? 0) > 0 || (commit !== undefined && isMember);
}

export interface PolledRecord {
  readonly topic: string;
  readonly partition: PartitionId;
  readonly offset: Offset;
  readonly value: string;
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
};
