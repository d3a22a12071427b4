import { manualProducer } from '../../../scenario/format/building-blocks.ts';
import { cityOrders } from '../../format/city-orders.ts';
import { conceptsBefore } from '../../format/concepts.ts';
import { EMPTY_PARTS } from '../../format/lesson-json.ts';
import type { Lesson } from '../../format/lesson.ts';
import { addConsumer, send, start, stop } from '../../format/moves.ts';
import { goalOf } from '../../script/goal-conditions.ts';
import { member, ordersCluster } from '../clusters/orders.ts';
import { group } from './challenge.ts';

const SLOW_MEMBER = member({ 'max.poll.records': '1' }, { processingMs: 1000 });
const AT_FULL_SPEED =
  'groupState("billing") == "Stable" && members("billing") == partitions("orders") && idle("billing") == 0 && quiet("GroupAssigned groupId=billing") > 2';
const COMMON = { format: 1, ...EMPTY_PARTS, look: { stage: 'partitions' } } as const;

/** The tasks that end the first two chapters. */
export const firstStepsChallenges: readonly Lesson[] = [
  {
    ...COMMON,
    id: 'build-a-backlog',
    title: {
      en: 'Test the lag alert',
      ko: '컨슈머 랙 알림 시험하기',
    },
    question: {
      en: 'Can you make lag appear, and disappear?',
      ko: '컨슈머 랙을 만들었다가 없앨 수 있을까요?',
    },
    run: {
      seed: 1,
      cluster: ordersCluster(1, manualProducer('orders', {}), [member()]),
      commands: [],
      open: { when: 'committed("billing", "orders-0") == 0', afterMs: 1000 },
    },
    reveals: ['producers', 'consumers'],
    assumes: conceptsBefore('key'),
    task: {
      en: 'Billing’s new alert should fire at a lag of 3, and you want to test it. Cause that lag, and then get rid of it. Par is the number of moves that a good solution takes.',
      ko: '컨슈머 랙이 3이 되면 울리는 알림을 새로 만들어서 시험해 보려고 합니다. 컨슈머 랙을 그만큼 만들었다가 다시 없애세요. 기준은 모범 풀이에 드는 동작 수입니다.',
      inOrder: true,
      goals: [
        {
          ...goalOf({ kind: 'lagAtLeast', group, count: 3 }),
          en: 'The lag is at least 3',
          ko: '컨슈머 랙이 3 이상이다',
        },
        { ...goalOf({ kind: 'lagAtMost', group, count: 0 }), en: 'The lag is back at 0', ko: '컨슈머 랙이 다시 0이다' },
      ],
      allowed: ['stop', 'start', 'send'],
      par: 5,
      hints: [
        {
          en: 'Lag needs records that nobody is reading.',
          ko: '아무도 읽지 않는 레코드가 있어야 컨슈머 랙이 생깁니다.',
        },
        {
          en: 'Stop consumer-1, send three messages, and start it again.',
          ko: 'consumer-1을 멈추고 메시지 세 개를 보낸 뒤 다시 시작하세요.',
        },
      ],
    },
    solution: [
      stop('consumer-1'),
      ...['coffee', 'tea', 'cake'].map((value) => ({ ...send(value), afterMs: 1000 })),
      start('consumer-1', 'logEndOffset("orders-0") >= 3'),
    ],
    remember: {
      en: 'Lag is the distance between writing and reading. It means that records are late, not that they are lost.',
      ko: '컨슈머 랙은 쓴 곳과 읽은 곳 사이의 거리입니다. 처리가 늦다는 뜻이지 레코드를 잃었다는 뜻이 아닙니다.',
    },
  },
  {
    ...COMMON,
    id: 'share-the-work',
    title: {
      en: 'Get ready for the sale',
      ko: '할인 행사 준비하기',
    },
    question: {
      en: 'Do you need another member, or another group?',
      ko: '멤버를 늘릴까요, 그룹을 늘릴까요?',
    },
    run: {
      seed: 1,
      cluster: ordersCluster(3, cityOrders(1.2), [SLOW_MEMBER]),
      commands: [],
      open: { when: 'positionLag("billing") >= 8 && processed("consumer-1") > 2' },
    },
    reveals: ['consumers'],
    assumes: conceptsBefore('replica'),
    task: {
      en: 'Billing is falling behind. Make it as fast as this topic allows, without paying for an idle consumer. The service shipping must also get every order.',
      ko: '청구가 밀리고 있습니다. 노는 컨슈머 없이 이 토픽에서 낼 수 있는 최대 속도를 내세요. 배송 서비스인 shipping도 모든 주문을 받아야 합니다.',
      goals: [
        {
          en: 'billing works at full speed, with nobody idle',
          ko: 'billing이 노는 멤버 없이 최대 속도로 일한다',
          when: AT_FULL_SPEED,
        },
        {
          en: 'At the same time, shipping has caught up with the orders',
          ko: '그 상태에서 shipping도 주문을 따라잡았다',
          when: `${AT_FULL_SPEED} && committed("shipping", "orders-0") > 0 && positionLag("shipping") <= 3`,
        },
      ],
      allowed: ['clients', 'kill', 'stop', 'start'],
      par: 3,
      hints: [
        {
          en: 'Count the partitions. Members of one group share the records, and each group gets them all.',
          ko: '파티션 수를 세어 보세요. 한 그룹의 멤버들은 레코드를 나눠 받고, 그룹은 저마다 전부 받습니다.',
        },
        {
          en: 'Add two consumers to billing. Then add a consumer group.',
          ko: 'billing에 컨슈머 둘을 추가하세요. 그다음 컨슈머 그룹을 추가하세요.',
        },
      ],
    },
    solution: [
      addConsumer('consumer-2', SLOW_MEMBER),
      { ...addConsumer('consumer-3', SLOW_MEMBER), afterMs: 500 },
      {
        ...addConsumer('consumer-4', member({}, { group: 'shipping' })),
        button: { en: 'Add the group shipping', ko: '그룹 shipping 추가' },
        afterMs: 500,
      },
    ],
    remember: {
      en: 'To share one job, add members, up to one for each partition. For another job, add a group.',
      ko: '한 가지 일을 나누려면 파티션 수까지 멤버를 늘리고, 다른 일을 하려면 그룹을 추가합니다.',
    },
  },
];
