import { withParticle } from '../../narration/particles.ts';
import type { situationEn } from './situation-en.ts';

/** Formats ids as `브로커 1, 2`, followed by the correct form of a particle. */
export function brokers(ids: number | readonly number[], particle = ''): string {
  return withParticle(`브로커 ${[ids].flat().join(', ')}`, particle);
}

export const situationKo: typeof situationEn = {
  zone: {
    isOff: (rack) => `영역 ${rack}의 전원이 꺼져 있습니다.`,
    isIsolated: (rack) => `영역 ${rack}의 네트워크가 격리되어 있습니다.`,
    stillAvailable: (key) => `${key}에는 여전히 쓸 수 있습니다.`,
    noProducer: '실행 중인 프로듀서가 없어 새로 기록되는 레코드는 없습니다.',
  },
  noTopics: '이 클러스터에는 아직 토픽이 없습니다.',
  empty: '아직 리더가 있는 파티션이 없습니다.',
  lost: (key, count) => `${key}에서 ack를 받은 레코드 ${count}개가 유실되었습니다.`,
  lostDetail: () => '프로듀서는 ack를 받았지만, 지금 리더의 로그에는 그 레코드가 없습니다.',
  leaderIs: {
    killedByUser: (id) => `${brokers(id, '(을)를')} 강제 종료했습니다.`,
    killed: (id) => `${brokers(id, '(이)가')} 강제 종료되었습니다.`,
    paused: (id) => `${brokers(id, '(이)가')} 일시 정지되었습니다.`,
    starting: (id) => `${brokers(id, '(이)가')} 시작하는 중입니다.`,
    logOffline: (id) => `브로커 ${id}의 로그 디렉터리가 고장 났습니다.`,
    notNotified: (id) => `${brokers(id, '(이)가')} 선출되었지만 통보를 받지 못했습니다.`,
    down: (id) => `${brokers(id, '(이)가')} 다운되었습니다.`,
  },
  untilElection: '새 리더가 선출될 때까지 파티션을 쓸 수 없습니다.',
  unavailable: '파티션을 쓸 수 없습니다.',
  noLeader: (key) => `${withParticle(key, '(은)는')} 리더가 없어 쓸 수 없습니다.`,
  successors: {
    isr: '동기화된 팔로워를',
    elr: '커밋된 레코드를 모두 가진 팔로워를',
    lastKnownLeader: '마지막 리더였던 브로커를',
    unclean: '커밋된 레코드가 빠져 있을 수 있는 ISR 밖의 복제본을',
  },
  electing: (successor) => `컨트롤러가 ${successor} 리더로 선출합니다.`,
  awaitsPreferred: (ids) =>
    `${brokers(ids, '(은)는')} 디스크가 바뀌어 선출되지 않았습니다. 선호 리더 선출을 실행하면 이전 레코드 없이 리더가 됩니다.`,
  chosen: (id) => `컨트롤러가 ${brokers(id, '(을)를')} 선출했습니다.`,
  notifying: '컨트롤러의 결정이 그 브로커에 전달될 때까지 파티션을 쓸 수 없습니다.',
  allDown: '모든 브로커가 다운되었습니다.',
  allCrashed:
    '비정상 종료한 브로커는 레코드를 잃었을 수 있어, 컨트롤러는 동기화되어 있던 브로커를 모두 확인한 뒤 마지막 리더를 선출합니다.',
  delayedController:
    '네트워크 지연 때문에 컨트롤러의 ZooKeeper 쓰기가 타임아웃될 수 있어, 선출이 끝나지 않을 수도 있습니다.',
  noneEligible: '커밋된 레코드를 모두 가졌다고 알려진 복제본이 없어, 언클린 선출로만 리더를 정할 수 있습니다.',
  noReplica: '리더를 맡을 수 있는 복제본이 없습니다.',
  cutFromController: (id) => `리더인 ${brokers(id, '(이)가')} 컨트롤러에 연결할 수 없습니다.`,
  leaderIsolated: (id) => `리더인 ${brokers(id, '(이)가')} 격리되어 새 레코드를 커밋할 수 없습니다.`,
  shrinkDelayed: '리더와 컨트롤러 사이의 링크가 지연되어 ISR을 줄이려는 요청이 타임아웃될 수 있습니다.',
  isrFrozen: '그래서 리더가 ISR을 줄일 수 없습니다.',
  rolledBack: (key, count) => `${key}에서 커밋된 레코드 ${count}개가 유실되었습니다.`,
  rolledBackDetail: (before, after) =>
    `로그가 더 짧은 브로커가 리더가 되어 하이워터마크가 ${before}에서 ${after}까지 내려갔습니다.`,
  deleting: (topic) => `${topic} 토픽을 삭제하는 중입니다.`,
  deletingDetail: '모든 복제본이 로그를 지우면 토픽이 사라집니다.',
  deletionWaits: (ids) => `모든 복제본이 로그를 지워야 하므로 ${brokers(ids, '(이)가')} 돌아오기를 기다립니다.`,
  choiceCutOff: (id) => `컨트롤러는 ${brokers(id, '(을)를')} 리더로 고르지만, 둘 사이의 연결이 끊겨 있습니다.`,
  moving: (key) => `${key} 파티션을 재할당하는 중입니다.`,
  repair: {
    advice: (goal, steps) => `${goal} ${steps.join('하고, ')}하세요.`,
    goals: {
      leader: '리더를 선출하려면',
      quorum: '쿼럼을 복구하려면',
      writes: '다시 쓰려면',
      commits: '대기를 끝내려면',
    },
    actions: {
      healDisk: (names) => `${names}의 디스크를 수리`,
      freeDisk: (names) => `${names}의 디스크 공간을 확보`,
      rejoin: (names) => `${names}의 네트워크 연결을 복구`,
      speed: (names) => `${names}의 네트워크 지연을 제거`,
      resume: (names) => `${withParticle(names, '(을)를')} 재개`,
      kill: (names) => `${withParticle(names, '(을)를')} 강제 종료`,
      start: (names) => `${withParticle(names, '(을)를')} 재시작`,
    },
    machines: (brokerIds, controllerIds, hosts) =>
      [
        ...hosts,
        ...controllerIds.map((id) => `컨트롤러 ${id}`),
        ...(brokerIds.length === 0 ? [] : [brokers(brokerIds)]),
      ].join(', '),
    resumeShutdown: (names) => `종료를 마칠 수 있도록 먼저 ${names}의 실행을 재개하세요.`,
    awaitsShutdown: (names) => `${names}의 종료를 기다리는 중입니다.`,
    awaitsBrokers: (ids) => `${brokers(ids, '(이)가')} 클러스터에 다시 합류하기를 기다리는 중입니다.`,
    newDisk: '디스크가 바뀌어 그 뒤 선출을 직접 실행해야 할 수도 있습니다.',
    beyondRepair: '디스크를 잃은 투표자가 너무 많아 쿼럼을 복구할 수 없습니다.',
    awaitsQuorum: '쿼럼의 서버들이 리더를 선출하는 중입니다.',
  },
  safeOn: (ids) => `커밋된 레코드는 모두 ${brokers(ids)}에 있습니다.`,
  areDown: (ids) => `${brokers(ids, '(이)가')} 다운되었습니다.`,
  noCandidate:
    '리더를 맡을 동기화된 복제본이 없습니다. 실행 중인 다른 복제본에는 커밋된 레코드가 빠져 있을 수 있습니다.',
  onlyReplica: '복제본이 하나뿐이어서 리더를 맡을 다른 브로커가 없습니다.',
  noQuorumDetail: '현재 리더는 계속 동작하지만, 리더를 선출하거나 ISR을 바꿀 수 없습니다.',
  diverged: (id, offset) => `브로커 ${id}의 로그가 오프셋 ${offset}부터 리더와 불일치합니다.`,
  divergedDetail: (key) => `${key}의 두 복제본이 그 오프셋부터 서로 다른 내용을 갖고 있습니다.`,
  waiting: (ids) => `${brokers(ids)} 없이는 새 레코드를 커밋할 수 없습니다.`,
  waitingForDown: (ids) => `${brokers(ids, '(이)가')} 다운되어 새 레코드를 아직 커밋할 수 없습니다.`,
  waitingDetail:
    '레코드는 동기화된 복제본(ISR)이 모두 받아야 커밋됩니다. 새 레코드를 받지 못한 팔로워는 제한 시간이 지나면 ISR에서 빠집니다.',
  catchingUp: (id) => `${brokers(id, '(이)가')} 돌아왔지만 아직 동기화된 복제본은 아닙니다.`,
  catchingUpDetail: '팔로워로 돌아와 놓친 레코드를 가져온 다음, 동기화된 복제본(ISR)에 다시 합류합니다.',
  rejoined: (id) => `${brokers(id, '(이)가')} 리더를 따라잡아 ISR에 합류했습니다.`,
  rejoinedDetail: '동기화된 복제본이므로 커밋된 레코드를 모두 갖고 있고, 리더로 선출될 수 있습니다.',
  preferredDetail: (id) =>
    `${brokers(id, '(은)는')} 선호 리더이지만, 선호 리더 선출이 실행될 때까지는 팔로워로 남습니다.`,
  elected: (key, id) => `${brokers(id, '(이)가')} ${key}의 새 리더입니다.`,
  electedDetail: {
    fromIsr: '컨트롤러가 동기화된 복제본(ISR) 중에서 선출했고, 클라이언트는 스스로 새 리더를 찾아갑니다.',
    eligible: 'ISR이 비어 있어, 커밋된 레코드를 모두 가진 ELR의 복제본을 컨트롤러가 선출했습니다.',
    lastKnownLeader: '마지막 리더였지만 정상 종료되지 않아 커밋된 레코드가 빠져 있을 수 있습니다.',
    preferred: '파티션의 복제본 목록에서 첫 번째인 선호 리더입니다.',
    unclean: '언클린 선출입니다. 동기화되지 않은 브로커라서 커밋된 레코드가 빠져 있을 수 있습니다.',
  },
  nothingLost: 'ack를 받은 레코드는 유실되지 않았습니다.',
  belowMinIsr: (key) => `${withParticle(key, '(이)가')} acks=all 쓰기를 거부합니다.`,
  belowMinIsrDetail: (inSync, wanted) =>
    `동기화된 복제본은 ${inSync}개뿐인데, min.insync.replicas는 ${wanted}개를 요구합니다.`,
  underReplicated: (key, inSync, wanted) =>
    `${key} 복제 부족: 복제본 ${wanted}개 중 ${inSync}개만 동기화되어 있습니다.`,
  underReplicatedDetail: (leader, missing) =>
    `리더는 브로커 ${leader}입니다. ${brokers(missing, '(은)는')} ISR에서 빠져 있어 커밋할 때 기다리지 않습니다.`,
  stoppedFetching: (brokerId) =>
    `${brokers([brokerId], '(은)는')} 가져온 데이터를 덧붙이지 못해 재시작이나 리더 선출을 기다립니다. 예전 세그먼트가 segment.bytes보다 클 때 이런 일이 생깁니다.`,
  healthy: (key, leader, count) =>
    count === 1
      ? `${brokers(leader, '(이)가')} ${key}의 리더이자 유일한 복제본입니다.`
      : `${key}의 리더는 브로커 ${leader}이고, 복제본 ${count}개가 모두 동기화되어 있습니다.`,
  healthyDetail: '동기화된 복제본이 모두 받은 레코드만 컨슈머가 읽을 수 있습니다.',
};
