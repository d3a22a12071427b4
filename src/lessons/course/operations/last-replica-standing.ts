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
      en: 'orders-0 has two replicas and min.insync.replicas=2. Broker 2 shut down and left the ISR, and then broker 1, the last in-sync replica, was killed.',
      ko: 'orders-0은 복제본이 두 개이고 min.insync.replicas=2입니다. 브로커 2가 종료되어 ISR에서 빠진 뒤, 마지막으로 남은 브로커 1이 강제 종료되었습니다.',
      holds: 'isr("orders-0") == [1] && process("b1") == "killed"',
      at: 'b1',
    },
    {
      en: 'Nothing is committed while the ISR is below min.insync.replicas. Broker 2, which is back, therefore has every committed record.',
      ko: 'ISR이 min.insync.replicas보다 작은 동안에는 아무것도 커밋되지 않습니다. 그래서 다시 켜진 브로커 2에는 커밋된 레코드가 모두 있습니다.',
      holds: 'has(brokers(), 2)',
      at: 'b2',
    },
    {
      en: 'The partition still has no leader, because the controller knows only the ISR. The feature that tracks eligible leader replicas (ELR) is disabled here.',
      ko: '그런데도 컨트롤러는 ISR만 알기 때문에 파티션에 리더가 없습니다. 리더 자격 복제본(ELR)을 기록하는 기능이 여기서는 꺼져 있습니다.',
      holds: `leader("orders-0") == -1 && featureLevel("${FEATURE}") == 0`,
      at: 'orders-0',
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
        en: 'The partition waits for broker 1 again',
        ko: '이번에도 브로커 1을 기다린다',
        holds: 'leader("orders-0") == -1',
        reply: {
          en: 'This time the controller had recorded broker 2 in the ELR. It elected broker 2 without waiting for broker 1.',
          ko: '이번에는 컨트롤러가 브로커 2를 ELR에 기록해 두었습니다. 그래서 브로커 1을 기다리지 않고 브로커 2를 선출했습니다.',
          holds: IS_ELECTED,
          at: 'b2',
        },
      },
      {
        en: 'Broker 2 is elected, but committed records are lost',
        ko: '브로커 2가 선출되지만 커밋된 레코드를 잃는다',
        holds: 'leader("orders-0") == 2 && missing("producer-1") > 0',
        reply: {
          en: 'That is the risk of an unclean election. An eligible leader replica has every committed record, so none was lost.',
          ko: '그것은 언클린 선출의 위험입니다. ELR의 복제본은 커밋된 레코드를 모두 갖고 있어서 유실이 없었습니다.',
          holds: 'missing("producer-1") == 0',
          at: 'orders-0@b2',
        },
      },
      {
        en: 'Broker 2 is elected, and no committed record is lost',
        ko: '브로커 2가 선출되고 커밋된 레코드도 잃지 않는다',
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
    en: `Restart broker 1 and enable ELR: \`kafka-features upgrade --feature ${FEATURE}=1\` Then stop broker 2, kill broker 1 and restart broker 2.`,
    ko: `브로커 1을 재시작하고 ELR을 켜세요. \`kafka-features upgrade --feature ${FEATURE}=1\` 그런 다음 브로커 2를 정상 종료하고, 브로커 1을 강제 종료하고, 브로커 2를 재시작하세요.`,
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
    },
    {
      en: 'Without ELR, the last replica standing is always elected again. If a power failure erased its page cache, the other replicas then truncate committed records to match it.',
      ko: 'ELR이 없으면 마지막 남은 복제본이 언제나 다시 선출됩니다. 정전으로 그 페이지 캐시가 사라졌다면 다른 복제본도 커밋된 레코드를 잘라내게 됩니다.',
      general: true,
      at: 'b1',
    },
    {
      en: 'With ELR, a broker that did not shut down cleanly is removed from the ELR when it registers. The controller prefers the replicas that remain.',
      ko: 'ELR이 있으면 정상 종료되지 않은 브로커는 등록할 때 ELR에서 빠집니다. 컨트롤러는 ELR에 남은 복제본을 먼저 선출합니다.',
      general: true,
    },
  ],
  remember: {
    en: 'Eligible leader replicas are outside the ISR but have every committed record. The controller can elect one safely when the ISR is empty.',
    ko: '리더 자격 복제본(ELR)은 ISR 밖에 있지만 커밋된 레코드를 모두 갖고 있습니다. ISR이 비면 컨트롤러가 그중 하나를 안전하게 선출할 수 있습니다.',
  },
  simplified: {
    en: `ELR is enabled by default in a new Kafka 4.4 cluster; this lesson’s script disables it. ${SLOW_MOTION_TIMEOUTS.en}`,
    ko: `새로 만든 Kafka 4.4 클러스터에서는 ELR이 기본으로 켜져 있고, 이 레슨의 스크립트가 꺼 둔 것입니다. ${SLOW_MOTION_TIMEOUTS.ko}`,
  },
  documentation: ['KIP-966: Eligible Leader Replicas', 'min.insync.replicas'],
};
