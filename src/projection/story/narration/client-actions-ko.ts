import { koreanText } from '../../narration/particles.ts';
import type { clientActionsEn } from './client-actions-en.ts';
import { clients, partitions } from './names-ko.ts';

export const clientActionsKo: typeof clientActionsEn = {
  clients: {
    starting: '먼저 프로세스가 시작되어야 합니다.',
    failedToStart: (host) => koreanText`${host}(이)가 시작하지 못했습니다.`,
    running: (host) => ({ headline: koreanText`${host}(이)가 실행 중입니다.`, detail: '' }),
    notRunning: (host) => ({ headline: koreanText`${host}(은)는 실행 중이 아닙니다.`, detail: '' }),
    removing: (hosts) => `${clients(hosts)}에 종료를 요청했습니다.`,
    closingForRemoval: '하던 일을 먼저 마치고, 그다음 머신이 제거됩니다.',
    removed: (host) => ({
      headline: koreanText`${host}(이)가 제거되었습니다.`,
      detail: '클라이언트가 사라져도 레코드와 커밋된 오프셋은 카프카에 남습니다.',
    }),
    producer: {
      closing: '아직 보내지 않았거나 ack를 받지 못한 레코드를 먼저 기다립니다.',
      connecting: (topic) => `${topic}의 리더를 조회하고, 첫 ack를 기다립니다.`,
      ready: (host, topic) => ({
        headline: koreanText`${host}(이)가 ${topic}에 쓸 준비가 되었습니다.`,
        detail: '각 레코드를 그 파티션의 리더에게 보냅니다.',
      }),
      paused: (host, topic) => ({
        headline: koreanText`${host}(은)는 재개될 때까지 ${topic}에 쓰지 않습니다.`,
        detail: '버퍼의 레코드는 메모리에 남아 있고, delivery.timeout.ms는 계속 흘러갑니다.',
      }),
      closed: (host, topic) => ({
        headline: koreanText`${host}(은)는 더 이상 ${topic}에 쓰지 않습니다.`,
        detail: '저장된 레코드는 카프카에 남아 있어 컨슈머가 계속 읽을 수 있습니다.',
      }),
      crashed: (host, topic) => ({
        headline: koreanText`${host}(은)는 더 이상 ${topic}에 쓰지 않습니다.`,
        detail: '버퍼에 남아 있던 레코드는 사라집니다. 저장된 레코드는 카프카에 남습니다.',
      }),
      cutOff: (host, keys) => ({
        headline: koreanText`${host}(이)가 ${partitions(keys)}에 쓸 수 없습니다.`,
        detail:
          '리더와의 연결이 끊겼습니다. 아직 보내지 않은 레코드는 기다리다가 delivery.timeout.ms가 지나면 실패합니다.',
      }),
    },
    consumer: {
      closing: '먼저 하던 일을 마치고 연결을 닫습니다.',
      expiring: (host) => koreanText`코디네이터는 세션이 만료된 뒤에야 ${host}(을)를 그룹에서 제거합니다.`,
      initializing: '먼저 initTransactions()를 호출해 이전 인스턴스가 있으면 펜싱합니다.',
      finishing: '하던 작업을 마저 끝내려고 합니다.',
      joining: (group) => `그룹 ${group}에 가입해 파티션을 할당받아야 합니다.`,
      positioning: '읽기 시작할 오프셋을 조회합니다.',
      stopped: (host, topic, group) => ({
        headline: koreanText`${host}(은)는 더 이상 ${topic}(을)를 읽지 않습니다.`,
        detail:
          group === null
            ? '레코드는 로그에 남습니다. 그룹이 없으면 카프카는 읽던 위치를 기억하지 않습니다.'
            : koreanText`레코드는 로그에 남고, 카프카는 그룹 ${group}(이)가 커밋한 내용을 기억합니다.`,
      }),
      withoutCoordinator: (host) => ({
        headline: koreanText`${host}(이)가 그룹 코디네이터에 연결할 수 없습니다.`,
        detail: '그 연결이 복구될 때까지 그룹의 멤버가 아닙니다.',
      }),
      cutOff: (host, keys) => ({
        headline: koreanText`${host}(이)가 ${partitions(keys)}의 리더에서 읽을 수 없습니다.`,
        detail: '그 연결이 끊겼습니다. 새 레코드는 로그에 남아 랙이 늘어납니다.',
      }),
      idle: (host) => ({
        headline: koreanText`${host}(은)는 그룹에 있지만 파티션이 없습니다.`,
        detail: '그룹이 파티션을 할당하면 읽기 시작합니다.',
      }),
      reading: (host, topic, group) => ({
        headline: koreanText`${host}(이)가 ${topic}(을)를 읽을 준비가 되었습니다.`,
        detail: group === null ? '그룹이 없어 위치를 스스로 관리합니다.' : `그룹 ${group}의 멤버입니다.`,
      }),
    },
  },
  producer: {
    sent: (host, count) => `${host}에 보낼 레코드 ${count}개를 넘겼습니다.`,
    sending: '레코드는 배치에 담겨 Produce 요청으로 파티션의 리더에게 갑니다.',
    rate: (host, perSecond) =>
      perSecond === 0
        ? {
            headline: koreanText`${host}(이)가 샘플 레코드를 멈췄습니다.`,
            detail: '직접 입력한 메시지는 계속 보냅니다.',
          }
        : {
            headline:
              perSecond === undefined
                ? `${host}의 샘플 레코드가 바뀌었습니다.`
                : koreanText`${host}(이)가 이제 초당 레코드 ${perSecond}개를 만듭니다.`,
            detail: '지금부터 만드는 레코드에 바로 적용됩니다.',
          },
    rekeyed: (host) => koreanText`${host}(이)가 레코드의 키를 바꿨습니다.`,
    reconfigured: (host, configs) => {
      const [[name, value] = ['', null]] = Object.entries(configs);
      return value === null
        ? `${host}의 설정을 바꿨습니다.`
        : koreanText`${host}(을)를 ${name}=${value}(으)로 설정했습니다.`;
    },
    replacing: '프로듀서의 설정은 고정되어 있어, 애플리케이션이 전송을 마친 뒤 새 프로듀서를 만듭니다.',
    replaced: '애플리케이션이 이 설정으로 새 프로듀서를 만들었습니다.',
    acks: {
      0: 'ack를 기다리지 않으므로 레코드가 유실되어도 알 수 없습니다.',
      1: '리더가 복제 전에 ack를 보내므로, 리더에 장애가 나면 레코드를 잃을 수 있습니다.',
      all: '리더는 동기화된 복제본이 모두 레코드를 받은 뒤에만 ack를 보냅니다.',
    },
    idempotence: {
      on: '멱등성이 켜져 있어, 리더가 재시도를 알아보고 레코드를 한 번만 저장합니다.',
      off: '멱등성이 꺼져 있어, 재시도하면 레코드가 두 번 저장될 수 있습니다.',
    },
    linger: (ms) =>
      ms === '0'
        ? '배치를 가능한 한 바로 보내므로, 배치는 작고 레코드는 일찍 출발합니다.'
        : `배치에 레코드가 더 모이기를 최대 ${ms}\u00a0ms 기다리므로, 레코드가 늦게 출발하고 요청 수는 줄 수 있습니다.`,
    compression: (codec) =>
      codec === null
        ? '배치를 압축하지 않고 보냅니다.'
        : koreanText`배치마다 ${codec}(으)로 압축하고, 컨슈머가 압축을 풉니다. 배치가 클수록 더 많이 줄어듭니다.`,
  },
  transaction: {
    failed: (host, error) => ({ headline: `${host}의 트랜잭션이 실패했습니다.`, detail: error }),
    beginTransaction: {
      cause: (host) => koreanText`${host}(이)가 beginTransaction()을 호출했습니다.`,
      awaited: '먼저 트랜잭션 코디네이터에서 프로듀서 ID를 받아야 합니다.',
      outcome: (host) => ({
        headline: koreanText`${host}(이)가 트랜잭션을 시작했습니다.`,
        detail: '레코드는 평소처럼 저장되지만, read_committed 컨슈머는 커밋된 뒤에야 받습니다.',
      }),
    },
    commitTransaction: {
      cause: (host) => koreanText`${host}(이)가 commitTransaction()을 호출했습니다.`,
      awaited: '레코드의 ack를 기다린 다음, 트랜잭션 코디네이터를 기다립니다.',
      outcome: (host) => ({
        headline: koreanText`${host}(이)가 트랜잭션을 커밋했습니다.`,
        detail: '코디네이터가 트랜잭션의 파티션마다 COMMIT 마커를 쓰면 read_committed 컨슈머가 레코드를 받습니다.',
      }),
    },
    abortTransaction: {
      cause: (host) => koreanText`${host}(이)가 abortTransaction()을 호출했습니다.`,
      awaited: '트랜잭션 코디네이터를 기다립니다.',
      outcome: (host) => ({
        headline: koreanText`${host}(이)가 트랜잭션을 중단했습니다.`,
        detail: '중단된 레코드는 로그에 남지만, read_committed 컨슈머는 건너뜁니다.',
      }),
    },
    sendOffsetsToTransaction: {
      cause: (host) => koreanText`${host}(이)가 sendOffsetsToTransaction()을 호출했습니다.`,
      awaited: '트랜잭션 코디네이터를 기다린 다음, 그룹 코디네이터를 기다립니다.',
      outcome: (host) => ({
        headline: koreanText`${host}(이)가 트랜잭션에 오프셋을 추가했습니다.`,
        detail: '트랜잭션이 커밋되어야만 그룹의 커밋된 오프셋이 됩니다.',
      }),
    },
  },
  consumer: {
    pauseConsumer: (host) => ({
      headline: koreanText`${host}(이)가 읽기를 일시 정지했습니다.`,
      detail: '프로세스는 계속 실행되므로 그룹의 멤버로 남습니다. 새 레코드는 로그에서 기다립니다.',
    }),
    resumeConsumer: (host) => ({
      headline: koreanText`${host}(이)가 읽기를 재개했습니다.`,
      detail: '로그에서 기다리던 레코드부터 이어서 읽습니다.',
    }),
    seek: (host, key) => koreanText`${host}(이)가 ${key}에서 seek()를 호출했습니다.`,
    moved: (host, key, offset) => ({
      headline: koreanText`${host}(이)가 ${key}의 오프셋 ${offset}(으)로 이동했습니다.`,
      detail: '위치만 바뀌었고, 레코드는 그대로입니다.',
    }),
    reconfigured: (host) => `${host}의 설정을 바꿨습니다.`,
    restarting: '새 설정을 쓰려면 종료했다가 다시 시작해야 합니다.',
    slow: (seconds) => `레코드 하나에 ${seconds}초가 걸리므로, 레코드가 그보다 빨리 들어올 때만 랙이 생깁니다.`,
  },
  crash: {
    cause: (host, line) =>
      line === null
        ? `${host}의 크래시 표시를 지웠습니다.`
        : koreanText`${host}(이)가 ${line}번 줄에서 크래시하도록 했습니다.`,
    awaited: '처리할 일을 갖고 그 줄에 이를 때까지는 아무 일도 일어나지 않습니다.',
    crashed: (host, line) => ({
      headline: koreanText`${host}(이)가 ${line}번 줄에서 크래시했습니다.`,
      detail: '메모리에 있던 내용을 잃었고, 슈퍼바이저가 재시작합니다.',
    }),
  },
};
