import { koreanText } from '../../narration/particles.ts';
import type { recordEn } from './record-en.ts';

export const recordKo: typeof recordEn = {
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
};
