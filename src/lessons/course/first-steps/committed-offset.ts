import type { Lesson } from '../../format/lesson.ts';
import { isDown } from '../../format/conditions.ts';
import { kill, start, stop } from '../../format/moves.ts';
import { cityOrders } from '../../format/city-orders.ts';
import { APPLICATION_LESSON, member, ordersCluster } from '../clusters/orders.ts';
import { conceptsBefore } from '../../format/concepts.ts';

const COMMITTED = 'committed("billing", "orders-0")';
const POSITION = 'position("consumer-1", "orders-0")';
const RESUMED_AT = 'first("PositionReset topic=orders", "offset")';
const HAS_REREAD = 'repeated("billing") > 0';

export const committedOffset: Lesson = {
  ...APPLICATION_LESSON,
  id: 'committed-offset',
  title: {
    en: 'Billing crashes',
    ko: '청구 서비스가 죽으면',
  },
  question: { en: 'Where does a consumer continue after a crash?', ko: '컨슈머는 장애 후 어디서부터 다시 읽을까요?' },
  run: {
    seed: 51,
    cluster: ordersCluster(1, cityOrders(1, { recordCount: 2 }), [member({ 'auto.commit.interval.ms': '3600000' })]),
    commands: [
      // A graceful restart makes the only commit, so the two offsets stay apart however long the learner takes.
      { at: { when: `${POSITION} == 2` }, command: { type: 'stopProcess', machine: 'consumer-1' } },
      { at: { when: isDown('consumer-1') }, command: { type: 'start', machine: 'consumer-1' } },
      { at: {}, command: { type: 'alterProducer', client: 'producer-1', workload: { recordCount: 4 } } },
    ],
    open: { when: `${POSITION} == 4`, afterMs: 1000 },
  },
  assumes: conceptsBefore('commit'),
  situation: [
    {
      en: `Billing will crash some day, and must then find its place in the log again. consumer-1 has billed {${POSITION}} orders, so its position is {${POSITION}}.`,
      ko: `청구 서비스도 언젠가는 죽고, 그러면 로그에서 읽던 자리를 다시 찾아야 합니다. consumer-1은 주문 {${POSITION}}건을 청구했으므로 현재 위치가 {${POSITION}}입니다.`,
      holds: `${POSITION} == logEndOffset("orders-0")`,
      at: 'position:orders-0',
    },
    {
      en: `From time to time, a consumer commits: it sends its position to the coordinator. The last number sent is the group’s committed offset, here {${COMMITTED}}.`,
      ko: `컨슈머는 이따금 현재 위치를 코디네이터에게 보내는데, 이를 커밋이라고 합니다. 마지막으로 보낸 값이 그룹의 커밋된 오프셋이고, 지금은 {${COMMITTED}}입니다.`,
      holds: `${COMMITTED} > 0 && ${COMMITTED} < ${POSITION}`,
      at: 'committed-offset:orders-0',
      teaches: ['commit', 'committedOffset'],
    },
    {
      en: 'A member also sends heartbeats to show that it is alive. When they stop, its session expires, and its partitions become free.',
      ko: '멤버는 살아 있다는 표시로 하트비트도 보냅니다. 하트비트가 끊기면 세션이 만료되고, 맡고 있던 파티션이 풀려납니다.',
      general: true,
      at: 'session:consumer-1',
      teaches: ['heartbeat', 'session'],
    },
  ],
  prediction: {
    question: {
      en: 'consumer-1 crashes and starts again. Where does it continue?',
      ko: 'consumer-1이 강제 종료되었다가 다시 시작합니다. 어디서부터 읽을까요?',
    },
    answers: [
      {
        en: 'At offset 0, the start of the log',
        ko: '로그의 처음인 오프셋 0',
        holds: `${RESUMED_AT} == 0`,
        reply: {
          en: `The committed offset is stored in Kafka, so it survives the crash. Reading resumed there, at offset {${RESUMED_AT}}.`,
          ko: `커밋된 오프셋은 카프카에 저장되므로 컨슈머 장애에도 남습니다. 그래서 오프셋 {${RESUMED_AT}}부터 다시 읽었습니다.`,
          holds: `${RESUMED_AT} == opening(${COMMITTED})`,
          at: 'committed-offset:orders-0',
        },
      },
      {
        en: `At offset {${COMMITTED}}, the committed offset`,
        ko: `커밋된 오프셋인 {${COMMITTED}}`,
        holds: `${RESUMED_AT} == opening(${COMMITTED})`,
        reply: {
          en: 'Correct. The {repeated("billing")} records that it had read since its last commit were processed again.',
          ko: '맞습니다. 마지막 커밋 뒤에 읽었던 레코드 {repeated("billing")}개를 다시 처리했습니다.',
          holds: HAS_REREAD,
          at: 'orders-0',
        },
      },
      {
        en: `At offset {${POSITION}}, the position it had`,
        ko: `죽기 직전의 위치인 오프셋 {${POSITION}}`,
        holds: `${RESUMED_AT} >= opening(${POSITION})`,
        reply: {
          en: 'The position was lost with the process. A broker does not track which records a consumer has processed.',
          ko: '현재 위치는 프로세스와 함께 사라졌습니다. 브로커는 컨슈머가 어느 레코드를 처리했는지 추적하지 않습니다.',
          holds: HAS_REREAD,
          at: 'consumer-1',
        },
      },
    ],
  },
  task: {
    en: 'Compare two ways to end consumer-1. First crash it and bring it back. Then shut it down gracefully.',
    ko: 'consumer-1을 끝내는 두 방법을 비교해 보세요. 먼저 강제 종료했다가 되살리고, 그다음 정상 종료하세요.',
    goals: [
      { en: 'After a crash, records are processed again', ko: '장애 후 레코드가 다시 처리된다', when: HAS_REREAD },
      {
        en: 'A graceful shutdown commits the position',
        ko: '정상 종료하면서 현재 위치를 커밋한다',
        when: `process("consumer-1") == "stopped" && ${COMMITTED} >= opening(${POSITION})`,
      },
    ],
    inOrder: true,
    deadEnds: [
      {
        en: 'consumer-1 has committed its position, so a crash would repeat nothing. Kill it first.',
        ko: 'consumer-1이 현재 위치를 이미 커밋해서 다시 처리할 레코드가 없습니다. 먼저 강제 종료하세요.',
        when: `${COMMITTED} == logEndOffset("orders-0") && repeated("billing") == 0`,
      },
    ],
    hints: [
      {
        en: 'A killed process cannot commit. Its replacement gets the partition once the old session has expired.',
        ko: '강제 종료된 프로세스는 커밋하지 못합니다. 새 프로세스는 이전 세션이 만료된 뒤에 파티션을 받습니다.',
      },
      {
        en: 'Press “Kill consumer-1”, then “Start consumer-1”. When it has read again, press “Stop consumer-1”.',
        ko: '‘consumer-1 강제 종료’, ‘consumer-1 시작’을 차례로 누르세요. 다시 읽고 나면 ‘consumer-1 정상 종료’를 누르세요.',
      },
    ],
  },
  solution: [kill('consumer-1', 'repeated("billing") == 0'), start('consumer-1'), stop('consumer-1', HAS_REREAD)],
  explanation: [
    {
      en: `The position was only in the consumer’s memory, and the crash erased it. The new process asked for the committed offset, and got {${RESUMED_AT}}.`,
      ko: `현재 위치는 컨슈머의 메모리에만 있었으므로 프로세스와 함께 사라졌습니다. 새 프로세스가 커밋된 오프셋을 물어보니 {${RESUMED_AT}}(이)라는 답이 왔습니다.`,
      holds: `${RESUMED_AT} == opening(${COMMITTED})`,
      at: 'committed-offset:orders-0',
      replay: { until: 'firstAt("PositionReset topic=orders")', shows: `${POSITION} == ${COMMITTED}` },
    },
    {
      en: 'From there it billed orders that had been billed already. They are marked ×2.',
      ko: '거기서부터 이미 청구한 주문을 다시 청구했습니다. ×2 표시가 붙은 레코드입니다.',
      holds: HAS_REREAD,
      at: 'orders-0',
      replay: {
        from: 'firstAt("PositionReset topic=orders")',
        until: 'firstAt("RecordsConsumed topic=orders", firstAt("PositionReset topic=orders"))',
        shows: HAS_REREAD,
      },
    },
    {
      en: `In the graceful shutdown, the consumer committed one last time. The committed offset became {${COMMITTED}}: the next record to read, not the last one processed.`,
      ko: `정상 종료할 때는 컨슈머가 마지막으로 한 번 커밋했습니다. 커밋된 오프셋은 {${COMMITTED}}(이)가 되었습니다. 마지막으로 처리한 레코드가 아니라 다음에 읽을 레코드를 가리킵니다.`,
      holds: `${COMMITTED} >= opening(${POSITION})`,
      at: 'committed-offset:orders-0',
      replay: { until: 'latestAt("OffsetsCommitted")', shows: `${COMMITTED} >= opening(${POSITION})` },
    },
  ],
  remember: {
    en: 'A consumer resumes at the committed offset. Whatever it read after its last commit is read again.',
    ko: '컨슈머는 커밋된 오프셋부터 다시 읽습니다. 마지막 커밋 뒤에 읽은 레코드는 한 번 더 읽게 됩니다.',
  },
  production: {
    en: 'Expect to process some records twice, and make that harmless, for example with a unique order id in the database. Call close() when your service shuts down. This command lists the committed offset as CURRENT-OFFSET, and counts its LAG from there.',
    ko: '일부 레코드는 두 번 처리된다고 보고, 데이터베이스의 주문 ID에 유니크 제약을 거는 식으로 대비하세요. 서비스를 내릴 때는 close()를 호출하세요. 다음 명령의 CURRENT-OFFSET이 커밋된 오프셋이고, LAG도 이 값부터 셉니다.',
    configs: [{ of: 'consumer', name: 'auto.commit.interval.ms', default: '5000' }],
    commands: ['kafka-consumer-groups.sh --bootstrap-server localhost:9092 --describe --group billing'],
    link: '41/design/design/#consumer-position',
  },
  simplified: {
    en: 'This consumer commits once an hour; the default is every 5 seconds. Its session expires after 6 seconds instead of 45.',
    ko: '이 컨슈머는 한 시간에 한 번 커밋하지만 기본값은 5초입니다. 세션은 45초가 아니라 6초 만에 만료됩니다.',
  },
  documentation: ['Design: Consumer Position', 'enable.auto.commit', 'auto.commit.interval.ms'],
};
