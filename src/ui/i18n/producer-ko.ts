import type { PanelStrings } from './panel-strings-en.ts';
import { rangeText, waitText } from './producer-en.ts';

export function waitKo(us: number): string {
  return waitText(us, ['ms', '초']);
}

export const producerKo: PanelStrings['producer'] = {
  label: '프로듀서 내부',
  none: '이 클러스터에는 프로듀서가 없습니다. 내부를 보려면 클러스터 화면에서 프로듀서를 추가하세요.',
  offer: '작고 느린 배치 쓰기',
  records: (count) => `레코드 ${count}개`,
  sequences: (range) => `시퀀스 ${rangeText(range)}`,
  heads: { application: '애플리케이션', batches: '파티션별 배치', sent: '보낸 배치', requests: '응답을 기다리는 요청' },
  application: {
    real: '실제 클라이언트입니다. 요청만 보이고, 버퍼와 설정은 보이지 않습니다.',
    processor: '프로세서가 읽은 레코드마다 send()를 호출합니다.',
    blocks: (leftUs) => `send() 블로킹: ${waitKo(leftUs)}`,
    failed: (count) => `레코드 ${count}개 실패`,
    delayed: { memory: 'send() 메모리 대기', compression: 'send() 압축 중' },
    shareOfTime: (percent) => `전체 시간의 ${percent}%`,
    blockedOn: {
      memory: '남은 메모리 없음',
      metadata: '메타데이터 대기',
    },
  },
  partitioner: {
    title: '파티셔너',
    idle: '아직 레코드 없음',
    sticky: '스티키:',
    rules: { sticky: '키 없음', ignored: '키 무시', roundRobin: '라운드 로빈', explicit: '파티션 지정' },
  },
  rows: {
    none: '최근 몇 초 동안 보인 배치가 없습니다.',
    fill: (size, capacity, isEstimate) => `${isEstimate ? '≈ ' : ''}${size} / ${capacity}`,
    header: '헤더',
    noBatch: '열린 배치 없음',
    openBatch: (count) => `레코드 ${count}개가 든 열린 배치`,
    closed: { full: '가득 참', flush: '플러시됨', retry: '재시도 대기' },
    more: (count) => `큐에 배치 ${count}개 더 있음`,
    waits: {
      linger: (leftUs) => `${waitKo(leftUs)} 뒤 준비`,
      backoff: (leftUs) => `${waitKo(leftUs)} 뒤 재시도`,
      noLeader: () => '리더를 모름',
      producerId: () => '프로듀서 ID 대기',
      transaction: () => '코디네이터 대기',
      turn: () => '차례 대기',
      connection: (brokerId) => `브로커 ${brokerId}에 연결 중`,
      broker: (brokerId) => `브로커 ${brokerId} 대기`,
    },
    sent: '최근에 보낸 배치',
    sentAs: (codec) => (codec === null ? '전송됨' : `전송됨, ${codec}`),
    reasons: {
      linger: '전송: 대기 끝',
      late: '늦게 전송',
      atOnce: '즉시 전송',
      full: '전송: 가득 참',
      flush: '전송: 플러시',
      sameBroker: '함께 전송',
      retry: '다시 전송',
      memory: '전송: 메모리',
      closing: '전송: 종료',
      transaction: '전송: 트랜잭션 끝',
      unknown: '전송됨',
    },
    waited: (us, isShort) => `${waitKo(us)}${isShort ? '' : ' 대기'}`,
    failed: (count, error) => `레코드 ${count}개 실패: ${error}`,
    folded: (partitionCount, recordCount) => `그 외 ${partitionCount}개: 레코드 ${recordCount}개`,
    open: (key, count) => `${key} 보기, 레코드 ${count}개`,
  },
  memory: { inUse: (size) => `${size} 사용 중`, full: (size) => `${size}: 가득 참` },
  lanes: {
    to: (brokerId) => `브로커 ${brokerId} 방향`,
    count: (count, limit) => (limit === null ? String(count) : `${count} / ${limit}`),
    retry: (count) => `재시도 ${count}회째`,
    expired: '배치가 만료됨',
    batchOf: (count) => `${count}개짜리 배치`,
    more: (count) => `요청 ${count}개 더`,
    batches: (count) => `배치 ${count}개`,
    moreBatches: (count) => `배치 ${count}개 더`,
    others: (count) => `(+${count})`,
    producerId: (id) => `ID ${id}`,
    epoch: (epoch) => `에포크 ${epoch}`,
  },
  brokers: {
    unreachable: '연결 끊김',
    notLeader: '리더 아님',
    nextSequence: () => '다음 시퀀스',
    epoch: (epoch, isShort) => `${isShort ? '' : '프로듀서 '}에포크 ${epoch}`,
    duplicate: (range) => `시퀀스 ${rangeText(range)} 중복: 다시 저장하지 않음`,
    storedAgain: '다시 저장함',
    willLose: '다음 ack가 유실됩니다',
  },
  settings: {
    rate: '초당 레코드',
    shortRate: '초당 레코드',
    presets: '자주 쓰는 값',
    value: '값',
    apply: '적용',
    applyAndRestart: '적용하고 프로듀서 재시작',
    notANumber: '4나 0.5 같은 숫자를 입력하세요.',
    notAWholeNumber: '단위 없이 정수를 입력하세요.',
    impliesBuffer: (config) => `버퍼에 배치가 여러 개 들어가도록 ${config}도 함께 설정합니다.`,
    implies: (configs) =>
      `${configs} 설정도 함께 바꿉니다. 멱등성을 쓰려면 acks=all이고 응답을 기다리는 요청이 5개 이하여야 합니다.`,
    troubles: {
      transactional: '트랜잭션 프로듀서에는 멱등성이 필요하므로, 이 값으로는 시작하지 못합니다.',
      tooLarge: '배치가 buffer.memory보다 커져서 모든 send()가 실패합니다.',
    },
    meanings: {
      rate: '애플리케이션이 send()를 호출하는 빈도입니다. 설정이 아니므로 프로듀서는 재시작하지 않습니다.',
      'batch.size':
        '배치 하나에 담을 수 있는 바이트 수입니다. 이보다 큰 레코드는 따로 배치가 되고, 가득 찬 배치는 linger.ms를 기다리지 않습니다. 카프카의 기본값은 16384입니다.',
      'linger.ms': '배치가 레코드를 더 기다리는 시간입니다. 카프카의 기본값은 5이고, 4.0 전에는 0이었습니다.',
      'compression.type': '배치를 통째로 압축하는 코덱입니다. 카프카의 기본값은 none입니다.',
      'buffer.memory':
        '대기 중이거나 전송 중인 모든 배치가 쓰는 바이트 수입니다. 다 쓰면 send()가 블로킹됩니다. 카프카의 기본값은 33554432입니다.',
      'max.in.flight.requests.per.connection':
        '브로커 하나에 응답 없이 보낼 수 있는 요청 수입니다. 넘는 배치는 기다립니다. 카프카의 기본값은 5입니다.',
      acks: 'all은 ISR 전체가, 1은 리더가 배치를 받은 뒤 ack를 보내고, 0은 ack를 기다리지 않습니다. 카프카의 기본값은 all입니다.',
      'enable.idempotence':
        '파티션마다 레코드에 번호를 매겨서 브로커가 재시도를 알아보게 합니다. 카프카의 기본값은 true입니다.',
    },
  },
};
