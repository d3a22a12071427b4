import { STATIC_LEAVE_EPOCH } from '../../engine/broker/groups/consumer-group.ts';
import type { AssignedMember, GroupTrace } from '../../engine/broker/groups/trace.ts';
import { say, span } from './sentence.ts';
import { MAX_NAMED_ITEMS, type CommittedOffset, type Templates } from './format.ts';
import { pluralize } from '../words-en.ts';

const REBALANCE_REASONS = {
  memberJoined: 'joined',
  memberRejoined: 'rejoined',
  leaderRejoined: 'is the group leader and requested a new assignment',
  protocolsChanged: 'changed its subscription or assignors',
  partitionsRevoked: 'revoked partitions so that they can be reassigned',
  memberLeft: 'left',
  sessionExpired: 'sent no heartbeat within its session timeout',
  syncExpired: 'did not request its assignment',
  assignmentNotStored: 'computed an assignment that could not be stored',
} as const;

/** Formats offsets as `orders-0 at 12, orders-1 at 9`. */
export function offsetsInEnglish(offsets: readonly CommittedOffset[]): string {
  if (offsets.length > MAX_NAMED_ITEMS) return `offsets of ${pluralize(offsets.length, 'partition')}`;
  return offsets.map(({ topic, partition, offset }) => `${topic}-${partition} at ${offset}`).join(', ');
}

function assignedTo({ clientId, partitions }: AssignedMember): string {
  if (partitions.length === 0) return `${clientId} has no partitions`;
  const names = partitions.length > MAX_NAMED_ITEMS ? pluralize(partitions.length, 'partition') : partitions.join(', ');
  return `${names} ${partitions.length === 1 ? 'is' : 'are'} assigned to ${clientId}`;
}

/** English templates for group coordinator events. */
export const groupsInEnglish = {
  GroupRebalanceStarted: (event) =>
    event.reason === 'overCapacity'
      ? say`Group ${event.groupId} is ${span('control', 'rebalancing')}: it has more members than group.max.size allows.`
      : say`Group ${event.groupId} is ${span('control', 'rebalancing')}: ${event.clientId} ${REBALANCE_REASONS[event.reason]}.`,
  GroupMemberAdded: (event) => say`${event.clientId} joined group ${event.groupId}.`,
  GroupMemberRemoved: (event) => {
    const member = event.clientId;
    if (event.reason === 'left') return say`${member} left group ${event.groupId}.`;
    if (event.reason === 'revocationExpired')
      return say`Group ${event.groupId} removed ${span('out', member)}: it did not revoke its partitions in time.`;
    if (event.reason === 'sessionExpired')
      return say`Group ${event.groupId} removed ${span('out', member)}: it sent no heartbeat within its session timeout.`;
    if (event.reason === 'joinExpired')
      return say`Group ${event.groupId} removed ${span('out', member)}: it did not rejoin in time.`;
    return say`Group ${event.groupId} removed ${span('out', member)}: it did not request its assignment in time.`;
  },
  GroupGenerationStarted: (event) =>
    say`Generation ${event.generationId} of group ${event.groupId} started with ${pluralize(event.members.length, 'member')}; ${event.leaderClientId} assigns partitions using ${event.protocolName}.`,
  GroupAssigned: (event) =>
    event.assignment.length > MAX_NAMED_ITEMS
      ? say`Group ${event.groupId} ${span('isr', 'finished rebalancing')}: partitions are assigned to ${pluralize(event.assignment.length, 'member')}.`
      : say`Group ${event.groupId} ${span('isr', 'finished rebalancing')}: ${event.assignment.map(assignedTo).join('; ')}.`,
  GroupLoaded: (event) =>
    say`Broker ${event.brokerId} loaded group ${event.groupId} from the log: generation ${event.generationId}, ${pluralize(event.memberCount, 'member')}, offsets of ${pluralize(Object.keys(event.offsets).length, 'partition')}.`,
  ConsumerGroupCreated: (event) =>
    say`Group ${event.groupId} uses the ${span('control', 'consumer protocol')} (KIP-848), in which the coordinator assigns partitions.`,
  GroupConverted: (event) =>
    say`Group ${event.groupId} switched to the ${span('control', `${event.protocol} protocol`)} and kept its committed offsets.`,
  GroupTargetAssigned: (event) =>
    event.assignment.length > MAX_NAMED_ITEMS
      ? say`Group ${event.groupId} has a new ${event.assignor} assignment for ${pluralize(event.assignment.length, 'member')} in group epoch ${event.groupEpoch}. The members keep reading.`
      : say`Group ${event.groupId} has a new ${event.assignor} assignment in group epoch ${event.groupEpoch}: ${event.assignment.map(assignedTo).join('; ')}. The members keep reading.`,
  GroupMemberReconciled: (event) => {
    if (event.memberEpoch === STATIC_LEAVE_EPOCH)
      return say`${event.clientId} left group ${event.groupId} for now, and released the partitions that it was revoking.`;
    if (event.state === 'UNREVOKED_PARTITIONS')
      return say`${event.clientId} was asked to revoke ${event.revoking.join(', ')}.`;
    const has =
      event.partitions.length === 0
        ? 'no partitions'
        : event.partitions.length > MAX_NAMED_ITEMS
          ? pluralize(event.partitions.length, 'partition')
          : event.partitions.join(', ');
    return event.state === 'STABLE'
      ? say`${event.clientId} reached member epoch ${event.memberEpoch} in group ${event.groupId}, with ${has}.`
      : say`${event.clientId} has ${has} in group ${event.groupId}, and is waiting for other members to revoke the rest.`;
  },
  GroupEmptied: (event) => say`Group ${event.groupId} is empty. Its committed offsets are retained.`,
  GroupDeleted: (event) => say`Group ${event.groupId} was deleted.`,
  OffsetsCommitted: (event) => say`Group ${event.groupId} committed ${offsetsInEnglish(event.offsets)}.`,
  OffsetsRemoved: (event) =>
    say`Offsets of group ${event.groupId} for ${event.partitions.length > MAX_NAMED_ITEMS ? pluralize(event.partitions.length, 'partition') : event.partitions.join(', ')} ${event.reason === 'expired' ? 'expired' : event.reason === 'deleted' ? 'were deleted' : 'were deleted with their topic'}.`,
} satisfies Pick<Templates, GroupTrace['type']>;
