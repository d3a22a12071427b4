import { consumerOf, orderProducer, ordersTopic, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { READING } from '../../format/openings.ts';

export const nearestFollower: Lesson = {
  format: 1,
  id: 'nearest-follower',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Fetching from the nearest follower', ko: '가까운 팔로워에서 읽기' },
  question: { en: 'How do I cut the traffic between zones?', ko: '영역 간 트래픽은 어떻게 줄일까요?' },
  run: {
    seed: 1,
    cluster: threeBrokers({
      mode: 'kraft',
      brokers: ['a', 'b', 'c'].map((rack, i) => ({ brokerId: i + 1, rack })),
      zookeeperRacks: ['a', 'b', 'c'],
      brokerConfigs: { 'replica.selector.class': 'org.apache.kafka.common.replica.RackAwareReplicaSelector' },
      topics: [ordersTopic(1)],
      producers: [{ name: 'producer-1', rack: 'a', config: orderProducer(1) }],
      consumers: [{ name: 'consumer-1', rack: 'c', config: consumerOf('orders') }],
    }),
    commands: [],
    open: READING,
    speed: 2,
  },
  reveals: ['producers', 'consumers'],
  situation: [
    {
      en: 'The consumer runs in zone c, and fetches from the leader in zone a. Cloud providers usually charge for the bytes that cross zones.',
      ko: '컨슈머는 영역 c에서 실행되며 영역 a의 리더에서 읽습니다. 클라우드에서는 보통 영역을 넘는 바이트에 요금이 붙습니다.',
      holds: 'leader("orders-0") == 1 && crossZone("orders-0", "consumers") > 0',
      at: 'consumer-1',
    },
    {
      en: 'Broker 3, in zone c, has the same records. The brokers use RackAwareReplicaSelector, but the consumer has not said where it is.',
      ko: '영역 c의 브로커 3에도 같은 레코드가 있습니다. 브로커는 RackAwareReplicaSelector를 쓰지만 컨슈머가 자기 위치를 알리지 않았습니다.',
      holds: 'has(isr("orders-0"), 3)',
      at: 'orders-0@b3',
    },
  ],
  prediction: {
    question: {
      en: 'The consumer sets client.rack=c. Which traffic still crosses zones?',
      ko: '컨슈머가 client.rack=c를 설정합니다. 어떤 트래픽이 여전히 영역을 넘을까요?',
    },
    answers: [
      {
        en: 'Only replication',
        ko: '복제 트래픽만',
        holds: 'crossZone("orders-0", "consumers") == 0 && crossZone("orders-0", "replication") > 0',
        reply: {
          en: 'Correct. Each record reaches zone c once, and the consumer reads it there.',
          ko: '맞습니다. 레코드는 영역 c에 한 번만 건너오고, 컨슈머는 그곳에서 읽습니다.',
          holds: 'latest("ReadReplicaChanged", "replica") == 3',
          at: 'orders-0@b3',
        },
      },
      {
        en: 'None at all',
        ko: '아무것도 없다',
        holds: 'crossZone("orders-0", "consumers") == 0 && crossZone("orders-0", "replication") == 0',
        reply: {
          en: 'The followers still fetch every record from the leader. That traffic is the price of surviving a zone.',
          ko: '팔로워는 여전히 모든 레코드를 리더에게서 가져옵니다. 이 트래픽은 영역 장애를 견디기 위한 비용입니다.',
          holds: 'crossZone("orders-0", "replication") > 0',
          at: 'orders-0',
        },
      },
      {
        en: 'The same as before, because only a leader serves reads',
        ko: '리더만 읽기를 처리하므로 전과 같다',
        holds: 'crossZone("orders-0", "consumers") > 0',
        reply: {
          en: 'That is only the default. Here the leader has sent the consumer to broker 3.',
          ko: '그것은 기본 동작일 뿐입니다. 여기서는 리더가 컨슈머를 브로커 3으로 보냈습니다.',
          holds: 'latest("ReadReplicaChanged", "replica") == 3',
          at: 'consumer-1',
        },
      },
    ],
  },
  task: {
    en: 'Give the consumer client.rack=c, and watch the cross-zone traffic below the brokers.',
    ko: '컨슈머에 client.rack=c를 설정하고, 브로커 아래의 영역 간 트래픽을 지켜보세요.',
    showsActions: true,
    goals: [
      {
        en: 'The consumer is sent to broker 3',
        ko: '컨슈머가 브로커 3으로 안내받는다',
        when: 'latest("ReadReplicaChanged", "replica") == 3',
      },
      {
        en: 'It reads for five seconds without crossing a zone',
        ko: '5초 동안 영역을 넘지 않고 읽는다',
        when: 'latest("ReadReplicaChanged", "replica") == 3 && since("ReadReplicaChanged") > 5 && crossZone("orders-0", "consumers") == 0 && quiet("RecordsConsumed") < 2',
      },
    ],
    hints: [
      {
        en: 'The consumer sends its rack in every Fetch request.',
        ko: '컨슈머는 Fetch 요청마다 자기 rack을 보냅니다.',
      },
      {
        en: 'Press “Set client.rack=c”. The consumer restarts with it.',
        ko: '‘client.rack=c 설정’을 누르세요. 컨슈머가 새 설정으로 재시작합니다.',
      },
    ],
  },
  solution: [
    {
      button: { en: 'Set client.rack=c', ko: 'client.rack=c 설정' },
      command: { type: 'alterConsumer', client: 'consumer-1', configs: { 'client.rack': 'c' } },
    },
  ],
  explanation: [
    {
      en: 'The consumer asked the leader first. The response had no records, but named broker 3 as the replica to read from.',
      ko: '컨슈머는 먼저 리더에게 요청했습니다. 응답에는 레코드 대신 브로커 3에서 읽으라는 안내가 있었습니다.',
      holds: 'latest("ReadReplicaChanged", "replica") == 3',
      at: 'consumer-1',
    },
    {
      en: 'A follower serves only the records below its own high watermark, which it learns from the leader. So records can arrive a little later.',
      ko: '팔로워는 리더에게서 전달받은 하이워터마크 아래의 레코드만 내줍니다. 그래서 레코드가 조금 늦게 도착할 수 있습니다.',
      general: true,
      at: 'orders-0@b3',
    },
    {
      en: 'Producers cannot do the same, because every write goes to the leader.',
      ko: '쓰기는 모두 리더로 가므로 프로듀서는 이렇게 할 수 없습니다.',
      general: true,
      at: 'producer-1',
    },
  ],
  remember: {
    en: 'Reading within a zone takes three settings: broker.rack, replica.selector.class and client.rack.',
    ko: '같은 영역에서 읽으려면 broker.rack, replica.selector.class, client.rack 세 가지를 설정합니다.',
  },
  simplified: {
    en: 'The traffic figure counts the record batches of this partition, without request headers.',
    ko: '트래픽 수치는 요청 헤더를 빼고 이 파티션의 레코드 배치만 셉니다.',
  },
  documentation: ['KIP-392', 'replica.selector.class', 'client.rack'],
};
