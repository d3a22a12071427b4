import { offsetsInKorean } from './groups-ko.ts';
import { koreanSentence } from './particles.ts';
import { span } from './sentence.ts';
import { partitionName, type Templates, reasonOf } from './format.ts';
import { errorReasonsKo } from './error-reasons-ko.ts';

const ACKS = { [-1]: 'ISR 전체가', 1: '리더 혼자' } as const;

const TRANSACTION_STATES = {
  Empty: '열린 트랜잭션이 없고, 새 에포크가 이전 프로듀서를 펜싱합니다',
  PrepareCommit: '커밋이 결정됐습니다. 이제 파티션마다 마커를 보냅니다',
  PrepareAbort: '중단이 결정됐습니다. 이제 파티션마다 마커를 보냅니다',
  CompleteCommit: '모든 파티션에 마커가 기록돼 커밋이 끝났습니다',
  CompleteAbort: '모든 파티션에 마커가 기록돼 중단이 끝났습니다',
  Dead: '오래 쓰이지 않아 트랜잭션 ID가 만료됐습니다',
  PrepareEpochFence: '새 에포크로 기존 프로듀서를 펜싱합니다',
} as const;

function onPartitions(partitions: readonly string[]): string {
  return partitions.length === 0 ? '(보낸 레코드 없음)' : `(${partitions.join(', ')})`;
}

/** Korean templates for producer events. */
export const producersInKorean = {
  RecordsAcknowledged: (event) => {
    if (event.acks === 0)
      return koreanSentence`${event.client}: ${partitionName(event)}에 레코드 ${event.recordCount}개를 보냈습니다. acks=0이라 도착했는지는 아무도 알려 주지 않습니다.`;
    const place = event.baseOffset < 0 ? '' : ` 오프셋 ${event.baseOffset}부터`;
    return koreanSentence`${event.client}: ${partitionName(event)}의${place} 레코드 ${event.recordCount}개에 ${ACKS[event.acks]} ack를 보냈습니다.`;
  },
  RecordsFailed: (event) =>
    koreanSentence`${event.client}(이)가 ${partitionName(event)}에 보낼 레코드 ${event.recordCount}개를 포기했습니다: ${span('out', event.error)}${reasonOf(event.error, errorReasonsKo)}.`,
  ProduceRetried: (event) =>
    koreanSentence`${event.client}(이)가 ${event.error} 때문에 ${partitionName(event)}에 다시 보냅니다(${event.attempt}차 시도).`,
  ProcessorStepChanged: ({ client, step, recordCount, error }) =>
    ({
      starting: koreanSentence`${client}(이)가 프로듀서와 컨슈머를 시작합니다.`,
      reading:
        error === null
          ? koreanSentence`${client}(이)가 레코드를 폴링합니다.`
          : koreanSentence`${client}(이)가 ${error} 때문에 입력 위치를 되돌렸습니다.`,
      processing: koreanSentence`${client}(이)가 레코드 ${recordCount}개를 처리합니다.`,
      writing: koreanSentence`${client}(이)가 레코드 ${recordCount}개를 기록합니다.`,
      committing: koreanSentence`${client}(이)가 레코드 ${recordCount}개를 기록했고, 입력 오프셋은 아직 커밋하지 않았습니다.`,
      aborting: koreanSentence`${client}(이)가 ${error ?? ''} 때문에 트랜잭션을 중단합니다.`,
      fenced: koreanSentence`${client}(이)가 ${span('out', '펜싱')}되어 처리를 멈춥니다. transactional.id의 프로듀서 에포크가 더 높아졌습니다.`,
    })[step],
  ProducerReplaced: (event) =>
    koreanSentence`${event.client}(이)가 프로듀서를 닫고 새로 만들었습니다. 프로듀서 설정은 만들 때 정해지고 나중에 바꿀 수 없습니다.`,
  BatchSplit: (event) =>
    event.pieceCount === 1
      ? koreanSentence`${partitionName(event)}(은)는 ${event.client}의 레코드 ${event.recordCount}개짜리 배치를 너무 크다고 거부했지만 batch.size 기준으로는 더 나눌 수 없어 똑같은 배치를 다시 보냅니다.`
      : koreanSentence`${partitionName(event)}(은)는 ${event.client}의 레코드 ${event.recordCount}개짜리 배치를 너무 크다고 거부했습니다. 배치 ${event.pieceCount}개로 나눠 다시 보냅니다.`,
  ProducerIdAssigned: (event) =>
    event.transactionalId === null
      ? koreanSentence`${event.client}(이)가 프로듀서 ID ${event.producerId}(을)를 받았습니다. 이제 배치마다 이 ID와 시퀀스 번호가 붙어 브로커가 중복을 알아봅니다.`
      : koreanSentence`${event.client}(이)가 트랜잭션 ID ${event.transactionalId}(으)로 프로듀서 ID ${event.producerId}, 에포크 ${event.producerEpoch}(을)를 받았습니다. 이전 에포크를 쓰던 프로듀서는 펜싱됩니다.`,
  ProducerEpochBumped: (event) =>
    koreanSentence`시퀀스가 끊겨 ${event.client}(이)가 프로듀서 에포크를 ${event.producerEpoch}(으)로 올리고 ${event.partitions.join(', ')}의 시퀀스를 0부터 다시 셉니다.`,
  ProducerFailed: (event) =>
    event.severity === 'retriable'
      ? koreanSentence`${event.client}(이)가 ${event.transactionalId ?? ''}의 코디네이터에게서 ${span('out', '답을 받지 못해')} 다시 요청합니다(${event.message}).`
      : event.severity === 'abortable'
        ? koreanSentence`${event.client}(은)는 트랜잭션을 ${span('out', '중단')}해야 합니다: ${event.error}.`
        : koreanSentence`${event.client}(은)는 더 이상 ${span('out', '아무것도 보낼 수 없습니다')}: ${event.error}.`,
  TransactionStateChanged: (event) =>
    koreanSentence`${event.transactionalId}의 코디네이터인 브로커 ${event.brokerId}: ${event.state === 'Ongoing' ? `트랜잭션에 ${event.partitions.join(', ')} 파티션이 등록됐습니다` : TRANSACTION_STATES[event.state]}.`,
  TransactionTimedOut: (event) =>
    koreanSentence`브로커 ${event.brokerId}(이)가 ${event.transactionalId}의 트랜잭션을 ${span('out', '중단')}합니다. ${Math.round(event.openMs / 1000)}초째 열려 있어 transaction.timeout.ms(${event.timeoutMs})를 넘었습니다.`,
  TransactionBegun: (event) => koreanSentence`${event.client}(이)가 트랜잭션을 시작합니다.`,
  TransactionOffsetsSent: (event) =>
    koreanSentence`${event.client}(이)가 그룹 ${event.group}의 오프셋을 트랜잭션에 함께 넣습니다: ${offsetsInKorean(event.offsets)}. 트랜잭션이 커밋돼야 효력이 생깁니다.`,
  TransactionCommitted: (event) =>
    koreanSentence`${event.client}(이)가 트랜잭션을 커밋했습니다${onPartitions(event.partitions)}.`,
  TransactionAborted: (event) =>
    koreanSentence`${event.client}(이)가 트랜잭션을 중단했습니다${onPartitions(event.partitions)}. 레코드는 로그에 남지만 read_committed 컨슈머에게는 전달되지 않습니다.`,
} satisfies Partial<Templates>;
