import type { BrokerScope } from '../contract/contract.ts';
import type { BrokerState } from '../state/broker-state.ts';
import type { ConsumerGroupResponse, ConsumerGroupWrite } from '../state/group-writes.ts';
import type { ConsumerGroupWork } from './consumer-group-work.ts';
import type { CoordinatorAppendResult } from '../state/inbox.ts';
import { type ErrorName, errorCode } from '../../protocol/errors.ts';
import { appendForGroup } from './store-group.ts';
import { changeGroup, findGroup, groupOrNew, transitionTo, type GroupWork } from './group-work.ts';
import { consumerGroupHeartbeatResponse } from '../../protocol/generated/consumer-group-heartbeat-response.ts';
import { copyGroup, replaceMembership } from '../groups/group.ts';
import { downgradeGroup, traceConversion, upgradeGroup } from './convert-group.ts';
import { groupRecordKey, tombstone } from './group-records.ts';
import { heartbeatResponse } from '../../protocol/generated/heartbeat-response.ts';
import { leaveGroupResponse } from '../../protocol/generated/leave-group-response.ts';
import { newConsumerGroup } from '../groups/consumer-group.ts';
import { recordOf } from './consumer-group-changes.ts';
import { rejectJoin, rejectSync } from './group-responses.ts';
import { resumeGroup, suspendGroup } from './group-timers.ts';
import { coordinatorWriteError } from '../coordinators/append-error.ts';
import { unreachable } from '../../kernel/assert.ts';
import { waitForPendingWrites } from '../coordinators/coordinator-log.ts';
import { GROUP_METADATA_TOPIC } from '../metadata/internal-topics.ts';

/**
 * Runs an operation on a KIP-848 group, which it first creates or converts from a classic one if necessary. The changes
 * are visible immediately, but the response waits until they are committed (CoordinatorRuntime). A conversion is in the
 * same batch, so the log never holds both kinds of group.
 */
export function changeConsumerGroup(
  state: BrokerState,
  groupId: string,
  scope: BrokerScope,
  operate: (work: ConsumerGroupWork) => ConsumerGroupResponse | null,
): BrokerState {
  const { nowMs } = scope.context;
  const exists = findGroup(state, groupId) !== null;
  return changeGroup(state, groupOrNew(state, groupId, nowMs), scope, (entry) => {
    const { consumer, partition } = entry.group;
    const isUpgrade = exists && consumer === null;
    if (isUpgrade) suspendGroup(entry, 'REBALANCE_IN_PROGRESS');
    const before = exists ? copyGroup(entry.group) : null;
    const group = { ...(consumer ?? newConsumerGroup(groupId, partition)) };
    const work: ConsumerGroupWork = { state, group, changes: [], scope, downgrade: null };
    if (consumer === null) upgradeGroup(entry, work);
    const response = operate(work);
    entry.group.consumer = group;
    if (work.changes.length === 0) return respondOnceCommitted(entry, { groupId, response, before });
    const records = [
      ...(isUpgrade ? [tombstone(groupRecordKey(groupId), nowMs)] : []),
      ...work.changes.map((made) => ({ timestamp: nowMs, ...recordOf(groupId, made), headers: [] })),
      ...(work.downgrade === null ? [] : downgradeGroup(entry, group, work.downgrade.rebalance)),
    ];
    appendForGroup(entry, records, { type: 'consumerGroup', write: { groupId, response, before } });
  });
}

/** Responds to an operation that changed nothing. It may have read the changes of a write that is not committed yet. */
function respondOnceCommitted(work: GroupWork, write: ConsumerGroupWrite): void {
  const { state, group, scope } = work;
  if (write.response === null) return;
  const waiting = waitForPendingWrites(
    state,
    {
      topic: GROUP_METADATA_TOPIC,
      partition: group.partition,
      timeoutMs: state.config.groups.offsetsCommitTimeoutMs,
      write: { coordinator: 'group', write: { type: 'consumerGroup', write } },
    },
    scope,
  );
  if (waiting === null) respond(write.response, scope);
  else work.state = waiting;
}

/** Sends the response after a write completes, and rolls back changes that never reached the log. */
export function onConsumerGroupWritten(
  state: BrokerState,
  { groupId, response, before }: ConsumerGroupWrite,
  result: CoordinatorAppendResult,
  scope: BrokerScope,
): BrokerState {
  if (result.error === 'NONE') respond(response, scope);
  else if (response !== null) reject(response, coordinatorWriteError(result.error), scope);
  const group = findGroup(state, groupId);
  if (result.baseOffset >= 0 || group === null) return state;
  return changeGroup(state, group, scope, (work) => {
    suspendGroup(work, 'COORDINATOR_NOT_AVAILABLE');
    if (before === null) return transitionTo(work, 'DEAD');
    replaceMembership(work.group, before);
    resumeGroup(work);
    if ((before.consumer === null) !== (group.consumer === null)) traceConversion(work);
  });
}

function respond(response: ConsumerGroupResponse | null, scope: BrokerScope): void {
  if (response === null) return;
  const { version: _version, ...effect } = response;
  scope.effects.push({ type: 'respond', ...effect });
}

function reject(response: ConsumerGroupResponse, error: ErrorName, scope: BrokerScope): void {
  const fields = { errorCode: errorCode(error) };
  switch (response.api) {
    case 'ConsumerGroupHeartbeat':
      return respond({ ...response, body: consumerGroupHeartbeatResponse(fields) }, scope);
    case 'JoinGroup':
      return rejectJoin(response, '', error, scope);
    case 'SyncGroup':
      return rejectSync(response, error, scope);
    case 'Heartbeat':
      return respond({ ...response, body: heartbeatResponse(fields) }, scope);
    case 'LeaveGroup':
      return respond({ ...response, body: leaveGroupResponse(fields) }, scope);
    default:
      return unreachable(response);
  }
}
