import { STATIC_LEAVE_EPOCH } from '../../engine/broker/groups/consumer-group.ts';
import type { AssignedMember, GroupTrace } from '../../engine/broker/groups/trace.ts';
import { koreanSentence } from './particles.ts';
import { span } from './sentence.ts';
import { MAX_NAMED_ITEMS, type CommittedOffset, type Templates } from './format.ts';

const REBALANCE_REASONS = {
  memberJoined: '새로 들어왔습니다',
  memberRejoined: '다시 들어왔습니다',
  leaderRejoined: '그룹 리더로서 할당을 새로 하려 합니다',
  protocolsChanged: '구독이나 할당 방식을 바꿨습니다',
  partitionsRevoked: '다른 멤버에게 갈 파티션을 내놓아 모두 한 번 더 참여합니다',
  memberLeft: '그룹을 떠났습니다',
  sessionExpired: '세션 타임아웃 동안 하트비트가 없었습니다',
  syncExpired: '할당을 받아 가지 않았습니다',
  assignmentNotStored: '할당했지만 기록하지 못했습니다',
} as const;

/** Formats offsets as `orders-0 12, orders-1 9`. */
export function offsetsInKorean(offsets: readonly CommittedOffset[]): string {
  if (offsets.length > MAX_NAMED_ITEMS) return `파티션 ${offsets.length}개`;
  return offsets.map(({ topic, partition, offset }) => `${topic}-${partition} ${offset}`).join(', ');
}

function assignedTo({ clientId, partitions }: AssignedMember): string {
  return `${clientId}: ${partitions.length === 0 ? '없음' : partitions.length > MAX_NAMED_ITEMS ? `파티션 ${partitions.length}개` : partitions.join(', ')}`;
}

/** Korean templates for group coordinator events. */
export const groupsInKorean = {
  GroupRebalanceStarted: (event) =>
    event.reason === 'overCapacity'
      ? koreanSentence`그룹 ${event.groupId}의 ${span('control', '리밸런싱')}을 시작합니다. 멤버가 group.max.size보다 많습니다.`
      : koreanSentence`그룹 ${event.groupId}의 ${span('control', '리밸런싱')}을 시작합니다. ${event.clientId}(이)가 ${REBALANCE_REASONS[event.reason]}.`,
  GroupMemberAdded: (event) => koreanSentence`${event.clientId}(이)가 그룹 ${event.groupId}에 들어옵니다.`,
  GroupMemberRemoved: (event) => {
    const member = event.clientId;
    if (event.reason === 'revocationExpired')
      return koreanSentence`파티션을 제때 내놓지 않은 ${span('out', member)}(을)를 그룹 ${event.groupId}에서 뺍니다.`;
    if (event.reason === 'left') return koreanSentence`${member}(이)가 그룹 ${event.groupId}에서 나갑니다.`;
    if (event.reason === 'sessionExpired')
      return koreanSentence`세션 타임아웃 동안 하트비트가 없어 그룹 ${event.groupId}에서 ${span('out', member)}(을)를 뺍니다.`;
    if (event.reason === 'joinExpired')
      return koreanSentence`제때 다시 들어오지 않은 ${span('out', member)}(을)를 그룹 ${event.groupId}에서 뺍니다.`;
    return koreanSentence`제때 할당을 받아 가지 않은 ${span('out', member)}(을)를 그룹 ${event.groupId}에서 뺍니다.`;
  },
  GroupGenerationStarted: (event) =>
    koreanSentence`그룹 ${event.groupId}의 ${event.generationId}세대가 멤버 ${event.members.length}명으로 시작됩니다. ${event.leaderClientId}(이)가 ${event.protocolName} 방식으로 할당합니다.`,
  GroupAssigned: (event) =>
    event.assignment.length > MAX_NAMED_ITEMS
      ? koreanSentence`그룹 ${event.groupId}(이)가 ${span('isr', '안정 상태')}입니다. 멤버 ${event.assignment.length}명이 파티션을 할당받았습니다.`
      : koreanSentence`그룹 ${event.groupId}(이)가 ${span('isr', '안정 상태')}입니다. ${event.assignment.map(assignedTo).join('; ')}.`,
  GroupLoaded: (event) =>
    koreanSentence`브로커 ${event.brokerId}(이)가 로그에 남은 대로 그룹 ${event.groupId}(을)를 이어받습니다. ${event.generationId}세대, 멤버 ${event.memberCount}명, 오프셋은 파티션 ${Object.keys(event.offsets).length}개.`,
  ConsumerGroupCreated: (event) =>
    koreanSentence`그룹 ${event.groupId}(은)는 ${span('control', '컨슈머 프로토콜')}(KIP-848)을 씁니다. 할당은 코디네이터가 합니다.`,
  GroupConverted: (event) =>
    koreanSentence`그룹 ${event.groupId}(은)는 커밋된 오프셋을 유지한 채 ${span('control', event.protocol === 'classic' ? '클래식' : '컨슈머')} 프로토콜로 전환했습니다.`,
  GroupTargetAssigned: (event) =>
    event.assignment.length > MAX_NAMED_ITEMS
      ? koreanSentence`그룹 ${event.groupId}(을)를 에포크 ${event.groupEpoch}에서 ${event.assignor} 방식으로 멤버 ${event.assignment.length}명에게 새로 할당했습니다. 아무도 멈추지 않습니다.`
      : koreanSentence`그룹 ${event.groupId}(을)를 에포크 ${event.groupEpoch}에서 ${event.assignor} 방식으로 새로 할당했습니다. ${event.assignment.map(assignedTo).join('; ')}. 아무도 멈추지 않습니다.`,
  GroupMemberReconciled: (event) => {
    if (event.memberEpoch === STATIC_LEAVE_EPOCH)
      return koreanSentence`${event.clientId}(이)가 그룹 ${event.groupId}(을)를 잠시 떠나면서, 내놓는 중이던 파티션을 반납했습니다.`;
    if (event.state === 'UNREVOKED_PARTITIONS')
      return koreanSentence`${event.clientId}에 ${event.revoking.join(', ')}(을)를 내놓으라고 합니다.`;
    const has =
      event.partitions.length === 0
        ? '없음'
        : event.partitions.length > MAX_NAMED_ITEMS
          ? `${event.partitions.length}개`
          : event.partitions.join(', ');
    return event.state === 'STABLE'
      ? koreanSentence`${event.clientId}(이)가 그룹 ${event.groupId}의 에포크 ${event.memberEpoch}에 이르렀습니다. 맡은 파티션: ${has}.`
      : koreanSentence`${event.clientId}(은)는 그룹 ${event.groupId}에서 다른 멤버가 아직 내놓지 않은 파티션을 기다립니다. 맡은 파티션: ${has}.`;
  },
  GroupEmptied: (event) => koreanSentence`그룹 ${event.groupId}에 멤버가 없습니다. 커밋한 오프셋은 남습니다.`,
  GroupDeleted: (event) => koreanSentence`그룹 ${event.groupId}(이)가 사라졌습니다.`,
  OffsetsCommitted: (event) =>
    koreanSentence`그룹 ${event.groupId}(이)가 오프셋을 커밋합니다: ${offsetsInKorean(event.offsets)}.`,
  OffsetsRemoved: (event) =>
    koreanSentence`그룹 ${event.groupId}의 오프셋(${event.partitions.length > MAX_NAMED_ITEMS ? `파티션 ${event.partitions.length}개` : event.partitions.join(', ')})을 ${event.reason === 'expired' ? '보존 기간이 지나 지웁니다' : event.reason === 'deleted' ? '지웁니다' : '토픽과 함께 지웁니다'}.`,
} satisfies Pick<Templates, GroupTrace['type']>;
