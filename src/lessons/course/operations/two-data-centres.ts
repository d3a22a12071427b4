import { orderProducer, ordersTopic, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { WRITING } from '../../format/openings.ts';

export const twoDataCentres: Lesson = {
  format: 1,
  id: 'two-data-centres',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Two data centres are not enough', ko: '데이터 센터 두 곳으로는 부족하다' },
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
      en: 'orders-0 has two replicas in each data centre, and min.insync.replicas=2. Its leader is broker 1, in zone a.',
      ko: 'orders-0의 복제본은 데이터 센터마다 두 개이고 min.insync.replicas는 2입니다. 리더는 영역 a의 브로커 1입니다.',
      holds: 'leader("orders-0") == 1 && size(isr("orders-0")) == 4',
      at: 'orders-0@b1',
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
        en: 'A broker in zone b takes over',
        ko: '영역 b의 브로커가 이어받는다',
        holds: 'isAvailable("orders-0")',
        reply: {
          en: 'Zone b has the records, but replicas do not elect their own leader. That takes a majority of the control plane.',
          ko: '영역 b에 레코드는 있지만 복제본끼리 리더를 뽑지는 않습니다. 선출에는 컨트롤 플레인의 과반수가 필요합니다.',
          holds: '!quorum()',
          at: 'orders-0@b3',
        },
      },
      {
        en: 'Its acknowledged records are lost',
        ko: 'ack를 받은 레코드가 유실된다',
        holds: '!isAvailable("orders-0") && lost() > 0',
        reply: {
          en: 'No acknowledged record was lost. Broker 3 still stores them, but it has not been made the leader.',
          ko: 'ack를 받은 레코드는 유실되지 않았습니다. 브로커 3에 그대로 있지만 리더로 선출되지 못했습니다.',
          holds: 'lost() == 0 && !isAvailable("orders-0")',
          at: 'orders-0@b3',
        },
      },
      {
        en: 'It stays unavailable, although zone b has its records',
        ko: '영역 b에 레코드가 있는데도 계속 사용할 수 없다',
        holds: '!isAvailable("orders-0") && lost() == 0',
        reply: {
          en: 'Correct. One server of three is no majority, so no new leader can be recorded.',
          ko: '맞습니다. 세 대 중 한 대는 과반수가 아니어서 새 리더를 기록할 수 없습니다.',
          holds: '!quorum() && !isAvailable("orders-0")',
          at: 'quorum',
        },
      },
    ],
  },
  task: {
    en: 'Power off zone a, and give Kafka 20 seconds to fail over.',
    ko: '영역 a의 전원을 끄고, 카프카가 장애를 조치하도록 20초 기다리세요.',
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
        ko: '여기서 장애 조치는 보통 7초쯤 걸립니다.',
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
      en: 'The control plane has lost its quorum. The producer in zone b is running, but has no leader to write to.',
      ko: '컨트롤 플레인이 쿼럼을 잃었습니다. 영역 b의 프로듀서는 실행 중이지만 쓸 리더가 없습니다.',
      holds: '!quorum() && !isAvailable("orders-0") && process("producer-1") == "running"',
      at: 'producer-1',
    },
    {
      en: 'More servers do not help. However you divide them between two zones, one zone has at least half, and the other cannot continue without it.',
      ko: '서버를 늘려도 소용없습니다. 두 영역에 어떻게 나누어도 한쪽이 절반 이상을 가지며, 다른 쪽은 혼자 계속할 수 없습니다.',
      general: true,
    },
    {
      en: 'One server in a third place breaks the tie, and needs no broker beside it. New cluster offers that layout.',
      ko: '세 번째 장소에 서버 한 대를 두면 해결되며, 그곳에 브로커는 필요 없습니다. 새 클러스터에서 이 구성을 고를 수 있습니다.',
      general: true,
    },
  ],
  remember: {
    en: 'To survive the loss of any one site, the quorum needs three sites, even if the brokers are in two.',
    ko: '어느 한 곳을 잃어도 버티려면, 브로커는 두 곳에 있더라도 쿼럼은 세 곳에 있어야 합니다.',
  },
  simplified: {
    en: 'The data centres are close together here. Distant ones usually run separate clusters, with mirroring between them.',
    ko: '여기서는 데이터 센터가 서로 가깝습니다. 멀리 떨어져 있으면 보통 클러스터를 따로 두고 미러링합니다.',
  },
  documentation: ['Operations: Datacenters', 'Operations: KRaft'],
};
