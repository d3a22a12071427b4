import type { ErrorName } from '../../protocol/errors.ts';

type ErrorMapping = Readonly<Partial<Record<ErrorName, ErrorName>>>;

/**
 * The append errors that all coordinators translate alike, so that the client rediscovers its coordinator or retries
 * later.
 */
const COMMON_MAPPING: ErrorMapping = {
  UNKNOWN_TOPIC_OR_PARTITION: 'COORDINATOR_NOT_AVAILABLE',
  NOT_ENOUGH_REPLICAS: 'COORDINATOR_NOT_AVAILABLE',
  NOT_ENOUGH_REPLICAS_AFTER_APPEND: 'COORDINATOR_NOT_AVAILABLE',
  NOT_LEADER_OR_FOLLOWER: 'NOT_COORDINATOR',
  KAFKA_STORAGE_ERROR: 'NOT_COORDINATOR',
};

/**
 * Translates a coordinator's append error for the client, preferring the mappings in `own`. Returns null if there is no
 * mapping.
 */
export function translateAppendError(error: ErrorName, own: ErrorMapping): ErrorName | null {
  return own[error] ?? COMMON_MAPPING[error] ?? null;
}

/** Translates a write error as the coordinators of Kafka 4 do (CoordinatorOperationExceptionHelper). */
export function coordinatorWriteError(error: ErrorName): ErrorName {
  return translateAppendError(error, { REQUEST_TIMED_OUT: 'COORDINATOR_NOT_AVAILABLE' }) ?? 'UNKNOWN_SERVER_ERROR';
}
