import type { AssignedMember, GroupTrace } from '../../engine/broker/groups/trace.ts';
import { say, span } from './sentence.ts';
import { MAX_NAMED_ITEMS, pluralize, type CommittedOffset, type Templates } from './format.ts';

const REBALANCE_REASONS = {
  memberJoined: 'has joined',
  memberRejoined: 'joins again',
  leaderRejoined: 'leads the group and wants to assign anew',
  protocolsChanged: 'has another subscription, or other assignors',
  partitionsRevoked: 'has given up what others shall have, and all join once more',
  memberLeft: 'has left',
  sessionExpired: 'was not heard of for its session timeout',
  syncExpired: 'did not ask for its assignment',
  assignmentNotStored: 'assigned, but that could not be written down',
} as const;

/** Formats offsets as `orders-0 at 12, orders-1 at 9`. */
export function offsetsInEnglish(offsets: readonly CommittedOffset[]): string {
  if (offsets.length > MAX_NAMED_ITEMS) return `offsets of ${pluralize(offsets.length, 'partition')}`;
  return offsets.map(({ topic, partition, offset }) => `${topic}-${partition} at ${offset}`).join(', ');
}

function assignedTo({ clientId, partitions }: AssignedMember): string {
  return `${clientId} ${partitions.length === 0 ? 'none' : partitions.length > MAX_NAMED_ITEMS ? pluralize(partitions.length, 'partition') : partitions.join(', ')}`;
}

/** English templates for group coordinator events. */
export const groupsInEnglish = {
  GroupRebalanceStarted: (event) =>
    event.reason === 'overCapacity'
      ? say`Group ${event.groupId} ${span('control', 'rebalances')}: it has more members than group.max.size allows.`
      : say`Group ${event.groupId} ${span('control', 'rebalances')}: ${event.clientId} ${REBALANCE_REASONS[event.reason]}.`,
  GroupMemberAdded: (event) => say`${event.clientId} joins group ${event.groupId}.`,
  GroupMemberRemoved: (event) => {
    const member = event.clientId;
    if (event.reason === 'left') return say`${member} leaves group ${event.groupId}.`;
    if (event.reason === 'revocationExpired')
      return say`Group ${event.groupId} counts ${span('out', member)} out: it did not give up its partitions in time.`;
    if (event.reason === 'sessionExpired')
      return say`Group ${event.groupId} counts ${span('out', member)} out: it was silent for its session timeout.`;
    if (event.reason === 'joinExpired')
      return say`Group ${event.groupId} goes on without ${span('out', member)}, which did not join again in time.`;
    return say`Group ${event.groupId} goes on without ${span('out', member)}, which did not ask for its assignment in time.`;
  },
  GroupGenerationStarted: (event) =>
    say`Generation ${event.generationId} of group ${event.groupId} begins with ${pluralize(event.members.length, 'member')}; ${event.leaderClientId} assigns by ${event.protocolName}.`,
  GroupAssigned: (event) =>
    event.assignment.length > MAX_NAMED_ITEMS
      ? say`Group ${event.groupId} is ${span('isr', 'stable')}: ${pluralize(event.assignment.length, 'member')} have their partitions.`
      : say`Group ${event.groupId} is ${span('isr', 'stable')}: ${event.assignment.map(assignedTo).join('; ')}.`,
  GroupLoaded: (event) =>
    say`Broker ${event.brokerId} takes over group ${event.groupId} as the log has it: generation ${event.generationId}, ${pluralize(event.memberCount, 'member')}, offsets of ${pluralize(Object.keys(event.offsets).length, 'partition')}.`,
  ConsumerGroupCreated: (event) =>
    say`Group ${event.groupId} uses the ${span('control', 'next generation protocol')} (KIP-848): its coordinator assigns. Kafka 3.9 has it in KRaft clusters only; this run allows it with ZooKeeper.`,
  GroupTargetAssigned: (event) =>
    event.assignment.length > MAX_NAMED_ITEMS
      ? say`Group ${event.groupId} is assigned anew in epoch ${event.groupEpoch}, by ${event.assignor}, to ${pluralize(event.assignment.length, 'member')}. Nobody has to stop.`
      : say`Group ${event.groupId} is assigned anew in epoch ${event.groupEpoch}, by ${event.assignor}: ${event.assignment.map(assignedTo).join('; ')}. Nobody has to stop.`,
  GroupMemberReconciled: (event) => {
    if (event.state === 'UNREVOKED_PARTITIONS')
      return say`${event.clientId} is asked to give up ${event.revoking.join(', ')}.`;
    const has =
      event.partitions.length === 0
        ? 'nothing'
        : event.partitions.length > MAX_NAMED_ITEMS
          ? pluralize(event.partitions.length, 'partition')
          : event.partitions.join(', ');
    return event.state === 'STABLE'
      ? say`${event.clientId} has come to epoch ${event.memberEpoch} of group ${event.groupId}, with ${has}.`
      : say`${event.clientId} has ${has} in group ${event.groupId}, and waits for what others still have.`;
  },
  GroupEmptied: (event) => say`Group ${event.groupId} has no members left and keeps its offsets.`,
  GroupDeleted: (event) => say`Group ${event.groupId} is gone.`,
  OffsetsCommitted: (event) => say`Group ${event.groupId} commits ${offsetsInEnglish(event.offsets)}.`,
  OffsetsRemoved: (event) =>
    say`Offsets of group ${event.groupId} for ${event.partitions.length > MAX_NAMED_ITEMS ? pluralize(event.partitions.length, 'partition') : event.partitions.join(', ')} ${event.reason === 'expired' ? 'are too old and go' : event.reason === 'deleted' ? 'are deleted' : 'go with their topic'}.`,
} satisfies Pick<Templates, GroupTrace['type']>;
