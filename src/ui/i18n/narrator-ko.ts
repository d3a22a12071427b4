import { withParticle } from '../../projection/narration/particles.ts';
import type { Dictionary } from './en.ts';

export const narratorKo: Dictionary['narrator'] = {
  label: '해설',
  quiet: '재생을 누르세요. 이야기할 만한 일이 여기에 나옵니다.',
  nothingNew: '지금은 새 소식이 없습니다. 앞서 있었던 일은 ‘이벤트’에서 볼 수 있습니다.',
  why: '왜?',
  alike: (count) => `비슷한 일이 ${count}건 더 있습니다.`,
  passedOver: (count) => `이벤트\n${count}건 더`,
  passedOverHint: '보기: 읽는 동안 지나간 일입니다',
  logSubject: '종류',
  logMachine: '머신',
  logPartition: '파티션',
  logSearch: '기록 검색',
  anySubject: '종류',
  anyMachine: '머신',
  anyPartition: '파티션',
  noneFound: '그런 기록이 없습니다.',
  showAll: '모두 보기',
  earlier: (count) => `이전 ${count}건 더 보기`,
  toMoment: '이 순간 보기',
  subjects: {
    machines: '머신',
    network: '네트워크',
    disks: '디스크와 로그',
    zookeeper: 'ZooKeeper',
    replication: '리더와 ISR',
    topics: '토픽과 설정',
    clients: '클라이언트',
    groups: '컨슈머 그룹',
    transactions: '트랜잭션',
  },
  standing: {
    whole: '모든 복제본이 동기화되어 있습니다.',
    lost: (count) => `ack를 받은 레코드 ${count}개를 잃었습니다.`,
    undecidable: 'ZooKeeper 과반수가 없어 아무것도 결정할 수 없습니다.',
    leaderless: (key, isDecidable) =>
      `${key}: ${isDecidable ? '응답하는 리더가 없습니다.' : '리더가 없고, 뽑을 수도 없습니다.'}`,
    manyLeaderless: (count, isDecidable) =>
      `파티션 ${count}개: ${isDecidable ? '응답하는 리더가 없습니다.' : '리더가 없고, 뽑을 수도 없습니다.'}`,
    belowMinIsr: (what, inSync, wanted) => `${what}: 동기화 ${inSync}개, acks=all에는 ${wanted}개가 필요합니다.`,
    waiting: (what, ids) => `${what}: 브로커 ${ids.length === 1 ? ids[0] : `${ids.length}대`} 때문에 커밋 대기 중`,
    underReplicated: (what, inSync, wanted) => `${what}: 복제본 ${wanted}개 중 ${inSync}개만 동기화됨`,
    partitions: (count) => `파티션 ${count}개`,
  },
  stageLabel: '파티션을 글로 설명',
  leads: (key, broker, epoch) => `${key}의 리더는 브로커 ${broker}, 리더에포크는 ${epoch}입니다.`,
  nobodyLeads: (key) => `${withParticle(key, '(은)는')} 리더가 없습니다.`,
  inSync: (brokers) => `동기화된 복제본: ${brokers}.`,
  committed: (highWatermark, end) =>
    `${highWatermark === end ? '로그 끝까지' : `오프셋 ${highWatermark} 앞까지`} 커밋되었습니다. 로그 끝 오프셋은 ${end}입니다.`,
  brokersDown: (brokers) => `멈춘 브로커: ${brokers}.`,
};
