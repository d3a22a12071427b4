import { mapFrom, mapEntries, mapValues } from '../../kernel/persistent-map.ts';
import type { PartitionId } from '../../kernel/units.ts';
import { incrementLogStartOffset } from '../../log/retention.ts';
import { coordinatorWriteError } from '../coordinators/append-error.ts';
import {
  type ShareWork,
  appendShareRecords,
  existingTopic,
  traceShare,
  recordsToLoad,
  setShareTimer,
  deadlineIn,
  brokerNumber,
} from '../coordinators/share-work.ts';
import { partitionFor, SHARE_STATE_TOPIC } from '../metadata/internal-topics.ts';
import { withLog, replicaTraceFields } from '../partition/partition.ts';
import { type SharePartitionId, sharePartitionKey } from '../shares/share-partition.ts';
import { type StateReply, NO_STATE_FIELDS, shareError } from '../shares/share-state.ts';
import { type BrokerState, getPartition, partitionKey, putPartition } from '../state/broker-state.ts';
import type { CoordinatorAppendResult, CoordinatorPartition } from '../state/inbox.ts';
import { type StateRecord, encodeStateRecord, replayStateRecord, decodeStateRecord } from './state-records.ts';

export function statePartitionOf(state: BrokerState, id: SharePartitionId): PartitionId {
  return partitionFor(sharePartitionKey(id), SHARE_STATE_TOPIC, state);
}

/** Appends records and applies those that reach the log. The reply is sent once they are committed. */
export function appendStateRecords(work: ShareWork, records: readonly StateRecord[], reply: StateReply | null): void {
  if (records.length === 0) return sendStateReply(work, reply, []);
  const { state, share } = work;
  const batches = new Map<PartitionId, StateRecord[]>();
  for (const record of records) {
    const partition = statePartitionOf(state, record.id);
    batches.set(partition, [...(batches.get(partition) ?? []), record]);
  }
  const encoded = new Map([...batches].map(([partition, batch]) => [partition, batch.map(encodeStateRecord)]));
  const isReset = reply?.api === 'InitializeShareGroupState' || reply?.api === 'DeleteShareGroupState';
  for (const [partition, offset] of appendShareRecords(work, encoded, { type: 'state', reply }))
    for (const record of batches.get(partition) ?? []) {
      share.stored = replayStateRecord(share.stored, record, { partition, offset });
      if (isReset) traceReset(work, record);
    }
}

function traceReset(work: ShareWork, { id, value }: StateRecord): void {
  const topic = existingTopic(work.state, id) ?? '';
  traceShare(work, {
    type: 'ShareStateReset',
    brokerId: work.state.identity.brokerId,
    groupId: id.groupId,
    topic,
    partition: id.partition,
    leaderEpoch: 0,
    startOffset: value?.startOffset ?? -1,
  });
}

export function sendStateReply(
  { state, scope }: ShareWork,
  reply: StateReply | null,
  appended: readonly CoordinatorAppendResult[],
): void {
  if (reply === null) return;
  const results = reply.results.map(({ topicId, partitions }) => ({
    topicId,
    partitions: partitions.map((result) => {
      const failed = appended.find(
        ({ error, partition }) => error !== 'NONE' && partition === statePartitionOf(state, result),
      );
      return failed === undefined
        ? result
        : { ...result, ...NO_STATE_FIELDS, ...shareError(coordinatorWriteError(failed.error)) };
    }),
  }));
  scope.effects.push({ type: 'respond', requestId: reply.requestId, api: reply.api, body: { results } });
}

export function loadShareStates(work: ShareWork, loaded: CoordinatorPartition): void {
  const { partition } = loaded;
  for (const stored of recordsToLoad(work, loaded)) {
    const record = decodeStateRecord(stored);
    if (record !== null)
      work.share.stored = replayStateRecord(work.share.stored, record, { partition, offset: stored.offset });
  }
  schedulePruning(work, partition);
}

export function unloadShareStates(work: ShareWork, partition: PartitionId): void {
  work.share.stored = mapFrom(
    mapEntries(work.share.stored).filter(([, { statePartition }]) => statePartition !== partition),
  );
  setShareTimer(work, ['prune', partition], Infinity);
}

/** Deletes the state of topics that no longer exist. */
export function deleteOrphanedStates(work: ShareWork): void {
  const orphans = mapValues(work.share.stored).filter(({ id }) => existingTopic(work.state, id) === null);
  appendStateRecords(
    work,
    orphans.map(({ id }) => ({ type: 'snapshot', id, value: null })),
    null,
  );
}

function schedulePruning(work: ShareWork, partition: PartitionId): void {
  setShareTimer(
    work,
    ['prune', partition],
    deadlineIn(work, brokerNumber(work.state, 'share.coordinator.state.topic.prune.interval.ms')),
  );
}

/**
 * Deletes the records before the oldest snapshot that is still needed, because the topic is not compacted. Old snapshots
 * are then written again, so that an idle share partition does not hold the log back. `Simplified:` Kafka has a timer for each job.
 */
export function pruneStateLog(work: ShareWork, partition: PartitionId): void {
  const { state, scope } = work;
  schedulePruning(work, partition);
  const hosted = getPartition(state, partitionKey(SHARE_STATE_TOPIC, partition));
  const states = mapValues(work.share.stored).filter(({ statePartition }) => statePartition === partition);
  if (
    hosted === null ||
    states.length === 0 ||
    states.some(({ snapshotOffset }) => snapshotOffset >= hosted.log.highWatermark)
  )
    return;
  const logStartOffset = Math.min(...states.map(({ snapshotOffset }) => snapshotOffset));
  const raised = incrementLogStartOffset(hosted.log, logStartOffset, scope);
  if (raised.error === null && raised.changed) {
    work.state = putPartition(state, withLog(hosted, raised.log));
    scope.effects.push({
      type: 'trace',
      event: {
        type: 'LogStartOffsetIncremented',
        ...replicaTraceFields(hosted, state.identity.brokerId),
        logStartOffset,
        reason: 'clientRecordDeletion',
      },
    });
  }
  if (states.every(({ value }) => value.writeTimestamp !== value.createTimestamp)) return;
  const { nowMs } = scope.context;
  const coldMs = brokerNumber(state, 'share.coordinator.cold.partition.snapshot.interval.ms');
  const cold = states.filter(({ value }) => nowMs - value.writeTimestamp >= coldMs);
  appendStateRecords(
    work,
    cold.map(({ id, value }) => ({
      type: 'snapshot',
      id,
      value: { ...value, snapshotEpoch: value.snapshotEpoch + 1, writeTimestamp: nowMs },
    })),
    null,
  );
}
