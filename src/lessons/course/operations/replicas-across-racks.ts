import { orderProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { CONTROLLERS } from '../../format/stage-look.ts';
import { WRITING } from '../../format/openings.ts';

export const acrossRacks: Lesson = {
  format: 1,
  id: 'replicas-across-racks',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'A zone loses power', ko: '가용 영역에 정전이 나면' },
  question: { en: 'What happens when an availability zone fails?', ko: '가용 영역 하나에 장애가 나면 어떻게 될까요?' },
  run: {
    seed: 1,
    cluster: threeBrokers({
      mode: 'kraft',
      brokers: ['a', 'a', 'b', 'b', 'c', 'c'].map((rack, i) => ({ brokerId: i + 1, rack })),
      zookeeperRacks: ['a', 'b', 'c'],
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 3, configs: { 'min.insync.replicas': '2' } }],
      producers: [{ name: 'producer-1', rack: 'a', config: orderProducer(1) }],
      consumers: [],
    }),
    commands: [],
    open: WRITING,
    speed: 2,
  },
  look: { stage: 'cluster' },
  reveals: ['producers', 'controlPlane'],
  situation: [
    {
      en: 'Your cloud provider warns that a whole zone, a group of machines that share power and network, can fail at once. The shop has six brokers, and each names its zone in broker.rack.',
      ko: '클라우드에서는 전원과 네트워크를 함께 쓰는 머신의 묶음인 가용 영역이 통째로 멈출 수 있습니다. 쇼핑몰의 브로커 여섯 대는 저마다 자기 영역을 랙(rack) 설정인 broker.rack에 적어 두었습니다.',
      holds: 'size(brokers()) == 6',
      at: 'zone:b',
    },
    {
      en: 'Kafka used those names when it created the topic, and put one replica of orders-0 in each zone. The topic has min.insync.replicas=2.',
      ko: '카프카는 토픽을 만들 때 그 이름을 보고 orders-0의 복제본을 영역마다 하나씩 두었습니다. 토픽의 min.insync.replicas는 2입니다.',
      holds: 'size(racks("orders-0")) == 3',
      at: 'orders-0',
    },
  ],
  prediction: {
    question: {
      en: 'Zone b loses power, and two brokers with it. What happens to writes?',
      ko: '영역 b의 전원이 나가 브로커 두 대가 함께 멈춥니다. 쓰기는 어떻게 될까요?',
    },
    answers: [
      {
        en: 'They wait until zone b returns',
        ko: '영역 b가 돌아올 때까지 기다린다',
        holds: '!acceptsWrites("orders-0")',
        reply: {
          en: 'Two brokers failed, but only one of them had a replica. The other two replicas are enough for min.insync.replicas=2.',
          ko: '브로커는 두 대가 멈췄지만 복제본이 있던 것은 한 대뿐입니다. 남은 복제본 두 개로 min.insync.replicas=2를 채웁니다.',
          holds: 'size(racks("orders-0")) == 3',
          at: 'isr:orders-0',
        },
      },
      {
        en: 'They wait until the ISR has shrunk',
        ko: 'ISR이 두 개로 줄 때까지 기다린다',
        holds: 'acceptsWrites("orders-0") && replicas("orders-0") == opening(replicas("orders-0"))',
        reply: {
          en: 'Correct. Writes waited until the replica in zone b had left the ISR.',
          ko: '맞습니다. 쓰기는 영역 b의 복제본이 ISR에서 빠질 때까지 기다렸습니다.',
          holds: 'size(isr("orders-0")) == 2',
          at: 'producer-1',
        },
      },
      {
        en: 'They wait until Kafka makes a new replica',
        ko: '카프카가 새 복제본을 만들 때까지 기다린다',
        holds: '!(replicas("orders-0") == opening(replicas("orders-0")))',
        reply: {
          en: 'The brokers without a replica still have none. Kafka moves a replica only when an operator reassigns it.',
          ko: '복제본이 없던 브로커에는 지금도 없습니다. 카프카는 운영자가 재할당할 때만 복제본을 옮깁니다.',
          holds: 'replicas("orders-0") == opening(replicas("orders-0"))',
          at: 'orders-0',
        },
      },
    ],
  },
  task: {
    en: 'Find out whether the shop can take orders while zone b has no power.',
    ko: '영역 b에 전원이 없는 동안에도 주문을 받을 수 있는지 알아보세요.',
    goals: [
      {
        en: 'Zone b is off, and its replica has left the ISR',
        ko: '영역 b가 꺼지고 그 복제본이 ISR에서 빠진다',
        when: 'zone("b") == "off" && size(isr("orders-0")) == 2',
      },
      {
        en: 'A write is acknowledged without zone b',
        ko: '영역 b 없이 쓰기가 ack를 받는다',
        when: 'zone("b") == "off" && size(isr("orders-0")) == 2 && acceptsWrites("orders-0") && quiet("RecordsAcknowledged topic=orders") < 1',
      },
    ],
    hints: [
      {
        en: 'A zone’s name opens its menu.',
        ko: '영역의 이름을 누르면 메뉴가 열립니다.',
      },
      {
        en: 'Click zone b, choose “Power off” and wait.',
        ko: '영역 b를 누르고 ‘전원 끄기’를 고른 다음 기다리세요.',
      },
    ],
  },
  solution: [{ command: { type: 'zone', rack: 'b', action: 'powerOff' } }],
  explanation: [
    {
      en: 'At first, the replica in zone b was still in the ISR. New orders could not be committed without it, so the producer waited.',
      ko: '처음에는 영역 b의 복제본이 아직 ISR에 있었습니다. 이 복제본 없이는 새 주문을 커밋할 수 없어 프로듀서가 기다렸습니다.',
      holds: 'count("PoweredOff") > 0',
      at: 'orders-0',
      replay: {
        from: 'latestAt("PoweredOff")',
        until: 'latestAt("PoweredOff") + 3.5',
        shows: 'size(isr("orders-0")) == 3 && quiet("RecordsAcknowledged topic=orders") > 2',
      },
    },
    {
      en: 'The ISR is now {isr("orders-0")}, and no acknowledged record was lost. One more failed replica would stop writes with acks=all.',
      ko: '지금 ISR은 {isr("orders-0")}(이)고, ack를 받은 레코드는 유실되지 않았습니다. 복제본이 하나 더 멈추면 acks=all 쓰기가 멈춥니다.',
      holds: 'size(isr("orders-0")) == 2 && lost() == 0',
      at: 'isr:orders-0',
      replay: { until: 'now()', shows: 'size(isr("orders-0")) == 2 && acceptsWrites("orders-0")' },
    },
    {
      en: 'The control plane is spread over the zones too. Zone b had one of its three servers, and the other two could record the new ISR.',
      ko: '컨트롤 플레인도 영역에 나뉘어 있습니다. 서버 세 대 중 한 대가 영역 b에 있었고, 남은 두 대가 새 ISR을 기록할 수 있었습니다.',
      holds: 'inQuorum() == 2',
      at: 'quorum',
      look: CONTROLLERS,
    },
    {
      en: 'Without broker.rack, two replicas could have been in zone b. Setting it later does not move existing replicas.',
      ko: 'broker.rack이 없었다면 복제본 두 개가 영역 b에 놓였을 수 있습니다. 나중에 설정해도 기존 복제본은 옮겨지지 않습니다.',
      general: true,
      at: 'zone:b',
      look: { stage: 'cluster' },
    },
  ],
  remember: {
    en: 'With broker.rack and at least as many zones as replicas, a failed zone takes at most one replica of each partition.',
    ko: 'broker.rack을 설정했고 영역 수가 복제본 수 이상이면, 영역 하나에 장애가 나도 파티션마다 복제본을 많아야 하나 잃습니다.',
  },
  production: {
    en: 'Use three zones with the same number of brokers, and set broker.rack before you create topics. Check where the replicas of older topics are, and reassign those that share a zone.',
    ko: '영역 세 곳에 브로커를 같은 수로 두고, 토픽을 만들기 전에 broker.rack을 설정하세요. 그 전에 만든 토픽은 복제본 위치를 확인해 한 영역에 몰린 것을 재할당하세요.',
    configs: [{ of: 'broker', name: 'broker.rack' }],
    commands: ['kafka-topics.sh --bootstrap-server localhost:9092 --describe --topic orders'],
    link: '41/operations/basic-kafka-operations/#balancing-replicas-across-racks',
  },
  simplified: {
    en: 'All machines of a zone fail at the same instant here. Real zone failures are often partial or gradual.',
    ko: '여기서는 영역의 머신이 모두 같은 순간에 멈춥니다. 실제 영역 장애는 일부만, 또는 서서히 일어나는 경우가 많습니다.',
  },
  documentation: ['Operations: Balancing Replicas Across Racks', 'broker.rack', 'KIP-36'],
};
