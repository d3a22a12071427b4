import { mapGet } from '../../kernel/persistent-map.ts';
import type { ApiOf } from '../../protocol/api-handlers.ts';
import type { RequestFrame } from '../../protocol/wire.ts';
import { coordinatorError } from '../coordinators/partition-loading.ts';
import { type ShareWork, existingTopic, brokerNumber } from '../coordinators/share-work.ts';
import { type SharePartitionId, sharePartitionKey } from '../shares/share-partition.ts';
import {
  type StateFields,
  type StoredShareState,
  type StateResult,
  NO_STATE_FIELDS,
  NO_SHARE_ERROR,
  type ShareError,
  shareError,
} from '../shares/share-state.ts';
import { type BrokerState, getPartition, partitionKey } from '../state/broker-state.ts';
import { appendStateRecords, statePartitionOf } from './state-log.ts';
import { type StateRecord, replayStateRecord, combineStateBatches, withStateUpdate } from './state-records.ts';
import { SHARE_STATE_TOPIC } from '../metadata/internal-topics.ts';

type StateApi = ApiOf<'shareCoordinator'>;

/** One partition of a request, with the state that the request's earlier partitions leave. */
interface Operation {
  readonly api: StateApi;
  readonly id: SharePartitionId;
  readonly fields: StateFields;
  readonly current: StoredShareState | undefined;
}

/** Serves a request that initializes, reads, writes or deletes the state of share partitions (ShareCoordinatorShard). */
export function onShareStateRequest(
  work: ShareWork,
  requestId: number,
  { api, body }: Extract<RequestFrame, { readonly api: StateApi }>,
): void {
  const { groupId } = body;
  const records: StateRecord[] = [];
  let { stored } = work.share;
  const isEmpty = groupId === '' || body.topics.some(({ partitions }) => partitions.length === 0);
  const results = (isEmpty ? [] : body.topics).map(({ topicId, partitions }) => ({
    topicId,
    partitions: partitions.map(({ partition, ...fields }): StateResult => {
      const id = { groupId, topicId, partition };
      const operation: Operation = {
        api,
        id,
        fields: { ...NO_STATE_FIELDS, ...fields },
        current: mapGet(stored, sharePartitionKey(id)),
      };
      const error = validate(work.state, operation);
      if (error !== null) return { ...id, ...NO_STATE_FIELDS, ...error };
      const record = recordFor(work, operation);
      if (record !== null) {
        records.push(record);
        stored = replayStateRecord(stored, record, { partition: -1, offset: -1 });
      }
      const isRead = api === 'ReadShareGroupState' || api === 'ReadShareGroupStateSummary';
      return {
        ...id,
        ...NO_STATE_FIELDS,
        ...NO_SHARE_ERROR,
        ...(isRead ? (operation.current?.value ?? { startOffset: -1 }) : {}),
      };
    }),
  }));
  appendStateRecords(work, records, { requestId, api, results });
}

function validate(state: BrokerState, { api, id, fields, current }: Operation): ShareError | null {
  const error = coordinatorError(state, SHARE_STATE_TOPIC, statePartitionOf(state, id));
  if (error !== null) return shareError(error);
  const isWrite = api === 'WriteShareGroupState';
  const isFromLeader = isWrite || api === 'ReadShareGroupState';
  const negative = (name: string): ShareError =>
    shareError('INVALID_REQUEST', `The ${name} cannot be a negative number.`);
  if (id.partition < 0) return negative('partition id');
  if (isFromLeader && fields.leaderEpoch < 0) return negative('leader epoch');
  if (fields.stateEpoch < 0) return negative('state epoch');
  if (isFromLeader) {
    if (current === undefined)
      return shareError(
        'INVALID_REQUEST',
        `${isWrite ? 'Write' : 'Read'} operation on uninitialized share partition not allowed.`,
      );
    if (current.fencingEpoch > fields.leaderEpoch) return shareError('FENCED_LEADER_EPOCH');
  }
  if ((isWrite || api === 'InitializeShareGroupState') && (current?.value.stateEpoch ?? 0) > fields.stateEpoch)
    return shareError('FENCED_STATE_EPOCH');
  return existingTopic(state, id) === null ? shareError('UNKNOWN_TOPIC_OR_PARTITION') : null;
}

function recordFor(work: ShareWork, { api, id, fields, current }: Operation): StateRecord | null {
  if (api === 'InitializeShareGroupState')
    return nextSnapshot(work, id, {
      ...fields,
      snapshotEpoch: current?.value.snapshotEpoch ?? -1,
      deliveryCompleteCount: fields.startOffset === -1 ? -1 : 0,
    });
  if (current === undefined || api === 'ReadShareGroupStateSummary') return null;
  if (api === 'DeleteShareGroupState') return { type: 'snapshot', id, value: null };
  if (api === 'WriteShareGroupState')
    return updateRecord(work, current, { ...fields, leaderEpoch: current.value.leaderEpoch });
  // A read stores a new leader epoch, which fences the previous leader. `Simplified:` to wait until what it has read is
  // committed, it also writes an empty update, where Kafka waits without one.
  const log = getPartition(work.state, partitionKey(SHARE_STATE_TOPIC, statePartitionOf(work.state, id)))?.log;
  if (fields.leaderEpoch === current.fencingEpoch && log?.highWatermark === log?.logEndOffset) return null;
  return updateRecord(work, current, { ...current.value, leaderEpoch: fields.leaderEpoch, stateBatches: [] });
}

/** Returns an update, or a snapshot if there have been enough updates. The start offset never moves back. */
function updateRecord(work: ShareWork, { id, value, updateCount }: StoredShareState, fields: StateFields): StateRecord {
  const startOffset = Math.max(value.startOffset, fields.startOffset);
  const counts = [value, fields]
    .filter((one) => one.startOffset === startOffset)
    .map((one) => one.deliveryCompleteCount);
  const update = {
    snapshotEpoch: value.snapshotEpoch,
    leaderEpoch: fields.leaderEpoch,
    startOffset,
    deliveryCompleteCount: Math.max(...counts),
    stateBatches: combineStateBatches([], { ...fields, startOffset }),
  };
  return updateCount < brokerNumber(work.state, 'share.coordinator.snapshot.update.records.per.snapshot')
    ? { type: 'update', id, value: update }
    : nextSnapshot(work, id, withStateUpdate(value, update));
}

function nextSnapshot(
  { scope }: ShareWork,
  id: SharePartitionId,
  value: StateFields & { readonly snapshotEpoch: number },
): StateRecord {
  const { nowMs } = scope.context;
  return {
    type: 'snapshot',
    id,
    value: { ...value, snapshotEpoch: value.snapshotEpoch + 1, createTimestamp: nowMs, writeTimestamp: nowMs },
  };
}
