import { koreanText } from '../../narration/particles.ts';
import { brokers } from './situation-ko.ts';
import type { stepsEn } from './steps-en.ts';

export const stepsKo: typeof stepsEn = {
  record: {
    sent: '프로듀서가 내 레코드를 파티션의 리더에게 보냅니다.',
    sentDetail: {
      0: '레코드는 Produce 요청에 실려 갑니다. acks=0이므로 프로듀서는 응답을 기다리지 않습니다.',
      1: '레코드는 Produce 요청에 실려 갑니다. acks=1이므로 프로듀서는 리더만 기다립니다.',
      all: '레코드는 Produce 요청에 실려 갑니다. acks=all이므로 프로듀서는 동기화된 모든 복제본을 기다립니다.',
    },
    appended: '리더가 내 레코드를 기록했습니다. 아직 커밋 전입니다.',
    appendedDetail: {
      0: 'acks=0이므로 프로듀서에게는 알리지 않습니다. 리더는 팔로워의 다음 Fetch 요청으로 복제 위치를 압니다.',
      1: 'acks=1이므로 리더가 바로 ack를 보냅니다. 리더는 팔로워의 다음 Fetch 요청으로 복제 위치를 압니다.',
      all: 'acks=all이므로 Produce 요청은 대기합니다. 리더는 팔로워의 다음 Fetch 요청으로 복제 위치를 압니다.',
    },
    committed: '동기화된 모든 복제본이 내 레코드를 받아 커밋되었습니다.',
    committedAlone: '기다릴 동기화된 팔로워가 없어 내 레코드가 커밋되었습니다.',
    committedDetail: {
      0: '컨슈머는 커밋된 레코드만 읽습니다. acks=0이므로 프로듀서는 레코드가 도착했는지 모릅니다.',
      1: '컨슈머는 커밋된 레코드만 읽습니다. acks=1이므로 ack는 커밋을 기다리지 않았습니다.',
      all: '컨슈머는 커밋된 레코드만 읽습니다. acks=all이므로 ack도 커밋된 뒤에야 보냅니다.',
    },
    stored: (partition, offset) => `내 레코드가 파티션 ${partition}의 끝인 오프셋 ${offset}에 추가됩니다.`,
    storedDetail: '컨슈머는 커밋된 레코드를 Fetch 응답으로 받습니다.',
    read: (host) => koreanText`${host}(이)가 내 레코드를 가져갔습니다.`,
    readDetail: '읽어도 로그에서 삭제되지 않으므로 다른 그룹도 읽을 수 있습니다.',
  },
  foundLeader: (producer, id) => koreanText`${producer}(이)가 새 리더인 ${brokers(id, '(을)를')} 찾았습니다.`,
  foundLeaderDetail: {
    waiting: '브로커에 메타데이터를 요청해 알아냈고, 이제 레코드를 새 리더로 보냅니다.',
    yours: '브로커에 메타데이터를 요청해 알아냈고, ack를 받지 못한 내 레코드를 새 리더로 보냅니다.',
  },
  truncated: (id, count) => `${brokers(id, '(이)가')} 돌아와 리더에게 없는 레코드 ${count}개를 잘라냈습니다.`,
  truncatedDetail: (offset) => `오프셋 ${offset}부터 리더의 로그와 달랐습니다. 거기서부터 리더의 레코드를 가져옵니다.`,
  asksToAdd: (id) => `${brokers(id, '(이)가')} 따라잡아 리더가 ISR에 추가해 달라고 요청합니다.`,
  asksToRemove: (ids) =>
    `리더는 replica.lag.time.max.ms만큼 기다린 뒤 ${brokers(ids, '(을)를')} ISR에서 빼 달라고 요청합니다.`,
  machine: (host, brokerId, controllerId) =>
    brokerId !== null ? `브로커 ${brokerId}` : controllerId !== null ? `컨트롤러 ${controllerId}` : host,
  stopped: (name) => koreanText`${name}(이)가 종료되었습니다.`,
  crashed: (name) => koreanText`${name}(이)가 오류로 종료되었습니다.`,
  compacted: (key) => koreanText`로그 클리너가 ${key}(을)를 컴팩션했습니다.`,
  compactedDetail: '닫힌 세그먼트에서 키마다 가장 최근 레코드를 남깁니다. 오프셋은 바뀌지 않습니다.',
};
