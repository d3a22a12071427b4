import type { DrainReason } from '../../engine/client/producer/producer-state.ts';
import type { CodecName } from '../../engine/kernel/codecs.ts';
import type { BrokerId, HostName, InstantUs } from '../../engine/kernel/units.ts';
import type { PartitionKey } from '../view.ts';
import type { SenderConfigs } from '../sender-configs-view.ts';

/** This many partitions have a row of their own. */
export const OPEN_ROWS = 3;

/** The client that Producer draws, and the topic that it writes to. */
export interface SenderWatch {
  readonly host: HostName;
  readonly topic: string;
  readonly partitionCount: number;
}

/** What the Producer close-up draws of one client. */
export interface SenderView {
  readonly host: HostName;
  /** Of a real client, only what its requests reveal is known. */
  readonly isReal: boolean;
  /** This is null for a real client, and for a processor that is not running. */
  readonly configs: SenderConfigs | null;
  /** This is null for a real client, and while the process is not running. */
  readonly inside: SenderInside | null;
  /** This is null without idempotence, and until the producer has an id. */
  readonly identity: ProducerIdentity | null;
  /** In the order of the partitions. */
  readonly rows: readonly PartitionRow[];
  /** The partitions without a row, or null if there are none. */
  readonly folded: FoldedRows | null;
  /** The leaders of the rows first, and then the other brokers with a request in flight. */
  readonly lanes: readonly BrokerLane[];
  /** The requests in flight to brokers for which there is no lane. */
  readonly otherRequests: { readonly count: number; readonly recordCount: number };
  /** The records that failed before they had a partition. */
  readonly failure: Failure | null;
}

export interface SenderInside {
  readonly placement: PlacementView | null;
  readonly usedBytes: number;
  /** The buffer of each batch that holds memory, or null if there are too many to draw. */
  readonly blocks: readonly number[] | null;
  /** The records in batches. Each is in one queue or one request. */
  readonly heldCount: number;
  /** The records whose send() has not returned. The first one fails at `untilUs`. */
  readonly blocked: { readonly count: number; readonly on: 'memory' | 'metadata'; readonly untilUs: InstantUs } | null;
  /** Whether it sends what it has, before it restarts or exits. */
  readonly closing: 'restart' | 'exit' | null;
  /** The last restart, once it is complete. */
  readonly restart: Restart | null;
  /** The error after which it sends nothing more. */
  readonly fatalError: string | null;
}

export interface ProducerIdentity {
  readonly producerId: number;
  readonly producerEpoch: number;
}

/** The partitioner's latest decision. */
export interface PlacementView {
  readonly rule: 'hash' | 'sticky' | 'roundRobin' | 'explicit';
  readonly recordKey: string | null;
  readonly key: PartitionKey;
  readonly partitionCount: number;
}

export interface PartitionRow {
  readonly key: PartitionKey;
  /** The leader in the producer's metadata, or -1. */
  readonly leader: BrokerId;
  /** The batch that still takes records. */
  readonly open: OpenBatch | null;
  /** The first few batches that are ahead of it in the queue. */
  readonly closed: readonly SealedBatch[];
  readonly closedCount: number;
  readonly queuedRecordCount: number;
  /** What the first batch of the queue waits for. */
  readonly wait: Wait | null;
  /** The batches that were sent last, newest first. */
  readonly sent: readonly SentBatch[];
  readonly failure: Failure | null;
}

export interface OpenBatch {
  readonly id: number;
  readonly recordCount: number;
  /** The producer's estimate of its size after compression, which decides when it is full. */
  readonly sizeBytes: number;
  readonly uncompressedBytes: number;
  readonly bufferBytes: number;
  /** Its last records, and the followed one. */
  readonly records: readonly BatchedRecordView[];
  /** When its last record was added, if that was the producer's latest. */
  readonly addedUs: InstantUs | null;
}

export interface BatchedRecordView {
  readonly index: number;
  readonly key: string | null;
  readonly value: string | null;
  readonly sizeBytes: number;
  readonly isFollowed: boolean;
}

/** A batch that takes no more records. */
export interface SealedBatch {
  /** This is unique in the view. */
  readonly id: number;
  readonly key: PartitionKey;
  readonly recordCount: number;
  /** Until it has been sent, this is the producer's estimate. */
  readonly sizeBytes: number;
  /** Why it takes no more records, if it is still queued. */
  readonly closedBy: 'full' | 'flush' | 'retry';
  /** The number of failed attempts to send it. */
  readonly retryCount: number;
  readonly sequences: SequenceRange | null;
  /** The value of the followed record, if that is in it. */
  readonly followed: string | null;
}

export interface SequenceRange {
  readonly first: number;
  readonly last: number;
}

export type Wait =
  | { readonly kind: 'linger'; readonly sinceUs: InstantUs; readonly untilUs: InstantUs }
  | { readonly kind: 'backoff'; readonly untilUs: InstantUs }
  /** With `turn`, an earlier batch of the partition must be answered first. */
  | { readonly kind: 'noLeader' | 'producerId' | 'transaction' | 'turn' | 'connection' | 'broker' };

export interface SentBatch {
  readonly id: string;
  readonly atUs: InstantUs;
  /** This is false if the configs or the workload have changed since. */
  readonly isCurrent: boolean;
  /** A request does not reveal why a batch was sent, or when it was created. */
  readonly reason: DrainReason | null;
  readonly waitedUs: number | null;
  readonly recordCount: number;
  readonly codec: CodecName;
  readonly uncompressedBytes: number;
  readonly sentBytes: number;
}

export interface Failure {
  readonly atUs: InstantUs;
  readonly recordCount: number;
  readonly error: string;
}

export interface FoldedRows {
  readonly partitionCount: number;
  readonly queuedRecordCount: number;
  /** The first few of them. */
  readonly partitions: readonly { readonly key: PartitionKey; readonly queuedRecordCount: number }[];
}

export interface BrokerLane {
  readonly brokerId: BrokerId;
  /** Oldest first. */
  readonly requests: readonly RequestInFlight[];
  /** The partitions with a row that the producer sends to this broker, or will once it knows their leader. */
  readonly partitions: readonly PartitionAtBroker[];
}

export interface RequestInFlight {
  readonly id: string;
  readonly sentUs: InstantUs;
  /** This is empty if all its batches have expired. */
  readonly batches: readonly SealedBatch[];
}

export interface PartitionAtBroker {
  readonly key: PartitionKey;
  /** This is false if the broker is down, or the producer's metadata is stale. */
  readonly isLeader: boolean;
  /** What the leader expects of this producer's next batch, or null if it accepts any sequence number. */
  readonly expected: { readonly sequence: number; readonly producerEpoch: number } | null;
  readonly verdict: Verdict | null;
}

/** What a broker did with a recent batch, if it did not simply store it. */
export type Verdict = { readonly atUs: InstantUs } & (
  | { readonly kind: 'duplicate'; readonly sequences: SequenceRange }
  | { readonly kind: 'storedAgain' }
  | { readonly kind: 'rejected'; readonly error: string }
);

/** What became of the buffered records between a change of configs and the restart. */
export interface Restart {
  readonly atUs: InstantUs;
  readonly deliveredCount: number;
  readonly failedCount: number;
  readonly hasAborted: boolean;
}
