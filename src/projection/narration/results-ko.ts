import type { Change, CommandOutput } from '../../engine/client/command-result.ts';
import type { Sentence } from './sentence.ts';
import { koreanSentence } from './particles.ts';

const CHANGES: Readonly<Record<Change, string>> = {
  topicCreated: '토픽을 만들었습니다',
  topicDeleted: '토픽을 삭제 대상으로 표시했습니다',
  partitionsAdded: '파티션을 늘렸습니다',
  leaderElected: '리더 선출을 마쳤습니다',
  configsAltered: '설정을 바꿨습니다',
  quotasAltered: '할당량(quota)을 바꿨습니다',
  recordsDeleted: '레코드 삭제 요청을 처리했습니다',
  groupDeleted: '그룹을 삭제했습니다',
  reassignmentStarted: '파티션 재할당을 시작했습니다',
  reassignmentCancelled: '파티션 재할당을 취소했습니다',
  shareOffsetsAltered: '공유 그룹의 시작 오프셋을 바꿨습니다',
  shareOffsetsDeleted: '공유 그룹의 오프셋을 삭제했습니다',
  brokerUnregistered: '브로커 등록을 해제했습니다',
  featuresUpdated: '기능 버전을 바꿨습니다',
  voterAdded: '컨트롤러를 쿼럼에 추가했습니다',
  voterRemoved: '컨트롤러를 쿼럼에서 제거했습니다',
  paused: '읽기를 일시 정지했습니다',
  resumed: '읽기를 재개했습니다',
  positionMoved: '읽을 위치를 옮깁니다',
};

/** Says what a command has changed. The output of a query stays as Kafka's tool prints it. */
export function resultInKorean({ result, text }: CommandOutput): Sentence {
  if (result.kind === 'changed')
    return koreanSentence`${CHANGES[result.change]}${result.subject === '' ? '' : `: ${result.subject}`}.`;
  if (result.kind === 'offsetReset')
    return koreanSentence`그룹 ${result.groupId}의 ${`${result.topic}-${result.partition}`} 오프셋을 ${result.offset}(으)로 재설정했습니다.`;
  if (result.kind === 'consumerGroup')
    return koreanSentence`그룹 ${result.group.groupId}의 상태는 ${result.group.state}입니다.`;
  return koreanSentence`도구 출력: ${text}`;
}
