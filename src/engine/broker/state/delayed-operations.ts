import type { BrokerEpoch, BrokerId, LeaderEpoch, Offset, PartitionId, Uuid } from '../../kernel/units.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import type { ProduceResponsePartitionProduceResponse } from '../../protocol/generated/produce-response.ts';
import type { CoordinatorWrite } from './inbox.ts';
import type { FetchedPartition, FetchSession } from '../fetch-sessions/fetch-session.ts';
import type { DelayedOperation } from './purgatory.ts';
import { LENGTH_PREFIX_BYTES } from '../../protocol/frames.ts';
import { senderName, type RequestFrameOf } from '../../protocol/wire.ts';

/** An acks=all produce that waits for the high watermark to pass its appended batches (DelayedProduce). */
export interface DelayedProduce extends DelayedOperation {
  readonly requester: ProduceRequester;
  readonly partitions: readonly ProduceStatus[];
}

/**
 * The source of an append: a client request or a local coordinator. A coordinator is notified through its inbox if
 * `write` is set.
 */
export type ProduceRequester =
  | ClientRequester
  | { readonly kind: 'coordinator'; readonly write: CoordinatorWrite | null };

export interface ClientRequester {
  readonly kind: 'client';
  readonly requestId: number;
  readonly clientId: string;
  /** The sender's name in trace events. */
  readonly from: string;
  /** The size of the request, which counts towards the client's quota. */
  readonly sizeBytes: number;
}

export function clientRequester(requestId: number, frame: RequestFrameOf<'Produce'>): ClientRequester {
  const { clientId, sizeBytes } = frame;
  return { kind: 'client', requestId, clientId, from: senderName(frame), sizeBytes: sizeBytes - LENGTH_PREFIX_BYTES };
}

export interface ProduceStatus {
  readonly key: string;
  readonly topic: string;
  /** The id from the request, which is all zeros if the request has topic names. */
  readonly topicId: Uuid;
  readonly partition: PartitionId;
  /** The high watermark at which the partition completes. */
  readonly requiredOffset: Offset;
  readonly acksPending: boolean;
  /** The response so far, which is REQUEST_TIMED_OUT while acks are pending. */
  readonly response: ProduceResponsePartitionProduceResponse;
}

/**
 * A DeleteRecords request that waits for all live replicas to advance their log start offset (DelayedDeleteRecords).
 */
export interface DelayedDeleteRecords extends DelayedOperation {
  readonly partitions: readonly DeleteRecordsStatus[];
}

export interface DeleteRecordsStatus {
  readonly key: string;
  readonly topic: string;
  readonly partition: PartitionId;
  /** The low watermark at which the partition completes. */
  readonly requestedOffset: Offset;
  readonly pending: boolean;
  /** The last known low watermark, or -1. */
  readonly lowWatermark: Offset;
  /** This is REQUEST_TIMED_OUT while the partition is pending. */
  readonly error: ErrorName;
}

/** A fetch that waits for enough data (DelayedFetch). */
export interface DelayedFetch extends DelayedOperation {
  readonly params: FetchParams;
  readonly context: FetchContext;
  /** The partitions in read order. For a session fetch, this is the session's own list. */
  readonly partitions: readonly FetchedPartition[];
  readonly refused: readonly RejectedPartition[];
}

/** Determines how the response is built (FetchContext, KIP-227). */
export type FetchContext =
  | { readonly kind: 'sessionless' }
  /** Creates a session from the response if the cache has space. */
  | { readonly kind: 'full' }
  /** Returns only what changed since the last response. `session` is its state when the request arrived. */
  | { readonly kind: 'incremental'; readonly session: FetchSession };

/** A partition that was rejected before reading. These come last in the response. */
export interface RejectedPartition {
  readonly requested: FetchedPartition;
  readonly error: 'UNKNOWN_TOPIC_ID' | 'UNKNOWN_TOPIC_OR_PARTITION';
}

export type FetchIsolation = 'logEnd' | 'highWatermark' | 'txnCommitted';

/** The fetch parameters that apply to all partitions of a request. */
export interface FetchParams {
  readonly version: number;
  /** This is -1 for a consumer. */
  readonly replicaId: BrokerId;
  readonly replicaEpoch: BrokerEpoch;
  readonly maxWaitMs: number;
  readonly minBytes: number;
  readonly maxBytes: number;
  readonly isolation: FetchIsolation;
  /** True for followers and old consumers, which can fetch only from the leader. */
  readonly onlyLeader: boolean;
  /** The `client.rack` of a consumer that may be redirected to a closer replica, and otherwise empty. */
  readonly rackId: string;
  readonly clientId: string;
  /** The sender's name in trace events, such as `consumer-1` or `broker-2`. */
  readonly from: string;
}

/** Returns whether a fetch comes from another broker. */
export function isFromFollower(params: FetchParams): boolean {
  return params.replicaId >= 0;
}

/** The wire value for an absent last fetched epoch. */
export const NO_FETCHED_EPOCH: LeaderEpoch = -1;
