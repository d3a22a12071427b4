import type { CoordinatorTrace } from '../../engine/broker/contract/coordinator-trace.ts';
import { koreanSentence } from './particles.ts';
import { partitionName, type Templates } from './format.ts';

function coordinates(topic: string): string {
  if (topic === '__share_group_state') return '공유 그룹 상태';
  return topic === '__transaction_state' ? '트랜잭션 ID' : '컨슈머 그룹';
}

export const coordinatorsInKorean: Pick<Templates, CoordinatorTrace['type']> = {
  CoordinatorLoaded: (event) =>
    koreanSentence`브로커 ${event.brokerId}(이)가 ${partitionName(event)}(을)를 다 읽고 거기에 저장된 ${coordinates(event.topic)}의 코디네이터가 되었습니다.`,
  CoordinatorResigned: (event) =>
    koreanSentence`브로커 ${event.brokerId}(은)는 이제 ${partitionName(event)}에 저장된 ${coordinates(event.topic)}의 코디네이터가 아닙니다.`,
};
