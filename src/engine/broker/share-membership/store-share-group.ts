import { mapDelete, mapSet } from '../../kernel/persistent-map.ts';
import type { Uuid } from '../../kernel/units.ts';
import { type ErrorName, errorName } from '../../protocol/errors.ts';
import { shareGroupHeartbeatResponse } from '../../protocol/generated/share-group-heartbeat-response.ts';
import { coordinatorWriteError } from '../coordinators/append-error.ts';
import { type ShareWork, servesShareGroups, appendShareRecords } from '../coordinators/share-work.ts';
import { groupError, findGroup, notFoundMessage, traceGroup } from '../group-coordinator/group-work.ts';
import { assignedKey, byTopicId, type AssignedKeys, keysOf } from '../groups/consumer-group.ts';
import { partitionFor, GROUP_METADATA_TOPIC } from '../metadata/internal-topics.ts';
import { findTopic, topicNameOf } from '../metadata/metadata-cache.ts';
import { callPersister } from '../share-coordinator/persister.ts';
import { type ShareGroup, newShareGroup } from '../shares/share-group.ts';
import {
  type ShareError,
  shareError,
  findShareGroup,
  type ShareGroupTask,
  type StateResult,
  type ShareGroupReply,
  type PersisterCall,
} from '../shares/share-state.ts';
import type { BrokerState } from '../state/broker-state.ts';
import { shareGroupRecords } from './share-group-records.ts';

/** Returns the share group with an id, or the error for a request about it. */
export function lookUpShareGroup(
  { state, scope }: ShareWork,
  groupId: string,
  missing: 'create' | 'fail',
): ShareGroup | ShareError {
  if (!servesShareGroups(state)) return shareError('UNSUPPORTED_VERSION', null);
  const error = groupError(state, groupId);
  if (error !== null) return shareError(error, null);
  const group = findShareGroup(state, groupId);
  if (group !== null) return group;
  if (missing === 'fail' || findGroup(state, groupId) !== null)
    return shareError('GROUP_ID_NOT_FOUND', notFoundMessage(state, groupId, 'share'));
  return newShareGroup(groupId, partitionFor(groupId, GROUP_METADATA_TOPIC, state), scope.context.nowMs);
}

/** Like `lookUpShareGroup`, for the requests that a group with members rejects. */
export function lookUpEmptyGroup(
  work: ShareWork,
  groupId: string,
  missing: 'create' | 'fail',
): ShareGroup | ShareError {
  const group = lookUpShareGroup(work, groupId, missing);
  if ('errorCode' in group) return shareError(errorName(group.errorCode), group.errorMessage ?? undefined);
  return group.members.size === 0 ? group : shareError('NON_EMPTY_GROUP');
}

/**
 * Stores the next version of a group, or deletes it, and continues with the task once that is committed. Returns false if
 * the log rejected the records, in which case the group is unchanged. `Simplified:` a task without records continues at
 * once, whereas Kafka waits until earlier writes are committed.
 */
export function storeShareGroup(work: ShareWork, after: ShareGroup | null, task: ShareGroupTask): boolean {
  const { state, share } = work;
  const { groupId } = task;
  const records = shareGroupRecords(state.metadata, groupId, { before: findShareGroup(state, groupId), after });
  const partition = partitionFor(groupId, GROUP_METADATA_TOPIC, state);
  if (
    records.length > 0 &&
    appendShareRecords(work, new Map([[partition, records]]), { type: 'group', task }).size === 0
  )
    return false;
  share.groups = after === null ? mapDelete(share.groups, groupId) : mapSet(share.groups, groupId, after);
  if (records.length === 0) onShareGroupStored(work, task, 'NONE');
  return true;
}

export function onShareGroupStored(work: ShareWork, task: ShareGroupTask, error: ErrorName): void {
  if (error !== 'NONE') return finishGroupTask(work, task, shareError(coordinatorWriteError(error), null));
  // A heartbeat does not wait for the share coordinators. A later one assigns the new partitions.
  const waits = task.calls.length > 0 && task.reply?.api !== 'ShareGroupHeartbeat';
  if (!waits) finishGroupTask(work, task, null);
  if (task.calls.length > 0)
    callPersister(work, task.calls, { type: 'group', task: waits ? task : { ...task, reply: null } });
}

/** Records that the share coordinators have initialized or deleted state. A heartbeat repeats a failed initialization. */
export function onGroupStatePersisted(work: ShareWork, task: ShareGroupTask, results: readonly StateResult[]): void {
  const group = lookUpShareGroup(work, task.groupId, 'fail');
  if ('errorCode' in group) return finishGroupTask(work, task, group);
  const failure = results.find((result) => result.errorCode !== 0);
  if (failure !== undefined)
    finishGroupTask(work, task, shareError(errorName(failure.errorCode), failure.errorMessage));
  const rest = { ...task, calls: [], reply: failure === undefined ? task.reply : null };
  if (task.calls[0]?.api === 'InitializeShareGroupState') {
    const keys = results.map(({ topicId, partition }) => assignedKey(topicId, partition));
    storeShareGroup(
      work,
      {
        ...group,
        initializing: group.initializing.filter((key) => !keys.includes(key)),
        initialized: failure === undefined ? [...new Set([...group.initialized, ...keys])] : group.initialized,
      },
      rest,
    );
  } else if (rest.reply?.api === 'DeleteGroups') {
    if (group.members.size > 0) finishGroupTask(work, task, shareError('NON_EMPTY_GROUP'));
    else storeShareGroup(work, null, rest);
  } else if (failure === undefined)
    storeShareGroup(
      work,
      { ...group, deleting: group.deleting.filter((id) => !results.some(({ topicId }) => topicId === id)) },
      rest,
    );
}

/** Sends the task's response, or an error in its place. */
export function finishGroupTask(
  work: ShareWork,
  { groupId, reply }: Omit<ShareGroupTask, 'calls'>,
  error: ShareError | null,
): void {
  if (reply === null) return;
  const { effects } = work.scope;
  if (reply.api === 'DeleteGroups') {
    if (error === null) traceGroup(work, { type: 'GroupDeleted', brokerId: work.state.identity.brokerId, groupId });
    deleteShareGroups(work, {
      ...reply,
      body: {
        ...reply.body,
        results: [...reply.body.results, { groupId, errorCode: error?.errorCode ?? 0, errorMessage: null }],
      },
    });
  } else if (error === null) effects.push({ type: 'respond', ...reply });
  else if (reply.api === 'ShareGroupHeartbeat')
    effects.push({ type: 'respond', ...reply, body: shareGroupHeartbeatResponse(error) });
  else effects.push({ type: 'respond', ...reply, body: { throttleTimeMs: 0, ...error, responses: [] } });
}

/** Deletes the remaining share groups of a DeleteGroups request one by one, each after its state. */
export function deleteShareGroups(
  work: ShareWork,
  { remaining: [groupId, ...remaining], ...response }: Extract<ShareGroupReply, { api: 'DeleteGroups' }>,
): void {
  if (groupId === undefined) return void work.scope.effects.push({ type: 'respond', ...response });
  const reply = { ...response, remaining };
  const group = lookUpEmptyGroup(work, groupId, 'fail');
  if ('errorCode' in group) return finishGroupTask(work, { groupId, reply }, group);
  const topicIds = [
    ...byTopicId([...group.initialized, ...group.initializing]).map(({ topicId }) => topicId),
    ...group.deleting,
  ];
  const { after, calls } = stateDeletion(work.state, group, topicIds);
  storeShareGroup(work, calls.length === 0 ? null : after, { groupId, calls, reply });
}

/** Returns the calls that delete a group's state for some topics, and the group while they run. */
export function stateDeletion(
  { metadata }: BrokerState,
  group: ShareGroup,
  topicIds: readonly Uuid[],
): { readonly after: ShareGroup; readonly calls: readonly PersisterCall[] } {
  const kept = (keys: AssignedKeys): AssignedKeys =>
    keysOf(byTopicId(keys).filter(({ topicId }) => !topicIds.includes(topicId)));
  const calls = [...new Set(topicIds)].flatMap((topicId) =>
    Array.from(
      { length: findTopic(metadata, topicNameOf(metadata, topicId) ?? '')?.partitionCount ?? 0 },
      (_, partition): PersisterCall => ({ api: 'DeleteShareGroupState', groupId: group.groupId, topicId, partition }),
    ),
  );
  return {
    calls,
    after: {
      ...group,
      initializing: kept(group.initializing),
      initialized: kept(group.initialized),
      deleting: [...new Set([...group.deleting, ...topicIds])],
    },
  };
}

/** Returns the group while these calls initialize its state. */
export function whileInitializing(
  { scope }: ShareWork,
  group: ShareGroup,
  calls: readonly PersisterCall[],
): ShareGroup {
  if (calls.length === 0) return group;
  return {
    ...group,
    initializing: [
      ...new Set([...group.initializing, ...calls.map(({ topicId, partition }) => assignedKey(topicId, partition))]),
    ],
    deleting: group.deleting.filter((id) => !calls.some(({ topicId }) => topicId === id)),
    initializingSinceMs: scope.context.nowMs,
  };
}
