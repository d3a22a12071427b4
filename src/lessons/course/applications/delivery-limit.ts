import type { Lesson } from '../../format/lesson.ts';
import { cityOrders } from '../../format/city-orders.ts';
import { packer, packingRun, SHARE_LESSON } from '../clusters/share-group.ts';

const POISON_OFFSET = 'first("ShareRecordsChanged cause=release", "firstOffset")';
const IS_ARCHIVED = 'count("ShareRecordsChanged state=archived") > 0';
const LATER_IS_DONE = `latest("ShareRecordsChanged cause=accept", "firstOffset") > ${POISON_OFFSET}`;
const WENT_ON =
  'seconds("ShareRecordsChanged cause=fetch deliveryCount=3", "ShareRecordsChanged cause=accept") < seconds("ShareRecordsChanged cause=fetch deliveryCount=3", "ShareRecordsChanged state=archived")';

export const deliveryLimit: Lesson = {
  ...SHARE_LESSON,
  id: 'delivery-limit',
  title: {
    en: 'A poison record in a share group',
    ko: '공유 그룹의 포이즌 레코드',
  },
  question: {
    en: 'Do later records wait for one that keeps failing?',
    ko: '계속 실패하는 레코드를 뒤의 레코드가 기다릴까요?',
  },
  run: {
    seed: 73,
    ...packingRun(cityOrders(0.25, { keys: ['seoul'], keyCount: 1 }), [packer(2000), packer(2000)]),
    open: { when: 'processed("consumer-1") > 0 && processed("consumer-2") > 0' },
  },
  showsCode: ['consumer-1'],
  situation: [
    {
      en: 'One malformed order once stopped all billing for Seoul. Could it stop packing too? All these orders have the key seoul, so a consumer group would process them strictly in order.',
      ko: '잘못된 주문 하나 때문에 서울의 청구가 전부 멈춘 적이 있습니다. 포장도 그렇게 멈출까요? 여기 주문은 키가 모두 seoul이라 컨슈머 그룹이라면 반드시 순서대로 처리합니다.',
      general: true,
      at: 'orders-0',
    },
    {
      en: 'The members of the share group packing accept each record that they have processed. If processing fails, they release the record, which gives it back to the leader.',
      ko: '공유 그룹 packing의 멤버는 처리한 레코드를 수락(accept)합니다. 처리에 실패하면 그 레코드를 리더에게 반환(release)합니다.',
      holds: 'processed("consumer-1") > 0 && processed("consumer-2") > 0',
      at: 'group:packing',
    },
  ],
  prediction: {
    question: {
      en: 'You send a record with the same key that always fails. What happens?',
      ko: '키가 같고 매번 실패하는 레코드를 보냅니다. 어떻게 될까요?',
    },
    answers: [
      {
        en: 'Later orders pass it, and its retries end',
        ko: '뒤의 주문이 앞지르고 재시도는 끝난다',
        holds: `${IS_ARCHIVED} && ${WENT_ON}`,
        reply: {
          en: 'Correct. Later orders were acknowledged while it kept failing, until the leader stopped delivering it.',
          ko: '맞습니다. 그 레코드가 실패를 거듭하다 전달이 종료될 때까지 뒤의 주문은 계속 처리됐습니다.',
          holds: WENT_ON,
          at: 'orders-0',
        },
      },
      {
        en: 'Later orders wait for it until its retries end',
        ko: '뒤의 주문이 재시도가 끝나기를 기다린다',
        holds: `!(${WENT_ON})`,
        reply: {
          en: 'A share group ignores keys when it delivers. Only the start offset waited for the record.',
          ko: '공유 그룹은 전달할 때 키를 보지 않습니다. 그 레코드를 기다린 것은 시작 오프셋뿐입니다.',
          holds: WENT_ON,
          at: 'orders-0',
        },
      },
      {
        en: 'Later orders pass it, and its retries continue',
        ko: '뒤의 주문이 앞지르고 재시도는 계속된다',
        holds: `!(${IS_ARCHIVED})`,
        reply: {
          en: 'The leader counts the deliveries of each record. At the limit, it stopped delivering this one.',
          ko: '리더는 레코드마다 전달 횟수를 셉니다. 한도에 이르자 이 레코드의 전달을 종료했습니다.',
          holds: IS_ARCHIVED,
          at: 'orders-0',
        },
      },
    ],
  },
  task: {
    en: 'Find out how often the group tries a poison record, and what the orders behind it do meanwhile.',
    ko: '그룹이 포이즌 레코드를 몇 번 시도하는지, 그동안 뒤의 주문은 어떻게 되는지 확인하세요.',
    showsActions: true,
    goals: [
      {
        en: 'A later order is acknowledged',
        ko: '뒤의 주문이 처리된다',
        when: LATER_IS_DONE,
      },
      {
        en: 'The poison record is no longer delivered',
        ko: '포이즌 레코드의 전달이 종료된다',
        when: IS_ARCHIVED,
      },
    ],
    hints: [
      {
        en: 'These consumers fail on the value “poison”.',
        ko: '이 컨슈머들은 값이 ‘poison’이면 실패합니다.',
      },
      {
        en: 'Press “Send a poison record”, and watch its delivery count.',
        ko: '‘포이즌 레코드 보내기’를 누르고 전달 횟수를 지켜보세요.',
      },
    ],
  },
  solution: [
    {
      button: {
        en: 'Send a poison record',
        ko: '포이즌 레코드 보내기',
      },
      when: '!has(values("orders-0"), "poison")',
      command: {
        type: 'produce',
        client: 'producer-1',
        topic: 'orders',
        partition: null,
        key: 'seoul',
        value: 'poison',
      },
    },
  ],
  explanation: [
    {
      en: 'Here the poison record is on its last attempt, and later orders are already done. Had this attempt succeeded, it would have come after newer orders with the same key.',
      ko: '포이즌 레코드가 마지막으로 시도되는 지금, 뒤의 주문은 이미 끝났습니다. 이 시도가 성공했다면 키가 같은 더 새로운 주문보다 늦게 처리됐을 것입니다.',
      holds: WENT_ON,
      at: `record:orders-0#{${POISON_OFFSET}}`,
      replay: {
        until: 'firstAt("ShareRecordsChanged state=archived") - 0.5',
        shows: `${LATER_IS_DONE} && recordState("packing", "orders-0", ${POISON_OFFSET}) == "acquired"`,
      },
    },
    {
      en: 'After five failed deliveries, the record was archived, which means that this group will not get it again. The start offset moved on. The record is still in the log, but was never processed.',
      ko: '다섯 번 실패하자 레코드는 전달 종료(archived) 상태가 되어 이 그룹에 다시 전달되지 않습니다. 시작 오프셋도 그 뒤로 넘어갔습니다. 레코드는 로그에 남아 있지만 끝내 처리되지 않았습니다.',
      holds: `deliveryCount("packing", "orders-0", ${POISON_OFFSET}) == 5 && recordState("packing", "orders-0", ${POISON_OFFSET}) == "archived" && shareStartOffset("packing", "orders-0") > ${POISON_OFFSET}`,
      at: `record:orders-0#{${POISON_OFFSET}}`,
      replay: {
        until: 'firstAt("ShareRecordsChanged state=archived") + 1',
        shows: `recordState("packing", "orders-0", ${POISON_OFFSET}) == "archived"`,
      },
    },
    {
      en: 'A consumer that knows that a record can never succeed need not wait for the limit. It can reject the record, which archives it at once.',
      ko: '성공할 수 없는 레코드임을 안다면 한도까지 기다릴 필요가 없습니다. 컨슈머가 거부(reject)하면 곧바로 전달이 종료됩니다.',
      general: true,
      at: 'orders-0',
    },
  ],
  remember: {
    en: 'A share group gets past a failing record, but gives up order. If the order of a key matters, use a consumer group.',
    ko: '공유 그룹은 실패하는 레코드를 지나가는 대신 순서를 포기합니다. 키의 순서가 중요하면 컨슈머 그룹을 쓰세요.',
  },
  production: {
    en: 'Acknowledge explicitly: release a record after a temporary failure, and reject one that can never succeed. An archived record leaves no lag behind, so write it to a dead letter topic before you give up.',
    ko: '확인 응답을 명시적으로 보내세요. 일시적인 실패라면 반환하고, 성공할 수 없는 레코드는 거부하세요. 전달이 종료된 레코드는 컨슈머 랙(lag)에도 잡히지 않으니 포기하기 전에 데드 레터 토픽에 쓰세요.',
    configs: [
      { of: 'consumer', name: 'share.acknowledgement.mode', value: 'explicit', default: 'implicit' },
      { of: 'broker', name: 'group.share.delivery.count.limit', default: '5' },
    ],
    link: '42/configuration/broker-configs/#brokerconfigs_group.share.delivery.count.limit',
  },
  simplified: {
    en: 'Dead letter queues for share groups (KIP-1191) are not simulated.',
    ko: '공유 그룹의 데드 레터 큐(KIP-1191)는 시뮬레이션하지 않습니다.',
  },
  documentation: ['KIP-932', 'share.delivery.count.limit', 'KafkaShareConsumer.acknowledge'],
};
