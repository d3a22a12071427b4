import { manualProducer, orderProducer } from '../../../scenario/format/building-blocks.ts';
import { EMPTY_PARTS } from '../../format/lesson-json.ts';
import type { Lesson } from '../../format/lesson.ts';
import { WRITING } from '../../format/openings.ts';
import { kraftCluster } from '../clusters/kraft.ts';
import { ordersCluster } from '../clusters/orders.ts';

const ADDRESSES = [
  ['mina', 'Oak St'],
  ['jisu', 'Elm St'],
  ['noah', 'Bay St'],
] as const;
const TO_ADDRESSES = { type: 'produce', client: 'producer-1', topic: 'addresses', partition: 0 } as const;

const eraseAnAddress: Lesson = {
  format: 1,
  ...EMPTY_PARTS,
  id: 'erase-an-address',
  title: { en: 'Erase one customer’s address', ko: '고객 한 명의 주소 지우기' },
  question: { en: 'Can you remove a record from the middle of a log?', ko: '로그 중간의 레코드를 지울 수 있을까요?' },
  run: {
    seed: 1,
    cluster: ordersCluster(1, manualProducer('addresses', { acks: 'all' }), [], {
      topics: [{ topic: 'addresses', partitionCount: 1, replicationFactor: 1 }],
    }),
    cues: { ready: { event: 'BecameLeader', afterMs: 3000 } },
    commands: ADDRESSES.map(([key, value]) => ({ at: 'ready', command: { ...TO_ADDRESSES, key, value } })),
    open: { when: 'acknowledged("producer-1") == 3', afterMs: 1000 },
  },
  look: { stage: 'partitions' },
  reveals: ['producers'],
  task: {
    en: 'The customer with the key jisu wants their address erased. The topic has no settings of its own, and the other two addresses must stay where they are.',
    ko: '키가 jisu인 고객이 주소를 지워 달라고 합니다. 토픽에는 따로 설정한 것이 없고, 다른 두 주소는 제자리에 남아야 합니다.',
    goals: [
      {
        en: 'Elm St is gone, and offsets 0 and 2 are unchanged',
        ko: 'Elm St가 사라지고 오프셋 0과 2는 그대로다',
        when: '!has(values("addresses-0"), "Elm St") && value("addresses-0", 0) == "Oak St" && value("addresses-0", 2) == "Bay St" && count("TopicDeleted") == 0',
      },
    ],
    allowed: ['admin', 'send'],
    par: 3,
    hints: [
      {
        en: 'Only compaction removes a record from the middle. It needs a newer record with the same key, in a closed segment.',
        ko: '중간의 레코드는 컴팩션으로만 지울 수 있습니다. 그러려면 키가 같은 새 레코드가 닫힌 세그먼트에 있어야 합니다.',
      },
      {
        en: 'Send a tombstone for jisu. Set cleanup.policy=compact, segment.ms=1000 and min.cleanable.dirty.ratio=0.01. Then send a record with a new key, which closes the segment.',
        ko: 'jisu의 툼스톤을 보내세요. cleanup.policy=compact, segment.ms=1000, min.cleanable.dirty.ratio=0.01을 설정하세요. 그다음 새 키로 레코드를 보내 세그먼트를 닫으세요.',
      },
    ],
  },
  solution: [
    {
      button: { en: 'Send a tombstone for jisu', ko: 'jisu 툼스톤 보내기' },
      afterMs: 100,
      command: { ...TO_ADDRESSES, key: 'jisu', value: null },
    },
    {
      afterMs: 2000,
      command: {
        type: 'alterConfig',
        topic: 'addresses',
        set: { 'cleanup.policy': 'compact', 'segment.ms': '1000', 'min.cleanable.dirty.ratio': '0.01' },
      },
    },
    {
      button: { en: 'Send an address for yuna', ko: 'yuna 주소 보내기' },
      afterMs: 6000,
      command: { ...TO_ADDRESSES, key: 'yuna', value: 'Ash St' },
    },
  ],
  remember: {
    en: 'A tombstone erases nothing by itself. The topic must be compacted, and the tombstone’s segment must be closed.',
    ko: '툼스톤만으로는 아무것도 지워지지 않습니다. 토픽이 컴팩션을 써야 하고 툼스톤이 든 세그먼트가 닫혀야 합니다.',
  },
};

const fenceARunningBroker: Lesson = {
  format: 1,
  ...EMPTY_PARTS,
  id: 'fence-a-running-broker',
  title: { en: 'Get a healthy broker fenced', ko: '멀쩡한 브로커가 펜싱되게 하기' },
  question: { en: 'Who decides whether a broker is alive?', ko: '브로커가 살아 있는지는 누가 판단할까요?' },
  run: { seed: 1, cluster: kraftCluster(), commands: [], open: WRITING },
  reveals: ['producers', 'controlPlane', 'quorum'],
  senses: ['brokerHeartbeat', 'brokerFencing'],
  task: {
    en: 'Last night a firewall change cost broker 1 its leadership, although the producer and both followers could still reach it. Reproduce that.',
    ko: '어젯밤 방화벽 설정을 바꾼 뒤 브로커 1이 리더 자리를 잃었습니다. 프로듀서와 두 팔로워는 브로커 1에 계속 연결할 수 있었는데도 말입니다. 이 상황을 재현하세요.',
    goals: [
      {
        en: 'Broker 1 is fenced and replaced, with its links to the producer and the brokers intact',
        ko: '프로듀서, 다른 브로커와 연결된 채로 브로커 1이 펜싱되고 리더가 바뀐다',
        when: '!has(brokers(), 1) && leader("orders-0") > 1 && !isCut("b1", "b2") && !isCut("b1", "b3") && !isCut("b1", "producer-1")',
      },
    ],
    allowed: ['network'],
    par: 1,
    hints: [
      { en: 'Only one machine receives a broker’s heartbeats.', ko: '브로커의 하트비트를 받는 머신은 한 대뿐입니다.' },
      {
        en: 'Click the active controller, open “Network” and choose “Cut” beside broker 1. Then wait.',
        ko: '액티브 컨트롤러를 누르고 ‘네트워크’에서 브로커 1 옆의 ‘끊기’를 누른 뒤 기다리세요.',
      },
    ],
  },
  solution: [{ afterMs: 100, command: { type: 'cutLink', from: 'b1', to: '{controllerHost()}' } }],
  remember: {
    en: 'A broker counts as alive only while its heartbeats reach the active controller. If a running broker is fenced, check that link.',
    ko: '하트비트가 액티브 컨트롤러에 닿아야만 살아 있는 브로커로 칩니다. 실행 중인 브로커가 펜싱되었다면 그 연결부터 확인하세요.',
  },
};

const surviveAZone: Lesson = {
  format: 1,
  ...EMPTY_PARTS,
  id: 'survive-a-zone',
  title: { en: 'Pass the zone failure drill', ko: '영역 장애 훈련 통과하기' },
  question: { en: 'Is an old topic ready for the loss of a zone?', ko: '오래된 토픽도 영역 장애를 견딜 수 있을까요?' },
  run: {
    seed: 1,
    cluster: kraftCluster({
      brokers: ['a', 'a', 'b', 'c'].map((rack, i) => ({ brokerId: i + 1, rack })),
      zookeeperRacks: ['a', 'b', 'c'],
      producers: [{ name: 'producer-1', rack: 'b', config: orderProducer(1) }],
    }),
    commands: [],
    open: WRITING,
    speed: 2,
  },
  reveals: ['producers', 'controlPlane'],
  task: {
    en: 'orders is older than the cluster’s third zone. Show that it can accept orders while zone a has no power, with each order still on two brokers.',
    ko: 'orders는 클러스터에 세 번째 영역이 생기기 전에 만든 토픽입니다. 영역 a의 전원이 나가도 주문을 받고, 주문마다 브로커 두 대에 저장된다는 것을 보이세요.',
    goals: [
      {
        en: 'Zone a is off, and orders are acknowledged with min.insync.replicas=2 and none lost',
        ko: '영역 a가 꺼진 채 min.insync.replicas=2로 유실 없이 주문이 ack를 받는다',
        when: 'zone("a") == "off" && !has(isr("orders-0"), 1) && !has(isr("orders-0"), 2) && acceptsWrites("orders-0") && since("RecordsAcknowledged topic=orders") < 1 && config("orders", "min.insync.replicas") == "2" && lostAcknowledged() == 0 && count("TopicDeleted") == 0',
      },
    ],
    allowed: ['admin', 'power', 'start'],
    par: 2,
    hints: [
      {
        en: 'Count the replicas that would be left without zone a.',
        ko: '영역 a가 없을 때 남는 복제본을 세어 보세요.',
      },
      {
        en: 'Reassign orders-0 to brokers 1, 3 and 4. When broker 4 is in sync, power off zone a.',
        ko: 'orders-0을 브로커 1, 3, 4에 재할당하세요. 브로커 4가 동기화되면 영역 a의 전원을 끄세요.',
      },
    ],
  },
  solution: [
    {
      afterMs: 100,
      command: { type: 'alterPartitionReassignments', topic: 'orders', partition: 0, replicas: [1, 3, 4] },
    },
    { when: 'has(isr("orders-0"), 4)', afterMs: 2000, command: { type: 'zone', rack: 'a', action: 'powerOff' } },
  ],
  remember: {
    en: 'A new zone does not protect old topics until you reassign their replicas.',
    ko: '영역을 새로 추가해도 복제본을 재할당하기 전에는 기존 토픽이 보호되지 않습니다.',
  },
};

export const operationsChallenges: readonly Lesson[] = [eraseAnAddress, fenceARunningBroker, surviveAZone];
