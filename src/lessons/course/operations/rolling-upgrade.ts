import { consumerOf, ordersTopic, orderProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson, Move, Replay } from '../../format/lesson.ts';
import { READING } from '../../format/openings.ts';

const BROKERS = [1, 2, 3] as const;
const ELECTED = 'LeaderElected topic=orders partition=0';
const TO_ELECTION = `seconds("ProcessStopping host=b1", "${ELECTED}")`;
const TO_EXIT = 'seconds("ProcessStopping host=b1", "ProcessExited host=b1")';
/** The time that broker 1 kept running after another broker became the leader. */
const STILL_RAN = `round(${TO_EXIT} - ${TO_ELECTION}, 1)`;
const HANDED_OVER = `${TO_ELECTION} <= ${TO_EXIT}`;
const HANDOVER: Replay = {
  until: 'firstAt("BecameLeader topic=orders") + 0.1',
  shows: 'leader("orders-0") != 1 && isAvailable("orders-0") && process("b1") == "stopping"',
};
const isBack = (brokerId: number): string => `count("ProcessStarted host=b${brokerId}") > 0`;
const ALL_IN_SYNC = 'size(isr("orders-0")) == 3';
/** ZooKeeper still lists a recently killed broker, so each must have stopped and rejoined the ISR. */
const tookItsTurn = (brokerId: number): string =>
  `count("ProcessStopping host=b${brokerId}") > 0 && count("IsrExpanded topic=orders added=${brokerId}") > 0`;
/** No leader failed, and no write was retried for lack of replicas. */
const UNNOTICED =
  'count("LeaderElected strategy=offline") == 0 && count("ProduceRetried error=NOT_ENOUGH_REPLICAS") == 0 && failed("producer-1") == 0';

/** Stops a broker, starts it and waits for the full ISR. */
function turnOf(brokerId: number): readonly Move[] {
  const machine = `b${brokerId}`;
  return [
    {
      when: brokerId === 1 ? ALL_IN_SYNC : `${ALL_IN_SYNC} && ${isBack(brokerId - 1)}`,
      command: { type: 'stopProcess', machine },
    },
    { when: `process("${machine}") == "stopped"`, command: { type: 'start', machine } },
  ];
}

export const rollingUpgrade: Lesson = {
  format: 1,
  id: 'rolling-upgrade',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'A rolling restart', ko: '롤링 재시작' },
  question: {
    en: 'How do I upgrade the brokers of a running cluster?',
    ko: '운영 중인 브로커는 어떻게 업그레이드할까요?',
  },
  run: {
    seed: 28,
    cluster: threeBrokers({
      brokers: [{ brokerId: 1, startMs: 400 }, { brokerId: 2, startMs: 800 }, { brokerId: 3 }],
      topics: [ordersTopic(1)],
      producers: [{ name: 'producer-1', config: orderProducer(2) }],
      consumers: [{ name: 'consumer-1', config: consumerOf('orders') }],
    }),
    commands: [],
    open: READING,
    speed: 2,
  },
  look: { stage: 'cluster' },
  reveals: [],
  situation: [
    {
      en: 'A security fix must be on every broker tonight. Broker {leader("orders-0")} is the leader of orders-0, and brokers {isr("orders-0")} are in sync.',
      ko: '오늘 밤 안에 모든 브로커에 보안 패치를 적용해야 합니다. orders-0의 리더는 브로커 {leader("orders-0")}이고, 브로커 {isr("orders-0")}(이)가 동기화되어 있습니다.',
      holds: `leader("orders-0") == 1 && ${ALL_IN_SYNC}`,
      at: 'leader:orders-0',
    },
    {
      en: 'Each broker needs a restart, but the shop never closes. Restarting them in turn while orders keep arriving is called a rolling restart.',
      ko: '브로커마다 재시작해야 하지만 쇼핑몰을 닫을 수는 없습니다. 주문을 계속 받으면서 차례로 재시작하는 것을 롤링 재시작이라고 합니다.',
      holds: 'metric("producer-1", "record-send-rate") > 0',
      at: 'producer-1',
      reveals: ['producers'],
    },
    {
      en: 'This topic’s min.insync.replicas is {config("orders", "min.insync.replicas")}, so a write with acks=all needs that many in-sync replicas.',
      ko: '이 토픽은 min.insync.replicas 설정에 따라, acks=all로 쓰려면 동기화된 복제본이 {config("orders", "min.insync.replicas")}개 이상 필요합니다.',
      holds: 'config("orders", "min.insync.replicas") == "2"',
      at: 'isr:orders-0',
    },
  ],
  prediction: {
    question: {
      en: 'You shut down the leader, broker 1, gracefully (SIGTERM). When does orders-0 get its next leader?',
      ko: '리더인 브로커 1을 정상 종료합니다. orders-0의 새 리더는 언제 정해질까요?',
    },
    replay: HANDOVER,
    answers: [
      {
        en: 'When broker 1’s session has expired',
        ko: '브로커 1의 세션이 만료되고 나서',
        holds: `first("${ELECTED}", "strategy") == "offline"`,
        reply: {
          en: `That is what happens after a crash. In a graceful shutdown, the broker notifies the controller first, so the new leader was elected {${STILL_RAN}} seconds before broker 1 exited.`,
          ko: `비정상 종료될 때와 달리, 정상 종료하는 브로커는 컨트롤러에 먼저 알립니다. 새 리더는 브로커 1이 내려가기 {${STILL_RAN}}초 전에 정해졌습니다.`,
          holds: HANDED_OVER,
          at: 'leader:orders-0',
        },
      },
      {
        en: 'While broker 1 is still running',
        ko: '브로커 1이 아직 실행 중일 때',
        holds: `first("${ELECTED}", "strategy") != "offline"`,
        reply: {
          en: 'Correct. The controller moved the leadership while broker 1 was still running.',
          ko: '맞습니다. 컨트롤러는 브로커 1이 아직 실행 중일 때 리더를 옮겼습니다.',
          holds: HANDED_OVER,
          at: 'leader:orders-0',
        },
      },
      {
        en: 'Once broker 1 is back',
        ko: '브로커 1이 돌아온 뒤에',
        holds: `count("${ELECTED}") == 0`,
        reply: {
          en: `Any replica in the ISR can become the leader. Leadership moved {count("${ELECTED}")} times during the restarts.`,
          ko: `ISR에 있는 복제본은 어느 것이든 리더가 될 수 있습니다. 리더는 재시작하는 동안 {count("${ELECTED}")}번 바뀌었습니다.`,
          holds: `count("${ELECTED}") > 0`,
          at: 'leader:orders-0',
        },
      },
    ],
  },
  task: {
    en: 'Restart all three brokers without disrupting the clients.',
    ko: '클라이언트에 영향을 주지 않고 브로커 세 대를 모두 재시작하세요.',
    showsActions: true,
    goals: [
      ...BROKERS.map((id) => ({ en: `Broker ${id} has restarted`, ko: `브로커 ${id} 재시작`, when: isBack(id) })),
      {
        en: 'Every broker shut down gracefully and is back in sync, with no leader failure and no write rejected for too few replicas',
        ko: '모두 정상 종료하고, 리더 장애나 복제본 부족 없이 다시 동기화된다',
        when: `${BROKERS.map(tookItsTurn).join(' && ')} && ${ALL_IN_SYNC} && ${UNNOTICED}`,
      },
    ],
    deadEnds: [
      {
        en: 'The leader went down without handing over, so clients had to wait. Stop one broker at a time, gracefully.',
        ko: '리더가 역할을 넘기지 못한 채 다운되어 클라이언트가 기다려야 했습니다. 한 번에 한 대씩 정상 종료하세요.',
        when: 'count("LeaderElected strategy=offline") > 0',
      },
      {
        en: 'Too few replicas were in sync, so writes were rejected. Wait for a full ISR before you shut down the next broker.',
        ko: '동기화된 복제본이 부족해 쓰기가 거부되었습니다. ISR이 다 찬 뒤에 다음 브로커를 종료하세요.',
        when: 'count("ProduceRetried error=NOT_ENOUGH_REPLICAS") > 0',
      },
    ],
    hints: [
      {
        en: 'Restart one broker at a time. Wait for it to rejoin the ISR before you shut down the next.',
        ko: '하나씩 하세요. 다음 브로커를 내리기 전에 앞의 브로커가 ISR에 돌아왔는지 보세요.',
      },
      {
        en: 'Click broker 1 and choose “Stop”, not “Kill”. When it is down, choose “Restart”. Wait until the ISR has three members, then continue with the next broker.',
        ko: '브로커 1을 누르고 ‘강제 종료’가 아니라 ‘정상 종료’를 고르세요. 내려가면 ‘재시작’을 누르고, ISR이 셋이 되면 브로커 2로 넘어가세요.',
      },
    ],
  },
  solution: BROKERS.flatMap(turnOf),
  explanation: [
    {
      en: `Broker 1 requested a controlled shutdown from the controller. orders-0 had a new leader {${STILL_RAN}} seconds before broker 1 exited.`,
      ko: `브로커 1은 내려가기 전에 컨트롤러에 알렸습니다. orders-0의 새 리더가 정해지고 {${STILL_RAN}}초 뒤에야 브로커 1이 내려갔습니다.`,
      holds: HANDED_OVER,
      at: 'leader:orders-0',
      replay: HANDOVER,
    },
    {
      en: 'Writes needed only two in-sync replicas, so one broker at a time could be down. Two at once would have stopped writes.',
      ko: '쓰기에는 복제본 둘이면 되므로 한 번에 한 대씩은 내릴 수 있었습니다. 둘이 함께 빠졌다면 쓰기가 멈췄을 것입니다.',
      holds: 'config("orders", "min.insync.replicas") == "2"',
      at: 'isr:orders-0',
      replay: { until: 'latestAt("ProcessExited")', shows: 'size(isr("orders-0")) == 2 && acceptsWrites("orders-0")' },
    },
    {
      en: 'Each change of leader can delay writes, which then wait in the producer’s buffer. The producer automatically retried {count("ProduceRetried client=producer-1")} batches, and the application saw no errors.',
      ko: '리더가 바뀔 때마다 쓰기가 늦어질 수 있으며, 그동안 레코드는 프로듀서의 버퍼에서 기다립니다. 프로듀서는 배치 {count("ProduceRetried client=producer-1")}개를 스스로 다시 보냈습니다. 애플리케이션에는 오류가 하나도 전해지지 않았습니다.',
      holds: 'failed("producer-1") == 0',
      at: 'producer-1',
    },
    {
      en: 'An upgrade takes two rolling restarts. The first installs the new software and keeps inter.broker.protocol.version at the old version. The second raises it.',
      ko: '버전을 올릴 때는 이런 롤링 재시작을 두 번 합니다. 첫 번째에는 inter.broker.protocol.version을 이전 버전에 둔 채 소프트웨어만 바꾸고, 두 번째에 그 값을 올립니다.',
      mode: 'zookeeper',
      general: true,
    },
    {
      en: 'An upgrade takes one rolling restart, which installs the new software. Then kafka-features.sh raises metadata.version, without another restart.',
      ko: '버전을 올릴 때는 롤링 재시작을 한 번 해서 소프트웨어를 바꿉니다. 그다음 재시작 없이 kafka-features.sh로 metadata.version을 올립니다.',
      mode: 'kraft',
      general: true,
    },
  ],
  remember: {
    en: 'Shut down one broker gracefully, restart it and wait for it to rejoin the ISR before you move on to the next.',
    ko: '브로커 하나를 정상 종료하고 재시작한 뒤, ISR에 돌아오면 다음 브로커로 넘어갑니다.',
  },
  production: {
    en: 'Stop brokers with SIGTERM, and give them enough time that your service manager does not kill them. Before each next broker, wait until this command prints nothing. An open port does not mean that a broker is in sync.',
    ko: '브로커는 SIGTERM으로 종료하고, 서비스 관리자가 도중에 강제 종료하지 않도록 시간을 넉넉히 주세요. 아래 명령에 아무것도 나오지 않을 때 다음 브로커로 넘어가세요. 포트가 열렸다고 동기화까지 끝난 것은 아닙니다.',
    commands: ['kafka-topics.sh --bootstrap-server localhost:9092 --describe --under-replicated-partitions'],
    link: '41/operations/basic-kafka-operations/#graceful-shutdown',
  },
  simplified: {
    en: 'The network is slowed down here; in production, moving leadership takes a fraction of a second. However, a broker with thousands of partitions can take minutes to restart.',
    ko: '여기서는 눈에 보이도록 메시지가 느리게 오갑니다. 실제로 리더를 넘기는 데는 1초도 걸리지 않습니다. 대신 파티션이 수천 개인 브로커는 돌아오는 데 몇 분이 걸립니다.',
  },
  documentation: [
    'Operations: Graceful shutdown',
    'Upgrading: ZooKeeper-based clusters',
    'inter.broker.protocol.version',
    'controlled.shutdown.enable',
    'min.insync.replicas',
  ],
  recorded: 'controlled-shutdown',
  anchor: { real: 'TERM b2', here: ['ProcessStopping'] },
};
