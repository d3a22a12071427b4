import { consumerOf, ordersTopic, manualProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';

const APPENDED = 'RecordsAppended topic=orders baseOffset=0';
const READ = 'RecordsConsumed topic=orders baseOffset=0';
const COPIED_S = `{seconds("${APPENDED} role=leader", "${APPENDED} role=follower")}`;
const READ_S = `{seconds("${APPENDED} role=leader", "${READ}")}`;

export const oneRecord: Lesson = {
  format: 1,
  id: 'one-record',
  title: { en: 'The journey of one record', ko: '레코드 하나의 여정' },
  question: {
    en: 'Where does a record go between producer and consumer?',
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
    openMs: 24_000,
  },
  situation: [
    {
      en: 'orders-0 is empty. Each of the {size(replicas("orders-0"))} brokers has a replica of it, and broker {leader("orders-0")} is the leader.',
      ko: 'orders-0은 비어 있습니다. 브로커 {size(replicas("orders-0"))}대에 복제본이 하나씩 있고, 브로커 {leader("orders-0")}(이)가 리더입니다.',
      holds: 'logEndOffset("orders-0") == 0 && size(isr("orders-0")) == 3',
      at: 'orders-0@b{leader("orders-0")}',
    },
    {
      en: 'producer-1 sends only what you tell it to. consumer-1 waits for records.',
      ko: 'producer-1은 시킨 것만 보냅니다. consumer-1은 레코드를 기다립니다.',
      holds: 'acknowledged("producer-1") == 0 && has(assigned("consumer-1"), "orders-0")',
      at: 'producer-1',
    },
  ],
  prediction: {
    question: { en: 'You send one record. Which way does it take?', ko: '레코드를 하나 보냅니다. 어떤 길로 갈까요?' },
    answers: [
      {
        en: 'To all brokers at once, then to the consumer',
        ko: '모든 브로커로 한꺼번에 간 다음 컨슈머로',
        holds: `count("${APPENDED} role=leader") > 1`,
        reply: {
          en: `The producer sends it to the leader alone. The others fetched it from there, ${COPIED_S} seconds later: look at their tanks.`,
          ko: `프로듀서는 리더에게만 보냅니다. 다른 수조의 레코드는 ${COPIED_S}초 뒤에 리더에게서 가져온 것입니다.`,
          holds: `count("${APPENDED} role=leader") == 1 && count("${APPENDED} role=follower") > 0`,
          at: 'orders-0@b2',
        },
      },
      {
        en: 'To the leader, to the consumer, and later to the other brokers',
        ko: '리더로, 컨슈머로, 그리고 나중에 다른 브로커로',
        holds: `seconds("${READ}", "${APPENDED} role=follower") > 0`,
        reply: {
          en: 'Copying is no work for later. While the record was dry, no consumer could get it, and it stayed dry until the other brokers had it.',
          ko: '복제는 나중으로 미루는 일이 아닙니다. 다른 브로커가 받을 때까지 레코드는 물 밖에 있었고, 그동안 컨슈머는 읽을 수 없었습니다.',
          holds: `seconds("${APPENDED} role=follower", "${READ}") > 0`,
          at: 'orders-0@b{leader("orders-0")}',
        },
      },
      {
        en: 'To the leader, to the other brokers, then to the consumer',
        ko: '리더로, 다른 브로커로, 그다음 컨슈머로',
        holds: `seconds("${APPENDED} role=follower", "${READ}") > 0 && count("${APPENDED} role=leader") == 1`,
        reply: {
          en: `That is what happened. The consumer got it ${READ_S} seconds after the leader.`,
          ko: `그대로 되었습니다. 컨슈머는 리더보다 ${READ_S}초 늦게 받았습니다.`,
          holds: `seconds("${APPENDED} role=leader", "${READ}") > 0`,
          at: 'consumer-1',
        },
      },
    ],
  },
  task: {
    en: 'Send one record by hand, and follow it.',
    ko: '레코드를 하나 직접 보내고 따라가 보세요.',
    goals: [
      { en: 'The leader has it', ko: '리더가 받았다', when: 'logEndOffset("orders-0") > 0' },
      {
        en: 'The other brokers have it',
        ko: '다른 브로커도 받았다',
        when: 'logEndOffset("orders-0", 1) > 0 && logEndOffset("orders-0", 2) > 0 && logEndOffset("orders-0", 3) > 0',
      },
      { en: 'The consumer has it', ko: '컨슈머가 받았다', when: 'count("RecordsConsumed topic=orders") > 0' },
    ],
    hints: [
      {
        en: 'Records come from the producer. Find it on the stage.',
        ko: '레코드는 프로듀서가 보냅니다. 무대에서 찾아보세요.',
      },
      {
        en: 'Click producer-1, choose Send a record…, type a value, and choose Send. The cluster must run.',
        ko: 'producer-1을 눌러 ‘레코드 보내기…’를 고르고, 값을 쓴 뒤 ‘보내기’를 누르세요. 클러스터는 돌고 있어야 합니다.',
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
      en: 'The record “{value("orders-0", 0)}” went to broker {leader("orders-0")}, the leader, and became offset 0 of its log.',
      ko: '값이 “{value("orders-0", 0)}”인 레코드는 리더인 브로커 {leader("orders-0")}(으)로 가서 로그의 오프셋 0이 되었습니다.',
      holds: `count("${APPENDED} role=leader host=b1") == 1 && leader("orders-0") == 1`,
      at: 'orders-0@b{leader("orders-0")}',
    },
    {
      en: `${COPIED_S} seconds later the first of the others had fetched it. When all in sync had it, it went under water at the leader: committed. The others hear of that later.`,
      ko: `${COPIED_S}초 뒤 다른 브로커가 처음으로 그것을 가져갔습니다. 동기화된 복제본이 모두 받자 리더의 레코드가 물에 잠겼습니다. 커밋된 것입니다. 다른 브로커는 이 사실을 나중에 압니다.`,
      holds: `highWatermark("orders-0") > 0 && count("${APPENDED} role=follower") > 0`,
      at: 'orders-0@b2',
    },
    {
      en: `The commit had two effects: the producer was told that its record is safe, and the consumer got it, ${READ_S} seconds after the leader.`,
      ko: `커밋되자 두 가지 일이 일어났습니다. 프로듀서는 레코드가 안전하다는 답을 받았고, 컨슈머는 리더보다 ${READ_S}초 늦게 레코드를 받았습니다.`,
      holds: `acknowledged("producer-1") > 0 && seconds("${APPENDED} role=leader", "${READ}") > 0`,
      at: 'consumer-1',
    },
  ],
  remember: {
    en: 'A record goes to the leader, from there to the followers, and is read once it is committed.',
    ko: '레코드는 리더로 갔다가 팔로워로 복제되고, 커밋된 뒤에 읽힙니다.',
  },
  simplified: {
    en: 'Messages take a third of a second here. In a real cluster the whole journey takes a few milliseconds.',
    ko: '여기서는 메시지 하나가 가는 데 3분의 1초쯤 걸립니다. 실제 클러스터에서는 전체 여정이 몇 밀리초면 끝납니다.',
  },
  documentation: ['Design: Replication', 'acks'],
};
