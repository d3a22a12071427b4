import {
  consumerOf,
  controllerFirst,
  ordersTopic,
  steadyProducer,
  threeBrokers,
} from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';

/** Broker 3 has left the ISR, and the consumer has since read records written after the opening. */
const WITHOUT_B3 =
  '!has(isr("orders-0"), 3) && position("consumer-1", "orders-0") > opening(logEndOffset("orders-0")) + 1 && since("RecordsConsumed client=consumer-1") < since("IsrChanged topic=orders partition=0")';
const SILENT_S = '{seconds("LinkCut", "IsrShrunk topic=orders partition=0")}';

export const highWatermark: Lesson = {
  format: 1,
  id: 'high-watermark',
  title: { en: 'Consumers drink only committed water', ko: '커밋된 레코드만 읽는다' },
  question: { en: 'When may a consumer read a record?', ko: '컨슈머는 언제부터 레코드를 읽을 수 있을까요?' },
  run: {
    seed: 15,
    cluster: threeBrokers({
      brokers: controllerFirst(2, 1, 3),
      topics: [ordersTopic(1)],
      // With acks=all the leader would wait on the first request, and no follower would visibly fall behind.
      producers: [{ name: 'producer-1', config: { ...steadyProducer(2), configs: { acks: '1' } } }],
      consumers: [{ name: 'consumer-1', config: consumerOf('orders') }],
    }),
    commands: [],
    openMs: 30_000,
  },
  situation: [
    {
      en: 'Broker {leader("orders-0")} leads orders-0, and every write goes to it first.',
      ko: 'orders-0의 리더는 브로커 {leader("orders-0")}입니다. 모든 쓰기는 먼저 리더로 갑니다.',
      holds: 'leader("orders-0") == 1',
      at: 'orders-0@b{leader("orders-0")}',
    },
    {
      en: 'Records below the surface are committed: all {size(isr("orders-0"))} replicas in sync have them. The surface is the high watermark.',
      ko: '수면 아래의 레코드는 커밋되었습니다. 동기화된 복제본 {size(isr("orders-0"))}개에 모두 있다는 뜻이고, 그 수면이 하이워터마크입니다.',
      holds: 'size(isr("orders-0")) == 3',
      at: 'orders-0@b2',
    },
    {
      en: 'The consumer reads up to the surface and no further.',
      ko: '컨슈머는 수면까지만 읽습니다.',
      holds: 'position("consumer-1", "orders-0") <= highWatermark("orders-0")',
      at: 'consumer-1',
    },
  ],
  prediction: {
    question: {
      en: 'Broker 3 cannot reach broker 1 any more. What does the consumer read from then on?',
      ko: '브로커 3과 브로커 1 사이가 끊깁니다. 그 뒤로 컨슈머는 무엇을 읽을까요?',
    },
    answers: [
      {
        en: 'Nothing at first, then everything',
        ko: '한동안 아무것도 못 읽다가 모두 읽는다',
        holds: WITHOUT_B3,
        reply: {
          en: 'That is what happened. The surface waited for broker 3 until it was out of the ISR.',
          ko: '그대로 되었습니다. 수면은 브로커 3이 ISR에서 빠질 때까지 기다렸습니다.',
          holds: '!has(isr("orders-0"), 3)',
          at: 'orders-0@b3',
        },
      },
      {
        en: 'Everything, as before: the leader has the records',
        ko: '전과 똑같이 모두 읽는다. 레코드는 리더에 있으니까',
        holds: 'has(isr("orders-0"), 3) && position("consumer-1", "orders-0") > opening(logEndOffset("orders-0")) + 1',
        reply: {
          en: 'The leader had them, but did not hand them out: broker 3 was still in the ISR. They waited above the surface in the leader’s tank.',
          ko: '브로커 3이 ISR에 있는 동안 리더는 새 레코드를 내주지 않았습니다. 그 레코드는 리더 수조의 수면 위에서 기다렸습니다.',
          holds: WITHOUT_B3,
          at: 'orders-0@b{leader("orders-0")}',
        },
      },
      {
        en: 'Nothing until broker 3 is back',
        ko: '브로커 3이 돌아올 때까지 아무것도 못 읽는다',
        holds: 'position("consumer-1", "orders-0") <= opening(logEndOffset("orders-0")) + 1',
        reply: {
          en: 'Kafka waits only for members of the ISR. Once broker 3 was out, the surface rose without it.',
          ko: '카프카는 ISR에 있는 복제본만 기다립니다. 브로커 3이 ISR에서 빠지자 수면은 브로커 3 없이 올랐습니다.',
          holds: '!has(isr("orders-0"), 3)',
          at: 'orders-0@b3',
        },
      },
    ],
  },
  task: {
    en: 'Cut the cable between brokers 1 and 3, and watch the surface.',
    ko: '브로커 1과 3 사이의 선을 끊고 수면을 지켜보세요.',
    inOrder: true,
    goals: [
      {
        en: 'Records wait above the surface',
        ko: '수면 위에서 레코드가 기다린다',
        when: 'quiet("HighWatermarkAdvanced topic=orders partition=0 role=leader") > 2.5 && logEndOffset("orders-0") > highWatermark("orders-0")',
      },
      {
        en: 'The surface rises again, without broker 3',
        ko: '브로커 3 없이 수면이 다시 오른다',
        when: WITHOUT_B3,
      },
    ],
    hints: [
      {
        en: 'Broker 3 is alive; it must only stop fetching from the leader.',
        ko: '브로커 3은 살아 있되 리더에게서 가져오지 못하기만 하면 됩니다.',
      },
      {
        en: 'Click broker 3. Under Cables press b1, then let the cluster run.',
        ko: '브로커 3을 누르고 ‘선’에서 b1을 누른 다음, 클러스터를 계속 돌리세요.',
      },
    ],
  },
  solution: [{ command: { type: 'cutLink', from: 'b1', to: 'b3' } }],
  explanation: [
    {
      en: 'The leader took new records, but the surface stands at the lowest end among the replicas in sync.',
      ko: '리더는 새 레코드를 받았지만, 수면은 동기화된 복제본 가운데 가장 뒤처진 것의 로그 끝에 머뭅니다.',
      holds:
        'logEndOffset("orders-0") > logEndOffset("orders-0", 3) && count("IsrChanged topic=orders partition=0") > 0',
      at: 'orders-0@b{leader("orders-0")}',
    },
    {
      en: `Broker 3 was silent for ${SILENT_S} seconds, then the leader took it out of the ISR: {isr("orders-0")} remain.`,
      ko: `브로커 3이 ${SILENT_S}초 동안 조용하자 리더가 ISR에서 뺐습니다. ISR에는 {isr("orders-0")}(이)가 남았습니다.`,
      holds: 'seconds("LinkCut", "IsrShrunk topic=orders partition=0") > 0',
      at: 'zookeeper',
    },
    {
      en: 'The surface rises only while the ISR has at least min.insync.replicas members, here {config("orders", "min.insync.replicas")}. That is so since Kafka 3.7.',
      ko: '수면은 ISR에 복제본이 min.insync.replicas개, 여기서는 {config("orders", "min.insync.replicas")}개 이상 있을 때만 오릅니다. 카프카 3.7부터 그렇습니다.',
      holds: 'size(isr("orders-0")) >= 2 && config("orders", "min.insync.replicas") == "2"',
      at: 'orders-0',
    },
  ],
  remember: {
    en: 'A record is committed once every replica in the ISR has it, and only then do consumers see it.',
    ko: 'ISR의 모든 복제본에 들어간 레코드만 커밋되고, 컨슈머는 그때부터 볼 수 있습니다.',
  },
  simplified: {
    en: 'A follower may be silent for 6 seconds here, and for 30 by default.',
    ko: '여기서는 팔로워가 6초까지 조용해도 됩니다. 기본값은 30초입니다.',
  },
  documentation: ['Design: Replication', 'replica.lag.time.max.ms'],
  recorded: 'isr-shrink-expand',
  anchor: { real: 'STOP b3', here: ['ProcessPaused', 'LinkCut'] },
};
