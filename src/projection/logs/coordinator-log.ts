import type { RebalanceReason } from '../../engine/broker/groups/trace.ts';
import { debug, info, KAFKA, type LogEntry, type LoggingProcess, type LogTable } from './log-entry.ts';

const TRANSACTIONS = 'kafka.coordinator.transaction.TransactionCoordinator';

type DescribeReason = (rebalance: { memberId: string; groupId: string }, process: LoggingProcess) => string;

const REBALANCE_REASONS: Readonly<Record<RebalanceReason, DescribeReason>> = {
  memberJoined: ({ memberId }) => `Adding new member ${memberId}`,
  memberRejoined: ({ memberId }) => `Updating metadata for member ${memberId}`,
  leaderRejoined: ({ memberId }) => `Leader ${memberId} re-joining group`,
  protocolsChanged: ({ memberId }) => `Updating metadata for member ${memberId}`,
  partitionsRevoked: ({ memberId }) => `Updating metadata for member ${memberId}`,
  memberLeft: ({ memberId }, { isKafka4 }) =>
    isKafka4
      ? `explicit \`LeaveGroup\` request for (${memberId}) members`
      : `Removing member ${memberId} on LeaveGroup`,
  sessionExpired: ({ memberId }) => `removing member ${memberId} on heartbeat expiration`,
  syncExpired: ({ memberId }) => `Removing ${memberId} on pending sync request expiration`,
  assignmentNotStored: () => 'Error when storing group assignment during SyncGroup',
  overCapacity: ({ groupId }, { isKafka4 }) => `Freshly-loaded group ${isKafka4 ? `${groupId} ` : ''}is over capacity`,
};

function ofGroups<Event extends { readonly brokerId: number }>(
  text: (event: Event, process: LoggingProcess) => string,
): LogEntry<Event> {
  return (event, process) =>
    info(
      process.isKafka4 ? `${KAFKA}.coordinator.group.GroupMetadataManager` : 'kafka.coordinator.group.GroupCoordinator',
      `[GroupCoordinator id=${event.brokerId}] ${text(event, process)}`,
    );
}

/** What a broker logs as a group or transaction coordinator. */
export const COORDINATOR_LOG: LogTable = {
  GroupRebalanceStarted: ofGroups(
    ({ groupId, generationId, reason, memberId }, process) =>
      `Preparing to rebalance group ${groupId} with old generation ${generationId} (reason: ${REBALANCE_REASONS[reason]({ memberId, groupId }, process)}).`,
  ),
  GroupMemberRemoved: ofGroups(({ groupId, memberId, reason }) =>
    reason === 'left'
      ? `Member ${memberId} has left group ${groupId}.`
      : `Member ${memberId} in group ${groupId} has failed, removing it from the group.`,
  ),
  GroupGenerationStarted: ofGroups(
    ({ groupId, generationId, members }) =>
      `Stabilized group ${groupId} generation ${generationId} with ${members.length} members.`,
  ),
  GroupTargetAssigned: ofGroups(
    ({ groupId, groupEpoch, assignor }) =>
      `[GroupId ${groupId}] Computed a new target assignment for epoch ${groupEpoch} with '${assignor}' assignor.`,
  ),
  GroupEmptied: ofGroups(
    ({ groupId, generationId }) => `Group ${groupId} with generation ${generationId} is now empty.`,
  ),
  TransactionTimedOut: ({ transactionalId }) =>
    info(
      TRANSACTIONS,
      `Completed rollback of ongoing transaction for transactionalId ${transactionalId} due to timeout`,
    ),
  TransactionStateChanged: ({ transactionalId, state }, { isKafka4 }) =>
    debug(
      `${isKafka4 ? KAFKA : 'kafka'}.coordinator.transaction.TransactionMetadata`,
      `TransactionalId ${transactionalId} complete transition to ${state}`,
    ),
};
