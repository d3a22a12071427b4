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
  title: { en: 'A poison record blocks its partition', ko: '포이즌 레코드는 파티션을 막는다' },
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
  situation: [
    {
      en: 'The record at offset {blockedAt("consumer-1")} of partition 0 cannot be parsed. A record that fails every time is called a poison record.',
      ko: '파티션 0의 오프셋 {blockedAt("consumer-1")}에 있는 레코드는 파싱할 수 없습니다. 이렇게 매번 실패하는 레코드를 포이즌 레코드라고 합니다.',
      holds: IS_BLOCKED,
      at: 'orders-0',
    },
    {
      en: 'consumer-1 must not lose orders, so it seeks back and tries again. The orders behind that record wait, while partition 1 goes on.',
      ko: 'consumer-1은 주문을 놓치지 않으려고 그 위치로 돌아가 다시 시도합니다. 뒤에 있는 주문은 기다리고, 파티션 1은 계속 처리됩니다.',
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
        en: 'It is read again, and fails again',
        ko: '다시 읽히고 다시 실패한다',
        holds: `${FAILED_AGAIN} && ${IS_IN_LOG}`,
        reply: {
          en: 'Correct. The committed offset still pointed at it, so any member would have started there.',
          ko: '맞습니다. 커밋된 오프셋이 여전히 그 레코드를 가리켰으므로 어느 멤버든 거기서 시작했을 것입니다.',
          holds: FAILED_AGAIN,
          at: 'orders-0',
        },
      },
      {
        en: 'It is skipped, because it was already delivered',
        ko: '이미 전달되었으므로 건너뛴다',
        holds: 'first("PositionReset partition=0", "offset") > 1',
        reply: {
          en: 'A delivery does not move the committed offset. The new process started at the same record and failed too.',
          ko: '전달되었다고 커밋된 오프셋이 움직이지는 않습니다. 새 프로세스도 같은 레코드에서 시작해 실패했습니다.',
          holds: FAILED_AGAIN,
          at: 'consumer-1',
        },
      },
      {
        en: 'The broker moves it to a dead letter topic',
        ko: '브로커가 데드 레터 토픽으로 옮긴다',
        holds: `!${IS_IN_LOG}`,
        reply: {
          en: 'In a consumer group, the broker never learns that processing failed. Your application or its framework has to write to a dead letter topic.',
          ko: '컨슈머 그룹에서는 처리가 실패해도 브로커가 알지 못합니다. 데드 레터 토픽에는 애플리케이션이나 프레임워크가 직접 기록해야 합니다.',
          holds: IS_IN_LOG,
          at: 'orders-0',
        },
      },
    ],
  },
  task: {
    en: 'Stop and start consumer-1. If that does not help, make it seek past the poison record.',
    ko: 'consumer-1을 멈췄다가 다시 시작하세요. 그래도 안 되면 포이즌 레코드를 건너뛰게 하세요.',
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
      en: 'A group has one committed offset for each partition. It cannot mark later records as done and leave an earlier one open.',
      ko: '그룹의 커밋된 오프셋은 파티션마다 하나뿐입니다. 앞의 레코드를 남겨 둔 채 뒤의 레코드만 완료로 표시할 수는 없습니다.',
      general: true,
      at: 'group:billing',
    },
    {
      en: 'Skipping unblocked the partition, but that record was never processed. It is still in the log, where a replay or another group will meet it.',
      ko: '건너뛰자 파티션은 풀렸지만 그 레코드는 처리되지 않았습니다. 로그에는 그대로 있으므로 다시 읽거나 다른 그룹이 읽으면 또 만나게 됩니다.',
      holds: `skipped("billing") > 0 && ${IS_IN_LOG}`,
      at: 'orders-0',
    },
  ],
  remember: {
    en: 'Limit your retries. Then write the record to a dead letter topic for inspection, and commit past it.',
    ko: '재시도 횟수를 제한하세요. 그래도 실패하면 나중에 살펴볼 수 있게 데드 레터 토픽에 기록하고 다음 오프셋을 커밋하세요.',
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
