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
  situation: [
    {
      en: 'All orders have the key seoul. A consumer group would process them strictly in order.',
      ko: '모든 주문의 키는 seoul입니다. 컨슈머 그룹이라면 순서대로 처리할 것입니다.',
      general: true,
      at: 'orders-0',
    },
    {
      en: 'The members of the share group packing accept each record that they have processed. If processing fails, they release the record.',
      ko: '공유 그룹 packing의 멤버는 처리한 레코드에 accept로 응답합니다. 처리에 실패하면 레코드를 반환(release)합니다.',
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
        en: 'Later orders overtake it, and its retries end',
        ko: '뒤의 주문이 앞지르고 재시도는 언젠가 끝난다',
        holds: `${IS_ARCHIVED} && ${WENT_ON}`,
        reply: {
          en: 'Correct. Later orders were acknowledged while it kept failing, until the leader archived it.',
          ko: '맞습니다. 그 레코드가 실패하다가 보관 처리될 때까지 뒤의 주문은 계속 처리되었습니다.',
          holds: WENT_ON,
          at: 'orders-0',
        },
      },
      {
        en: 'Later orders with that key wait for it',
        ko: '키가 같은 뒤의 주문이 기다린다',
        holds: `!(${WENT_ON})`,
        reply: {
          en: 'A share group ignores keys when it delivers. Only the start offset waited for the record.',
          ko: '공유 그룹은 전달할 때 키를 보지 않습니다. 그 레코드를 기다린 것은 시작 오프셋뿐입니다.',
          holds: WENT_ON,
          at: 'orders-0',
        },
      },
      {
        en: 'It is delivered again forever',
        ko: '끝없이 다시 전달된다',
        holds: `!(${IS_ARCHIVED})`,
        reply: {
          en: 'The leader counts the deliveries of each record. At the limit, it archived this one.',
          ko: '리더는 레코드마다 전달 횟수를 셉니다. 한도에 이르자 이 레코드를 보관 처리했습니다.',
          holds: IS_ARCHIVED,
          at: 'group:packing',
        },
      },
    ],
  },
  task: {
    en: 'Send a poison record, and follow its deliveries.',
    ko: '포이즌 레코드를 보내고 전달 과정을 지켜보세요.',
    showsActions: true,
    goals: [
      {
        en: 'A later order is acknowledged',
        ko: '뒤의 주문이 처리된다',
        when: LATER_IS_DONE,
      },
      {
        en: 'The poison record is archived',
        ko: '포이즌 레코드가 보관 처리된다',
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
      en: 'After five failed deliveries, the record was archived and the start offset moved on. It is still in the log, but was never processed.',
      ko: '전달이 다섯 번 실패하자 레코드가 보관 처리되고 시작 오프셋이 이동했습니다. 레코드는 로그에 남아 있지만 처리되지는 않았습니다.',
      holds: `deliveryCount("packing", "orders-0", ${POISON_OFFSET}) == 5 && recordState("packing", "orders-0", ${POISON_OFFSET}) == "archived" && shareStartOffset("packing", "orders-0") > ${POISON_OFFSET}`,
      at: 'orders-0',
    },
    {
      en: 'Had a retry succeeded, it would have come after newer orders with its key. A consumer can also reject a record, which archives it at once.',
      ko: '재시도가 성공했다면 키가 같은 더 새로운 주문보다 늦게 처리되었을 것입니다. 컨슈머가 레코드를 거부(reject)하면 곧바로 보관 처리됩니다.',
      general: true,
      at: 'group:packing',
    },
  ],
  remember: {
    en: 'A share group gets past a failing record, but gives up order. If the order of a key matters, use a consumer group.',
    ko: '공유 그룹은 실패하는 레코드를 지나가는 대신 순서를 포기합니다. 키의 순서가 중요하면 컨슈머 그룹을 쓰세요.',
  },
  simplified: {
    en: 'Dead letter queues for share groups (KIP-1191) are not simulated.',
    ko: '공유 그룹의 데드 레터 큐(KIP-1191)는 시뮬레이션하지 않습니다.',
  },
  documentation: ['KIP-932', 'share.delivery.count.limit', 'KafkaShareConsumer.acknowledge'],
};
