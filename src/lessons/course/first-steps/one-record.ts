import { consumerOf, ordersTopic, manualProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';

const APPENDED = 'RecordsAppended topic=orders baseOffset=0';
const READ = 'RecordsConsumed topic=orders baseOffset=0';
const COPIED_S = `{seconds("${APPENDED} role=leader", "${APPENDED} role=follower")}`;
const READ_S = `{seconds("${APPENDED} role=leader", "${READ}")}`;

export const oneRecord: Lesson = {
  format: 1,
  id: 'one-record',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Follow one record', ko: '레코드 하나 따라가기' },
  question: {
    en: 'What happens to a record between the producer and the consumer?',
    ko: '레코드는 프로듀서에서 컨슈머까지 어디를 거칠까요?',
  },
  run: {
    seed: 3,
    cluster: threeBrokers({
      brokers: [{ brokerId: 1 }, { brokerId: 2, startMs: 400 }, { brokerId: 3, startMs: 800 }],
      topics: [ordersTopic(1)],
      producers: [{ name: 'producer-1', config: manualProducer('orders', { acks: 'all' }) }],
      consumers: [{ name: 'consumer-1', config: consumerOf('orders') }],
    }),
    commands: [],
    open: { when: 'position("consumer-1", "orders-0") == 0', afterMs: 3000 },
  },
  reveals: [],
  situation: [
    {
      en: 'Each of the {size(replicas("orders-0"))} brokers stores a replica of orders-0, which is still empty. The replica on broker {leader("orders-0")} is the leader, and the others are followers.',
      ko: '브로커 {size(replicas("orders-0"))}대가 아직 비어 있는 orders-0의 복제본을 하나씩 저장합니다. 브로커 {leader("orders-0")}의 복제본이 리더이고 나머지는 팔로워입니다.',
      holds: 'logEndOffset("orders-0") == 0 && size(isr("orders-0")) == 3',
      at: 'orders-0@b{leader("orders-0")}',
    },
    {
      en: 'producer-1 sends only the records that you type, and consumer-1 is waiting for them. Time is slowed down here: on a production cluster, the whole trip takes a few milliseconds.',
      ko: 'producer-1은 직접 입력한 레코드만 보내고, consumer-1은 레코드를 기다립니다. 여기서는 시간을 느리게 했습니다. 운영 클러스터에서는 전 과정이 몇 밀리초면 끝납니다.',
      holds: 'acknowledged("producer-1") == 0 && has(assigned("consumer-1"), "orders-0")',
      at: 'producer-1',
      reveals: ['producers', 'consumers'],
    },
  ],
  prediction: {
    question: {
      en: 'You send one record. Which path does it take?',
      ko: '레코드를 하나 보냅니다. 어떤 경로로 갈까요?',
    },
    answers: [
      {
        en: 'To all brokers at once, then to the consumer',
        ko: '모든 브로커로 한꺼번에 간 다음 컨슈머로',
        holds: `count("${APPENDED} role=leader") > 1`,
        reply: {
          en: 'The producer sends a record only to the leader. The followers fetch it from there.',
          ko: '프로듀서는 레코드를 리더에게만 보냅니다. 팔로워는 리더에게서 가져갑니다.',
          holds: `count("${APPENDED} role=leader") == 1 && count("${APPENDED} role=follower") > 0`,
          at: 'orders-0@b2',
        },
      },
      {
        en: 'To the leader, then to the consumer, and later to the followers',
        ko: '리더로, 컨슈머로, 그리고 나중에 팔로워로',
        holds: `seconds("${READ}", "${APPENDED} role=follower") > 0`,
        reply: {
          en: 'Replication comes first. The consumer could not read the record until the followers had it.',
          ko: '복제가 먼저입니다. 팔로워가 레코드를 받기 전까지 컨슈머는 읽을 수 없었습니다.',
          holds: `seconds("${APPENDED} role=follower", "${READ}") > 0`,
          at: 'orders-0@b{leader("orders-0")}',
        },
      },
      {
        en: 'To the leader, then to the followers, then to the consumer',
        ko: '리더로, 팔로워로, 그다음 컨슈머로',
        holds: `seconds("${APPENDED} role=follower", "${READ}") > 0 && count("${APPENDED} role=leader") == 1`,
        reply: {
          en: 'Correct. The consumer received the record only after it had been replicated.',
          ko: '맞습니다. 컨슈머는 복제가 끝난 뒤에야 레코드를 받았습니다.',
          holds: `seconds("${APPENDED} role=leader", "${READ}") > 0`,
          at: 'consumer-1',
        },
      },
    ],
  },
  task: {
    en: 'Send one record and follow it through the cluster.',
    ko: '레코드를 하나 직접 보내고 따라가 보세요.',
    goals: [
      { en: 'The leader has the record', ko: '리더가 받았다', when: 'logEndOffset("orders-0") > 0' },
      {
        en: 'Both followers have the record',
        ko: '두 팔로워도 받았다',
        when: 'logEndOffset("orders-0", 1) > 0 && logEndOffset("orders-0", 2) > 0 && logEndOffset("orders-0", 3) > 0',
      },
      {
        en: 'The consumer has read the record',
        ko: '컨슈머가 읽었다',
        when: 'count("RecordsConsumed topic=orders") > 0',
      },
    ],
    hints: [
      {
        en: 'Records come from a producer. Find producer-1 in the diagram.',
        ko: '레코드는 프로듀서가 보냅니다. 화면에서 producer-1을 찾아보세요.',
      },
      {
        en: 'Type a message in the send box on producer-1 and click “Send”. Make sure the simulation is playing.',
        ko: 'producer-1의 입력란에 메시지를 입력하고 ‘보내기’를 누르세요. 시뮬레이션이 재생 중이어야 합니다.',
      },
    ],
  },
  solution: [
    {
      command: {
        type: 'produce',
        client: 'producer-1',
        topic: 'orders',
        partition: null,
        key: null,
        value: 'one coffee',
      },
    },
  ],
  explanation: [
    {
      en: 'First, the record “{value("orders-0", 0)}” went to the leader, broker {leader("orders-0")}, which appended it to its log at offset 0.',
      ko: '먼저 값이 “{value("orders-0", 0)}”인 레코드가 리더인 브로커 {leader("orders-0")}(으)로 가서 로그의 오프셋 0에 기록되었습니다.',
      holds: `count("${APPENDED} role=leader host=b1") == 1 && leader("orders-0") == 1`,
      at: 'orders-0@b{leader("orders-0")}',
    },
    {
      en: `Next, the followers fetched it, the first after ${COPIED_S} seconds in slow motion. Once all in-sync replicas (those that keep up with the leader) had it, the record was committed and turned blue.`,
      ko: `이어서 팔로워들이 레코드를 가져갔고, 첫 팔로워는 슬로 모션으로 ${COPIED_S}초가 걸렸습니다. 리더를 잘 따라가는 복제본, 곧 동기화된 복제본이 모두 받자 레코드가 커밋되어 파란색으로 바뀌었습니다.`,
      holds: `highWatermark("orders-0") > 0 && count("${APPENDED} role=follower") > 0`,
      at: 'orders-0@b2',
    },
    {
      en: `Finally, the leader acknowledged the record to the producer and returned it to the consumer. It was read ${READ_S} seconds after the append; in production that takes milliseconds.`,
      ko: `끝으로 리더는 프로듀서에 저장을 확인하는 응답(ack)을 보내고 컨슈머에 레코드를 전달했습니다. 기록된 뒤 읽히기까지 ${READ_S}초가 걸렸지만 운영 환경에서는 몇 밀리초면 됩니다.`,
      holds: `acknowledged("producer-1") > 0 && seconds("${APPENDED} role=leader", "${READ}") > 0`,
      at: 'consumer-1',
    },
  ],
  remember: {
    en: 'A record is written to the leader and replicated to the followers. Consumers can read it once it is committed.',
    ko: '레코드는 리더로 갔다가 팔로워로 복제되고, 커밋된 뒤에 읽힙니다.',
  },
  simplified: {
    en: 'Each network message takes about a third of a second here. In production, the whole trip takes a few milliseconds.',
    ko: '여기서는 네트워크 메시지 하나가 가는 데 3분의 1초쯤 걸립니다. 실제 클러스터에서는 전 과정이 몇 밀리초면 끝납니다.',
  },
  documentation: ['Design: Replication', 'acks'],
};
