import { koreanText } from '../../narration/particles.ts';
import type { recordEn } from './record-en.ts';
import { brokers } from './situation-ko.ts';

export const recordKo: typeof recordEn = {
  sent: '프로듀서가 내 레코드를 리더에게 보냅니다.',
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
  committed: '내 레코드가 커밋되었습니다.',
  committedAfterRetry: '내 레코드가 재시도 끝에 커밋되었습니다.',
  committedByIsr: '동기화된 모든 복제본이 받았으므로 컨슈머가 읽을 수 있습니다.',
  committedAlone: '리더가 기다릴 동기화된 팔로워가 없습니다.',
  committedDetail: {
    0: 'acks=0이므로 프로듀서는 레코드가 도착했는지 모릅니다.',
    1: 'acks=1이므로 ack는 커밋을 기다리지 않았습니다.',
    all: 'acks=all이므로 ack도 커밋된 뒤에야 보냅니다.',
  },
  stored: (partition, offset) => `내 레코드가 파티션 ${partition}의 오프셋 ${offset}에 추가됩니다.`,
  storedDetail: '로그의 끝에 추가됩니다. 컨슈머는 커밋된 레코드를 Fetch 응답으로 받습니다.',
  read: (host) => koreanText`${host}(이)가 내 레코드를 가져갔습니다.`,
  readDetail: '읽어도 로그에서 삭제되지 않으므로 다른 그룹도 읽을 수 있습니다.',
  survived: '리더가 바뀌어도 내 레코드는 남았습니다.',
  survivedDetail: {
    committed: (id) => `이미 커밋된 레코드였고, ${brokers(id, '(이)가')} 리더가 될 때 가지고 있었습니다.`,
    fetched: (id) =>
      `아직 커밋 전이었지만 Fetch 응답으로 ${brokers(id)}에 이미 전송된 뒤였습니다. 그렇지 않았다면 새 리더에는 없었을 것입니다.`,
    appended: (id) => `${brokers(id, '(이)가')} 기록했고, 다시 리더가 될 때도 가지고 있었습니다.`,
  },
  duplicated: (count) => `내 레코드가 ${count}번 저장되었습니다.`,
  duplicatedDetail: (offsets) => `프로듀서가 ack를 받지 못해 다시 보냈습니다. 오프셋 ${offsets.join(', ')}에 있습니다.`,
  failed: '프로듀서가 내 레코드의 전송을 포기했습니다.',
  failedDetail: (error) => `애플리케이션은 ${error} 오류를 받습니다.`,
  notRetried: '다시 보내는 것은 애플리케이션의 몫입니다.',
  storedAnyway: (offset) => `그런데도 레코드는 오프셋 ${offset}에 저장되었습니다.`,
  lostUnnoticed: '내 레코드가 유실되었고, 프로듀서는 모릅니다.',
  neverAppended:
    '어느 리더도 기록하지 못했습니다. acks=0이므로 프로듀서는 응답을 기다리지 않고, 다시 보내지도 않습니다.',
  lostAcknowledged: '내 레코드가 ack를 받고도 유실되었습니다.',
  tookOverWithout: (id, leader) =>
    `${brokers(id, '(이)가')} 기록했지만, 이 레코드가 없는 ${brokers(leader, '(이)가')} 리더가 되었습니다.`,
  restartedWithout: (id) => `${brokers(id, '(이)가')} 기록했지만, 이 레코드 없이 돌아왔습니다.`,
  notSentAgain: {
    0: 'acks=0이므로 프로듀서는 응답을 기다리지 않고, 다시 보내지도 않습니다.',
    1: 'acks=1이므로 ack는 팔로워를 기다리지 않았고, 프로듀서는 다시 보내지 않습니다.',
    all: '프로듀서는 ack를 받았으므로 다시 보내지 않습니다.',
  },
  lostWithProducer: '내 레코드가 프로듀서와 함께 유실되었습니다.',
  lostWithProducerDetail: '프로듀서가 ack를 받기 전에 멈췄고, 버퍼는 메모리에만 있습니다.',
  deleted: '내 레코드가 로그에서 삭제되었습니다.',
};
