import { koreanSentence } from './particles.ts';
import { partitionName, type Templates, offsetRange } from './format.ts';
import type { ShareTrace } from '../../engine/broker/shares/trace.ts';
import type { ShareConsumerTrace } from '../../engine/client/trace.ts';
import type { RecordStateCause } from '../../engine/broker/shares/share-partition.ts';

export const shareStatesInKorean = {
  available: '전달 가능',
  acquired: '획득됨',
  acknowledged: '확인됨',
  archived: '전달 종료',
};

const CAUSES: Readonly<Record<RecordStateCause, string>> = {
  fetch: '컨슈머가 가져갔습니다',
  accept: '컨슈머가 처리를 마쳤습니다',
  release: '컨슈머가 반환했습니다',
  reject: '컨슈머가 거부했습니다',
  renew: '잠금을 연장했습니다',
  gap: '읽을 레코드가 없었습니다',
  lockExpired: '잠금이 만료되었습니다',
  sessionClosed: '공유 세션이 끝났습니다',
  aborted: '트랜잭션이 중단되었습니다',
  compacted: '컴팩션으로 제거되었습니다',
  deleted: '로그에서 삭제되었습니다',
};

export const shareGroupsInKorean: Pick<Templates, (ShareTrace | ShareConsumerTrace)['type']> = {
  ShareMemberJoined: (event) => koreanSentence`${event.clientId}(이)가 공유 그룹 ${event.groupId}에 참여했습니다.`,
  ShareMemberRemoved: (event) =>
    koreanSentence`${event.clientId}(이)가 공유 그룹 ${event.groupId}에서 ${event.reason === 'left' ? '나갔습니다' : '세션 만료로 제외되었습니다'}.`,
  ShareGroupAssigned: (event) =>
    koreanSentence`공유 그룹 ${event.groupId}(을)를 에포크 ${event.groupEpoch}에서 새로 할당했습니다.`,
  ShareStateReset: (event) =>
    koreanSentence`브로커 ${event.brokerId}(이)가 공유 그룹 ${event.groupId}의 ${partitionName(event)} 상태를 초기화했습니다.`,
  SharePartitionLoaded: (event) =>
    koreanSentence`브로커 ${event.brokerId}(이)가 공유 그룹 ${event.groupId}의 ${partitionName(event)} 상태를 오프셋 ${event.startOffset}부터 읽어 왔습니다.`,
  SharePartitionUnloaded: (event) =>
    koreanSentence`브로커 ${event.brokerId}(이)가 공유 그룹 ${event.groupId}의 ${partitionName(event)} 상태를 메모리에서 지웠습니다.`,
  ShareRecordsChanged: (event) =>
    koreanSentence`${partitionName(event)} 오프셋 ${offsetRange(event.firstOffset, event.lastOffset + 1)}${event.deliveryCount === 0 ? '' : `의 ${event.deliveryCount}차 전달(${event.clientId})`}: ${CAUSES[event.cause]}. 공유 그룹 ${event.groupId}에서 ${shareStatesInKorean[event.state]} 상태가 되었습니다.`,
  ShareStartOffsetMoved: (event) =>
    koreanSentence`공유 그룹 ${event.groupId}의 ${partitionName(event)} 시작 오프셋이 ${event.startOffset}(으)로 이동했습니다.`,
  ShareRecordsReceived: (event) => koreanSentence`${event.client}(이)가 ${partitionName(event)}의 레코드를 받았습니다.`,
  ShareRecordProcessed: (event) =>
    koreanSentence`${event.client}(이)가 ${partitionName(event)} 오프셋 ${event.offset}에 ${event.outcome} 응답을 보냅니다.`,
  ShareAcknowledgeCompleted: (event) =>
    koreanSentence`${event.client}(이)가 ${partitionName(event)}에 보낸 확인 응답이 ${event.error === null ? '확정되었습니다' : `${event.error} 오류로 실패했습니다`}.`,
};
