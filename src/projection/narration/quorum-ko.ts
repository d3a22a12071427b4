import type { RaftRoleReason, QuorumEventType } from '../../engine/control-plane/kraft/trace.ts';
import { type Span, span } from './sentence.ts';
import { type Templates, offsetRange, byteSize, partitionName, idList } from './format.ts';
import { koreanSentence } from './particles.ts';

const ROLE_REASONS: Readonly<Record<RaftRoleReason, string>> = {
  started: '시작한 뒤',
  fetchTimeout: 'controller.quorum.fetch.timeout.ms 동안 리더에 닿지 못해',
  electionTimeout: '제때 리더가 선출되지 않아',
  leaderResigned: '리더가 물러나',
  votesGranted: '과반수의 표를 얻어',
  votesRejected: '과반수가 투표를 거부해',
  discovered: '새 에포크나 리더를 알게 되어',
  checkQuorum: '과반수의 투표자가 Fetch 요청을 보내지 않아',
  shutdown: '종료 중이라',
  removedFromVoters: '더 이상 투표자가 아니라서',
};

function controller(nodeId: number): Span {
  return span('control', `컨트롤러 ${nodeId}`);
}

export const quorumInKorean: Pick<Templates, QuorumEventType> = {
  RaftRoleChanged: ({ nodeId, role, epoch, leaderId, isVoter, reason }) =>
    koreanSentence`${isVoter ? controller(nodeId) : `옵저버 ${nodeId}`}(이)가 ${role === 'Candidate' && reason === 'votesGranted' ? '사전 투표에서 과반수의 동의를 얻어' : ROLE_REASONS[reason]} 쿼럼 에포크 ${epoch}에서 ${role === 'Follower' ? `컨트롤러 ${leaderId}의 ` : ''}${role} 상태가 되었습니다.`,
  RaftVoteCast: ({ nodeId, candidateId, epoch, preVote, granted }) =>
    koreanSentence`${controller(nodeId)}(이)가 쿼럼 에포크 ${epoch}에서 컨트롤러 ${candidateId}의 ${preVote ? '사전 투표' : '투표'} 요청을 ${granted ? '수락' : '거부'}했습니다.`,
  MetadataBatchAppended: ({ nodeId, baseOffset, endOffset }) =>
    koreanSentence`노드 ${nodeId}(이)가 메타데이터 로그에 오프셋 ${offsetRange(baseOffset, endOffset)}(을)를 추가했습니다.`,
  MetadataLogTruncated: ({ nodeId, from, to }) =>
    koreanSentence`노드 ${nodeId}(이)가 메타데이터 로그를 오프셋 ${from}에서 ${to}까지 ${span('out', '잘라냈습니다')}. 커밋되지 않은 레코드이기 때문입니다.`,
  MetadataLogOpened: ({ nodeId, logEndOffset }) =>
    koreanSentence`노드 ${nodeId}의 메타데이터 로그는 오프셋 ${logEndOffset}부터 이어집니다.`,
  MetadataReplayed: ({ nodeId, endOffset }) =>
    koreanSentence`노드 ${nodeId}(이)가 메타데이터 로그를 오프셋 ${endOffset - 1}까지 적용했습니다.`,
  MetadataSnapshotWritten: ({ nodeId, endOffset, sizeBytes }) =>
    koreanSentence`노드 ${nodeId}(이)가 오프셋 ${endOffset}에서 메타데이터 스냅샷(${byteSize(sizeBytes)})을 저장했습니다.`,
  MetadataSnapshotFetched: ({ nodeId, leaderId, endOffset }) =>
    koreanSentence`노드 ${nodeId}(이)가 컨트롤러 ${leaderId}에서 오프셋 ${endOffset}의 메타데이터 스냅샷을 받았습니다.`,
  MetadataRecordsCommitted: ({ metadataOffset, recordTypes }) =>
    koreanSentence`쿼럼이 오프셋 ${metadataOffset}부터 메타데이터 레코드 ${recordTypes.length}개를 커밋했습니다: ${[...new Set(recordTypes)].join(', ')}.`,
  ControllerActivated: ({ nodeId, controllerEpoch }) =>
    koreanSentence`${controller(nodeId)}(이)가 ${span('control', `쿼럼 에포크 ${controllerEpoch}`)}의 액티브 컨트롤러가 되었습니다.`,
  ControllerDeactivated: ({ nodeId, controllerEpoch }) =>
    koreanSentence`${controller(nodeId)}(은)는 이제 액티브 컨트롤러가 아닙니다(쿼럼 에포크 ${controllerEpoch}).`,
  BrokerSessionExpired: ({ brokerId, sessionTimeoutMs }) =>
    koreanSentence`액티브 컨트롤러가 ${sessionTimeoutMs / 1000}초 동안 브로커 ${brokerId}의 ${span('out', '하트비트를 받지 못해')} 이 브로커를 펜싱합니다.`,
  BrokerRegistrationRefused: ({ brokerId, error }) =>
    koreanSentence`이전 프로세스의 세션이 아직 만료되지 않아 액티브 컨트롤러가 브로커 ${brokerId}의 등록을 거부했습니다(${error}).`,
  UncleanShutdownDetected: ({ brokerId }) =>
    koreanSentence`브로커 ${brokerId}(은)는 정상 종료되지 않아 레코드를 잃었을 수 있으므로, 컨트롤러가 모든 ELR에서 제외합니다.`,
  BrokerFenced: ({ brokerId }) =>
    koreanSentence`브로커 ${brokerId}(이)가 ${span('out', '펜싱')}되었습니다. 리더가 되거나 ISR에 들어갈 수 없습니다.`,
  BrokerUnfenced: ({ brokerId }) =>
    koreanSentence`브로커 ${brokerId}(이)가 메타데이터 로그를 따라잡아 ${span('isr', '펜싱이 해제')}되었습니다.`,
  BrokerUnregistered: ({ brokerId }) => koreanSentence`브로커 ${brokerId}의 ${span('out', '등록이 삭제')}되었습니다.`,
  ElrChanged: (event) =>
    event.elr.length === 0
      ? koreanSentence`${partitionName(event)}의 ELR이 비었습니다.`
      : koreanSentence`${partitionName(event)}의 ELR은 [${idList(event.elr, '')}]입니다. ISR 밖에 있지만 커밋된 레코드를 모두 가진 복제본입니다.`,
  VotersChanged: ({ voters }) => koreanSentence`쿼럼의 투표자는 컨트롤러 ${idList(voters, '')}입니다.`,
  FeatureLevelChanged: ({ feature, level }) => koreanSentence`기능 ${feature}의 레벨은 ${level}입니다.`,
};
