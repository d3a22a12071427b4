import { consumerOf, controllerFirst, orderProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { READING } from '../../format/openings.ts';

const RETURNED_AT = 'now() - min(quiet("ProcessResumed host=consumer-2"), quiet("ProcessStarting host=consumer-2"))';
const END = 'logEndOffset("orders-0")';
const WRITTEN = 'sum("RecordsAcknowledged client=producer-1", "recordCount")';
const WENT_ON = `${WRITTEN} > 5`;
const isBehind = (offset: string): string => `position("consumer-1", "orders-0") >= ${offset} + 12`;
/** A stopped consumer has no position, so its last consumed offset is used instead. */
const FELL_BEHIND = [
  isBehind('position("consumer-2", "orders-0")'),
  isBehind('latest("RecordsConsumed client=consumer-2", "nextOffset")'),
  `(count("RecordsConsumed client=consumer-2") == 0 && ${isBehind('opening(position("consumer-2", "orders-0"))')})`,
].join(' || ');

export const pullNotPush: Lesson = {
  format: 1,
  id: 'pull-not-push',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'One consumer falls behind', ko: '컨슈머 하나가 뒤처지면' },
  question: { en: 'Does a slow consumer slow down anything else?', ko: '느린 컨슈머가 다른 곳에도 영향을 줄까요?' },
  run: {
    seed: 17,
    cluster: threeBrokers({
      brokers: controllerFirst(1, 2),
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 2, assignment: { 0: [1, 2] } }],
      producers: [{ name: 'producer-1', config: orderProducer(3) }],
      consumers: [
        { name: 'consumer-1', config: consumerOf('orders') },
        { name: 'consumer-2', config: consumerOf('orders') },
      ],
    }),
    commands: [],
    open: READING,
  },
  reveals: ['consumers', 'samples'],
  situation: [
    {
      en: 'Two consumers read orders-0 independently. Both are near the end of the log, at offsets {position("consumer-1", "orders-0")} and {position("consumer-2", "orders-0")}.',
      ko: '컨슈머 둘이 orders-0을 따로따로 읽습니다. 각각 {position("consumer-1", "orders-0")}, {position("consumer-2", "orders-0")}까지 와서 둘 다 로그의 끝 가까이에 있습니다.',
      holds: `position("consumer-1", "orders-0") + 9 > ${END} && position("consumer-2", "orders-0") + 9 > ${END}`,
      at: 'consumer-2',
    },
    {
      en: 'Broker 2 reads the same records to replicate them. All three send Fetch requests to broker {leader("orders-0")}.',
      ko: '브로커 2도 복제하려고 같은 레코드를 읽습니다. 셋 다 브로커 {leader("orders-0")}에 Fetch라는 같은 요청을 보냅니다.',
      holds: 'leader("orders-0") == 1 && has(isr("orders-0"), 2)',
      at: 'leader:orders-0',
    },
  ],
  prediction: {
    question: {
      en: 'consumer-2 pauses for a few seconds. Who has extra work as a result?',
      ko: 'consumer-2가 몇 초 동안 멈춥니다. 그 때문에 누구의 일이 늘어날까요?',
    },
    answers: [
      {
        en: 'The leader, because it queues the missed records',
        ko: '못 받은 레코드를 큐에 쌓아야 하는 리더',
        holds: `${WENT_ON} && bytes("orders-0", 1) > 2 * bytes("orders-0", 2)`,
        reply: {
          en: 'There is no queue per consumer. The leader has one log for all of them, about the same size as broker 2’s.',
          ko: '컨슈머마다 따로 둔 큐는 없습니다. 리더에는 모두가 함께 쓰는 로그 하나뿐이고, 길이도 브로커 2의 로그와 거의 같습니다.',
          holds: 'bytes("orders-0", 1) < 2 * bytes("orders-0", 2)',
          at: 'orders-0@b1',
        },
      },
      {
        en: 'The producer, because it has to wait',
        ko: '컨슈머를 기다려야 하는 프로듀서',
        holds: `!(${WENT_ON})`,
        reply: {
          en: `The producer kept writing, and {${WRITTEN}} records have been acknowledged since the lesson began. Producers never wait for consumers.`,
          ko: `프로듀서는 계속 썼고, 레슨을 시작한 뒤로 레코드 {${WRITTEN}}개가 ack를 받았습니다. 프로듀서는 컨슈머를 기다리지 않습니다.`,
          holds: WENT_ON,
          at: 'producer-1',
        },
      },
      {
        en: 'consumer-2, because it has to catch up',
        ko: '따라잡아야 하는 consumer-2',
        holds: `${WENT_ON} && bytes("orders-0", 1) <= 2 * bytes("orders-0", 2)`,
        reply: {
          en: 'Correct. consumer-2 fetched everything it had missed, starting from its own position.',
          ko: '맞습니다. consumer-2는 읽을 위치를 스스로 정해, 놓친 것을 모두 가져갔습니다.',
          holds: `position("consumer-2", "orders-0") + 9 > ${END}`,
          at: 'consumer-2',
        },
      },
    ],
  },
  task: {
    en: 'Make consumer-2 fall behind while consumer-1 keeps up. Then let it catch up.',
    ko: 'consumer-1은 잘 따라가는 동안 consumer-2만 뒤처지게 하세요. 그런 다음 따라잡게 하세요.',
    inOrder: true,
    showsActions: true,
    goals: [
      {
        en: 'consumer-2 is 12 records behind consumer-1',
        ko: 'consumer-2가 consumer-1보다 레코드 12개 뒤에 있다',
        when: `(${FELL_BEHIND}) && ${WENT_ON}`,
      },
      {
        en: 'consumer-2 has caught up with consumer-1',
        ko: 'consumer-2가 consumer-1을 따라잡았다',
        when: 'position("consumer-2", "orders-0") + 2 >= position("consumer-1", "orders-0")',
      },
    ],
    hints: [
      { en: 'A paused process sends no Fetch requests.', ko: '일시 정지한 프로세스는 Fetch 요청을 보내지 않습니다.' },
      {
        en: 'Click consumer-2 and choose “Pause”. After a few seconds, click it again and choose “Resume”.',
        ko: 'consumer-2를 누르고 ‘일시 정지’를 고르세요. 몇 초 뒤에 다시 눌러 ‘재개’를 고르세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'pauseProcess', machine: 'consumer-2' } },
    {
      when: FELL_BEHIND,
      command: { type: 'resumeProcess', machine: 'consumer-2' },
    },
  ],
  explanation: [
    {
      en: 'While consumer-2 was not fetching, the leader pushed nothing to it. A broker only responds to requests.',
      ko: 'consumer-2가 Fetch 요청을 보내지 않는 동안 리더는 레코드를 먼저 보내지 않았습니다. 브로커는 요청에 응답할 뿐입니다.',
      holds: 'count("RecordsConsumed client=consumer-2") < count("RecordsConsumed client=consumer-1")',
      at: 'orders-0@b{leader("orders-0")}',
      replay: { until: `${RETURNED_AT} - 0.2`, shows: 'process("consumer-2") != "running"' },
    },
    {
      en: 'consumer-2 needed {count("RecordsConsumed client=consumer-2")} responses for the records that consumer-1 received in {count("RecordsConsumed client=consumer-1")}. A consumer that is behind gets more records per response.',
      ko: 'consumer-1이 응답 {count("RecordsConsumed client=consumer-1")}번에 나누어 받은 레코드를 consumer-2는 {count("RecordsConsumed client=consumer-2")}번에 받았습니다. 뒤처진 쪽은 한꺼번에 더 많이 받습니다.',
      holds: 'count("RecordsConsumed client=consumer-2") < count("RecordsConsumed client=consumer-1")',
      at: 'consumer-2',
      replay: { until: 'now()', shows: 'position("consumer-2", "orders-0") + 2 >= position("consumer-1", "orders-0")' },
    },
    {
      en: 'Followers pull in the same way. To push records, the leader would have to know how much each one can handle.',
      ko: '팔로워도 마찬가지입니다. 리더가 밀어 주는 방식이라면 각자 얼마나 받을 수 있는지를 리더가 알아야 합니다.',
      general: true,
      at: 'orders-0@b2',
    },
    {
      en: 'Followers differ in one way: a producer with acks=all does wait for those in the ISR.',
      ko: '팔로워가 컨슈머와 다른 점이 하나 있습니다. acks=all 프로듀서는 ISR에 있는 팔로워를 기다립니다.',
      general: true,
      at: 'orders-0@b2',
    },
  ],
  remember: {
    en: 'Each consumer sets its own pace and tracks its own position. The leader only stores the log.',
    ko: '속도와 위치는 읽는 쪽이 정하고 기억합니다. 리더는 로그만 저장합니다.',
  },
  simplified: {
    en: 'These consumers are not in a group. Group members also commit their offsets to Kafka (__consumer_offsets) so that they can resume after a restart.',
    ko: '이 컨슈머들은 그룹에 속하지 않습니다. 그룹의 멤버는 재시작한 뒤에도 이어 읽도록 위치를 카프카(__consumer_offsets)에도 커밋합니다.',
  },
  documentation: ['Design: Push vs. pull', 'Design: Consumer Position', 'max.partition.fetch.bytes'],
};
