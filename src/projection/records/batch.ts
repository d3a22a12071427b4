import type { ConsumedRange } from '../../engine/client/trace.ts';
import type { HostName, InstantUs, LeaderEpoch, Offset } from '../../engine/kernel/units.ts';
import type { PartitionKey } from '../view.ts';

/** The history of one batch. Every entry has the time at which it was added, and none is changed afterwards. */
export interface Batch {
  readonly atUs: InstantUs;
  readonly client: HostName;
  readonly key: PartitionKey;
  readonly recordCount: number;
  /** The timestamp of the first record. */
  readonly baseTimestampMs: number;
  readonly attempts: Attempt[];
  readonly appends: Append[];
  /** This is null while the producer may send the batch again. */
  result: SendResult | null;
}

/** How a send ended for the producer. */
export type SendResult = { readonly atUs: InstantUs } &
  /** With acks=0 this marks the send, and the offset is -1. */
  (
    | { readonly type: 'acknowledged'; readonly acks: -1 | 0 | 1; readonly baseOffset: Offset }
    | { readonly type: 'failed'; readonly error: string }
    /** The producer's process ended. */
    | { readonly type: 'abandoned' }
    /** The producer sends the records again in smaller batches. */
    | { readonly type: 'split' }
  );

/** One Produce request with the batch. Its connection and correlation id identify it. */
export interface Attempt {
  readonly atUs: InstantUs;
  readonly sentUs: InstantUs;
  readonly connection: string;
  readonly correlationId: number;
  readonly broker: HostName;
  readonly acks: -1 | 0 | 1;
  /** A retry has another CRC if the producer has given it a new epoch or sequence. */
  readonly crc: number;
  /** The producer id, epoch and base sequence, or null without idempotence. */
  readonly sequence: string | null;
  /** This is null while a cut link holds the request. */
  departure: { readonly atUs: InstantUs; readonly arrivesUs: InstantUs } | null;
  /** The broker will not handle the request after `lastUs`, because it has done so or has lost the connection. */
  end: { readonly atUs: InstantUs; readonly lastUs: InstantUs } | null;
  /** The producer has decided to send the batch again. */
  retry: { readonly atUs: InstantUs } | null;
  /** An injected fault has dropped the response, which had this offset. */
  lostAcknowledgment: { readonly atUs: InstantUs; readonly baseOffset: Offset } | null;
}

/** One write of the batch by a leader. Its offset and leader epoch identify it on every replica. */
export interface Append {
  readonly atUs: InstantUs;
  readonly broker: HostName;
  readonly attemptIndex: number;
  readonly baseOffset: Offset;
  readonly endOffset: Offset;
  readonly leaderEpoch: LeaderEpoch;
  /** The CRC in the log, which changes if the leader recompresses the batch or sets its timestamp. */
  readonly crc: number;
  /** Each follower's first append of it. */
  readonly copies: { readonly atUs: InstantUs; readonly broker: HostName }[];
  commit: { readonly atUs: InstantUs; readonly broker: HostName; readonly highWatermark: Offset } | null;
  readonly changes: PresenceChange[];
  readonly reads: Read[];
  /** The commits that took a group past more of its records. */
  readonly offsetCommits: { readonly atUs: InstantUs; readonly group: string; readonly offset: Offset }[];
}

/** `leader` took over without the append, or brought it back. An unclean election can do either. */
export type PresenceChange = { readonly atUs: InstantUs } & (
  | { readonly presence: 'lost' | 'stored'; readonly leader: HostName }
  | { readonly presence: 'deleted' }
);

/** A consumer's position passed these offsets for the first time. */
export interface Read {
  readonly atUs: InstantUs;
  readonly client: HostName;
  readonly from: Offset;
  readonly end: Offset;
  readonly isReadCommitted: boolean;
  /** The offsets that it received, if it reports them. Aborted and compacted records are not among them. */
  readonly delivered: readonly ConsumedRange[] | undefined;
}

/** Returns whether the partition's latest leader has an append. Retention and compaction do not change that. */
export function presenceOf({ changes }: Pick<Append, 'changes'>): PresenceChange['presence'] {
  return changes.at(-1)?.presence ?? 'stored';
}

export function storedAppendsOf({ appends }: Batch): readonly Append[] {
  return appends.filter((append) => presenceOf(append) === 'stored');
}

/** Returns a copy of a batch's history as it was before a time. */
export function batchBefore(batch: Batch, untilUs: InstantUs): Batch {
  const isEarlier = ({ atUs }: { readonly atUs: InstantUs }): boolean => atUs < untilUs;
  const ifEarlier = <Entry extends { readonly atUs: InstantUs }>(entry: Entry | null): Entry | null =>
    entry !== null && isEarlier(entry) ? entry : null;
  return {
    ...batch,
    result: ifEarlier(batch.result),
    attempts: batch.attempts.filter(isEarlier).map((attempt) => ({
      ...attempt,
      departure: ifEarlier(attempt.departure),
      end: ifEarlier(attempt.end),
      retry: ifEarlier(attempt.retry),
      lostAcknowledgment: ifEarlier(attempt.lostAcknowledgment),
    })),
    appends: batch.appends.filter(isEarlier).map((append) => ({
      ...append,
      copies: append.copies.filter(isEarlier),
      commit: ifEarlier(append.commit),
      changes: append.changes.filter(isEarlier),
      reads: append.reads.filter(isEarlier),
      offsetCommits: append.offsetCommits.filter(isEarlier),
    })),
  };
}

/** Returns the number of entries in a batch's history, by which its memory is limited. */
export function entryCountOf({ attempts, appends }: Batch): number {
  return appends.reduce(
    (count, { copies, changes, reads, offsetCommits }) =>
      count + 1 + copies.length + changes.length + reads.length + offsetCommits.length,
    1 + attempts.length,
  );
}
