import { consumerOf, controllerFirst, orderProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { READING } from '../../format/openings.ts';

const READ = 'quiet("RecordsConsumed client=consumer-1") < 2';
const WRITTEN = 'quiet("RecordsAcknowledged client=producer-1") < 2';

export const leaderServes: Lesson = {
  format: 1,
  id: 'leader-serves',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Clients lose their link to a follower', ko: '클라이언트와 팔로워의 연결이 끊기면' },
  question: { en: 'What do followers do for clients?', ko: '팔로워는 클라이언트를 위해 무엇을 할까요?' },
  run: {
    seed: 12,
    cluster: threeBrokers({
      brokers: controllerFirst(1, 2),
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 2, assignment: { 0: [1, 2] } }],
      producers: [{ name: 'producer-1', config: orderProducer(2) }],
      consumers: [{ name: 'consumer-1', config: consumerOf('orders') }],
    }),
    commands: [],
    open: READING,
  },
  reveals: ['samples'],
  situation: [
    {
      en: 'Broker {leader("orders-0")} is the leader of orders-0. Broker 2 is a follower and has the same records.',
      ko: '브로커 {leader("orders-0")}(이)가 orders-0의 리더입니다. 브로커 2는 팔로워이고 같은 레코드를 가지고 있습니다.',
      holds: 'leader("orders-0") == 1 && has(isr("orders-0"), 2) && value("orders-0", 0, 1) == value("orders-0", 0, 2)',
      at: 'orders-0@b2',
    },
    {
      en: 'The producer is writing with acks=all, and the consumer is reading.',
      ko: '프로듀서는 acks=all로 쓰고, 컨슈머는 읽습니다.',
      holds: 'acknowledged("producer-1") > 0 && position("consumer-1", "orders-0") > 0',
      at: 'producer-1',
      reveals: ['producers', 'consumers'],
    },
  ],
  prediction: {
    question: {
      en: 'Both clients lose their network link to broker 2. What stops working?',
      ko: '두 클라이언트와 브로커 2 사이의 네트워크 연결이 끊깁니다. 무엇이 멈출까요?',
    },
    answers: [
      {
        en: 'Writing, because acks=all sends to each replica',
        ko: 'acks=all은 복제본마다 보내므로 쓰기가 멈춘다',
        holds: `${READ} && !(${WRITTEN})`,
        reply: {
          en: 'The producer sends each record only to the leader. Broker 2 fetches it from there, as the traffic between the brokers shows.',
          ko: '프로듀서는 레코드를 리더에게 한 번만 보냅니다. 두 브로커 사이의 메시지를 보면 브로커 2가 리더에게서 가져갑니다.',
          holds: 'logEndOffset("orders-0", 2) > opening(logEndOffset("orders-0", 2))',
          at: 'orders-0@b2',
        },
      },
      {
        en: 'Reading, because consumers use followers',
        ko: '컨슈머는 팔로워에서 읽으므로 읽기가 멈춘다',
        holds: `!(${READ})`,
        reply: {
          en: 'Consumers also read from the leader. They can read from a follower only if rack-aware fetching is configured (replica.selector.class).',
          ko: '컨슈머도 리더에게서 읽습니다. 같은 랙(rack)의 복제본을 고르도록 설정했을 때만(replica.selector.class) 팔로워에게서 읽을 수 있습니다.',
          holds: READ,
          at: 'consumer-1',
        },
      },
      {
        en: 'Neither, because both clients talk to the leader alone',
        ko: '두 클라이언트 모두 리더와 통신하므로 멈추는 것이 없다',
        holds: `${READ} && ${WRITTEN}`,
        reply: {
          en: 'Correct. Both clients exchange records only with the leader.',
          ko: '아무것도 멈추지 않았습니다. 두 클라이언트 모두 레코드는 리더하고만 주고받습니다.',
          holds: `${READ} && ${WRITTEN}`,
          at: 'leader:orders-0',
        },
      },
    ],
  },
  task: {
    en: 'Cut the network links between broker 2 and both clients, and see where records still arrive.',
    ko: '브로커 2와 두 클라이언트 사이의 네트워크 연결을 끊고, 누가 계속 레코드를 받는지 보세요.',
    inOrder: true,
    showsActions: true,
    goals: [
      {
        en: 'Neither client can reach broker 2',
        ko: '두 클라이언트 모두 브로커 2에 연결할 수 없다',
        when: 'isCut("b2", "producer-1") && isCut("b2", "consumer-1")',
      },
      {
        en: 'Three seconds later, broker 2 is still receiving new records',
        ko: '3초가 지나도 브로커 2에 새 레코드가 들어온다',
        when: 'since("LinkCut") > 3 && quiet("RecordsAppended topic=orders brokerId=2 role=follower") < 1 && quiet("RecordsConsumed client=consumer-1") < 1',
      },
    ],
    hints: [
      {
        en: 'Leave the network link between the two brokers connected.',
        ko: '두 브로커 사이의 네트워크 연결은 그대로 두세요.',
      },
      {
        en: 'Click broker 2, open “Network” and cut the link to producer-1. Do the same for consumer-1.',
        ko: '브로커 2를 누르고, ‘네트워크’에서 producer-1과 consumer-1 옆의 ‘끊기’를 누르세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'cutLink', from: 'b2', to: 'producer-1' } },
    { command: { type: 'cutLink', from: 'b2', to: 'consumer-1' } },
  ],
  explanation: [
    {
      en: 'Every write and every read goes to the leader, broker {leader("orders-0")}.',
      ko: '쓰기도 읽기도 모두 리더인 브로커 {leader("orders-0")}(으)로 갑니다.',
      holds: 'leader("orders-0") > 0',
      at: 'leader:orders-0',
    },
    {
      en: 'Broker 2 kept receiving records. The leader did not push them: a follower sends Fetch requests, just as a consumer does.',
      ko: '브로커 2에는 레코드가 계속 들어왔습니다. 리더가 먼저 보낸 것이 아니라, 컨슈머처럼 Fetch 요청으로 직접 가져간 것입니다.',
      holds: 'count("RecordsAppended topic=orders brokerId=2 role=follower") > 0',
      at: 'orders-0@b2',
      replay: {
        until: 'latestAt("RecordsAppended topic=orders brokerId=2 role=follower")',
        shows: 'isCut("b2", "producer-1") && has(isr("orders-0"), 2)',
      },
    },
    {
      en: 'A follower exists so that it can take over if the leader fails.',
      ko: '팔로워는 리더에 장애가 나면 그 역할을 이어받기 위해 있습니다.',
      holds: 'has(isr("orders-0"), 2)',
      at: 'orders-0@b2',
    },
  ],
  remember: {
    en: 'Clients write to the leader and, by default, read from it. Followers replicate the leader so that they are ready to take over.',
    ko: '클라이언트는 리더에 쓰고, 따로 설정하지 않으면 읽기도 리더에게서 합니다. 팔로워는 리더의 레코드를 복제하며 리더가 될 때를 대비합니다.',
  },
  simplified: {
    en: 'A network message takes about a third of a second here so that you can follow it. In a data center, it takes a millisecond or less.',
    ko: '눈으로 따라갈 수 있도록 여기서는 메시지가 가는 데 0.3초쯤 걸립니다. 데이터센터에서는 보통 1밀리초도 걸리지 않습니다.',
  },
  documentation: ['Design: Replication', 'replica.selector.class', 'KIP-392'],
};
