import {
  consumerOf,
  controllerFirst,
  ordersTopic,
  orderProducer,
  threeBrokers,
} from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { READING } from '../../format/openings.ts';

/** Broker 3 has left the ISR, and the consumer has since read records written after the opening. */
const WITHOUT_B3 =
  '!has(isr("orders-0"), 3) && position("consumer-1", "orders-0") > opening(logEndOffset("orders-0")) + 1 && since("RecordsConsumed client=consumer-1") < since("IsrChanged topic=orders partition=0")';
const SILENT_S = '{seconds("LinkCut", "IsrShrunk topic=orders partition=0")}';

export const highWatermark: Lesson = {
  format: 1,
  id: 'high-watermark',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Consumers read only committed records', ko: '커밋된 레코드만 읽는다' },
  question: { en: 'When can a consumer read a record?', ko: '컨슈머는 언제부터 레코드를 읽을 수 있을까요?' },
  run: {
    seed: 15,
    cluster: threeBrokers({
      brokers: controllerFirst(2, 1, 3),
      topics: [ordersTopic(1)],
      // With acks=all the leader would wait on the first request, and no follower would visibly fall behind.
      producers: [{ name: 'producer-1', config: { ...orderProducer(2), configs: { acks: '1' } } }],
      consumers: [{ name: 'consumer-1', config: consumerOf('orders') }],
    }),
    commands: [],
    open: READING,
  },
  reveals: ['samples'],
  situation: [
    {
      en: 'Broker {leader("orders-0")} is the leader of orders-0, so every write goes to it first.',
      ko: 'orders-0의 리더는 브로커 {leader("orders-0")}입니다. 모든 쓰기는 먼저 리더로 갑니다.',
      holds: 'leader("orders-0") == 1',
      at: 'orders-0@b{leader("orders-0")}',
    },
    {
      en: 'A record is committed once all {size(isr("orders-0"))} in-sync replicas have it. The high watermark is the offset that separates committed records, shown in blue, from the rest.',
      ko: '동기화된 복제본 {size(isr("orders-0"))}개에 모두 들어간 레코드는 커밋되어 파란색으로 표시됩니다. 커밋된 레코드와 커밋 전 레코드의 경계가 되는 오프셋이 하이워터마크(HW)입니다.',
      holds: 'size(isr("orders-0")) == 3',
      at: 'orders-0@b2',
    },
    {
      en: 'The consumer can read only up to the high watermark.',
      ko: '컨슈머는 하이워터마크까지만 읽습니다.',
      holds: 'position("consumer-1", "orders-0") <= highWatermark("orders-0")',
      at: 'consumer-1',
      reveals: ['consumers'],
    },
  ],
  prediction: {
    question: {
      en: 'The network link between brokers 1 and 3 fails. What does the consumer read after that?',
      ko: '브로커 3과 브로커 1 사이의 네트워크 연결이 끊깁니다. 그 뒤로 컨슈머는 무엇을 읽을까요?',
    },
    answers: [
      {
        en: 'Nothing at first, then everything',
        ko: '한동안 아무것도 못 읽다가 모두 읽는다',
        holds: WITHOUT_B3,
        reply: {
          en: 'Correct. The high watermark could not advance until broker 3 was removed from the ISR.',
          ko: '맞습니다. 하이워터마크는 브로커 3이 ISR에서 빠질 때까지 오르지 못했습니다.',
          holds: '!has(isr("orders-0"), 3)',
          at: 'orders-0@b3',
        },
      },
      {
        en: 'Everything, with no delay: the leader has the records',
        ko: '전과 똑같이 모두 읽는다. 레코드는 리더에 있으니까',
        holds: 'has(isr("orders-0"), 3) && position("consumer-1", "orders-0") > opening(logEndOffset("orders-0")) + 1',
        reply: {
          en: 'The leader had the records, but they were not committed while broker 3 was still in the ISR. Consumers cannot read above the high watermark.',
          ko: '리더에는 레코드가 있었지만 브로커 3이 ISR에 있는 동안에는 커밋되지 않았습니다. 컨슈머는 하이워터마크 위의 레코드를 읽을 수 없습니다.',
          holds: WITHOUT_B3,
          at: 'orders-0@b{leader("orders-0")}',
        },
      },
      {
        en: 'Nothing until broker 3 reconnects',
        ko: '브로커 3이 돌아올 때까지 아무것도 못 읽는다',
        holds: 'position("consumer-1", "orders-0") <= opening(logEndOffset("orders-0")) + 1',
        reply: {
          en: 'Kafka waits only for members of the ISR. Once broker 3 was removed, the high watermark advanced without it.',
          ko: '카프카는 ISR에 있는 복제본만 기다립니다. 브로커 3이 ISR에서 빠지자 하이워터마크는 브로커 3 없이 올랐습니다.',
          holds: '!has(isr("orders-0"), 3)',
          at: 'orders-0@b3',
        },
      },
    ],
  },
  task: {
    en: 'Cut the network link between brokers 1 and 3, and watch the high watermark.',
    ko: '브로커 1과 3 사이의 네트워크 연결을 끊고 하이워터마크(HW)를 지켜보세요.',
    inOrder: true,
    showsActions: true,
    goals: [
      {
        en: 'New records are waiting to be committed',
        ko: '새 레코드가 커밋되지 못하고 쌓인다',
        when: 'quiet("HighWatermarkAdvanced topic=orders partition=0 role=leader") > 2.5 && logEndOffset("orders-0") > highWatermark("orders-0")',
      },
      {
        en: 'The high watermark advances again without broker 3',
        ko: '브로커 3 없이 하이워터마크가 다시 오른다',
        when: WITHOUT_B3,
      },
    ],
    hints: [
      {
        en: 'Leave broker 3 running. It only needs to lose its link to the leader.',
        ko: '브로커 3은 그대로 두고 리더와의 연결만 끊으면 됩니다.',
      },
      {
        en: 'Click broker 3, open “Network” and cut the link to broker 1. Then wait a few seconds.',
        ko: '브로커 3을 누르고 ‘네트워크’에서 브로커 1을 고른 다음 몇 초 기다리세요.',
      },
    ],
  },
  solution: [{ command: { type: 'cutLink', from: 'b1', to: 'b3' } }],
  explanation: [
    {
      en: 'The leader kept appending records, but the high watermark is the lowest log end offset in the ISR, so it stopped advancing.',
      ko: '리더는 새 레코드를 계속 받았지만, 하이워터마크는 ISR에서 가장 낮은 로그 끝 오프셋이므로 오르지 못했습니다.',
      holds:
        'logEndOffset("orders-0") > logEndOffset("orders-0", 3) && count("IsrChanged topic=orders partition=0") > 0',
      at: 'orders-0@b{leader("orders-0")}',
      reveals: ['offsets'],
    },
    {
      en: `After ${SILENT_S} seconds without a Fetch request from broker 3, the leader removed it from the ISR. Brokers {isr("orders-0")} remain.`,
      ko: `브로커 3이 ${SILENT_S}초 동안 Fetch 요청을 보내지 않자 리더가 ISR에서 뺐습니다. ISR에는 {isr("orders-0")}(이)가 남았습니다.`,
      holds: 'seconds("LinkCut", "IsrShrunk topic=orders partition=0") > 0',
      at: 'zookeeper',
    },
    {
      en: 'Since Kafka 3.7, the high watermark advances only while the ISR has at least min.insync.replicas members, which is {config("orders", "min.insync.replicas")} here.',
      ko: '하이워터마크는 ISR에 복제본이 min.insync.replicas개, 여기서는 {config("orders", "min.insync.replicas")}개 이상 있을 때만 오릅니다. 카프카 3.7부터 그렇습니다.',
      holds: 'size(isr("orders-0")) >= 2 && config("orders", "min.insync.replicas") == "2"',
      at: 'orders-0',
    },
  ],
  remember: {
    en: 'A record is committed once every replica in the ISR has it. Only then can consumers read it.',
    ko: 'ISR의 모든 복제본에 들어간 레코드만 커밋되고, 컨슈머는 그때부터 볼 수 있습니다.',
  },
  simplified: {
    en: 'A follower may lag for 6 seconds here. The default is 30 (replica.lag.time.max.ms).',
    ko: '여기서는 팔로워가 6초까지 뒤처져도 ISR에 남습니다. 기본값은 30초입니다(replica.lag.time.max.ms).',
  },
  documentation: ['Design: Replication', 'replica.lag.time.max.ms'],
};
