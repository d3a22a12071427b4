import type { Lesson } from '../../format/lesson.ts';
import { isDown } from '../../format/conditions.ts';
import { start, stop } from '../../format/moves.ts';
import { cityOrders } from '../../format/city-orders.ts';
import { APPLICATION_LESSON, member, ordersCluster } from '../clusters/orders.ts';

const ASSIGNED = '"PartitionsAssigned client=consumer-1"';
const REBALANCES = 'count("GroupRebalanceStarted")';
const HAS_RETURNED = `count(${ASSIGNED}) > 0 && first(${ASSIGNED}, "generation") == opening(generation("billing"))`;
const HAS_TAKEN_OVER = 'position("consumer-1", "orders-1") >= 0';

export const staticMembership: Lesson = {
  ...APPLICATION_LESSON,
  id: 'static-membership',
  title: { en: 'Static membership', ko: '정적 멤버십' },
  question: { en: 'What does a deploy do to a consumer group?', ko: '배포할 때 컨슈머 그룹에는 무슨 일이 생길까요?' },
  run: {
    seed: 61,
    cluster: ordersCluster(2, cityOrders(0.7, { keyCount: 4 }), [
      member({ 'session.timeout.ms': '120000', 'group.instance.id': 'pod-1' }),
      member(),
    ]),
    commands: [],
    open: { when: 'position("consumer-1", "orders-0") > 1 && position("consumer-2", "orders-1") > 0' },
  },
  showsCode: ['consumer-1', 'consumer-2'],
  situation: [
    {
      en: 'Every deploy of the billing service interrupts it twice for each instance. An ordinary member such as consumer-2 causes one rebalance when it leaves, and another when it joins again.',
      ko: '청구 서비스는 배포할 때마다 인스턴스당 두 번씩 멈춥니다. consumer-2 같은 일반 멤버는 나갈 때 한 번, 다시 들어올 때 또 한 번 리밸런싱을 일으키기 때문입니다.',
      holds: 'size(assigned("consumer-2")) == 1',
      at: 'consumer-2',
    },
    {
      en: 'consumer-1 is a static member, with a fixed group.instance.id. Like any member, it sends heartbeats, regular signs of life, to the coordinator, the broker that manages the group. Its session expires after {setting("consumer-1", "session.timeout.ms") / 1000} seconds without one.',
      ko: 'consumer-1은 고정된 group.instance.id가 있는 정적 멤버입니다. 다른 멤버처럼 그룹을 관리하는 브로커인 코디네이터에 살아 있다는 신호인 하트비트를 보냅니다. 하트비트가 {setting("consumer-1", "session.timeout.ms") / 1000}초 동안 없으면 세션이 만료됩니다.',
      holds: 'size(assigned("consumer-1")) == 1',
      at: 'session:consumer-1',
    },
  ],
  prediction: {
    question: {
      en: 'You stop consumer-1 for a short deploy. What happens to its partition?',
      ko: '배포를 위해 consumer-1을 잠깐 멈춥니다. 맡고 있던 파티션은 어떻게 될까요?',
    },
    answers: [
      {
        en: 'It moves to consumer-2 in the meantime',
        ko: '그동안 consumer-2가 넘겨받는다',
        holds: `size(first("PartitionsAssigned client=consumer-2", "partitions")) == 2 && !(${HAS_RETURNED})`,
        reply: {
          en: 'A static member does not leave the group when it closes. The coordinator keeps its partitions for it until its session expires.',
          ko: '정적 멤버는 종료할 때 그룹을 떠나지 않습니다. 코디네이터는 세션이 만료될 때까지 그 멤버의 파티션을 그대로 둡니다.',
          holds: HAS_RETURNED,
          at: 'consumer-1',
        },
      },
      {
        en: 'It is not read in the meantime',
        ko: '그동안 읽히지 않는다',
        holds: HAS_RETURNED,
        reply: {
          en: 'Correct. consumer-1 got {opening(assigned("consumer-1"))} back without a rebalance.',
          ko: '맞습니다. consumer-1은 리밸런싱 없이 {opening(assigned("consumer-1"))}(을)를 돌려받았습니다.',
          holds: HAS_RETURNED,
          at: 'consumer-1',
        },
      },
      {
        en: 'It rejects writes in the meantime',
        ko: '그동안 새 쓰기를 거부한다',
        holds: `failed("producer-1") > 0 && !(${HAS_RETURNED})`,
        reply: {
          en: 'Writes never depend on consumers. New orders wait in the log until the member returns.',
          ko: '쓰기는 컨슈머와 상관없이 이루어집니다. 새 주문은 멤버가 돌아올 때까지 로그에서 기다립니다.',
          holds: 'failed("producer-1") == 0',
          at: '{opening(assigned("consumer-1"))}',
        },
      },
    ],
    replay: { until: `firstAt(${ASSIGNED})`, shows: `${REBALANCES} == 0` },
  },
  task: {
    en: 'Restart consumer-1 without causing a rebalance. Then find out how the group reacts when consumer-2 stops.',
    ko: '리밸런싱을 일으키지 않고 consumer-1을 재시작하세요. 그다음 consumer-2가 멈추면 그룹이 어떻게 반응하는지 확인하세요.',
    goals: [
      { en: 'consumer-1 returns without a rebalance', ko: 'consumer-1이 리밸런싱 없이 돌아온다', when: HAS_RETURNED },
      {
        en: 'Without consumer-2, the group rebalances',
        ko: 'consumer-2가 멈추자 리밸런싱한다',
        when: `${isDown('consumer-2')} && ${HAS_TAKEN_OVER}`,
      },
    ],
    inOrder: true,
    deadEnds: [
      {
        en: 'The group rebalanced before consumer-1 was back. Restart only consumer-1, within its session timeout of two minutes.',
        ko: 'consumer-1이 돌아오기 전에 그룹이 리밸런싱했습니다. consumer-1만 세션 타임아웃인 2분 안에 재시작하세요.',
        when: `${REBALANCES} > 0 && !(${HAS_RETURNED})`,
      },
    ],
    hints: [
      {
        en: 'The coordinator recognizes the new process by its group.instance.id.',
        ko: '코디네이터는 group.instance.id로 새 프로세스를 알아봅니다.',
      },
      {
        en: 'Press “Stop consumer-1”, “Start consumer-1” and “Stop consumer-2”, in that order.',
        ko: '‘consumer-1 정상 종료’, ‘consumer-1 시작’, ‘consumer-2 정상 종료’를 차례로 누르세요.',
      },
    ],
  },
  solution: [
    stop('consumer-1', `!(${HAS_RETURNED})`),
    start('consumer-1', 'lag("billing", "orders-0") >= 2'),
    stop('consumer-2', `${HAS_RETURNED} && since("RecordsConsumed client=consumer-1") < since(${ASSIGNED})`),
  ],
  explanation: [
    {
      en: 'While consumer-1 was down, the coordinator reserved its partition, and consumer-2 read on undisturbed. That matters most when members keep caches or local state for their partitions.',
      ko: 'consumer-1이 다운된 동안 코디네이터는 그 파티션을 남겨 두었고, consumer-2는 방해받지 않고 계속 읽었습니다. 멤버가 파티션별 캐시나 로컬 상태를 갖고 있을 때 특히 유용합니다.',
      holds: HAS_RETURNED,
      at: 'consumer-1',
      replay: {
        until: 'firstAt("ProcessStarting host=consumer-1") - 0.01',
        shows: `${isDown('consumer-1')} && ${REBALANCES} == 0 && members("billing") == 2`,
      },
    },
    {
      en: 'When consumer-2 stopped, its partition had a new consumer within seconds. If a static member never returns, its partitions wait for the whole session timeout.',
      ko: 'consumer-2가 멈추자 그 파티션은 몇 초 만에 새 컨슈머에게 넘어갔습니다. 반면 정적 멤버가 돌아오지 않으면 그 파티션은 세션 타임아웃 내내 기다립니다.',
      holds: HAS_TAKEN_OVER,
      at: 'consumer-2',
      replay: {
        from: 'latestAt("GroupRebalanceStarted")',
        until: `latestAt(${ASSIGNED})`,
        shows: 'size(assigned("consumer-1")) == 2',
      },
    },
  ],
  remember: {
    en: 'A static member can restart without a rebalance. The price is that its partitions wait for it.',
    ko: '정적 멤버는 리밸런싱 없이 재시작할 수 있습니다. 대신 그동안 그 멤버의 파티션은 기다려야 합니다.',
  },
  production: {
    en: 'Give each instance an id that is unique and survives a restart, such as its pod name in a StatefulSet. Make the session timeout a little longer than a restart takes.',
    ko: 'StatefulSet의 파드 이름처럼, 겹치지 않고 재시작해도 그대로인 ID를 인스턴스마다 주세요. 세션 타임아웃은 재시작에 걸리는 시간보다 조금 길게 잡으세요.',
    configs: [
      { of: 'consumer', name: 'group.instance.id', value: 'billing-0' },
      { of: 'consumer', name: 'session.timeout.ms', default: '45000' },
    ],
    link: '41/design/design/#static-membership',
  },
  simplified: {
    en: 'This group mixes both kinds of member for comparison. Usually all members are static, or none.',
    ko: '비교를 위해 두 종류의 멤버를 한 그룹에 두었습니다. 보통은 모두 정적 멤버이거나 모두 일반 멤버입니다.',
  },
  documentation: ['Design: Static Membership', 'group.instance.id', 'session.timeout.ms', 'KIP-345'],
};
