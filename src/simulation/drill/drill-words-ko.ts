import type { DrillWords } from './drill-words-en.ts';

/** Korean strings for the result of a drill. */
export const drillKo: DrillWords = {
  header: ['장애', '견딤', '쓰기', '읽기', '커밋', 'ack를 받은 레코드'],
  failures: {
    broker: (id) => `브로커 ${id} 강제 종료`,
    kraft: (id) => `컨트롤러 ${id} 강제 종료`,
    zookeeper: (id) => `주키퍼 서버 ${id} 강제 종료`,
    zone: (rack) => `영역 ${rack} 정전`,
    rollingRestart: '롤링 재시작',
  },
  servers: { kraft: '컨트롤러', zookeeper: '주키퍼 서버' },
  yes: '예',
  no: '아니요',
  kept: '유실 없음',
  lost: '일부 유실',
  continues: '계속됨',
  stop: '중단',
  pause: (seconds) => `${seconds}초 멈춤`,
  allGroups: '모든 그룹',
  someGroups: '일부 그룹',
  verdict: (failed, all) =>
    failed === 0
      ? `클러스터가 장애 ${all}가지를 모두 견딥니다`
      : `클러스터가 장애 ${all}가지 중 ${failed}가지를 견디지 못합니다`,
  cluster: (factor, isAssumed, seconds) =>
    `오프셋 토픽: ${factor === null ? '만들 수 없음' : `복제 계수 ${factor}`}${isAssumed ? '(가정. 카프카 기본값인 3이면 어느 그룹도 커밋할 수 없음)' : ''}. 브로커 세션 타임아웃: ${seconds}초`,
  method:
    '장애가 이어지는 동안 쓰기, 읽기, 커밋이 재개되고 ack를 받은 레코드가 유실되지 않으면 견딘 것으로 봅니다. 멈춘 시간은 브로커에서 잽니다. 정전 뒤에는 클라이언트가 알아차리기까지 request.timeout.ms만큼 더 걸릴 수 있습니다.',
  weakAcks: '각 장애는 한 번씩 실행했습니다. acks=all이 아니면 같은 장애라도 시점에 따라 레코드가 유실될 수 있습니다.',
  offsetsOf: (key, groups) => `${groups === null ? '해시로 배정된 그룹' : `그룹 ${groups}`}의 오프셋을 저장하는 ${key}`,
  transactionsOf: (key) => `해시로 배정된 트랜잭션 프로듀서의 쓰기에 필요한 ${key}`,
  shareStateOf: (key) => `공유 그룹의 ack를 저장하는 ${key}`,
  outsideZones: (hosts) => `다음 서버는 영역이 없으므로 어느 영역에 장애가 나도 계속 동작한다고 가정합니다: ${hosts}.`,
  causes: {
    unwritable: (topic) =>
      `토픽을 만들 수 없거나 프로듀서가 ack를 받지 못해, 장애가 없어도 토픽 ${topic}에 쓸 수 없습니다.`,
    unaffected: () => '장애가 난 서버에 의존하는 파티션이 없습니다.',
    quorumKept: (servers) => `남은 ${servers}가 여전히 과반수입니다.`,
    quorumLostHarmlessly: (servers) =>
      `${servers} 쿼럼이 없어도 리더는 계속 동작하지만, 이제 브로커에 장애가 나면 대체할 수 없습니다.`,
    failover: () => '세션이 만료되면 남은 동기화된 복제본이 이어받습니다.',
    handover: () => '각 브로커가 멈추기 전에 파티션을 넘기고, 동기화된 복제본도 충분히 남습니다.',
    noOffsetsTopic: () =>
      'offsets.topic.replication.factor가 브로커 수보다 커서 장애가 없어도 그룹이 커밋할 수 없습니다.',
    quorumLost: (servers, left, voters) =>
      `${servers} ${voters}대 중 ${left}대는 과반수가 아니므로 리더를 선출할 수도, ISR을 줄일 수도 없습니다.`,
    lost: (key) =>
      `${key}의 레코드가 새 리더에 도착하기 전에 기록된 것으로 처리되었으며, acks=all이면 막을 수 있습니다.`,
    noReplica: (partition, replicas) =>
      replicas.length === 1
        ? `${partition}의 유일한 복제본이 브로커 ${replicas[0]}에 있습니다.`
        : `${partition}의 모든 복제본이 멈춘 브로커(${replicas.join(', ')})에 있습니다.`,
    belowMinIsr: (partition, isrSize, minIsr) =>
      `${partition}의 동기화된 복제본은 ${isrSize}개 남았지만 min.insync.replicas는 ${minIsr}개를 요구합니다.`,
    noFailover: (partition) => `${partition}의 페일오버가 세션 타임아웃의 두 배가 지나도 끝나지 않았습니다.`,
  },
};
