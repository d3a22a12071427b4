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
  showsCode: ['consumer-1'],
  situation: [
    {
      en: 'Billing scales up every evening, and one slow instance used to hold up each rebalance. The classic protocol, which you have seen so far, waits for every member to rejoin. Then one of them computes the assignment.',
      ko: '청구 서비스는 저녁마다 인스턴스를 늘리는데, 느린 인스턴스 하나 때문에 리밸런싱이 늦어지곤 했습니다. 지금까지 본 클래식 프로토콜은 모든 멤버가 다시 참여하기를 기다린 뒤 그중 하나가 할당을 계산하기 때문입니다.',
      general: true,
      at: 'group:billing',
    },
    {
      en: 'So the team has switched to Kafka 4’s group.protocol=consumer. The coordinator now computes the assignment, and sends each member its part in the response to a heartbeat.',
      ko: '그래서 Kafka 4의 group.protocol=consumer로 전환했습니다. 이제 코디네이터가 할당을 계산하고, 하트비트 응답에 각 멤버의 몫을 실어 보냅니다.',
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
        en: 'None, because the old and new owners overlap',
        ko: '기존 멤버와 새 멤버가 잠시 함께 읽으므로 0개',
        holds: `${REVOCATIONS} == 0`,
        reply: {
          en: `Two members never own a partition at the same time. {${OLD_OWNER}} had to release {${MOVED}} before the new member got it.`,
          ko: `두 멤버가 한 파티션을 동시에 맡는 일은 없습니다. {${OLD_OWNER}}(이)가 {${MOVED}}(을)를 반납한 뒤에야 새 멤버가 받았습니다.`,
          holds: ONE_MOVED,
          at: 'group:billing',
        },
      },
      {
        en: 'One, because its owner releases it first',
        ko: '옮길 파티션을 먼저 반납하므로 1개',
        holds: ONE_MOVED,
        reply: {
          en: `Correct. Only {${MOVED}} changed hands, and the other two were read throughout.`,
          ko: `맞습니다. {${MOVED}}만 옮겨졌고 나머지 둘은 계속 읽혔습니다.`,
          holds: ONE_MOVED,
          at: `{${MOVED}}`,
        },
      },
      {
        en: 'Three, because the members must rejoin',
        ko: '멤버들이 다시 참여하므로 3개',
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
    en: 'Grow the group to three members, and find out which partitions are read without a break.',
    ko: '그룹의 멤버를 셋으로 늘리고, 어느 파티션이 끊김 없이 읽히는지 확인하세요.',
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
      en: `The coordinator asked {${OLD_OWNER}} to release {${MOVED}}. The other two partitions kept their consumers.`,
      ko: `코디네이터는 {${OLD_OWNER}}에 {${MOVED}} 반납을 요청했습니다. 나머지 두 파티션의 컨슈머는 그대로입니다.`,
      holds: ONE_MOVED,
      at: `{${MOVED}}`,
      replay: {
        until: 'firstAt("PartitionsRevoked") + 0.1',
        shows: 'size(assigned("consumer-1")) + size(assigned("consumer-2")) == 2 && size(assigned("consumer-3")) == 0',
      },
    },
    {
      en: 'Once the release was confirmed, consumer-3 got the partition with its next heartbeat. Nothing had to wait for the remaining member.',
      ko: '반납이 확인되자 consumer-3은 다음 하트비트에서 그 파티션을 받았습니다. 나머지 멤버를 기다릴 필요는 없었습니다.',
      holds: ONE_MOVED,
      at: 'consumer-3',
      replay: { until: 'firstAt("PositionReset client=consumer-3")', shows: 'size(assigned("consumer-3")) == 1' },
    },
  ],
  remember: {
    en: 'With group.protocol=consumer, the coordinator moves partitions member by member. A slow member delays only the partitions that it gives up or receives.',
    ko: 'group.protocol=consumer에서는 코디네이터가 멤버별로 파티션을 옮깁니다. 느린 멤버는 자신이 주고받는 파티션만 지연시킵니다.',
  },
  production: {
    en: 'With Kafka 4 brokers and clients, switch the members one at a time. Remove partition.assignment.strategy, session.timeout.ms and heartbeat.interval.ms from each. The broker now decides those, and a Java consumer that sets them does not start.',
    ko: '브로커와 클라이언트가 Kafka 4라면 멤버를 하나씩 전환하세요. 이때 partition.assignment.strategy, session.timeout.ms, heartbeat.interval.ms는 빼야 합니다. 이제 브로커가 정하는 값이라, 남겨 두면 자바 컨슈머가 시작되지 않습니다.',
    configs: [
      { of: 'consumer', name: 'group.protocol', value: 'consumer', default: 'classic' },
      { of: 'broker', name: 'group.consumer.session.timeout.ms', default: '45000' },
    ],
    link: '41/operations/consumer-rebalance-protocol/',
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
