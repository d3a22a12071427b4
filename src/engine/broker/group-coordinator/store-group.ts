import type { ErrorName } from '../../protocol/errors.ts';
import { buildBatch, type BatchFields, type RecordToWrite } from '../../protocol/record-batch.ts';
import { translateAppendError } from '../coordinators/append-error.ts';
import { appendAsCoordinator, appendWithoutAcks } from '../coordinators/coordinator-log.ts';
import { GROUP_METADATA_TOPIC } from '../metadata/internal-topics.ts';
import { groupRecord, tombstone } from './group-records.ts';
import type { GroupWork } from './group-work.ts';
import type { Assignment, GroupWrite } from '../state/group-writes.ts';

/**
 * Appends the group's metadata record. `write` is passed back when the append succeeds or fails
 * (GroupMetadataManager.storeGroup).
 */
export function storeGroup(work: GroupWork, assignment: readonly Assignment[], write: GroupWrite): void {
  const assignments = new Map(assignment.map((each) => [each.memberId, each.assignment]));
  appendForGroup(work, [groupRecord(work.group, assignments, work.scope.context.nowMs)], write);
}

export function appendForGroup(
  work: GroupWork,
  records: readonly RecordToWrite[],
  write: GroupWrite,
  fields: BatchFields = {},
): void {
  const { scope, state, group } = work;
  const batch = buildBatch(records, fields, (sizeBytes) => scope.context.allocate(sizeBytes));
  const timeoutMs = state.config.groups.offsetsCommitTimeoutMs;
  const entries = [{ topic: GROUP_METADATA_TOPIC, partition: group.partition, batch }];
  work.state = appendAsCoordinator(state, { entries, timeoutMs, write: { coordinator: 'group', write } }, scope);
}

/** Appends tombstones for the keys without waiting for replication, because the next leader would write them again. */
export function appendTombstones(work: GroupWork, keys: readonly Uint8Array[]): void {
  if (keys.length === 0) return;
  const { scope, state, group } = work;
  const records = keys.map((key) => tombstone(key, scope.context.nowMs));
  const batch = buildBatch(records, {}, (sizeBytes) => scope.context.allocate(sizeBytes));
  work.state = appendWithoutAcks(state, { topic: GROUP_METADATA_TOPIC, partition: group.partition, batch }, scope);
}

/** Translates the error of a group metadata write for the client (GroupMetadataManager.storeGroup). */
export function storeGroupError(error: ErrorName): ErrorName {
  return translateAppendError(error, GROUP_ERRORS) ?? error;
}

const GROUP_ERRORS = {
  REQUEST_TIMED_OUT: 'REBALANCE_IN_PROGRESS',
  MESSAGE_TOO_LARGE: 'UNKNOWN_SERVER_ERROR',
  RECORD_LIST_TOO_LARGE: 'UNKNOWN_SERVER_ERROR',
  INVALID_FETCH_SIZE: 'UNKNOWN_SERVER_ERROR',
} as const;

/** Translates the error of an offsets write for the client (GroupMetadataManager.maybeConvertOffsetCommitError). */
export function storeOffsetsError(error: ErrorName): ErrorName {
  return translateAppendError(error, OFFSETS_ERRORS) ?? error;
}

const OFFSETS_ERRORS = {
  NETWORK_EXCEPTION: 'COORDINATOR_LOAD_IN_PROGRESS',
  MESSAGE_TOO_LARGE: 'INVALID_COMMIT_OFFSET_SIZE',
  RECORD_LIST_TOO_LARGE: 'INVALID_COMMIT_OFFSET_SIZE',
  INVALID_FETCH_SIZE: 'INVALID_COMMIT_OFFSET_SIZE',
} as const;
