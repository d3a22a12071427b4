import type { Lesson } from '../../format/lesson.ts';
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
      en: 'Controller {controller()} is the active controller in epoch {controllerEpoch()}. The other two are standbys, which fetch its metadata log.',
      ko: '에포크 {controllerEpoch()}의 액티브 컨트롤러는 {controller()}입니다. 나머지 두 대는 스탠바이로, 액티브의 메타데이터 로그를 복제합니다.',
      holds: 'inQuorum() == 3',
      at: '{controllerHost()}',
    },
    {
      en: 'producer-1 is writing to orders-0, whose leader is broker 1.',
      ko: 'producer-1은 orders-0에 쓰고 있고, 그 리더는 브로커 1입니다.',
      holds: 'leader("orders-0") == 1 && acknowledged("producer-1") > 0',
      at: 'orders-0@b1',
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
        en: 'Writes stop until there is a new controller',
        ko: '새 컨트롤러가 생길 때까지 쓰기가 멈춘다',
        holds: 'count("ProduceRetried") > 0',
        reply: {
          en: 'Records never pass through a controller. Broker 1 kept acknowledging them, and producer-1 did not retry a single request.',
          ko: '레코드는 컨트롤러를 거치지 않습니다. 브로커 1은 계속 ack를 보냈고, producer-1은 한 번도 재시도하지 않았습니다.',
          holds: 'count("ProduceRetried") == 0',
          at: 'producer-1',
        },
      },
      {
        en: 'One of the brokers becomes the controller',
        ko: '브로커 중 한 대가 컨트롤러가 된다',
        holds: 'has(brokers(), controller())',
        reply: {
          en: 'That is what happens in ZooKeeper mode. In KRaft mode only a controller can be elected, and controller {controller()} won.',
          ko: '주키퍼 모드라면 그렇습니다. KRaft 모드에서는 컨트롤러만 선출될 수 있고, 컨트롤러 {controller()}(이)가 선출되었습니다.',
          holds: IS_STANDBY,
          at: 'quorum',
        },
      },
      {
        en: 'A standby is elected, and writes continue',
        ko: '스탠바이가 선출되고, 쓰기는 계속된다',
        holds: `${IS_STANDBY} && count("ProduceRetried") == 0`,
        reply: {
          en: 'Correct. Controller {controller()} took over, and the producer noticed nothing.',
          ko: '맞습니다. 컨트롤러 {controller()}(이)가 이어받았고, 프로듀서는 아무 영향도 받지 않았습니다.',
          holds: `${IS_STANDBY} && count("ProduceRetried") == 0`,
          at: 'quorum',
        },
      },
    ],
  },
  task: {
    en: `Kill controller {${OLD}}, and watch the votes of the other two and the producer.`,
    ko: `컨트롤러 {${OLD}}(을)를 강제 종료하고 나머지 두 대의 투표와 프로듀서를 지켜보세요.`,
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
        en: `Press “Kill” on the card of controller {${OLD}}, above the brokers.`,
        ko: `브로커 위쪽에 있는 컨트롤러 {${OLD}}의 카드에서 ‘강제 종료’를 누르세요.`,
      },
    ],
  },
  solution: [{ command: { type: 'killProcess', machine: '{controllerHost()}' } }],
  explanation: [
    {
      en: `The standbys’ Fetch requests to controller {${OLD}} failed. After controller.quorum.fetch.timeout.ms, they started an election.`,
      ko: `스탠바이가 컨트롤러 {${OLD}}에 보낸 Fetch 요청이 실패했습니다. controller.quorum.fetch.timeout.ms가 지나자 선거가 시작되었습니다.`,
      holds: 'count("RaftRoleChanged reason=fetchTimeout isVoter=true") > 0',
      at: 'quorum',
    },
    {
      en: 'A voter supports only a candidate whose log is at least as up to date as its own. The winner therefore has every committed record.',
      ko: '투표자는 로그가 자신보다 뒤처지지 않은 후보에게만 표를 줍니다. 그래서 선출된 컨트롤러는 커밋된 레코드를 모두 갖고 있습니다.',
      general: true,
    },
    {
      en: 'Controller {controller()} became active in epoch {controllerEpoch()}, {seconds("ProcessKilled", "ControllerActivated")} seconds after the kill. No partition changed its leader.',
      ko: '강제 종료 {seconds("ProcessKilled", "ControllerActivated")}초 뒤에 컨트롤러 {controller()}(이)가 에포크 {controllerEpoch()}의 액티브가 되었습니다. 리더가 바뀐 파티션은 없습니다.',
      holds:
        'seconds("ProcessKilled", "ControllerActivated") > 0 && count("ControllerActivated") == 1 && count("LeaderElected") == 0',
      at: '{controllerHost()}',
    },
    {
      en: 'Every election raises the epoch, even one without a winner. If both standbys vote for themselves, neither has a majority, so that epoch is skipped.',
      ko: '당선자가 없는 선거도 에포크를 올립니다. 두 스탠바이가 각자 자신에게 투표하면 누구도 과반수를 얻지 못해 그 에포크는 건너뜁니다.',
      general: true,
    },
  ],
  remember: {
    en: 'When the active controller fails, a majority elects a standby. Until then metadata cannot change, but reads and writes continue.',
    ko: '액티브 컨트롤러에 장애가 나면 과반수가 스탠바이 한 대를 선출합니다. 그때까지 메타데이터는 바꿀 수 없지만 읽기와 쓰기는 계속됩니다.',
  },
  simplified: SLOW_MOTION_TIMEOUTS,
  documentation: [
    'KIP-595: A Raft Protocol for the Metadata Quorum',
    'KIP-996: Pre-Vote',
    'controller.quorum.fetch.timeout.ms',
  ],
};
