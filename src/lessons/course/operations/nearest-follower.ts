import { consumerOf, orderProducer, ordersTopic, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { READING } from '../../format/openings.ts';

export const nearestFollower: Lesson = {
  format: 1,
  id: 'nearest-follower',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'The bill for traffic between zones', ko: '영역 간 트래픽 요금' },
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
      en: 'The cloud bill has arrived, and traffic between zones costs more than the brokers. consumer-1 runs in zone c, and fetches every order from the leader in zone a.',
      ko: '클라우드 청구서를 보니 영역 간 트래픽 요금이 브로커 비용보다 많습니다. 영역 c의 consumer-1은 모든 주문을 영역 a의 리더에서 읽고 있습니다.',
      holds: 'leader("orders-0") == 1 && crossZone("orders-0", "consumers") > 0',
      at: 'consumer-1',
    },
    {
      en: 'Broker 3 is a follower in zone c. The brokers are set up to consider a client’s zone (replica.selector.class), but consumer-1 has not said where it is.',
      ko: '영역 c에는 팔로워인 브로커 3이 있습니다. 브로커는 클라이언트의 영역을 고려하도록 설정되어 있지만(replica.selector.class), consumer-1은 자기 위치를 알리지 않았습니다.',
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
        en: 'Replication, but not reads',
        ko: '복제는 넘고 읽기는 안 넘는다',
        holds: 'crossZone("orders-0", "consumers") == 0 && crossZone("orders-0", "replication") > 0',
        reply: {
          en: 'Correct. Each record reaches zone c once, and the consumer reads it there.',
          ko: '맞습니다. 레코드는 영역 c에 한 번만 건너오고, 컨슈머는 그곳에서 읽습니다.',
          holds: 'latest("ReadReplicaChanged", "replica") == 3',
          at: 'orders-0@b3',
        },
      },
      {
        en: 'Neither replication nor reads',
        ko: '복제도 읽기도 넘지 않는다',
        holds: 'crossZone("orders-0", "consumers") == 0 && crossZone("orders-0", "replication") == 0',
        reply: {
          en: 'The followers still fetch every record from the leader. That traffic is the price of surviving a zone.',
          ko: '팔로워는 여전히 모든 레코드를 리더에게서 가져옵니다. 이 트래픽은 영역 장애를 견디기 위한 비용입니다.',
          holds: 'crossZone("orders-0", "replication") > 0',
          at: 'orders-0',
        },
      },
      {
        en: 'Both replication and the reads',
        ko: '복제와 읽기가 둘 다 넘는다',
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
    en: 'Lower the cross-zone traffic, which is shown below the consumer, without moving the consumer.',
    ko: '컨슈머를 옮기지 않고, 컨슈머 아래에 표시된 영역 간 트래픽을 줄이세요.',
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
        ko: '컨슈머는 Fetch 요청마다 자기 랙(rack)을 보냅니다.',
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
      replay: { until: 'latestAt("ReadReplicaChanged") + 0.1', shows: 'latest("ReadReplicaChanged", "replica") == 3' },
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
  production: {
    en: 'Set the selector on every broker. Give each consumer a client.rack that matches the broker.rack of its zone exactly. Take it from the machine at startup, because the next deployment may land in another zone.',
    ko: '모든 브로커에 셀렉터를 설정하세요. 컨슈머의 client.rack은 그 영역의 broker.rack과 정확히 같아야 합니다. 다음 배포 때는 다른 영역에 뜰 수 있으니 시작할 때 머신에서 읽어 오게 하세요.',
    configs: [
      {
        of: 'broker',
        name: 'replica.selector.class',
        value: 'org.apache.kafka.common.replica.RackAwareReplicaSelector',
      },
      { of: 'consumer', name: 'client.rack', value: 'c' },
    ],
    metrics: ['preferred-read-replica'],
    link: '41/configuration/consumer-configs/#consumerconfigs_client.rack',
  },
  simplified: {
    en: 'The traffic figure counts the record batches of this partition, without request headers.',
    ko: '트래픽 수치는 요청 헤더를 빼고 이 파티션의 레코드 배치만 셉니다.',
  },
  documentation: ['KIP-392', 'replica.selector.class', 'client.rack'],
};
