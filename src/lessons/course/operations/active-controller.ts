import type { Lesson } from '../../format/lesson.ts';
import { CONTROLLERS, REPLICAS } from '../../format/stage-look.ts';
import { ACKNOWLEDGED, kraftCluster, SLOW_MOTION_TIMEOUTS } from '../clusters/kraft.ts';
import { WRITING } from '../../format/openings.ts';

const OLD = 'opening(controller())';
const IS_REPLACED = `quorum() && controller() != ${OLD}`;
const IS_WRITING = `process("b1") == "running" && count("ProcessStarting host=b1") == 0 && quiet(${ACKNOWLEDGED}) < 3`;
const IS_STANDBY = 'controller() > 0 && !has(brokers(), controller())';

export const activeController: Lesson = {
  format: 1,
  id: 'active-controller',
  title: { en: 'Killing the active controller', ko: '액티브 컨트롤러가 다운되면' },
  question: {
    en: 'What happens when the active KRaft controller fails?',
    ko: 'KRaft의 액티브 컨트롤러에 장애가 나면 어떻게 될까요?',
  },
  run: { seed: 42, cluster: kraftCluster(), commands: [], open: WRITING },
  reveals: ['controlPlane', 'quorum'],
  situation: [
    {
      en: 'In the middle of a sale, the machine of the active controller, {controller()}, reports a hardware fault. The other two controllers fetch its metadata log.',
      ko: '할인 행사가 한창인데 액티브 컨트롤러 {controller()}의 머신에서 하드웨어 경고가 울립니다. 나머지 컨트롤러 두 대는 이 컨트롤러의 메타데이터 로그를 복제하고 있습니다.',
      holds: 'inQuorum() == 3',
      at: '{controllerHost()}',
    },
    {
      en: 'The shop must keep taking orders. producer-1 is writing to orders-0, whose leader is broker 1.',
      ko: '주문은 계속 받아야 합니다. producer-1은 orders-0에 쓰고 있고, 그 리더는 브로커 1입니다.',
      holds: 'leader("orders-0") == 1 && acknowledged("producer-1") > 0',
      at: 'leader:orders-0',
      look: REPLICAS,
      reveals: ['producers'],
    },
  ],
  prediction: {
    question: {
      en: 'You kill the active controller. What happens?',
      ko: '액티브 컨트롤러를 강제 종료합니다. 어떻게 될까요?',
    },
    answers: [
      {
        en: 'Writes stop until one of the other controllers takes over',
        ko: '다른 컨트롤러가 이어받을 때까지 쓰기가 모두 멈춘다',
        holds: 'count("ProduceRetried") > 0',
        reply: {
          en: 'Records never pass through a controller. Broker 1 kept acknowledging them, and producer-1 did not retry a single request.',
          ko: '레코드는 컨트롤러를 거치지 않습니다. 브로커 1은 계속 ack를 보냈고, producer-1은 한 번도 재시도하지 않았습니다.',
          holds: 'count("ProduceRetried") == 0',
          at: 'producer-1',
          look: REPLICAS,
        },
      },
      {
        en: 'Writes continue, and a broker takes over',
        ko: '쓰기는 계속되고 브로커가 이어받는다',
        holds: 'has(brokers(), controller())',
        reply: {
          en: 'These brokers do not have the controller role. Only a controller can be elected, and controller {controller()} won.',
          ko: '이 브로커들에는 컨트롤러 역할이 없습니다. 컨트롤러만 선출될 수 있고, 컨트롤러 {controller()}(이)가 선출되었습니다.',
          holds: IS_STANDBY,
          at: 'election',
        },
      },
      {
        en: 'Writes continue, and another controller takes over',
        ko: '쓰기는 계속되고 다른 컨트롤러가 이어받는다',
        holds: `${IS_STANDBY} && count("ProduceRetried") == 0`,
        reply: {
          en: 'Correct. Controller {controller()} took over, and the producer noticed nothing.',
          ko: '맞습니다. 컨트롤러 {controller()}(이)가 이어받았고, 프로듀서는 아무 영향도 받지 않았습니다.',
          holds: `${IS_STANDBY} && count("ProduceRetried") == 0`,
          at: '{controllerHost()}',
        },
      },
    ],
  },
  task: {
    en: 'Find out whether the shop can take orders while its active controller fails.',
    ko: '액티브 컨트롤러에 장애가 난 동안에도 주문을 받을 수 있는지 알아보세요.',
    look: CONTROLLERS,
    goals: [
      { en: 'Another controller is active', ko: '다른 컨트롤러가 액티브가 되었다', when: IS_REPLACED },
      {
        en: 'Broker 1 is still accepting writes',
        ko: '브로커 1이 계속 쓰기를 받고 있다',
        when: `${IS_REPLACED} && since("ControllerActivated") > 2 && ${IS_WRITING}`,
      },
    ],
    hints: [
      {
        en: 'The controllers are separate machines. Leave the brokers running.',
        ko: '컨트롤러는 브로커와 별개의 머신입니다. 브로커는 그대로 두세요.',
      },
      {
        en: `Press “Kill” on the card of controller {${OLD}}.`,
        ko: `컨트롤러 {${OLD}}의 카드에서 ‘강제 종료’를 누르세요.`,
      },
    ],
  },
  solution: [{ command: { type: 'killProcess', machine: '{controllerHost()}' } }],
  explanation: [
    {
      en: `The other two controllers, the standbys, could no longer fetch from controller {${OLD}}. After controller.quorum.fetch.timeout.ms, they started an election.`,
      ko: `대기하던 나머지 두 대, 곧 스탠바이는 컨트롤러 {${OLD}}에서 더는 로그를 가져올 수 없었습니다. controller.quorum.fetch.timeout.ms가 지나자 선거를 시작했습니다.`,
      holds: 'count("RaftRoleChanged reason=fetchTimeout isVoter=true") > 0',
      at: 'election',
      replay: { until: 'firstAt("RaftRoleChanged reason=fetchTimeout isVoter=true") + 0.1', shows: '!quorum()' },
    },
    {
      en: 'Controller {controller()} became active in epoch {controllerEpoch()}, {seconds("ProcessKilled", "ControllerActivated")} seconds after the kill. No partition changed its leader.',
      ko: '강제 종료 {seconds("ProcessKilled", "ControllerActivated")}초 뒤에 컨트롤러 {controller()}(이)가 에포크 {controllerEpoch()}의 액티브가 되었습니다. 리더가 바뀐 파티션은 없습니다.',
      holds:
        'seconds("ProcessKilled", "ControllerActivated") > 0 && count("ControllerActivated") == 1 && count("LeaderElected") == 0',
      at: 'election',
      replay: { until: 'firstAt("ControllerActivated") + 1', shows: IS_REPLACED },
    },
    {
      en: 'A controller votes only for a candidate whose log is at least as up to date as its own. The winner therefore has every committed record.',
      ko: '컨트롤러는 로그가 자신보다 뒤처지지 않은 후보에게만 표를 줍니다. 그래서 선출된 컨트롤러는 커밋된 레코드를 모두 갖고 있습니다.',
      general: true,
      at: '{controllerHost()}',
    },
    {
      en: 'The epoch numbers the elections, including those without a winner. If both standbys vote for themselves, neither has a majority, so that epoch is skipped.',
      ko: '에포크는 선거마다 붙는 번호로, 당선자가 없어도 올라갑니다. 두 스탠바이가 각자 자신에게 투표하면 누구도 과반수를 얻지 못해 그 에포크는 건너뜁니다.',
      general: true,
      at: 'election',
    },
  ],
  remember: {
    en: 'When the active controller fails, a majority elects a standby. Until then metadata cannot change, but reads and writes continue.',
    ko: '액티브 컨트롤러에 장애가 나면 과반수가 스탠바이 한 대를 선출합니다. 그때까지 메타데이터는 바꿀 수 없지만 읽기와 쓰기는 계속됩니다.',
  },
  production: {
    en: 'Run controllers on their own machines, so that one failure does not take a broker too. Alert when the sum of ActiveControllerCount over all controllers stays different from 1.',
    ko: '장애 한 번에 브로커까지 잃지 않도록 컨트롤러는 전용 머신에서 실행하세요. 모든 컨트롤러의 ActiveControllerCount 합이 1이 아닌 상태가 이어지면 알림을 받도록 하세요.',
    commands: ['kafka-metadata-quorum.sh --bootstrap-server localhost:9092 describe --status'],
    metrics: ['ActiveControllerCount'],
    link: '41/operations/kraft/#controllers',
  },
  simplified: SLOW_MOTION_TIMEOUTS,
  documentation: [
    'KIP-595: A Raft Protocol for the Metadata Quorum',
    'KIP-996: Pre-Vote',
    'controller.quorum.fetch.timeout.ms',
  ],
};
