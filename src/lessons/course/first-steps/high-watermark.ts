import {
  consumerOf,
  controllerFirst,
  ordersTopic,
  orderProducer,
  threeBrokers,
} from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { READING } from '../../format/openings.ts';
import { conceptsBefore } from '../../format/concepts.ts';

/** Broker 3 has left the ISR, and the consumer has since read records written after the opening. */
const WITHOUT_B3 =
  '!has(isr("orders-0"), 3) && position("consumer-1", "orders-0") > opening(logEndOffset("orders-0")) + 1 && since("RecordsConsumed client=consumer-1") < since("IsrChanged topic=orders partition=0")';
const SILENT_S = '{seconds("LinkCut", "IsrShrunk topic=orders partition=0")}';

export const highWatermark: Lesson = {
  format: 1,
  id: 'high-watermark',
  modes: ['zookeeper', 'kraft'],
  title: {
    en: 'Written, but can it be read?',
    ko: '쓰기는 됐는데, 읽을 수 있을까요?',
  },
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
  assumes: conceptsBefore('highWatermark'),
  situation: [
    {
      en: 'Billing must never charge for an order that a broker failure could still erase. Every order reaches the leader, broker {leader("orders-0")}, before any follower has it.',
      ko: '브로커 장애로 사라질 수도 있는 주문에 요금을 청구해서는 안 됩니다. 주문은 언제나 팔로워보다 리더인 브로커 {leader("orders-0")}에 먼저 도착합니다.',
      holds: 'leader("orders-0") == 1',
      at: 'leader:orders-0',
    },
    {
      en: 'The offset that a replica will write next is its log end offset. The lowest one that the leader knows of in the ISR is the high watermark. It is the top of the blue area, which holds the committed records.',
      ko: '복제본이 다음에 쓸 오프셋을 로그 끝 오프셋이라고 합니다. 리더가 아는 ISR의 로그 끝 오프셋 중 가장 작은 값이 하이워터마크입니다. 커밋된 레코드가 담긴 파란 영역의 윗선입니다.',
      holds: 'size(isr("orders-0")) == 3',
      at: 'high-watermark:orders-0',
      teaches: ['highWatermark', 'logEndOffset'],
    },
    {
      en: 'consumer-1 fetches from the leader, not from the followers.',
      ko: 'consumer-1은 팔로워가 아니라 리더에게서 레코드를 가져옵니다.',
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
        ko: '한동안 못 읽다가 나중에 모두 읽는다',
        holds: WITHOUT_B3,
        reply: {
          en: 'Correct. The high watermark could not advance until broker 3 was removed from the ISR.',
          ko: '맞습니다. 하이워터마크는 브로커 3이 ISR에서 빠질 때까지 오르지 못했습니다.',
          holds: '!has(isr("orders-0"), 3)',
          at: 'high-watermark:orders-0',
        },
      },
      {
        en: 'Everything, without any delay',
        ko: '지연 없이 계속 모두 읽는다',
        holds: 'has(isr("orders-0"), 3) && position("consumer-1", "orders-0") > opening(logEndOffset("orders-0")) + 1',
        reply: {
          en: 'The leader had the records, but they were not committed while broker 3 was still in the ISR. Consumers cannot read above the high watermark.',
          ko: '리더에는 레코드가 있었지만 브로커 3이 ISR에 있는 동안에는 커밋되지 않았습니다. 컨슈머는 하이워터마크 위의 레코드를 읽을 수 없습니다.',
          holds: WITHOUT_B3,
          at: 'high-watermark:orders-0',
        },
      },
      {
        en: 'Nothing, until broker 3 reconnects',
        ko: '브로커 3이 다시 연결될 때까지 못 읽는다',
        holds: 'position("consumer-1", "orders-0") <= opening(logEndOffset("orders-0")) + 1',
        reply: {
          en: 'Kafka waits only for members of the ISR. Once broker 3 was removed, the high watermark advanced without it.',
          ko: '카프카는 ISR에 있는 복제본만 기다립니다. 브로커 3이 ISR에서 빠지자 하이워터마크는 브로커 3 없이 올랐습니다.',
          holds: '!has(isr("orders-0"), 3)',
          at: 'high-watermark:orders-0',
        },
      },
    ],
  },
  task: {
    en: 'Keep broker 3 from reaching the leader, and watch the high watermark and the consumer.',
    ko: '브로커 3이 리더에 닿지 못하게 하고, 하이워터마크와 컨슈머를 지켜보세요.',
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
        ko: '브로커 3을 누르고 ‘네트워크’에서 브로커 1 옆의 ‘끊기’를 누른 다음 몇 초 기다리세요.',
      },
    ],
  },
  solution: [{ command: { type: 'cutLink', from: 'b1', to: 'b3' } }],
  explanation: [
    {
      en: 'The leader kept appending records, but broker 3 held the high watermark down. The consumer got none of the records above it.',
      ko: '리더는 계속 레코드를 기록했지만 브로커 3 때문에 하이워터마크가 오르지 못했습니다. 그 위의 레코드는 컨슈머에게 하나도 가지 않았습니다.',
      holds:
        'logEndOffset("orders-0") > logEndOffset("orders-0", 3) && count("IsrChanged topic=orders partition=0") > 0',
      at: 'high-watermark:orders-0',
      replay: {
        until: 'firstAt("IsrChanged topic=orders") - 1',
        shows: 'logEndOffset("orders-0") > highWatermark("orders-0") + 3',
      },
    },
    {
      en: `After ${SILENT_S} seconds without a Fetch request, broker 3 was removed from the ISR. The remaining replicas had the waiting records, so the high watermark jumped.`,
      ko: `Fetch 요청 없이 ${SILENT_S}초가 지나자 브로커 3이 ISR에서 빠졌습니다. 남은 복제본에는 기다리던 레코드가 있었으므로 하이워터마크가 단번에 올랐습니다.`,
      holds: 'seconds("LinkCut", "IsrShrunk topic=orders partition=0") > 0',
      at: 'high-watermark:orders-0',
      replay: {
        until: 'firstAt("HighWatermarkAdvanced topic=orders role=leader", firstAt("IsrChanged topic=orders")) + 0.3',
        shows: 'highWatermark("orders-0") > logEndOffset("orders-0", 3)',
      },
    },
    {
      en: 'The consumer then got them all. It was late, but it saw only records that every replica in the ISR has.',
      ko: '그러자 컨슈머가 그 레코드를 모두 받았습니다. 늦기는 했지만 ISR의 모든 복제본에 있는 레코드만 읽었습니다.',
      holds: WITHOUT_B3,
      at: 'consumer-1',
      replay: {
        until: 'latestAt("RecordsConsumed topic=orders")',
        shows: 'position("consumer-1", "orders-0") > logEndOffset("orders-0", 3)',
      },
    },
  ],
  remember: {
    en: 'A record is committed once every replica in the ISR has it. Only then can consumers read it.',
    ko: 'ISR의 모든 복제본에 들어간 레코드만 커밋되고, 컨슈머는 그때부터 볼 수 있습니다.',
  },
  production: {
    en: 'When consumers get nothing for many seconds and show no lag, look for a follower that has stopped fetching. Lag counts only up to the high watermark, which this command prints.',
    ko: '컨슈머 랙은 없는데 한참 동안 아무것도 읽지 못한다면 Fetch 요청을 멈춘 팔로워를 찾아보세요. 컨슈머 랙은 하이워터마크까지만 셉니다. 하이워터마크는 다음 명령으로 볼 수 있습니다.',
    configs: [{ of: 'broker', name: 'replica.lag.time.max.ms', default: '30000' }],
    commands: ['kafka-get-offsets.sh --bootstrap-server localhost:9092 --topic orders'],
    link: '41/design/design/#replication',
  },
  simplified: {
    en: 'A follower may lag for 6 seconds here. The default is 30 (replica.lag.time.max.ms).',
    ko: '여기서는 팔로워가 6초까지 뒤처져도 ISR에 남습니다. 기본값은 30초입니다(replica.lag.time.max.ms).',
  },
  documentation: ['Design: Replication', 'replica.lag.time.max.ms'],
};
