import { koreanSentence } from './particles.ts';
import { partitionName, type Templates, offsetRange } from './format.ts';
import type { ShareTrace } from '../../engine/broker/shares/trace.ts';
import type { ShareConsumerTrace } from '../../engine/client/trace.ts';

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
    koreanSentence`공유 그룹 ${event.groupId}에서 ${partitionName(event)} 오프셋 ${offsetRange(event.firstOffset, event.lastOffset + 1)}의 상태는 이제 ${event.state}입니다.`,
  ShareStartOffsetMoved: (event) =>
    koreanSentence`공유 그룹 ${event.groupId}의 ${partitionName(event)} 시작 오프셋이 ${event.startOffset}(으)로 이동했습니다.`,
  ShareRecordsReceived: (event) => koreanSentence`${event.client}(이)가 ${partitionName(event)}의 레코드를 받았습니다.`,
  ShareRecordProcessed: (event) =>
    koreanSentence`${event.client}(이)가 ${partitionName(event)} 오프셋 ${event.offset}에 ${event.outcome} 응답을 보냅니다.`,
  ShareAcknowledgeCompleted: (event) =>
    koreanSentence`${event.client}(이)가 ${partitionName(event)}에 보낸 확인 응답이 ${event.error === null ? '확정되었습니다' : `${event.error} 오류로 실패했습니다`}.`,
};
