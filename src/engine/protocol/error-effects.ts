import type { ErrorName } from './errors.ts';

/**
 * What Kafka has done with a request when it returns an error. It has rejected or stored the part for one topic or the
 * entire request, or it has aborted the transaction, and perhaps also fenced the producer.
 */
export type ErrorEffect = 'rejectsTopic' | 'rejectsRequest' | 'storesTopic' | 'storesRequest' | 'aborts' | 'fences';

type Errors = readonly ErrorName[];

const OF_ANY_REQUEST: Errors = ['INVALID_REQUEST', 'UNSUPPORTED_VERSION'];
const OF_TOPIC: Errors = ['TOPIC_AUTHORIZATION_FAILED', 'UNKNOWN_TOPIC_OR_PARTITION', 'UNKNOWN_TOPIC_ID'];
const OF_COORDINATOR: Errors = [
  ...OF_ANY_REQUEST,
  'NOT_COORDINATOR',
  'COORDINATOR_NOT_AVAILABLE',
  'COORDINATOR_LOAD_IN_PROGRESS',
  'UNKNOWN_SERVER_ERROR',
];
const OF_GROUP: Errors = [
  ...OF_COORDINATOR,
  'GROUP_AUTHORIZATION_FAILED',
  'INVALID_GROUP_ID',
  'GROUP_ID_NOT_FOUND',
  'UNKNOWN_MEMBER_ID',
  'ILLEGAL_GENERATION',
  'STALE_MEMBER_EPOCH',
  'FENCED_INSTANCE_ID',
  'REBALANCE_IN_PROGRESS',
  'INVALID_COMMIT_OFFSET_SIZE',
];
const OF_TRANSACTIONAL_WRITE: Errors = [
  'INVALID_PRODUCER_EPOCH',
  'INVALID_PRODUCER_ID_MAPPING',
  'INVALID_TXN_STATE',
  'CONCURRENT_TRANSACTIONS',
  'TRANSACTION_ABORTABLE',
  'UNKNOWN_PRODUCER_ID',
  'UNSUPPORTED_FOR_MESSAGE_FORMAT',
];
const OF_COMMIT = {
  rejectsTopic: [...OF_TOPIC, 'OFFSET_METADATA_TOO_LARGE'],
  storesRequest: ['REQUEST_TIMED_OUT'],
} as const;

/**
 * The errors that Kafka returns for the APIs that write to a log (KafkaApis, ReplicaManager, DelayedProduce and the
 * coordinators). An error that can come before or after the append, such as NOT_LEADER_OR_FOLLOWER, counts as a rejection.
 */
const EFFECTS: Readonly<Record<string, Partial<Record<ErrorEffect, Errors>>>> = {
  Produce: {
    storesTopic: ['NOT_ENOUGH_REPLICAS_AFTER_APPEND', 'REQUEST_TIMED_OUT'],
    rejectsRequest: [
      ...OF_ANY_REQUEST,
      'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
      'CLUSTER_AUTHORIZATION_FAILED',
      'INVALID_REQUIRED_ACKS',
    ],
    rejectsTopic: [
      ...OF_TOPIC,
      ...OF_TRANSACTIONAL_WRITE,
      'NOT_LEADER_OR_FOLLOWER',
      'NOT_ENOUGH_REPLICAS',
      'KAFKA_STORAGE_ERROR',
      'INVALID_TOPIC_EXCEPTION',
      'MESSAGE_TOO_LARGE',
      'RECORD_LIST_TOO_LARGE',
      'CORRUPT_MESSAGE',
      'INVALID_RECORD',
      'INVALID_TIMESTAMP',
      'UNSUPPORTED_COMPRESSION_TYPE',
      'OUT_OF_ORDER_SEQUENCE_NUMBER',
      'UNKNOWN_SERVER_ERROR',
    ],
  },
  OffsetCommit: { ...OF_COMMIT, rejectsRequest: OF_GROUP },
  TxnOffsetCommit: {
    ...OF_COMMIT,
    rejectsRequest: [...OF_GROUP, ...OF_TRANSACTIONAL_WRITE, 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED'],
  },
  EndTxn: {
    fences: ['PRODUCER_FENCED', 'INVALID_PRODUCER_EPOCH'],
    // The coordinator returns these only to a producer that has no open transaction.
    aborts: ['INVALID_TXN_STATE', 'INVALID_PRODUCER_ID_MAPPING'],
    rejectsRequest: [
      ...OF_COORDINATOR,
      'CONCURRENT_TRANSACTIONS',
      'TRANSACTION_ABORTABLE',
      'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
    ],
  },
};

/** Returns the effect of an error on a request. An error that is not listed stores nothing. */
export function errorEffect(api: string, error: ErrorName): ErrorEffect {
  return listedEffect(api, error) ?? (EFFECTS[api]?.rejectsTopic === undefined ? 'rejectsRequest' : 'rejectsTopic');
}

/** Returns whether an API's errors are listed, and this is not one of them. */
export function isForeignError(api: string, error: string): boolean {
  return api in EFFECTS && listedEffect(api, error) === undefined;
}

function listedEffect(api: string, error: string): ErrorEffect | undefined {
  const entries = Object.entries(EFFECTS[api] ?? {}) as [ErrorEffect, readonly string[]][];
  return entries.find(([, errors]) => errors.includes(error))?.[0];
}
