import type { BrokerEpoch, BrokerId, LeaderEpoch, Offset, PartitionId } from '../../kernel/units.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import type { ProduceResponsePartitionProduceResponse } from '../../protocol/generated/produce-response.ts';
import type { CoordinatorWrite } from './inbox.ts';
import type { FetchedPartition, FetchSession } from '../fetch-sessions/fetch-session.ts';
import type { DelayedOperation } from './purgatory.ts';

/** DelayedProduce: acks=all, appended, waiting for the high watermark to pass each batch. */
export interface DelayedProduce extends DelayedOperation {
  readonly requester: ProduceRequester;
  readonly partitions: readonly ProduceStatus[];
}

/** Who appends: a client's request, or a coordinator of this broker, which is told through its inbox, if it wants to know (`write`). */
export type ProduceRequester =
  | { readonly kind: 'client'; readonly requestId: number; readonly clientId: string }
  | { readonly kind: 'coordinator'; readonly write: CoordinatorWrite | null };

export interface ProduceStatus {
  readonly key: string;
  readonly topic: string;
  readonly partition: PartitionId;
  /** The high watermark that answers it. */
  readonly requiredOffset: Offset;
  readonly acksPending: boolean;
  /** The answer so far; REQUEST_TIMED_OUT while acks are pending. */
  readonly response: ProduceResponsePartitionProduceResponse;
}

/** DelayedDeleteRecords: the leader's log starts later, and some live replica's does not yet. */
export interface DelayedDeleteRecords extends DelayedOperation {
  readonly partitions: readonly DeleteRecordsStatus[];
}

export interface DeleteRecordsStatus {
  readonly key: string;
  readonly topic: string;
  readonly partition: PartitionId;
  /** The low watermark that answers it. */
  readonly requestedOffset: Offset;
  readonly pending: boolean;
  /** The least log start of the live replicas, as last seen; -1 while unknown. */
  readonly lowWatermark: Offset;
  /** REQUEST_TIMED_OUT while it is pending. */
  readonly error: ErrorName;
}

/** DelayedFetch: nothing, or too little, to read yet. */
export interface DelayedFetch extends DelayedOperation {
  readonly params: FetchParams;
  readonly context: FetchContext;
  /** What is read, in this order; those of a session are the session's own. */
  readonly partitions: readonly FetchedPartition[];
  readonly refused: readonly RefusedPartition[];
}

/** How the answer is made (FetchContext, KIP-227). */
export type FetchContext =
  | { readonly kind: 'sessionless' }
  /** Of what is answered a session is made, if there is room for it. */
  | { readonly kind: 'full' }
  /** Only what changed since the last answer is told. `session` is as it was when the request came. */
  | { readonly kind: 'incremental'; readonly session: FetchSession };

/** Found when the request came, before any reading; the answer names them last. */
export interface RefusedPartition {
  readonly asked: FetchedPartition;
  readonly error: 'UNKNOWN_TOPIC_ID' | 'UNKNOWN_TOPIC_OR_PARTITION';
}

export type FetchIsolation = 'logEnd' | 'highWatermark' | 'txnCommitted';

/** Who fetches and under which rules, for all partitions of a request alike. */
export interface FetchParams {
  readonly version: number;
  /** -1: a consumer. */
  readonly replicaId: BrokerId;
  readonly replicaEpoch: BrokerEpoch;
  readonly maxWaitMs: number;
  readonly minBytes: number;
  readonly maxBytes: number;
  readonly isolation: FetchIsolation;
  /** Followers and old consumers are served by the leader alone. */
  readonly onlyLeader: boolean;
  /** `client.rack` of a consumer that may be sent to a closer replica; empty for anybody else. */
  readonly rackId: string;
  /** For events: client.id, or `broker-2`. */
  readonly from: string;
}

/** Whether a fetch comes from another broker. */
export function isFromFollower(params: FetchParams): boolean {
  return params.replicaId >= 0;
}

/** -1 as "not given", as on the wire. */
export const NO_FETCHED_EPOCH: LeaderEpoch = -1;
