import type { Lesson } from '../../format/lesson.ts';
import { start, stop } from '../../format/moves.ts';
import { cityOrders } from '../../format/city-orders.ts';
import { APPLICATION_LESSON, member, ordersCluster } from '../clusters/orders.ts';
import type { Command } from '../../../engine/world/command.ts';

const POISON = 'not JSON';
const IS_BLOCKED = 'blockedAt("consumer-1") == 1';
const FAILED_AGAIN = 'seconds("PartitionsAssigned", "ProcessingFailed") >= 0';
const HAS_MOVED_ON = 'latest("RecordProcessed partition=0", "offset") > 1';
const IS_IN_LOG = `has(values("orders-0"), "${POISON}")`;

const send = (value: string): Command => ({
  type: 'produce',
  client: 'producer-1',
  topic: 'orders',
  partition: null,
  key: 'seoul',
  value,
});

export const poisonRecord: Lesson = {
  ...APPLICATION_LESSON,
  id: 'poison-record',
  title: { en: 'A poison record', ko: '포이즌 레코드' },
  question: { en: 'What happens to a record that always fails?', ko: '처리할 때마다 실패하는 레코드는 어떻게 될까요?' },
  run: {
    seed: 63,
    cluster: ordersCluster(2, cityOrders(0, { keys: ['tokyo', 'cairo', 'seoul'], keyCount: 3 }), [
      member({ 'max.poll.records': '1' }, { poisonValue: POISON }),
    ]),
    cues: { ready: { event: 'PartitionsAssigned' } },
    commands: [
      ...['order #1033', POISON, 'order #1034'].map((value) => ({ at: 'ready', command: send(value) })),
      {
        at: { event: 'RecordsAcknowledged' },
        command: { type: 'alterProducer', client: 'producer-1', workload: { recordsPerSecond: 0.5 } },
      },
    ],
    open: { when: 'count("ProcessingFailed") >= 3 && committed("billing", "orders-1") > 0' },
  },
  showsCode: ['consumer-1'],
  situation: [
    {
      en: 'Customers in Seoul have stopped getting bills. A faulty release wrote a record that cannot be parsed, at offset {blockedAt("consumer-1")} of partition 0. A record that fails every time is called a poison record.',
      ko: '서울 고객들에게 청구서가 나가지 않습니다. 잘못된 배포가 파티션 0의 오프셋 {blockedAt("consumer-1")}에 파싱할 수 없는 레코드를 쓴 탓입니다. 이렇게 매번 실패하는 레코드를 포이즌 레코드라고 합니다.',
      holds: IS_BLOCKED,
      at: 'record:orders-0#1',
    },
    {
      en: 'consumer-1 must not lose orders, so it moves its position back with seek() and tries again. The orders behind that record wait, while partition 1 continues.',
      ko: 'consumer-1은 주문을 잃으면 안 되므로 seek()로 읽을 위치를 되돌려 다시 시도합니다. 파티션 1은 계속 처리되지만 그 레코드 뒤의 주문은 기다립니다.',
      holds: `${IS_BLOCKED} && committed("billing", "orders-1") > 0`,
      at: 'consumer-1',
    },
  ],
  prediction: {
    question: {
      en: 'You restart consumer-1. What happens to the poison record?',
      ko: 'consumer-1을 재시작합니다. 포이즌 레코드는 어떻게 될까요?',
    },
    answers: [
      {
        en: 'The consumer fails on it again',
        ko: '컨슈머가 다시 읽고 또 실패한다',
        holds: `${FAILED_AGAIN} && ${IS_IN_LOG}`,
        reply: {
          en: 'Correct. The committed offset still pointed at it, so any member would have started there.',
          ko: '맞습니다. 커밋된 오프셋이 여전히 그 레코드를 가리켰으므로 어느 멤버든 거기서 시작했을 것입니다.',
          holds: FAILED_AGAIN,
          at: 'committed-offset:orders-0',
        },
      },
      {
        en: 'The consumer skips it as delivered',
        ko: '컨슈머가 이미 받은 것으로 보고 건너뛴다',
        holds: 'first("PositionReset partition=0", "offset") > 1',
        reply: {
          en: 'A delivery does not move the committed offset. The new process started at the same record and failed too.',
          ko: '전달되었다고 커밋된 오프셋이 움직이지는 않습니다. 새 프로세스도 같은 레코드에서 시작해 실패했습니다.',
          holds: FAILED_AGAIN,
          at: 'committed-offset:orders-0',
        },
      },
      {
        en: 'The broker moves it to an error topic',
        ko: '브로커가 오류 전용 토픽으로 옮긴다',
        holds: `!${IS_IN_LOG}`,
        reply: {
          en: 'In a consumer group, the broker never learns that processing failed. Setting a record aside is up to your application or its framework.',
          ko: '컨슈머 그룹에서는 처리가 실패해도 브로커가 알지 못합니다. 레코드를 따로 빼 두는 일은 애플리케이션이나 프레임워크의 몫입니다.',
          holds: IS_IN_LOG,
          at: 'record:orders-0#1',
        },
      },
    ],
    replay: { until: 'firstAt("ProcessingFailed", firstAt("PartitionsAssigned"))', shows: IS_BLOCKED },
  },
  task: {
    en: 'Find out whether a restart helps. Then get the orders that wait in partition 0 billed.',
    ko: '재시작이 도움이 되는지 확인하세요. 그다음 파티션 0에서 기다리는 주문이 청구되게 하세요.',
    showsActions: true,
    goals: [
      { en: 'After a restart, the record fails again', ko: '재시작해도 그 레코드는 실패한다', when: FAILED_AGAIN },
      { en: 'The orders behind it are processed', ko: '뒤에 있던 주문이 처리된다', when: HAS_MOVED_ON },
    ],
    inOrder: true,
    deadEnds: [
      {
        en: 'You skipped the record before testing your prediction. Restart consumer-1 first.',
        ko: '예측을 확인하기 전에 레코드를 건너뛰었습니다. 먼저 consumer-1을 재시작하세요.',
        when: `${HAS_MOVED_ON} && !(count("ProcessingFailed") > 0 && ${FAILED_AGAIN})`,
      },
    ],
    hints: [
      {
        en: 'Only a later offset gets the group past the record: a seek() in the application, or an offset reset.',
        ko: '그 레코드를 지나가려면 애플리케이션의 seek()나 오프셋 재설정으로 오프셋을 옮겨야 합니다.',
      },
      {
        en: 'Press “Stop consumer-1” and “Start consumer-1”. When it fails again, press “Skip the record”.',
        ko: '‘consumer-1 정상 종료’와 ‘consumer-1 시작’을 누르세요. 다시 실패하면 ‘레코드 건너뛰기’를 누르세요.',
      },
    ],
  },
  solution: [
    stop('consumer-1'),
    start('consumer-1'),
    {
      button: { en: 'Skip the record', ko: '레코드 건너뛰기' },
      when: `${FAILED_AGAIN} && ${IS_BLOCKED}`,
      command: { type: 'seek', client: 'consumer-1', topic: 'orders', partition: 0, to: 2 },
    },
  ],
  explanation: [
    {
      en: 'After the restart, the same record failed again. A group has just one committed offset for each partition, so it cannot mark later records as done and leave this one open.',
      ko: '재시작한 뒤에도 같은 레코드가 실패했습니다. 그룹의 커밋된 오프셋은 파티션마다 하나뿐이라, 이 레코드만 남겨 두고 뒤의 레코드를 완료로 표시할 수 없습니다.',
      holds: FAILED_AGAIN,
      at: 'record:orders-0#1',
      replay: { until: 'firstAt("ProcessingFailed", firstAt("PartitionsAssigned"))', shows: IS_BLOCKED },
    },
    {
      en: 'Skipping unblocked the partition, but that record was never processed. It is still in the log, where a replay or another group will meet it.',
      ko: '건너뛰자 파티션은 풀렸지만 그 레코드는 처리되지 않았습니다. 로그에는 그대로 있으므로 다시 읽거나 다른 그룹이 읽으면 또 만나게 됩니다.',
      holds: `skipped("billing") > 0 && ${IS_IN_LOG}`,
      at: 'record:orders-0#1',
      replay: { until: 'latestAt("RecordProcessed partition=0")', shows: 'skipped("billing") > 0' },
    },
  ],
  remember: {
    en: 'A record that always fails blocks its partition until your application moves past it.',
    ko: '항상 실패하는 레코드는 애플리케이션이 건너뛸 때까지 파티션을 막습니다.',
  },
  production: {
    en: 'Retry only temporary failures, and limit the attempts. Write the other records to a dead letter topic, an ordinary topic where they await inspection. Wait for that write before you commit past the record. A record that cannot be deserialized fails earlier, in poll(). Catch that separately and seek past its offset, or read bytes and parse them yourself.',
    ko: '일시적인 실패만 횟수를 정해 재시도하세요. 나머지 레코드는 나중에 살펴보려고 모아 두는 일반 토픽인 데드 레터 토픽에 쓰세요. 그 쓰기가 끝난 뒤에 다음 오프셋을 커밋해야 합니다. 역직렬화할 수 없는 레코드는 그보다 앞선 poll()에서 실패합니다. 그 예외는 따로 잡아 해당 오프셋을 건너뛰거나, 바이트로 읽어 직접 파싱하세요.',
    code: [
      'try {',
      '  for (var record : consumer.poll(timeout)) {',
      '    try {',
      '      process(record);',
      '    } catch (InvalidOrderException e) {',
      '      producer.send(new ProducerRecord<>(',
      '        "orders.dlq", record.key(),',
      '        record.value())).get();',
      '    }',
      '  }',
      '} catch (RecordDeserializationException e) {',
      '  saveForInspection(e.valueBuffer());',
      '  consumer.seek(',
      '    e.topicPartition(), e.offset() + 1);',
      '}',
    ],
    link: '41/design/design/#consumer-position',
  },
  simplified: {
    en: 'This application retries each partition separately. One that crashes on the record, or retries in a loop, blocks all of its partitions.',
    ko: '이 애플리케이션은 파티션별로 따로 재시도합니다. 그 레코드 때문에 종료되거나 제자리에서 재시도만 반복하는 애플리케이션은 맡은 파티션이 모두 막힙니다.',
  },
  documentation: [
    'KafkaConsumer.seek',
    'RecordDeserializationException',
    'kafka-consumer-groups --reset-offsets --shift-by',
  ],
};
