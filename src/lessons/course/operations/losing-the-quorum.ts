import type { Lesson } from '../../format/lesson.ts';
import { CONTROLLERS, REPLICAS } from '../../format/stage-look.ts';
import { ACKNOWLEDGED, kraftCluster, SLOW_MOTION_TIMEOUTS } from '../clusters/kraft.ts';
import { WRITING } from '../../format/openings.ts';

/** The ids of the two standbys at the opening, among the controllers 101 to 103. */
const LOW_STANDBY = '{max(101, 203 - opening(controller()))}';
const HIGH_STANDBY = '{min(103, 205 - opening(controller()))}';
const RESIGNED = '"RaftRoleChanged reason=checkQuorum"';
const NEXT_RECORD_S = `seconds(${RESIGNED}, ${ACKNOWLEDGED})`;

export const losingTheQuorum: Lesson = {
  format: 1,
  id: 'losing-the-quorum',
  title: { en: 'Two of three controllers fail', ko: '컨트롤러 세 대 중 두 대가 다운되면' },
  question: {
    en: 'How many controllers does a cluster need?',
    ko: '컨트롤러는 몇 대가 필요할까요?',
  },
  run: { seed: 43, cluster: kraftCluster(), commands: [], open: WRITING, speed: 2 },
  senses: ['brokerHeartbeat'],
  reveals: ['controlPlane', 'quorum'],
  situation: [
    {
      en: 'A faulty update is about to take down two of your three controllers at night. Only the active one, {controller()}, will be spared. Can the repair wait until morning?',
      ko: '한밤중에 잘못된 업데이트로 컨트롤러 세 대 중 두 대가 곧 다운됩니다. 액티브 컨트롤러인 {controller()}만 무사합니다. 복구를 아침까지 미뤄도 될까요?',
      holds: 'inQuorum() == 3',
      at: 'quorum',
    },
    {
      en: 'Broker 1 is the leader of orders-0 and is accepting writes.',
      ko: '브로커 1이 orders-0의 리더로서 쓰기를 받고 있습니다.',
      holds: 'leader("orders-0") == 1 && acknowledged("producer-1") > 0',
      at: 'leader:orders-0',
      look: REPLICAS,
      reveals: ['producers'],
    },
  ],
  prediction: {
    question: {
      en: 'Both standbys fail, but the active controller keeps running. What still works?',
      ko: '스탠바이 두 대에 장애가 나고 액티브 컨트롤러만 남습니다. 무엇이 계속 동작할까요?',
    },
    answers: [
      {
        en: 'Both writes and leader elections',
        ko: '쓰기도 되고 리더 선출도 된다',
        holds: `count(${RESIGNED}) == 0`,
        reply: {
          en: 'Alone, it cannot commit a record, so it resigned. It cannot know whether the other two are down or have elected a new leader.',
          ko: '혼자서는 레코드를 커밋할 수 없어 사임했습니다. 나머지 두 대가 다운되었는지, 새 리더를 뽑았는지 알 수 없기 때문입니다.',
          holds: `count(${RESIGNED}) > 0`,
          at: 'c{opening(controller())}',
        },
      },
      {
        en: 'Writes, but no leader elections',
        ko: '쓰기는 되고 리더 선출은 안 된다',
        holds: `${NEXT_RECORD_S} < 4`,
        reply: {
          en: 'Correct. Broker 1 kept accepting writes, but when it failed, it was not replaced until the quorum was restored.',
          ko: '맞습니다. 브로커 1은 계속 쓰기를 받았지만, 장애가 난 뒤에는 쿼럼이 복구될 때까지 교체되지 않았습니다.',
          holds: `${NEXT_RECORD_S} < 4`,
          at: 'leader:orders-0',
          look: REPLICAS,
        },
      },
      {
        en: 'Neither writes nor leader elections',
        ko: '쓰기도 안 되고 리더 선출도 안 된다',
        holds: `${NEXT_RECORD_S} >= 4`,
        reply: {
          en: `Brokers keep serving with the metadata that they have, so an acknowledgment arrived {${NEXT_RECORD_S}} seconds after the controller resigned. Writes stopped only when broker 1 failed too.`,
          ko: `브로커는 이미 가진 메타데이터로 계속 동작하므로, 컨트롤러가 사임하고 {${NEXT_RECORD_S}}초 뒤에도 ack가 도착했습니다. 쓰기는 브로커 1까지 다운되고 나서야 멈췄습니다.`,
          holds: `${NEXT_RECORD_S} < 4`,
          at: 'producer-1',
          look: REPLICAS,
        },
      },
    ],
    replay: {
      until: `latestAt(${ACKNOWLEDGED}, latestAt("ControllerActivated")) + 9`,
      shows: '!quorum() && leader("orders-0") == 1 && !isAvailable("orders-0")',
    },
  },
  task: {
    en: 'Leave the active controller without its standbys, and find out whether the cluster still survives the failure of broker 1. Then get a new leader elected.',
    ko: '스탠바이 없이 액티브 컨트롤러만 남긴 뒤, 클러스터가 브로커 1의 장애를 견디는지 알아보세요. 그다음 새 리더가 선출되게 하세요.',
    inOrder: true,
    look: CONTROLLERS,
    goals: [
      {
        en: 'The active controller has resigned, and writes continue',
        ko: '액티브 컨트롤러가 사임했고 쓰기는 계속된다',
        when: `!quorum() && ${NEXT_RECORD_S} < 4`,
      },
      {
        en: 'Broker 1 has been down for ten seconds and is not replaced',
        ko: '브로커 1이 10초째 다운되었는데 교체되지 않는다',
        when: `!quorum() && leader("orders-0") == 1 && process("b1") != "running" && quiet(${ACKNOWLEDGED}) > 10`,
      },
      {
        en: 'The quorum is restored, and a new leader is elected',
        ko: '쿼럼이 복구되고 새 리더가 선출되었다',
        when: 'quorum() && leader("orders-0") > 1',
      },
    ],
    hints: [
      {
        en: 'The active controller resigns a few seconds after the last standby stops fetching from it.',
        ko: '마지막 스탠바이가 Fetch 요청을 멈추고 몇 초가 지나면 액티브 컨트롤러가 사임합니다.',
      },
      {
        en: `Press “Kill” on controllers ${LOW_STANDBY} and ${HIGH_STANDBY}. After the first goal, click broker 1 and choose “Kill”. After the second, press “Restart” on either controller.`,
        ko: `컨트롤러 ${LOW_STANDBY}, ${HIGH_STANDBY}의 카드에서 ‘강제 종료’를 누르세요. 첫 목표를 이루면 브로커 1을 누르고 ‘강제 종료’를 고르세요. 둘째 목표를 이루면 컨트롤러 한 대에서 ‘재시작’을 누르세요.`,
      },
    ],
  },
  solution: [
    { command: { type: 'killProcess', machine: `c${LOW_STANDBY}` } },
    { command: { type: 'killProcess', machine: `c${HIGH_STANDBY}` } },
    { when: `since(${RESIGNED}) > 4`, command: { type: 'killProcess', machine: 'b1' } },
    { when: `quiet(${ACKNOWLEDGED}) > 11`, command: { type: 'start', machine: `c${LOW_STANDBY}` } },
  ],
  explanation: [
    {
      en: 'The active controller resigned, because one controller of three is no quorum. Broker 1 remained the leader, and needed no controller to accept orders.',
      ko: '세 대 중 한 대로는 쿼럼이 되지 않아 액티브 컨트롤러가 사임했습니다. 브로커 1은 리더로 남아 컨트롤러 없이도 주문을 받았습니다.',
      holds: `count(${RESIGNED}) > 0`,
      at: 'c{opening(controller())}',
      replay: {
        until: `firstAt(${ACKNOWLEDGED}, firstAt(${RESIGNED}))`,
        shows: '!quorum() && leader("orders-0") == 1',
      },
    },
    {
      en: 'Electing a partition leader means committing a metadata record. Without a quorum, broker 1 therefore stayed the leader although it was down.',
      ko: '파티션 리더를 선출하려면 메타데이터 레코드를 커밋해야 합니다. 그래서 쿼럼이 없는 동안에는 다운된 브로커 1이 리더로 남았습니다.',
      holds: 'leader("orders-0") > 1',
      at: 'leader:orders-0',
      look: REPLICAS,
      replay: {
        until: `latestAt(${ACKNOWLEDGED}, latestAt("ControllerActivated")) + 9`,
        shows: '!quorum() && leader("orders-0") == 1 && !isAvailable("orders-0")',
      },
    },
    {
      en: 'With a quorum again, the active controller first waited for each broker’s heartbeat, its regular sign of life. It took {round(since("ControllerActivated") - since("LeaderElected topic=orders"), 1)} seconds to elect broker {leader("orders-0")} as the leader.',
      ko: '쿼럼이 돌아오자 액티브 컨트롤러는 브로커가 살아 있다고 알리는 신호인 하트비트부터 기다렸습니다. 이어받고 {round(since("ControllerActivated") - since("LeaderElected topic=orders"), 1)}초 뒤에 브로커 {leader("orders-0")}(을)를 선출했습니다.',
      holds: 'since("ControllerActivated") > since("BrokerSessionExpired brokerId=1")',
      at: 'metadata-record:{latest("LeaderElected topic=orders", "metadataOffset")}',
      look: CONTROLLERS,
      replay: { until: 'latestAt("LeaderElected topic=orders") + 1', shows: 'quorum() && leader("orders-0") > 1' },
    },
  ],
  remember: {
    en: 'Without a majority of the controllers, writes continue only as long as nothing else fails. Three controllers tolerate one failure, and five tolerate two.',
    ko: '컨트롤러의 과반수가 없으면 다른 장애가 없는 동안에만 쓰기가 계속됩니다. 컨트롤러 세 대는 한 대, 다섯 대는 두 대의 장애를 허용합니다.',
  },
  production: {
    en: 'Run three controllers, or five to survive a failure during maintenance. Restart them one at a time. Treat a lost quorum as an emergency even while orders still flow, and restart no broker until it is back.',
    ko: '컨트롤러는 세 대를 두고, 점검 중의 장애까지 견디려면 다섯 대를 두세요. 재시작은 한 대씩 하세요. 쿼럼을 잃었다면 주문이 들어오고 있어도 긴급 상황이며, 복구될 때까지 브로커를 재시작하면 안 됩니다.',
    metrics: ['ActiveControllerCount'],
    link: '41/operations/kraft/#deploying-considerations',
  },
  simplified: SLOW_MOTION_TIMEOUTS,
  documentation: ['Operations: KRaft', 'KIP-595: A Raft Protocol for the Metadata Quorum'],
};
