import type { EventOf } from '../../engine/invariants/invariant.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';

/** One attempt of a producer to write a batch. */
export interface SentBatch {
  /** The position in the order of arrival. */
  readonly index: number;
  readonly clientId: string;
  /** The number of times that the command had been restarted. */
  readonly restartCount: number;
  readonly connection: number;
  readonly correlationId: number;
  readonly brokerId: number;
  readonly topic: string;
  /** The topic and the partition, such as `orders-0`. */
  readonly partition: string;
  readonly acks: number;
  /** Null without idempotence. */
  readonly producer: { readonly id: number; readonly epoch: number } | null;
  readonly baseSequence: number;
  /** Null outside a transaction. */
  readonly transaction: TransactionStatus | null;
  /** For each record, a hash of its topic and key. A record without a key has that of `keyValues`. */
  readonly keys: readonly number[];
  /** For each record, a hash of its topic, key and value. */
  readonly keyValues: readonly number[];
  /** For each record, a hash of its topic, key, value and headers. */
  readonly contents: readonly number[];
  readonly timestamps: readonly number[];
  /** The run's time minus the computer's date, which converts a timestamp to the run's time. */
  readonly dateOffsetUs: number;
  readonly sentUs: InstantUs;
  /** The time of the response or of the connection's end, and Infinity until then. */
  endedUs: InstantUs;
  /** The error in the response, which is `NONE` for an acknowledgement. Null without a response. */
  error: string | null;
  /** Where a leader appended the batch, with all leaderships of that partition. */
  append: { readonly offset: number; readonly leaderEpoch: number; readonly leaderships: readonly Leadership[] } | null;
}

export type Leadership = Pick<EventOf<'BecameLeader'>, 'leaderEpoch' | 'logEndOffset'>;

/** What has become of the transaction of a batch. */
export interface TransactionStatus {
  outcome: 'open' | 'committed' | 'aborted';
  /** Whether the producer has received a response that reports the outcome. */
  isConfirmed: boolean;
}

/** Returns a batch's offset, or null if no leader appended it or a later leader lacked it. Retention has no effect. */
export function storedOffset({ append }: SentBatch): number | null {
  if (append === null) return null;
  const { offset, leaderEpoch, leaderships } = append;
  const wasTruncated = leaderships.some((later) => later.leaderEpoch > leaderEpoch && later.logEndOffset <= offset);
  return wasTruncated ? null : offset;
}

/** Returns whether a batch is in the log, where a consumer with `read_committed` can read it. */
export function isStored(batch: SentBatch): boolean {
  return storedOffset(batch) !== null && (batch.transaction === null || batch.transaction.outcome === 'committed');
}

export function isAcknowledged({ error }: SentBatch): boolean {
  return error === 'NONE';
}

/** Returns whether a leader acknowledged a batch with acks=1, and a later leader lacked it. */
export function isAcknowledgedThenTruncated(batch: SentBatch): boolean {
  return batch.acks === 1 && isAcknowledged(batch) && batch.append !== null && !isStored(batch);
}

/**
 * Returns whether the producer may have considered a batch failed. That includes a truncated one, because a client that
 * has left a silent broker never reads that broker's acknowledgements. With acks=0, the producer never finds out.
 */
export function mayLookFailed(batch: SentBatch): boolean {
  return batch.acks !== 0 && (!isAcknowledged(batch) || isAcknowledgedThenTruncated(batch));
}

/** Returns a key that is equal for the batches that one producer sends to one partition in one run of the command. */
export function writerOf({ restartCount, partition, producer, clientId }: SentBatch): string {
  return `${restartCount} ${partition} ${producer?.id}:${producer?.epoch} ${clientId}`;
}
