import type { FAULT_ACTIONS } from '../../../engine/machine/request-fault.ts';
import { koreanText } from '../../narration/particles.ts';
import type { actionsEn } from './actions-en.ts';
import { adminActionsKo } from './admin-actions-ko.ts';
import { clientActionsKo } from './client-actions-ko.ts';
import { clients, machines, partitions } from './names-ko.ts';

const FAULT_EFFECTS: Readonly<Record<(typeof FAULT_ACTIONS)[number], string>> = {
  dropRequest: '요청이 유실',
  dropResponse: '응답이 유실',
  delayRequest: '요청이 지연',
  delayResponse: '응답이 지연',
  error: '요청이 거부',
};

const NO_MAJORITY = '절반이 넘는 서버가 서로 연결될 때까지 메타데이터를 바꿀 수 없습니다.';

export const actionsKo: typeof actionsEn = {
  names: { broker: (id) => `브로커 ${id}`, controller: (id) => `컨트롤러 ${id}` },
  added: (names) => koreanText`${machines(names)}(이)가 추가되었습니다.`,
  rejected: '요청이 실패했습니다.',
  process: {
    asController: {
      kraft: (name) => (name.startsWith('컨트롤러') ? `액티브 ${name}` : `액티브 컨트롤러인 ${name}`),
      zookeeper: (name) => `컨트롤러인 ${name}`,
    },
    killedByUser: (names) => koreanText`${machines(names)}(을)를 강제 종료했습니다.`,
    killProcess: (names) => koreanText`${machines(names)}(이)가 강제 종료되었습니다.`,
    stopProcess: (names) => `${machines(names)}에 정상 종료를 요청했습니다.`,
    pauseProcess: (names) => koreanText`${machines(names)}(이)가 일시 정지되었습니다.`,
    powerOff: (names) => `${machines(names)}의 전원이 꺼졌습니다.`,
    tornPages: (names) => `쓰는 도중에 ${machines(names)}의 전원이 꺼졌습니다.`,
    resumeProcess: (names) => koreanText`${machines(names)}(이)가 재개되었습니다.`,
    start: (names) => koreanText`${machines(names)}(을)를 재시작했습니다.`,
  },
  zone: {
    powerOff: (rack) => `영역 ${rack}의 전원이 꺼졌습니다.`,
    isolate: (rack) => `영역 ${rack}의 네트워크가 격리되었습니다.`,
    start: (rack) => `영역 ${rack}의 전원을 켰습니다.`,
    reconnect: (rack) => `영역 ${rack}의 네트워크를 복구했습니다.`,
    survived: (rack) => `클러스터가 영역 ${rack} 없이 계속 동작합니다.`,
    working: (rack) => koreanText`영역 ${rack}(이)가 클러스터에 돌아왔습니다.`,
  },
  site: { cause: '클러스터 전체의 전원이 꺼졌습니다.', working: '클러스터가 디스크에서 다시 시작했습니다.' },
  network: { cause: '네트워크 설정을 바꿨습니다.', restarted: '브로커가 이 설정으로 실행 중입니다.' },
  servers: {
    kraft: {
      electing: '한 대가 과반을 얻을 때까지 컨트롤러들이 투표합니다.',
      noMajority: { headline: '컨트롤러가 과반을 이루지 못합니다.', detail: NO_MAJORITY },
      elected: (name) => koreanText`이제 ${name}(이)가 액티브 컨트롤러입니다.`,
      tookOver: '과반의 표를 얻었고, 메타데이터는 이미 메모리에 갖고 있었습니다.',
      registering: (names) =>
        koreanText`${machines(names)}(은)는 등록하고 메타데이터 로그를 재생한 뒤, 컨트롤러의 펜싱 해제를 기다립니다.`,
      expiring: (names) => koreanText`컨트롤러는 하트비트가 시간 초과된 뒤에야 ${machines(names)}(을)를 펜싱합니다.`,
    },
    zookeeper: {
      electing: '주키퍼 서버들이 리더를 선출합니다.',
      noMajority: { headline: '주키퍼 서버가 과반을 이루지 못합니다.', detail: NO_MAJORITY },
      elected: (name) => koreanText`이제 ${name}(이)가 컨트롤러입니다.`,
      tookOver: '/controller znode를 가장 먼저 만들고, 주키퍼에서 클러스터 상태를 읽어 왔습니다.',
      registering: (names) => koreanText`${machines(names)}(은)는 동작 중인 주키퍼 서버와 세션을 맺어야 등록됩니다.`,
      expiring: (names) =>
        koreanText`주키퍼는 세션이 만료될 때까지 ${machines(names)}(을)를 살아 있는 브로커로 봅니다.`,
    },
    znode: {
      expiring: (name) =>
        `${name}의 세션이 만료되면 주키퍼가 /controller znode를 지웁니다. 그러면 다른 브로커들이 이를 두고 경쟁합니다.`,
      racing: '/controller znode가 사라졌습니다. 이를 가장 먼저 만든 브로커가 컨트롤러가 됩니다.',
      loading: (name) => `주키퍼가 /controller를 ${name}에 주었습니다. 이제 그 브로커가 클러스터 상태를 읽어 옵니다.`,
    },
    writesContinue: '그동안에도 파티션 리더는 쓰기를 받습니다.',
    cutFromLeader: '쿼럼의 리더에 연결되는 서버만 쿼럼에 참여합니다.',
    handingOver: (name) => koreanText`${name}(은)는 종료하기 전에 리더 역할을 옮겨 달라고 컨트롤러에 요청합니다.`,
    electing: (keys) => koreanText`${partitions(keys)}(이)가 새 리더를 기다립니다.`,
    shrinking: (keys) =>
      `새 레코드를 가져가지 못하는 팔로워는 replica.lag.time.max.ms가 지나면 ${partitions(keys)}의 ISR에서 빠집니다.`,
    shrunk: (keys) => `컨트롤러가 ${partitions(keys)}의 ISR을 줄였지만, 리더는 아직 모릅니다.`,
    outdated: (keys) => `컨트롤러가 사라진 브로커를 ${partitions(keys)}에 아직 반영하지 않았습니다.`,
    noticing: (name) => koreanText`${name}(은)는 시간 초과로 단절을 알게 될 때까지 쿼럼의 리더를 따릅니다.`,
    reconnecting: (names) => koreanText`${machines(names)}(은)는 세션이 만료되기 전에 주키퍼에 다시 연결해야 합니다.`,
    newSession: (names) => koreanText`컨트롤러가 아직 ${machines(names)}의 새 세션을 처리하지 않았습니다.`,
    findingLeader: (names) => koreanText`${machines(names)}(은)는 쿼럼의 리더를 찾아 따라야 합니다.`,
    lostVote: (name) => ({
      headline: koreanText`${name}(이)가 돌아왔지만 투표할 수 없습니다.`,
      detail: '새 디스크는 디렉터리 ID가 달라, 이전 투표자를 대체할 때까지 옵서버로만 동작합니다.',
    }),
    expanding: (keys) => `${partitions(keys)}의 팔로워는 리더를 따라잡아야 ISR에 다시 들어갑니다.`,
    allHealthy: '모든 파티션에 리더가 있고, 모든 복제본이 동기화되어 있습니다.',
    noBrokers: '클러스터에 살아 있는 브로커가 없습니다.',
    without: (names) => `클러스터가 ${machines(names)} 없이 계속 동작합니다.`,
    working: (names) => koreanText`${machines(names)}(이)가 다시 실행 중입니다.`,
    quorumWithout: (names) => `쿼럼이 ${machines(names)} 없이 계속 동작합니다.`,
    zooKeeperLeader: (id) => koreanText`서버들이 zk${id}(을)를 리더로 선출했습니다.`,
    majority: (count) => `서버 ${count}대 중 과반이 남아 있어 메타데이터를 계속 바꿀 수 있습니다.`,
    joined: (names) => ({
      headline: koreanText`${machines(names)}(이)가 복제본 없이 합류했습니다.`,
      detail: '카프카는 스스로 복제본을 옮기지 않습니다. 복제본을 옮기거나, 토픽이나 파티션을 추가해 보세요.',
    }),
  },
  effects: {
    unflushed: (names) => koreanText`${machines(names)}(은)는 페이지 캐시에만 있던 데이터를 잃었습니다.`,
    torn: '반쯤 쓰인 페이지는 로그 복구 때 발견됩니다.',
    controller: (name) => koreanText`${name}(이)가 컨트롤러 역할을 넘겨받았습니다.`,
    elected: (keys) => `${partitions(keys)}의 리더가 바뀌었습니다.`,
    unavailable: (keys) => koreanText`${partitions(keys)}(은)는 사용할 수 없습니다.`,
    belowMinIsr: (keys) => `${partitions(keys)}의 ISR이 min.insync.replicas보다 작습니다.`,
    stalled: (keys) => `${partitions(keys)}의 커밋이 팔로워를 기다립니다.`,
    underReplicated: (keys) => koreanText`${partitions(keys)}(은)는 복제 부족 상태입니다.`,
    coordinators: (groups) =>
      `그룹 ${groups.length === 1 ? groups.join() : `${groups.length}개`}의 코디네이터가 바뀌었습니다.`,
  },
  disk: {
    fillDisk: (name) => `${name}의 디스크가 가득 찼습니다.`,
    failDisk: (name) => `${name}의 디스크가 고장 났습니다.`,
    freeDisk: (name) => `${name}의 디스크 공간을 확보했습니다.`,
    healDisk: (name) => `${name}의 디스크를 수리했습니다.`,
    replaceDisk: (name) => `${name}의 디스크를 교체했습니다.`,
    corruptPage: (name) => `${name}의 디스크에서 비트 하나가 뒤집혔습니다.`,
    slowDisk: (name, factor) =>
      factor === 1 ? `${name}의 디스크 속도가 정상입니다.` : `${name}의 디스크가 ${factor}배 느려졌습니다.`,
    awaitsWrite: '그 디스크에 쓰기가 실패할 때까지는 아무 일도 일어나지 않습니다.',
    exits: (name) => koreanText`쓰기가 실패해 ${name}(이)가 종료되며, 그 디스크로는 실행할 수 없습니다.`,
    offline: (name) => koreanText`${name}(이)가 그 디스크 없이 계속 동작합니다.`,
    failsAtStart: (name) => ({
      headline: koreanText`${name}(이)가 실행 중이 아니어서 아직 영향이 없습니다.`,
      detail: '다음에 시작할 때 이 장애를 만납니다.',
    }),
    needsRestart: (name) => ({
      headline: koreanText`${name}(을)를 재시작해야 디스크를 씁니다.`,
      detail: '카프카는 시작할 때만 로그 디렉터리를 엽니다.',
    }),
    usable: (name) => koreanText`${name}(이)가 디스크에 쓸 수 있습니다.`,
    empty: '새 디스크는 비어 있습니다. 재시작하면 다른 서버에 남아 있는 데이터만 되찾습니다.',
    slow: (name) => ({
      headline: `레코드가 ${name}의 디스크에 더 늦게 기록됩니다.`,
      detail:
        '카프카는 기본적으로 페이지 캐시에 쓴 뒤 ack를 보내므로 클라이언트는 거의 느끼지 못합니다. 정전 때는 더 많이 잃습니다.',
    }),
    fast: (name) => ({
      headline: `${name}의 디스크 속도가 정상입니다.`,
      detail: '쓴 데이터가 페이지 캐시에 머무는 시간이 짧아집니다.',
    }),
    corrupt: (path, kind) => ({
      headline: '그 페이지를 읽을 때까지 손상은 드러나지 않습니다.',
      detail: `카프카는 ${path} 파일을 따로 검사하지 않습니다. ${kind === 'segment' ? '손상된 배치는 읽는 쪽이 체크섬을 확인할 때 드러납니다.' : '읽더라도 손상을 알아차리지 못할 수 있습니다.'}`,
    }),
  },
  links: {
    several: (count) => ({ text: `연결 ${count}개`, isPlural: true }),
    between: (a, b) => ({ text: koreanText`${a}(과)와 ${b} 사이의 연결`, isPlural: false }),
    of: (name, count) => ({ text: `${name}의 연결 ${count}개`, isPlural: true }),
    quorum: { kraft: '컨트롤러', zookeeper: '주키퍼' },
    split: '네트워크가 둘로 나뉘었습니다.',
    isolated: (name) => `${name}의 네트워크가 격리되었습니다.`,
    cut: ({ text }) => koreanText`${text}(이)가 끊어졌습니다.`,
    cutOneWay: (from, to) => koreanText`${machines(from)}에서 ${machines(to)}(으)로 가는 트래픽이 끊어졌습니다.`,
    restored: ({ text }) => koreanText`${text}(이)가 복구되었습니다.`,
    delayed: ({ text }, seconds) => `${text}에 ${seconds}초 지연이 생겼습니다.`,
    undelayed: ({ text }) => `${text}의 지연이 제거되었습니다.`,
    changed: ({ text }) => `${text}의 설정이 바뀌었습니다.`,
    unneeded: (host) => ({
      headline: koreanText`${host}(은)는 여전히 리더에 연결할 수 있습니다.`,
      detail: '클라이언트는 파티션의 리더와 통신합니다. 리더가 그쪽으로 옮겨 가면 이 연결이 필요해집니다.',
    }),
    lateHeartbeats: '하트비트가 제한 시간보다 늦은 머신은 장애로 간주됩니다.',
    noChange: '연결이 끊겨도 클러스터는 계속 동작합니다.',
    settled: '그 구간의 요청이 다시 정상적으로 오갑니다.',
    leftIsr: (names) => koreanText`${machines(names)}(이)가 ISR에서 빠졌습니다.`,
    tooSlow: '이 연결로는 팔로워가 replica.lag.time.max.ms 안에 따라잡지 못합니다.',
    clientsCutOff: (hosts) => koreanText`${clients(hosts)}(은)는 일부 리더에 연결할 수 없습니다.`,
    commitsWait: (names, seconds) => ({
      headline: koreanText`이제 커밋이 ${machines(names)}(을)를 더 오래 기다립니다.`,
      detail: `Fetch 요청과 응답에 ${seconds}초가 걸립니다. replica.lag.time.max.ms 안에 따라잡지 못한 팔로워는 ISR에서 빠집니다.`,
    }),
    roundTrip: (seconds) => `요청과 응답에 ${seconds}초가 걸립니다. 이 연결로 복제하는 동기화된 팔로워는 없습니다.`,
    heartbeatsInTime: '쿼럼은 과반을 유지하고, 실행 중인 브로커는 모두 세션이 있습니다.',
    stillFaulty: '그 구간에 단절이나 지연이 남아 있습니다.',
  },
  fault: {
    acknowledgment: {
      cause: 'ack 하나가 유실되도록 설정했습니다.',
      awaits: '프로듀서가 다음 레코드를 보내면 리더는 저장하지만, 응답이 도착하기 전에 연결이 닫힙니다.',
      lost: (host, key, offset) =>
        koreanText`리더는 배치를 ${key}의 오프셋 ${offset}에 저장했지만 응답이 유실되었습니다. ${host}(은)는 이를 알 수 없어 재시도합니다.`,
    },
    cause: (api, action) => `${api} ${FAULT_EFFECTS[action]}되도록 설정했습니다.`,
    awaits: (api) => `클라이언트가 해당 ${api} 요청을 보낼 때까지는 아무 일도 일어나지 않습니다.`,
    triggered: (api, action) => ({
      headline: `${api} ${FAULT_EFFECTS[action]}되었습니다.`,
      detail: action.startsWith('drop') ? '연결이 닫혀서, 클라이언트는 요청이 처리되었는지 알 수 없습니다.' : '',
    }),
    unused: { headline: '해당하는 요청 없이 장애 설정이 끝났습니다.', detail: '' },
  },
  ...clientActionsKo,
  admin: adminActionsKo,
};
