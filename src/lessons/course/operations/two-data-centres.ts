import { orderProducer, ordersTopic, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { CONTROLLERS } from '../../format/stage-look.ts';
import { WRITING } from '../../format/openings.ts';

export const twoDataCentres: Lesson = {
  format: 1,
  id: 'two-data-centres',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'One cluster in two data centres', ko: '데이터 센터 두 곳에 걸친 클러스터' },
  question: {
    en: 'Can a cluster in two zones survive the loss of either?',
    ko: '두 영역에 걸친 클러스터는 어느 쪽을 잃어도 버틸까요?',
  },
  run: {
    seed: 1,
    cluster: threeBrokers({
      mode: 'kraft',
      brokers: ['a', 'a', 'b', 'b'].map((rack, i) => ({ brokerId: i + 1, rack })),
      zookeeperRacks: ['a', 'a', 'b'],
      topics: [{ ...ordersTopic(1), replicationFactor: 4, assignment: { 0: [1, 3, 2, 4] } }],
      producers: [{ name: 'producer-1', rack: 'b', config: orderProducer(1) }],
      consumers: [],
    }),
    commands: [],
    open: WRITING,
    speed: 2,
  },
  reveals: ['producers', 'controlPlane'],
  situation: [
    {
      en: 'The shop rents a second data centre, so that either one may fail. orders-0 has two replicas in each data centre, and min.insync.replicas=2. Its leader is broker 1, in zone a.',
      ko: '어느 한쪽이 멈춰도 버티려고 데이터 센터를 하나 더 빌렸습니다. orders-0의 복제본은 데이터 센터마다 두 개이고 min.insync.replicas는 2입니다. 리더는 영역 a의 브로커 1입니다.',
      holds: 'leader("orders-0") == 1 && size(isr("orders-0")) == 4',
      at: 'leader:orders-0',
    },
    {
      en: 'The control plane has three servers. Two are in zone a, and one is in zone b.',
      ko: '컨트롤 플레인의 서버는 세 대입니다. 두 대는 영역 a에, 한 대는 영역 b에 있습니다.',
      holds: 'inQuorum() == 3',
      at: 'quorum',
    },
  ],
  prediction: {
    question: {
      en: 'Zone a loses power. What happens to orders-0?',
      ko: '영역 a의 전원이 나갑니다. orders-0은 어떻게 될까요?',
    },
    answers: [
      {
        en: 'It gets a new leader in zone b',
        ko: '영역 b의 브로커가 리더를 이어받는다',
        holds: 'isAvailable("orders-0")',
        reply: {
          en: 'Zone b has the records, but replicas do not elect their own leader. That takes a majority of the control plane.',
          ko: '영역 b에 레코드는 있지만 복제본끼리 리더를 뽑지는 않습니다. 선출에는 컨트롤 플레인의 과반수가 필요합니다.',
          holds: '!quorum()',
          at: 'orders-0@b3',
        },
      },
      {
        en: 'It loses acknowledged records',
        ko: 'ack를 받은 레코드를 잃게 된다',
        holds: '!isAvailable("orders-0") && lost() > 0',
        reply: {
          en: 'No acknowledged record was lost. Broker 3 still stores them, but it has not been made the leader.',
          ko: 'ack를 받은 레코드는 유실되지 않았습니다. 브로커 3에 그대로 있지만 리더로 선출되지 못했습니다.',
          holds: 'lost() == 0 && !isAvailable("orders-0")',
          at: 'orders-0@b3',
        },
      },
      {
        en: 'It waits for zone a',
        ko: '영역 a가 돌아오기를 기다린다',
        holds: '!isAvailable("orders-0") && lost() == 0',
        reply: {
          en: 'Correct. One server of three is no majority, so no new leader can be recorded.',
          ko: '맞습니다. 세 대 중 한 대는 과반수가 아니어서 새 리더를 기록할 수 없습니다.',
          holds: '!quorum() && !isAvailable("orders-0")',
          at: 'quorum',
          look: CONTROLLERS,
        },
      },
    ],
  },
  task: {
    en: 'Test the plan: find out whether zone b takes over within 20 seconds when zone a loses power.',
    ko: '계획대로 되는지 시험해 봅시다. 영역 a의 전원이 나가면 20초 안에 영역 b로 페일오버하는지 알아보세요.',
    goals: [
      {
        en: 'Zone a is off',
        ko: '영역 a가 꺼진다',
        when: 'zone("a") == "off"',
      },
      {
        en: 'It has been off for 20 seconds',
        ko: '꺼진 채로 20초가 지난다',
        when: 'zone("a") == "off" && since("PoweredOff") >= 20',
      },
    ],
    hints: [
      {
        en: 'A failover normally takes about 7 seconds here.',
        ko: '여기서 페일오버는 보통 7초쯤 걸립니다.',
      },
      {
        en: 'Press “Power off” in zone a, and wait.',
        ko: '영역 a의 ‘전원 끄기’를 누르고 기다리세요.',
      },
    ],
  },
  solution: [{ command: { type: 'zone', rack: 'a', action: 'powerOff' } }],
  explanation: [
    {
      en: 'Zone a took two of the control plane’s three servers with it, so there was no quorum to elect a leader. The producer in zone b could only wait.',
      ko: '영역 a와 함께 컨트롤 플레인의 서버 세 대 중 두 대가 꺼져, 리더를 선출할 쿼럼이 없어졌습니다. 영역 b의 프로듀서는 기다릴 수밖에 없었습니다.',
      holds: '!quorum() && !isAvailable("orders-0") && process("producer-1") == "running"',
      at: 'quorum',
      replay: {
        from: 'latestAt("PoweredOff")',
        until: 'latestAt("PoweredOff") + 10',
        shows: '!quorum() && !isAvailable("orders-0")',
      },
    },
    {
      en: 'More servers do not help. However you divide them between two zones, one zone has at least half, and the other cannot continue without it.',
      ko: '서버를 늘려도 소용없습니다. 두 영역에 어떻게 나누어도 한쪽이 절반 이상을 가지며, 다른 쪽은 혼자 계속할 수 없습니다.',
      general: true,
    },
    {
      en: 'Move one of zone a’s two servers to a third site, which needs no brokers. Whichever site then fails, two of the three servers remain.',
      ko: '영역 a의 서버 두 대 중 한 대를 제3의 장소로 옮기면 됩니다. 그곳에 브로커는 없어도 됩니다. 그러면 어느 곳이 멈춰도 세 대 중 두 대가 남습니다.',
      general: true,
    },
  ],
  remember: {
    en: 'To survive the loss of any one site, the quorum needs three sites, even if the brokers are in two.',
    ko: '어느 한 곳을 잃어도 버티려면, 브로커는 두 곳에 있더라도 쿼럼은 세 곳에 있어야 합니다.',
  },
  production: {
    en: 'Put one controller in each of three sites, and rehearse the loss of each site. With only two sites, or distant ones, run a cluster in each and copy topics between them with MirrorMaker.',
    ko: '컨트롤러는 세 곳에 한 대씩 두고 한 곳씩 꺼 보는 훈련을 하세요. 장소가 두 곳뿐이거나 서로 멀다면 클러스터를 따로 두고 MirrorMaker로 토픽을 복제하세요.',
    metrics: ['ActiveControllerCount'],
    link: '41/operations/kraft/#controllers',
  },
  simplified: {
    en: 'The data centres are close together here, so replication between them is quick.',
    ko: '여기서는 데이터 센터가 서로 가까워 그 사이의 복제가 빠릅니다.',
  },
  documentation: ['Operations: Datacenters', 'Operations: KRaft'],
};
