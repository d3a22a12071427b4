import { withParticle } from '../../projection/narration/particles.ts';
import type { BreakItStrings } from './break-it-en.ts';

const number = (count: number): string => count.toLocaleString('ko');
const steps = (count: number): string => (count === 0 ? '준비 과정에서' : `${count}단계 만에`);
const broker = (id: number): string => withParticle(`브로커 ${id}`, '(이)가');
const ELR_LIMIT = '비정상 종료는 (최소 ISR − 1)번까지 허용되며, 강제 종료도 전원 차단처럼 한 번으로 칩니다.';

/** Korean strings for "Try to break it". */
export const breakItKo: BreakItStrings = {
  intro: '보장이 깨질 때까지 클러스터에 무작위 장애 스케줄을 실행합니다.',
  guarantee: '보장',
  guarantees: {
    'no-loss': 'ack를 받은 레코드는 유실되지 않는다',
    'no-duplicates': '레코드가 두 번 기록되지 않는다',
    ordered: '레코드의 순서가 유지된다',
    'no-divergence': '복제본은 항상 일치한다',
  },
  faultsLabel: '허용할 장애',
  faults: {
    kill: '브로커 강제 종료와 재시작',
    cut: '네트워크 연결 끊기',
    pause: '브로커 일시 정지',
    power: '전원 차단 (플러시 전 데이터 유실)',
    disk: '디스크 고장, 가득 참, 느려짐',
    controller: '컨트롤러 강제 종료, 일시 정지, 격리',
  },
  needsFault: '장애를 하나 이상 고르세요.',
  start: '탐색 시작',
  again: '다시 탐색',
  phases: {
    booting: '클러스터 시작 중…',
    searching: '장애 스케줄 실행 중…',
    shrinking: '단계를 줄이는 중…',
    fixing: '설정 변경 검증 중…',
    done: '탐색 완료',
    cancelled: '탐색 취소됨',
  },
  number,
  tried: (all) => `${number(all)}개 중 실행한 수`,
  perSecond: '초당 실행 수',
  firstFailure: (seed) => `첫 위반: 스케줄 ${number(seed)}`,
  questions: {
    'no-loss': '이 설정에서 데이터가 유실될 수 있을까요?',
    'no-duplicates': '이 설정에서 레코드가 두 번 기록될 수 있을까요?',
    ordered: '이 설정에서 레코드의 순서가 바뀔 수 있을까요?',
    'no-divergence': '이 설정에서 복제본이 불일치할 수 있을까요?',
  },
  topics: {
    searched: (topics) => `탐색한 토픽: ${topics.join(', ')}.`,
    withDefaultProducer: (topics) =>
      `카프카 기본 설정(acks=all)의 프로듀서를 추가한 토픽: ${topics.join(', ')}. 프로듀서 설정이 다르면 결과도 달라질 수 있습니다.`,
    similar: (count) =>
      `탐색하지 않음: 프로듀서가 있는 토픽과 복제 계수, 최소 ISR, 언클린 리더 선출 설정이 같은 토픽 ${count}개.`,
    unacknowledged: (topics) =>
      `탐색하지 않음: 장애가 없어도 프로듀서가 ack를 받지 못하는 토픽 ${topics.length}개(${topics.join(', ')}).`,
  },
  howTo: '보장과 허용할 장애를 고르고 탐색을 시작하세요.',
  shownHere: '보장을 위반하는 첫 스케줄을 몇 단계로 줄여 여기에 보여 줍니다.',
  cluster: (title, brokers, mode) => `${title} · 브로커 ${brokers}대 · ${mode}`,
  served:
    '실행 중인 클러스터의 브로커와 토픽을 본뜬 시뮬레이션에서 탐색하므로 그 클러스터에는 영향이 없습니다. 실제 클라이언트 대신 카프카 기본 설정(acks=all)의 프로듀서가 레코드를 씁니다.',
  changed: '아래 변경을 적용해 탐색합니다. 화면에 열려 있는 클러스터에는 적용되지 않았습니다.',
  openChanged: '이 클러스터 열기',
  undoChanges: '변경 취소',
  noViolation: '위반을 찾지 못함',
  held: (count) => `장애 스케줄 ${number(count)}개에서 보장이 지켜졌습니다`,
  notAProof: '이것은 증명이 아닙니다. 다른 스케줄이나 허용하지 않은 장애에서는 깨질 수 있습니다.',
  failed: '탐색을 실행할 수 없습니다',
  errors: {
    'no-topic': '이 클러스터에는 레코드를 쓸 토픽이 없습니다. 토픽을 추가한 뒤 다시 탐색하세요.',
    'not-ready':
      '장애가 없는데도 이 클러스터가 쓰기를 받을 수 있는 상태가 되지 않았습니다. 브로커, 복제 계수, 설정을 확인하세요.',
    crash: '예상하지 못한 오류로 중단되었습니다.',
  },
  found: '반례 발견',
  allowed: '이 설정에서는 일어날 수 있음',
  engineBug: '엔진 버그',
  engineBugNote: '카프카에서는 일어날 수 없는 일이므로 Highwater의 버그입니다. 링크와 함께 알려 주세요.',
  headlines: {
    neverArrived: (count) => `레코드가 ${steps(count)} 오류 없이 유실됩니다`,
    'no-loss': (count) => `ack를 받은 레코드가 ${steps(count)} 유실됩니다`,
    'no-duplicates': (count) => `레코드가 ${steps(count)} 두 번 기록됩니다`,
    ordered: (count) => `레코드의 순서가 ${steps(count)} 바뀝니다`,
    'no-divergence': (count) => `복제본이 ${steps(count)} 불일치합니다`,
  },
  shrunkFrom: (count) => `${count}단계에서 줄임`,
  settings: (brokers, replicationFactor, minIsr) =>
    `브로커 ${brokers}대, 복제 계수 ${replicationFactor}, 최소 ISR ${minIsr}`,
  topicSettings: (topic, replicationFactor, minIsr) =>
    `토픽 ${topic}: 복제 계수 ${replicationFactor}, 최소 ISR ${minIsr}`,
  moreTopics: (count) => `그 밖의 토픽 ${count}개`,
  replay: '다시 보기',
  backToResult: '결과로 돌아가기',
  play: '재생',
  share: '링크 공유',
  copied: '링크 복사됨',
  copyYourself: '링크를 복사하지 못했습니다. 여기서 직접 복사하세요.',
  storyboard: '반례의 단계',
  omitted: (count) => `앞의 ${count}단계는 생략`,
  broker: (id) => `브로커 ${id}`,
  controller: (id) => `컨트롤러 ${id}`,
  commands: {
    killProcess: (machine) => `${machine} 강제 종료`,
    stopProcess: (machine) => `${machine} 정상 종료`,
    pauseProcess: (machine) => `${machine} 일시 정지`,
    resumeProcess: (machine) => `${machine} 재개`,
    powerOff: (machine) => `${machine} 전원 차단`,
    start: (machine) => `${machine} 재시작`,
    fillDisk: (machine) => `${machine} 디스크 채우기`,
    freeDisk: (machine) => `${machine} 디스크 공간 확보`,
    failDisk: (machine) => `${machine} 디스크 고장`,
    healDisk: (machine) => `${machine} 디스크 복구`,
    slowDisk: (machine) => `${machine} 디스크 속도 변경`,
    corruptPage: (machine) => `${machine} 파일 손상`,
    cutLink: (link) => `${link} 연결 끊기`,
    healLink: (link) => `${link} 연결 복구`,
    slowLink: (link) => `${link} 네트워크 지연 변경`,
    produce: (value) => `“${value}” 보내기`,
    siteReload: '클러스터 전체 전원 차단',
  },
  events: {
    appended: (brokerId, value, offset) => `${broker(brokerId)} 오프셋 ${offset}에 “${value}” 레코드를 기록합니다.`,
    appendedByOldLeader: (brokerId, value, offset) =>
      `${broker(brokerId)} 아직 리더로 동작하며 오프셋 ${offset}에 “${value}” 레코드를 기록합니다.`,
    replicated: (brokerId, offset) => `${broker(brokerId)} 오프셋 ${offset}의 레코드를 복제합니다.`,
    beforeAndAfter: (before, after) => `이 단계 전: ${before} 이 단계 후: ${after}`,
    sent: '애플리케이션이 프로듀서에 레코드를 넘깁니다.',
    acknowledged: (client) => `${withParticle(client, '(이)가')} ack를 받습니다.`,
    retried: (client) => `${withParticle(client, '(이)가')} 배치를 다시 보냅니다.`,
    elected: (brokerId) => `${broker(brokerId)} 리더로 선출됩니다.`,
    electedUncleanly: (brokerId) => `ISR 밖의 ${broker(brokerId)} 리더로 선출됩니다.`,
    leaderless: '파티션에 리더가 없어집니다.',
    isrShrunk: (isr) => `ISR이 줄어 [${isr}]만 남습니다.`,
    truncated: (brokerId, offset) => `${broker(brokerId)} 오프셋 ${offset}부터 로그를 잘라냅니다.`,
    recovered: (brokerId, offset) => `${broker(brokerId)} 오프셋 ${offset} 앞의 레코드만 복구합니다.`,
    none: '리더와 ISR은 그대로입니다.',
  },
  roles: { leader: '리더', isr: 'ISR에 있음', out: 'ISR에서 빠짐' },
  replica: (logEndOffset) => `로그 끝 오프셋 ${logEndOffset}`,
  hasRecord: (offset) => `오프셋 ${offset}에 해당 레코드가 있음`,
  lostRecord: (offset) => `오프셋 ${offset}의 레코드를 잃음`,
  cut: (a, b) => `${a} – ${b} 연결 끊김`,
  notWritten: (value) => `“${value}” 레코드가 있는 복제본 없음`,
  stored: (count, all) => `복제본 ${all}개 중 ${count}개에 있음`,
  acknowledged: 'ack 받음',
  outcomes: {
    'no-loss': (value) => `“${value}” 유실`,
    'no-duplicates': (value) => `“${value}” 중복 기록`,
    ordered: (value) => `“${value}” 순서 바뀜`,
    'no-divergence': (value) => `“${value}” 레코드가 일부 복제본에만 있음`,
  },
  fix: () => '이렇게 바꾸면 막을 수 있었습니다',
  verified:
    '같은 단계를 다시 실행하니 보장이 지켜졌고 레코드도 ack를 받았습니다. 다른 스케줄도 확인하려면 다시 탐색하세요.',
  noFix: 'Highwater가 시도하는 설정 변경으로는 이 반례를 막지 못했습니다.',
  retry: '이 설정으로 다시 탐색',
  changeTo: '변경 후',
  scopes: { producer: '프로듀서', topic: '토픽', cluster: '클러스터' },
  clusterChanges: {
    truncation: { before: '예전 방식의 로그 잘라내기', after: '현재 방식의 로그 잘라내기' },
    mode: { before: 'Kafka 3.9, ZooKeeper', after: 'Kafka 4.4, KRaft' },
    eligibleLeaderReplicas: { before: 'ELR 사용 안 함', after: 'ELR 사용' },
  },
  reasons: {
    acks: 'acks=all이면 리더는 동기화된 모든 복제본이 레코드를 받은 뒤에만 ack를 보냅니다. 대신 쓰기 지연이 늘어납니다.',
    'enable.idempotence':
      '멱등성 프로듀서는 배치에 번호를 붙이므로, 리더가 중복되거나 순서가 어긋난 배치를 거부합니다.',
    retries: '멱등성에는 재시도가 필요합니다.',
    'max.in.flight.requests.per.connection': '멱등성을 쓰면 동시에 보낼 수 있는 요청은 최대 다섯 개입니다.',
    'unclean.leader.election.enable':
      '커밋된 레코드를 모두 가진 복제본만 리더가 됩니다. 대신 그런 복제본이 돌아올 때까지 파티션을 사용할 수 없습니다.',
    'min.insync.replicas':
      'acks=all 쓰기에 동기화된 복제본 두 개가 필요해집니다. 대신 하나만 남은 동안에는 쓰기가 거부됩니다.',
    'replication.factor': '레코드를 더 많은 브로커에 저장합니다. 대신 디스크 공간과 네트워크 트래픽이 늘어납니다.',
    'flush.messages':
      '레코드를 기록할 때마다 디스크에 플러시하므로 전원이 꺼져도 남습니다. 대신 처리량이 크게 떨어집니다.',
    truncation: '현재의 카프카처럼 팔로워가 리더 에포크로 리더와 로그가 불일치하는 지점을 찾습니다.',
    mode: `Kafka 4.4는 ELR(KIP-966)을 추적하므로, 비정상 종료된 복제본보다 커밋된 레코드를 모두 가진 복제본을 먼저 선출합니다. ${ELR_LIMIT}`,
    eligibleLeaderReplicas: `ELR(KIP-966)을 쓰면 컨트롤러가 비정상 종료된 복제본보다 커밋된 레코드를 모두 가진 복제본을 먼저 선출합니다. ${ELR_LIMIT}`,
  },
};
