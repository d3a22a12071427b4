import type { MemberTrace } from '../../engine/client/trace.ts';
import { koreanSentence } from './particles.ts';
import { DETAIL, span } from './sentence.ts';
import type { Templates } from './format.ts';
import { brokerIdOf, type Servers } from '../../engine/metadata/hosts.ts';

function partitions(keys: readonly string[]): string {
  return keys.length > 6 ? `파티션 ${keys.length}개` : keys.join(', ');
}

/** Korean templates for group member events. */
export const membersInKorean = (
  servers: Servers,
): Pick<Templates, MemberTrace['type'] | 'RecordProcessed' | 'ProcessingFailed' | 'ClientStartFailed'> => ({
  CoordinatorFound: (event) =>
    koreanSentence`${event.client}(이)가 그룹 ${event.group}의 코디네이터를 찾았습니다: 브로커 ${brokerIdOf(servers, event.host) ?? event.host}.`,
  CoordinatorLost: (event) =>
    koreanSentence`${event.client}(이)가 그룹 ${event.group}의 코디네이터를 잃어 다시 찾습니다(${event.error}).`,
  GroupJoining: (event) =>
    koreanSentence`${event.client}(이)가 그룹 ${event.group}에 참여를 요청합니다${event.reason === '' ? '' : `(${event.reason})`}.`,
  GenerationJoined: (event) =>
    event.isLeader
      ? koreanSentence`${event.client}(이)가 그룹 ${event.group}의 세대 ${event.generation}에 들어와 리더가 되었습니다. 멤버 ${event.memberCount}개에 ${event.protocol} 방식으로 파티션을 나눕니다.`
      : koreanSentence`${event.client}(이)가 그룹 ${event.group}의 세대 ${event.generation}에 들어와 파티션 할당을 기다립니다.`,
  PartitionsAssigned: (event) => {
    if (event.partitions.length === 0)
      return koreanSentence`${event.client}(은)는 그룹 ${event.group}의 세대 ${event.generation}에서 ${span('out', '맡은 파티션이 없습니다')}.`;
    if (event.added.length === 0)
      return koreanSentence`${event.client}(은)는 세대 ${event.generation}에서도 ${partitions(event.partitions)}(을)를 그대로 맡습니다.`;
    if (event.added.length === event.partitions.length)
      return koreanSentence`${event.client}(이)가 세대 ${event.generation}에서 ${partitions(event.added)}(을)를 맡았습니다.`;
    return koreanSentence`${event.client}(이)가 세대 ${event.generation}에서 ${partitions(event.added)}(을)를 더 맡았습니다.`;
  },
  PartitionsRevoked: (event) => koreanSentence`${event.client}(이)가 ${partitions(event.partitions)}(을)를 내놓습니다.`,
  PartitionsLost: (event) =>
    koreanSentence`${event.client}(이)가 ${partitions(event.partitions)}(을)를 ${span('out', '잃었습니다')}.${DETAIL} 그룹에서 빠져 있던 사이에 다른 멤버가 읽었을 수 있습니다.`,
  GenerationLost: (event) =>
    koreanSentence`${event.client}(은)는 그룹 ${event.group}의 세대 ${event.generation}에서 ${span('out', '더는 멤버가 아닙니다')}(${event.error}). 다시 참여해야 합니다.`,
  GroupLeft: (event) =>
    koreanSentence`${event.client}(이)가 그룹 ${event.group}에서 나갑니다: ${event.reason.replace(/\.$/, '')}.`,
  PositionsCommitted: (event) =>
    koreanSentence`${event.client}(이)가 오프셋을 커밋했습니다: ${event.offsets
      .slice(0, 6)
      .map(({ topic, partition, offset }) => `${topic}-${partition} ${offset}`)
      .join(', ')}${event.offsets.length > 6 ? ' 외' : ''}.`,
  CommitFailed: (event) =>
    event.error === 'CommitFailedException'
      ? koreanSentence`${event.client}(이)가 오프셋을 ${span('out', '커밋하지 못했습니다')}(CommitFailedException). 그룹에서 빠져 있어, 파티션을 넘겨받은 멤버가 이 레코드를 다시 읽습니다.`
      : koreanSentence`${event.client}(이)가 오프셋을 커밋하지 못했습니다: ${event.error}.`,
  ConsumerFailed: (event) =>
    koreanSentence`${event.client}(이)가 ${event.error}(으)로 ${span('out', '끝났습니다')}: ${event.message}`,
  ClientStartFailed: (event) =>
    koreanSentence`${event.client}(이)가 ${event.error}(으)로 ${span('out', '시작하지 못했습니다')}: ${event.message}`,
  RecordProcessed: (event) =>
    koreanSentence`${event.client}(이)가 ${event.topic}-${event.partition}의 오프셋 ${event.offset}(을)를 처리했습니다.`,
  ProcessingFailed: (event) =>
    koreanSentence`${event.client}(이)가 ${event.topic}-${event.partition}의 오프셋 ${event.offset}(을)를 처리하지 못해 다시 읽습니다.`,
});
