import type { AssumedTopics, DrillWords, Survival } from './drill-words-en.ts';

const ENDINGS = {
  final: { survives: '견딥니다', fails: '견디지 못합니다', isBroken: '동작하지 않습니다' },
  contrast: { survives: '견디지만', fails: '견디지 못하고', isBroken: '동작하지 않고' },
};

function survives(survival: Survival, ending: keyof typeof ENDINGS): string {
  const verbs = ENDINGS[ending];
  if (survival.kind === 'all') return `장애 ${survival.count}가지를 모두 ${verbs.survives}`;
  if (survival.kind === 'broken') return `장애가 없어도 ${verbs.isBroken}`;
  const { survivedCount, playedCount, isComplete } = survival;
  return `${isComplete ? '' : '실행한 '}장애 ${playedCount}가지 중 ${playedCount - survivedCount}가지를 ${verbs.fails}`;
}

function factorsOf({ factors }: AssumedTopics): string {
  return factors.length === 0 ? '' : `(리플리케이션 팩터 ${factors.join(' 또는 ')})`;
}

/** Korean strings for the result of a drill. */
export const drillKo: DrillWords = {
  header: ['장애', '견딤', '쓰기', '읽기', '커밋', 'ack를 받은 레코드'],
  failures: {
    none: '장애 없음',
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
  notPlayed: '실행 안 함',
  stop: '중단',
  fail: '일부 실패',
  pause: (seconds) => `${seconds}초 멈춤`,
  allGroups: '모든 그룹',
  someGroups: '일부 그룹',
  verdict: {
    ownCluster: '클러스터가',
    assumedCluster: '이 설정에서는 가정한 클러스터가',
    sentence: (subject, survival, topics) =>
      `${topics === null ? '' : `가정한 토픽 ${topics.names}${factorsOf(topics)} 기준으로 `}${subject} ${survives(survival, 'final')}`,
    sameIfReplicated: ({ subject, topics, factor }, survival) =>
      `가정한 토픽 ${topics.names}의 복제본이 ${factor}개이든 기본값인 1개이든 ${subject} ${survives(survival, 'final')}`,
    otherIfReplicated: ({ subject, topics, factor }, replicated, own) =>
      `가정한 토픽 ${topics.names}의 복제본이 ${factor}개이면 ${subject} ${survives(replicated, 'contrast')}, 기본값인 1개이면 ${survives(own, 'final')}`,
    undecided: (unplayedCount, count) => `장애 ${count}가지 중 ${unplayedCount}가지를 실행하지 않아 판정할 수 없습니다`,
  },
  survivedIfReplicated: (factor) => `원인은 가정한 토픽입니다. 복제본이 ${factor}개이면 같은 실행이 성공합니다.`,
  noVerdict: '읽지 못한 입력에 대해서는 판정하지 않습니다.',
  headings: { warnings: '경고', assumptions: '가정', links: '링크' },
  cluster: (factor, isAssumed, seconds) =>
    `오프셋 토픽: ${factor === null ? '만들 수 없음' : `리플리케이션 팩터 ${factor}`}${isAssumed ? '(가정. 카프카 기본값인 3이면 어느 그룹도 커밋할 수 없음)' : ''}. 브로커 세션 타임아웃: ${seconds}초`,
  method:
    '장애가 이어지는 동안 쓰기, 읽기, 커밋이 재개되고, 애플리케이션에 전송 실패나 다른 오류가 없고, ack를 받은 레코드가 유실되지 않으면 견딘 것으로 봅니다. 장애가 난 영역의 클라이언트는 따지지 않습니다. 멈춘 시간은 브로커에서 잽니다. 정전 뒤에는 클라이언트가 알아차리기까지 request.timeout.ms만큼 더 걸릴 수 있습니다.',
  weakAcks: '각 장애는 한 번씩 실행했습니다. acks=all이 아니면 같은 장애라도 시점에 따라 레코드가 유실될 수 있습니다.',
  offsetsOf: (key, groups) => `${groups === null ? '해시로 배정된 그룹' : `그룹 ${groups}`}의 오프셋을 저장하는 ${key}`,
  transactionsOf: (key) => `해시로 배정된 트랜잭션 프로듀서의 쓰기에 필요한 ${key}`,
  shareStateOf: (key) => `공유 그룹의 ack를 저장하는 ${key}`,
  outsideZones: (hosts) => `다음 서버는 영역이 없으므로 어느 영역에 장애가 나도 계속 동작한다고 가정합니다: ${hosts}.`,
  clientsAssumed: (version) =>
    `애플리케이션은 Kafka ${version}의 Java 클라이언트를 쓰고, 코드에서 다른 설정을 하지 않으며, 모든 파티션에 이미 쓴 적이 있고, 실패한 전송을 다시 보내지 않는다고 가정합니다.`,
  warnings: {
    noTransactionLog: (factor) =>
      `transaction.state.log.replication.factor=${factor} 설정이 브로커 수보다 커서 트랜잭션 프로듀서가 시작할 수 없습니다.`,
    weakTransactionLog: (factor, minIsr) =>
      `트랜잭션 로그가 리플리케이션 팩터 ${factor}, 최소 ISR ${minIsr}이므로 브로커 한 대의 장애로 트랜잭션 프로듀서가 멈출 수 있습니다.`,
    timeout: (setting, seconds) =>
      `${setting}인 클라이언트가 있습니다. 실제 페일오버는 ${seconds}초까지 걸릴 수 있어, 여기서 성공한 호출도 실제로는 시간을 넘길 수 있습니다.`,
  },
  clients: {
    startFailed: (client, error) => `${client} 클라이언트가 시작하지 못합니다. ${error}`,
    clientFailed: (client, error) => `${client} 클라이언트에 오류가 납니다. ${error}`,
    sendsFailed: (client, count, error) => `${client}의 전송 ${count}건이 실패했습니다. ${error}`,
    sendsExpired: (client, count, error, pause) =>
      `멈춘 시간 ${pause.seconds}초가 delivery.timeout.ms=${pause.deliveryTimeoutMs}보다 길어 ${client}의 전송 ${count}건이 실패했습니다(${error}).`,
    commitTimedOut: (client) =>
      `${client}의 commitSync()가 default.api.timeout.ms를 넘겨 TimeoutException이 발생했습니다.`,
    producerStalled: (client) => `${client} 프로듀서의 전송이나 트랜잭션이 더 진행되지 않습니다.`,
    groupStalled: (group) => `토픽에 새 레코드가 들어오는데도 ${group} 그룹이 아무것도 읽지 못합니다.`,
  },
  causes: {
    works: () => '서버가 시작하고, 프로듀서가 쓰고, 그룹이 참여해 읽습니다.',
    notPlayed: () => '장애가 없는 실행부터 실패하므로 실행하지 않았습니다.',
    tooFewBrokers: (topic, factor, brokerCount) =>
      `${topic} 토픽은 리플리케이션 팩터가 ${factor}인데 브로커가 ${brokerCount}대뿐이라 만들 수 없습니다.`,
    unwritable: (topic) => `토픽을 만들 수 없거나 프로듀서가 ack를 받지 못해 토픽 ${topic}에 쓸 수 없습니다.`,
    unaffected: () => '장애가 난 서버에 의존하는 파티션이 없습니다.',
    quorumKept: (servers) => `남은 ${servers}만으로도 과반수입니다.`,
    quorumLostHarmlessly: (servers) =>
      `${servers} 쿼럼이 없어도 리더는 계속 동작하지만, 이제 브로커에 장애가 나면 대체할 수 없습니다.`,
    failover: () => '세션이 만료되면 남은 동기화된 복제본이 이어받습니다.',
    handover: () => '각 브로커가 멈추기 전에 파티션을 넘기고, 동기화된 복제본도 충분히 남습니다.',
    noOffsetsTopic: () =>
      'offsets.topic.replication.factor(기본값 3)가 브로커 수보다 커서 어느 그룹도 참여하거나 커밋할 수 없습니다.',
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
