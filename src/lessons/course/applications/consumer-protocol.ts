import type { Lesson } from '../../format/lesson.ts';
import { keptRunning } from '../../format/conditions.ts';
import { cityOrders } from '../../format/city-orders.ts';
import { APPLICATION_LESSON, member, ordersCluster } from '../clusters/orders.ts';
import { addConsumer } from '../../format/moves.ts';

const MEMBER = member({}, { configs: { 'group.protocol': 'consumer', 'auto.offset.reset': 'earliest' } });
const REVOCATIONS = 'count("PartitionsRevoked")';
const MOVED = 'first("PartitionsRevoked", "partitions")';
const OLD_OWNER = 'first("PartitionsRevoked", "client")';
const ONE_MOVED = `${REVOCATIONS} == 1 && size(${MOVED}) == 1`;
const BOTH_KEPT_RUNNING = `${keptRunning('consumer-1')} && ${keptRunning('consumer-2')}`;

export const consumerProtocol: Lesson = {
  ...APPLICATION_LESSON,
  id: 'consumer-protocol',
  modes: ['kraft'],
  title: { en: 'The new consumer protocol (KIP-848)', ko: '새 컨슈머 프로토콜(KIP-848)' },
  question: { en: 'What does group.protocol=consumer change?', ko: 'group.protocol=consumer로 무엇이 달라질까요?' },
  run: {
    seed: 62,
    cluster: ordersCluster(3, cityOrders(0.7), [MEMBER, MEMBER]),
    commands: [],
    open: { when: 'size(assigned("consumer-1")) * size(assigned("consumer-2")) == 2', afterMs: 4000 },
  },
  situation: [
    {
      en: 'In the classic protocol, a rebalance waits for every member to rejoin, and one of them computes the assignment. By default, all give up their partitions first.',
      ko: '클래식 프로토콜의 리밸런싱은 모든 멤버가 다시 참여하기를 기다린 뒤 멤버 하나가 할당을 계산합니다. 기본 설정에서는 그 전에 모두가 파티션을 반납합니다.',
      general: true,
      at: 'group:billing',
    },
    {
      en: 'These two members use group.protocol=consumer. The group coordinator, a broker, computes the assignment and sends each member its part in a heartbeat response.',
      ko: '이 두 멤버는 group.protocol=consumer를 씁니다. 그룹 코디네이터인 브로커가 할당을 계산해 하트비트 응답으로 각 멤버에게 알려 줍니다.',
      holds: 'members("billing") == 2 && setting("consumer-1", "group.protocol") == "consumer"',
      at: 'consumer-1',
    },
  ],
  prediction: {
    question: {
      en: 'A third member joins. How many of the three partitions are without a consumer for a moment?',
      ko: '세 번째 멤버가 들어옵니다. 파티션 셋 가운데 잠시 컨슈머가 없어지는 것은 몇 개일까요?',
    },
    answers: [
      {
        en: 'None: the old and new consumer overlap',
        ko: '없다. 이전 컨슈머와 새 컨슈머가 잠시 함께 읽는다',
        holds: `${REVOCATIONS} == 0`,
        reply: {
          en: `Two members never own a partition at the same time. {${OLD_OWNER}} had to release {${MOVED}} before the new member got it.`,
          ko: `두 멤버가 한 파티션을 동시에 맡는 일은 없습니다. {${OLD_OWNER}}(이)가 {${MOVED}}(을)를 반납한 뒤에야 새 멤버가 받았습니다.`,
          holds: ONE_MOVED,
          at: 'group:billing',
        },
      },
      {
        en: 'One: the partition that moves',
        ko: '하나. 옮겨지는 파티션만',
        holds: ONE_MOVED,
        reply: {
          en: `Correct. Only {${MOVED}} changed hands, and the other two were read throughout.`,
          ko: `맞습니다. {${MOVED}}만 옮겨졌고 나머지 둘은 계속 읽혔습니다.`,
          holds: ONE_MOVED,
          at: `{${MOVED}}`,
        },
      },
      {
        en: 'All three, until every member has rejoined',
        ko: '셋 모두. 모든 멤버가 다시 참여할 때까지',
        holds: `${REVOCATIONS} > 1`,
        reply: {
          en: `That is the classic eager rebalance. Here no member had to rejoin, and only {${OLD_OWNER}} gave up a partition.`,
          ko: `그것은 클래식 프로토콜의 eager 리밸런싱입니다. 여기서는 아무도 다시 참여하지 않았고 {${OLD_OWNER}}만 파티션 하나를 반납했습니다.`,
          holds: ONE_MOVED,
          at: 'group:billing',
        },
      },
    ],
  },
  task: {
    en: 'Add a third consumer, and watch which partitions keep their consumer.',
    ko: '세 번째 컨슈머를 추가하고, 어느 파티션의 컨슈머가 그대로인지 보세요.',
    showsActions: true,
    goals: [
      {
        en: 'A member releases a partition',
        ko: '한 멤버가 파티션을 반납한다',
        when: `members("billing") >= 3 && ${REVOCATIONS} > 0`,
      },
      {
        en: 'consumer-3 takes it over',
        ko: 'consumer-3이 그 파티션을 넘겨받는다',
        when: `count("PositionReset client=consumer-3") > 0 && ${ONE_MOVED} && ${BOTH_KEPT_RUNNING}`,
      },
    ],
    deadEnds: [
      {
        en: 'One of the first two members was interrupted, which hides the effect of the new one. Leave both running.',
        ko: '기존 멤버가 중단되어 새 멤버의 영향만 따로 볼 수 없습니다. 두 멤버는 그대로 두세요.',
        when: `!(${BOTH_KEPT_RUNNING})`,
      },
    ],
    hints: [
      {
        en: 'Each step waits for a member’s next heartbeat, which comes every 5 seconds.',
        ko: '각 단계는 5초마다 오는 멤버의 다음 하트비트를 기다립니다.',
      },
      { en: 'Press “Add consumer-3” and wait.', ko: '‘consumer-3 추가’를 누르고 기다리세요.' },
    ],
  },
  solution: [addConsumer('consumer-3', MEMBER)],
  explanation: [
    {
      en: `The coordinator asked {${OLD_OWNER}} to release {${MOVED}}. Once that was confirmed, it gave the partition to consumer-3, without waiting for the remaining member.`,
      ko: `코디네이터는 {${OLD_OWNER}}에 {${MOVED}} 반납을 요청했습니다. 반납이 확인되자 나머지 멤버를 기다리지 않고 consumer-3에 넘겼습니다.`,
      holds: ONE_MOVED,
      at: 'consumer-3',
    },
    {
      en: 'The assignor now runs on the broker, which also sets the session timeout. Remove partition.assignment.strategy, session.timeout.ms and heartbeat.interval.ms from a consumer when you switch.',
      ko: '할당자는 이제 브로커에서 실행되고 세션 타임아웃도 브로커가 정합니다. 전환할 때는 컨슈머에서 partition.assignment.strategy, session.timeout.ms, heartbeat.interval.ms를 빼세요.',
      general: true,
      at: 'group:billing',
    },
  ],
  remember: {
    en: 'With group.protocol=consumer, the coordinator moves partitions member by member. A slow member delays only the partitions that it gives up or receives.',
    ko: 'group.protocol=consumer에서는 코디네이터가 멤버별로 파티션을 옮깁니다. 느린 멤버는 자신이 주고받는 파티션만 지연시킵니다.',
  },
  simplified: {
    en: 'Here the coordinator computes each new assignment at once. By default, Kafka leaves at least a second between two assignments.',
    ko: '여기서는 코디네이터가 새 할당을 곧바로 계산합니다. 카프카는 기본 설정에서 할당 사이에 최소 1초의 간격을 둡니다.',
  },
  documentation: [
    'KIP-848: The Next Generation of the Consumer Rebalance Protocol',
    'group.protocol',
    'group.consumer.heartbeat.interval.ms',
  ],
};
