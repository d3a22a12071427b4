import { orderProducer } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { kraftCluster, SLOW_MOTION_TIMEOUTS } from '../clusters/kraft.ts';
import { WRITING } from '../../format/openings.ts';

const FEATURE = 'eligible.leader.replicas.version';
const FROM_ELR = '"LeaderElected topic=orders strategy=eligible"';
const IS_ELECTED = `count(${FROM_ELR}) > 0`;

export const lastReplicaStanding: Lesson = {
  format: 1,
  id: 'last-replica-standing',
  title: { en: 'The last replica standing', ko: '마지막 남은 복제본' },
  question: { en: 'What are eligible leader replicas (ELR) for?', ko: '리더 자격 복제본(ELR)은 왜 필요할까요?' },
  run: {
    seed: 45,
    cluster: kraftCluster({
      brokers: [{ brokerId: 1 }, { brokerId: 2 }],
      topics: [
        {
          topic: 'orders',
          partitionCount: 1,
          replicationFactor: 2,
          configs: { 'min.insync.replicas': '2' },
          assignment: { 0: [1, 2] },
        },
      ],
      producers: [{ name: 'producer-1', config: { ...orderProducer(1), keyCount: 0 } }],
    }),
    commands: [
      {
        at: { event: 'BecameLeader' },
        command: { type: 'updateFeatures', levels: { [FEATURE]: 0 }, downgrade: 'safe' },
      },
      { at: WRITING, command: { type: 'stopProcess', machine: 'b2' } },
      { at: { event: 'ProcessExited', afterMs: 3000 }, command: { type: 'killProcess', machine: 'b1' } },
      { at: { when: 'leader("orders-0") == -1' }, command: { type: 'start', machine: 'b2' } },
    ],
    open: { event: 'ProcessKilled', when: 'leader("orders-0") == -1 && has(brokers(), 2)', afterMs: 2000 },
    speed: 2,
  },
  reveals: ['elr'],
  situation: [
    {
      en: 'Orders have stopped during maintenance. Broker 2 was shut down and left the ISR, and then broker 1, the last in-sync replica, crashed.',
      ko: '점검 도중에 주문이 멈췄습니다. 브로커 2를 종료해 ISR에서 빠진 사이, 마지막으로 남은 브로커 1이 비정상 종료되었습니다.',
      holds: 'isr("orders-0") == [1] && process("b1") == "killed"',
      at: 'isr:orders-0',
    },
    {
      en: 'Broker 2 is back, but it cannot rejoin the ISR without a leader to fetch from. The topic has two replicas and min.insync.replicas=2.',
      ko: '브로커 2는 돌아왔지만 복제해 올 리더가 없어 ISR에 다시 들어가지 못합니다. 이 토픽은 복제본이 두 개이고 min.insync.replicas=2입니다.',
      holds: 'has(brokers(), 2)',
      at: 'orders-0@b2',
    },
    {
      en: 'Kafka 4 can keep a second list, the eligible leader replicas (ELR). It holds replicas whose departure left the ISR below that minimum. The feature is disabled here.',
      ko: 'Kafka 4는 리더 자격 복제본(ELR)이라는 목록을 하나 더 둘 수 있습니다. 어떤 복제본이 빠져 ISR이 이 최솟값에 못 미치면 그 복제본을 적어 둡니다. 여기서는 이 기능이 꺼져 있습니다.',
      holds: `leader("orders-0") == -1 && featureLevel("${FEATURE}") == 0`,
      at: 'isr:orders-0',
      reveals: ['controlPlane'],
    },
  ],
  prediction: {
    question: {
      en: 'You enable ELR and repeat the same failures. What happens when broker 2 returns first?',
      ko: 'ELR을 켜고 같은 장애를 되풀이합니다. 브로커 2가 먼저 돌아오면 어떻게 될까요?',
    },
    answers: [
      {
        en: 'It waits for broker 1, and committed records are kept',
        ko: '브로커 1을 기다리고, 커밋된 레코드는 남는다',
        holds: 'leader("orders-0") == -1',
        reply: {
          en: 'This time the controller had recorded broker 2 in the ELR. It elected broker 2 without waiting for broker 1.',
          ko: '이번에는 컨트롤러가 브로커 2를 ELR에 기록해 두었습니다. 그래서 브로커 1을 기다리지 않고 브로커 2를 선출했습니다.',
          holds: IS_ELECTED,
          at: 'leader:orders-0',
        },
      },
      {
        en: 'It is elected, and committed records are lost',
        ko: '리더가 되고, 커밋된 레코드를 잃는다',
        holds: 'leader("orders-0") == 2 && missing("producer-1") > 0',
        reply: {
          en: 'That is the risk of an unclean election. An eligible leader replica has every committed record, so none was lost.',
          ko: '그것은 언클린 선출의 위험입니다. ELR의 복제본은 커밋된 레코드를 모두 갖고 있어서 유실이 없었습니다.',
          holds: 'missing("producer-1") == 0',
          at: 'orders-0@b2',
        },
      },
      {
        en: 'It is elected, and committed records are intact',
        ko: '리더가 되고, 커밋된 레코드는 온전하다',
        holds: 'leader("orders-0") == 2 && missing("producer-1") == 0',
        reply: {
          en: 'Correct. Broker 2 was elected from the ELR, and it has every acknowledged record.',
          ko: '맞습니다. 브로커 2가 ELR에서 선출되었고, ack를 받은 레코드를 모두 갖고 있습니다.',
          holds: `${IS_ELECTED} && missing("producer-1") == 0`,
          at: 'orders-0@b2',
        },
      },
    ],
  },
  task: {
    en: `Repair the partition, and enable ELR with this command. \`kafka-features.sh --bootstrap-server localhost:9092 upgrade --feature ${FEATURE}=1\` Then repeat the shutdown and the crash, and find out whether broker 2 can lead.`,
    ko: `파티션을 복구하고 다음 명령으로 ELR을 켜세요. \`kafka-features.sh --bootstrap-server localhost:9092 upgrade --feature ${FEATURE}=1\` 그다음 같은 정상 종료와 장애를 되풀이해 브로커 2가 리더가 될 수 있는지 알아보세요.`,
    inOrder: true,
    showsActions: true,
    goals: [
      {
        en: 'Both replicas are in sync, and ELR is enabled',
        ko: '두 복제본이 동기화되었고 ELR이 켜졌다',
        when: `size(isr("orders-0")) == 2 && featureLevel("${FEATURE}") == 1`,
      },
      { en: 'Broker 2 is in the ELR', ko: '브로커 2가 ELR에 들어갔다', when: 'has(elr("orders-0"), 2)' },
      {
        en: 'Broker 1 is down, and the ISR is empty',
        ko: '브로커 1이 다운되어 ISR이 비었다',
        when: `size(isr("orders-0")) == 0 || ${IS_ELECTED}`,
      },
      {
        en: 'Broker 2 is the leader',
        ko: '브로커 2가 리더가 되었다',
        when: `${IS_ELECTED} && leader("orders-0") == 2 && believedLeader("orders-0", 2) == 2`,
      },
    ],
    deadEnds: [
      {
        en: 'Broker 2 crashed, and a broker that crashed leaves the ELR when it returns. Try a graceful shutdown.',
        ko: '브로커 2가 비정상 종료되었습니다. 비정상 종료된 브로커는 돌아올 때 ELR에서 빠집니다. 정상 종료를 해 보세요.',
        when: 'min(quiet("ProcessKilled host=b2"), quiet("PoweredOff host=b2")) < quiet("IsrExpanded added=2") && leader("orders-0") != 2',
      },
    ],
    hints: [
      {
        en: 'Wait for each goal before the next step. Broker 2 must shut down gracefully, because a broker that crashed leaves the ELR when it returns.',
        ko: '목표를 하나 이룬 뒤에 다음 단계로 가세요. 비정상 종료된 브로커는 돌아올 때 ELR에서 빠지므로 브로커 2는 정상 종료해야 합니다.',
      },
      {
        en: 'Choose “Restart” on broker 1, and press “Run” under the command. Then choose “Stop” on broker 2, “Kill” on broker 1 and “Restart” on broker 2.',
        ko: '브로커 1에서 ‘재시작’을 고르고 명령 아래의 ‘실행’을 누르세요. 이어서 브로커 2에서 ‘정상 종료’, 브로커 1에서 ‘강제 종료’, 브로커 2에서 ‘재시작’을 고르세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'start', machine: 'b1' } },
    { when: 'size(isr("orders-0")) == 2', command: { type: 'updateFeatures', levels: { [FEATURE]: 1 } } },
    { when: `featureLevel("${FEATURE}") == 1`, afterMs: 4000, command: { type: 'stopProcess', machine: 'b2' } },
    { when: 'process("b2") == "stopped"', command: { type: 'killProcess', machine: 'b1' } },
    { when: 'size(isr("orders-0")) == 0', afterMs: 1000, command: { type: 'start', machine: 'b2' } },
  ],
  explanation: [
    {
      en: 'When the ISR fell below min.insync.replicas, the controller moved broker 2 into the ELR. The high watermark stopped, so broker 2 could not miss a committed record.',
      ko: 'ISR이 min.insync.replicas보다 작아지자 컨트롤러가 브로커 2를 ELR에 넣었습니다. 하이워터마크가 멈추므로 브로커 2가 커밋된 레코드를 놓칠 수 없습니다.',
      holds: IS_ELECTED,
      at: 'orders-0@b2',
      replay: {
        // The leader learns of the smaller ISR a moment after the controller has committed it.
        until: 'latestAt("ProcessExited host=b2")',
        shows: 'has(elr("orders-0"), 2) && isr("orders-0") == [1] && !acceptsWrites("orders-0")',
      },
    },
    {
      en: 'With the ISR empty, the controller elected broker 2 from the ELR. Consumers can read again, but writes with acks=all still need a second in-sync replica.',
      ko: 'ISR이 비자 컨트롤러는 ELR에 있던 브로커 2를 선출했습니다. 이제 읽을 수는 있지만 acks=all로 쓰려면 동기화된 복제본이 하나 더 있어야 합니다.',
      holds: `${IS_ELECTED} && size(isr("orders-0")) == 1`,
      at: 'orders-0@b2',
      replay: { until: `latestAt(${FROM_ELR}) + 1`, shows: 'leader("orders-0") == 2' },
    },
    {
      en: 'Without ELR, the last replica standing is always elected again. If a power failure erased its page cache, the other replicas then truncate committed records to match it.',
      ko: 'ELR이 없으면 마지막 남은 복제본이 언제나 다시 선출됩니다. 정전으로 그 페이지 캐시가 사라졌다면 다른 복제본도 커밋된 레코드를 잘라내게 됩니다.',
      general: true,
      at: 'orders-0@b1',
    },
    {
      en: 'With ELR, a broker that crashed is removed from that list when it returns. The controller elects from the ISR first, then from the ELR. If both are empty, it takes the last known leader, which may have lost records.',
      ko: 'ELR을 쓰면 비정상 종료된 브로커는 돌아올 때 이 목록에서 빠집니다. 컨트롤러는 ISR, ELR 순서로 리더를 찾고, 둘 다 비어 있으면 마지막 리더였던 복제본을 뽑습니다. 이때는 레코드가 유실될 수 있습니다.',
      general: true,
    },
  ],
  remember: {
    en: 'Eligible leader replicas are outside the ISR but have every committed record. The controller can elect one safely when the ISR is empty.',
    ko: '리더 자격 복제본(ELR)은 ISR 밖에 있지만 커밋된 레코드를 모두 갖고 있습니다. ISR이 비면 컨트롤러가 그중 하나를 안전하게 선출할 수 있습니다.',
  },
  production: {
    en: 'Clusters created with Kafka 4.1 or later have ELR enabled. After an upgrade, check the feature and enable it yourself. Set min.insync.replicas to at least 2, or the list holds only the last leader.',
    ko: 'Kafka 4.1 이상으로 새로 만든 클러스터에는 ELR이 켜져 있습니다. 업그레이드한 클러스터라면 확인해 보고 직접 켜세요. min.insync.replicas는 2 이상으로 두세요. 1이면 이 목록에는 마지막 리더만 들어갑니다.',
    commands: [
      'kafka-features.sh --bootstrap-server localhost:9092 describe',
      'kafka-topics.sh --bootstrap-server localhost:9092 --describe --topic orders',
    ],
    link: '41/operations/eligible-leader-replicas/',
  },
  simplified: {
    en: `ELR is enabled by default in a new Kafka 4.4 cluster; this lesson’s script disables it. ${SLOW_MOTION_TIMEOUTS.en}`,
    ko: `새로 만든 Kafka 4.4 클러스터에서는 ELR이 기본으로 켜져 있고, 이 레슨의 스크립트가 꺼 둔 것입니다. ${SLOW_MOTION_TIMEOUTS.ko}`,
  },
  documentation: ['KIP-966: Eligible Leader Replicas', 'min.insync.replicas'],
};
