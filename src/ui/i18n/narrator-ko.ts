import { withParticle } from '../../projection/narration/particles.ts';
import type { Dictionary } from './en.ts';
import { actionsKo } from '../../projection/story/narration/actions-ko.ts';
import { situationKo } from '../../projection/story/narration/situation-ko.ts';
import { recordKo } from '../../projection/story/narration/record-ko.ts';
import { stepsKo } from '../../projection/story/narration/steps-ko.ts';
import { applicationKo } from '../../projection/story/narration/application-ko.ts';

export const narratorKo: Dictionary['narrator'] = {
  label: '해설',
  why: '왜?',
  sending: '명령을 보내는 중…',
  stepList: {
    button: '단계',
    title: '마지막 조작의 단계',
    close: '단계 닫기',
    replay: '이 단계 다시 재생',
    empty: '이 시점까지는 클러스터에 한 조작이 없습니다.',
    after: (seconds) => `+${seconds}초`,
  },
  welcome: {
    headline: '아파치 카프카의 동작을 보고, 직접 깨뜨려 보세요',
    detail: '이 탭에서 카프카 클러스터 모델이 실행 중입니다. 메시지를 보낸 다음 리더를 강제 종료해 보세요.',
  },
  startCourse: '코스 시작',
  electPreferred: '선호 리더 선출 실행',
  electAllPreferred: '선호 리더 모두 선출',
  experiments: {
    restoreZone: (rack) => `다음: 영역 ${rack} 복구`,
    restart: (host) => `다음: ${host} 재시작`,
    resume: (name) => `다음: ${name} 재개`,
    restoreLinks: () => '다음: 네트워크 복구',
    removeDelays: () => '다음: 지연 제거',
    holdFollowers: () => '다음: 팔로워 연결 끊기',
    killHeldLeader: () => '지금 리더 강제 종료',
    killLeader: () => '리더 강제 종료',
    stopConsumer: () => '다음: 컨슈머 종료',
    loseAcknowledgment: () => '다음: ack 유실시키기',
    addPartition: () => '다음: 파티션 추가',
    addConsumer: () => '다음: 컨슈머 추가',
    killConsumer: (host) => `다음: ${host} 강제 종료`,
    slowConsumer: (host) => `다음: ${host} 느리게`,
  },
  actions: actionsKo,
  application: applicationKo,
  situation: situationKo,
  record: recordKo,
  steps: stepsKo,
  logSubject: '종류',
  logSearch: '기록 검색',
  anySubject: '종류',
  noneFound: '그런 기록이 없습니다.',
  showAll: '모두 보기',
  earlier: (count) => `이전 ${count}건 더 보기`,
  toMoment: '이 순간 보기',
  subjects: {
    machines: '머신',
    network: '네트워크',
    disks: '디스크와 로그',
    zookeeper: 'ZooKeeper',
    kraft: 'KRaft 컨트롤러',
    replication: '리더와 ISR',
    topics: '토픽과 설정',
    clients: '클라이언트',
    groups: '컨슈머 그룹',
    transactions: '트랜잭션',
  },
  health: {
    whole: '모든 복제본이 동기화되어 있습니다.',
    lost: (count) => `ack를 받은 레코드 ${count}개를 잃었습니다.`,
    leaderless: (key, isDecidable) =>
      `${key}: ${isDecidable ? '동작하는 리더가 없어 사용 불가' : '리더를 선출할 수 없어 사용 불가'}`,
    manyLeaderless: (count, isDecidable) =>
      `파티션 ${count}개: ${isDecidable ? '동작하는 리더가 없어 사용 불가' : '리더를 선출할 수 없어 사용 불가'}`,
    belowMinIsr: (what, inSync, wanted) => `${what}: 동기화 ${inSync}개, acks=all에는 ${wanted}개가 필요합니다.`,
    waiting: (what, ids) => `${what}: 브로커 ${ids.length === 1 ? ids[0] : `${ids.length}대`} 때문에 커밋 대기 중`,
    underReplicated: (what, inSync, wanted) => `${what}: 복제본 ${wanted}개 중 ${inSync}개만 동기화됨`,
    partitions: (count) => `파티션 ${count}개`,
  },
  stageLabel: '파티션을 글로 설명',
  leads: (key, broker, epoch) => `${key}의 리더는 브로커 ${broker}, 리더 에포크는 ${epoch}입니다.`,
  hasNoLeader: (key) => `${withParticle(key, '(은)는')} 리더가 없습니다.`,
  inSync: (brokers) => `동기화된 복제본: ${brokers}.`,
  committed: (highWatermark, end) =>
    `${highWatermark === end ? '로그 끝까지' : `오프셋 ${highWatermark} 앞까지`} 커밋되었습니다. 로그 끝 오프셋은 ${end}입니다.`,
  brokersDown: (brokers) => `멈춘 브로커: ${brokers}.`,
};
