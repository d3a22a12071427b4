import type { Lesson } from '../../format/lesson.ts';
import { isDown } from '../../format/conditions.ts';
import { kill, start, stop } from '../../format/moves.ts';
import { cityOrders } from '../../format/city-orders.ts';
import { APPLICATION_LESSON, member, ordersCluster } from '../clusters/orders.ts';

const COMMITTED = 'committed("billing", "orders-0")';
const POSITION = 'position("consumer-1", "orders-0")';
const RESUMED_AT = 'first("PositionReset topic=orders", "offset")';
const HAS_REREAD = 'repeated("billing") > 0';

export const committedOffset: Lesson = {
  ...APPLICATION_LESSON,
  id: 'committed-offset',
  title: { en: 'Position and committed offset', ko: '현재 위치와 커밋된 오프셋' },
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
  situation: [
    {
      en: `A consumer’s position is the next offset that it will read. consumer-1 is at position {${POSITION}}, a number that exists only in its memory.`,
      ko: `컨슈머의 현재 위치(position)는 다음에 읽을 오프셋입니다. consumer-1의 현재 위치는 {${POSITION}}이며, 이 값은 컨슈머의 메모리에만 있습니다.`,
      holds: `${POSITION} == logEndOffset("orders-0")`,
      at: 'consumer-1',
    },
    {
      en: `From time to time, a consumer commits: it stores its position in Kafka for its group. The committed offset of billing is {${COMMITTED}}.`,
      ko: `컨슈머는 이따금 현재 위치를 그룹 이름으로 카프카에 저장하는데, 이것이 커밋입니다. billing의 커밋된 오프셋은 {${COMMITTED}}입니다.`,
      holds: `${COMMITTED} > 0 && ${COMMITTED} < ${POSITION}`,
      at: 'orders-0',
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
          at: 'orders-0',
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
        en: `At offset {${POSITION}}, its position`,
        ko: `현재 위치인 오프셋 {${POSITION}}`,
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
    en: 'Kill consumer-1 and start it again. Then stop it gracefully, and watch the committed offset.',
    ko: 'consumer-1을 강제 종료했다가 다시 시작하세요. 그다음 정상 종료하고 커밋된 오프셋을 보세요.',
    showsActions: true,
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
      en: `After the crash, the consumer asked Kafka for the group’s committed offset and got {${RESUMED_AT}}. Any member that takes over a partition starts this way.`,
      ko: `장애 후 컨슈머는 카프카에 그룹의 커밋된 오프셋을 물어 {${RESUMED_AT}}(을)를 받았습니다. 파티션을 넘겨받는 멤버는 모두 이렇게 시작합니다.`,
      holds: `${RESUMED_AT} == opening(${COMMITTED})`,
      at: 'consumer-1',
    },
    {
      en: `With automatic commits, close() commits one last time. The committed offset is now {${COMMITTED}}: the next record to read, not the last one processed.`,
      ko: `자동 커밋을 쓰면 close()가 마지막으로 한 번 더 커밋합니다. 이제 커밋된 오프셋은 {${COMMITTED}}이며, 마지막으로 처리한 레코드가 아니라 다음에 읽을 레코드를 가리킵니다.`,
      holds: `${COMMITTED} >= opening(${POSITION})`,
      at: 'orders-0',
    },
  ],
  remember: {
    en: 'A consumer resumes at the committed offset. Whatever it read after its last commit is read again.',
    ko: '컨슈머는 커밋된 오프셋부터 다시 읽습니다. 마지막 커밋 뒤에 읽은 레코드는 한 번 더 읽게 됩니다.',
  },
  simplified: {
    en: 'This consumer commits once an hour; the default is every 5 seconds. Its session expires after 6 seconds instead of 45.',
    ko: '이 컨슈머는 한 시간에 한 번 커밋하지만 기본값은 5초입니다. 세션은 45초가 아니라 6초 만에 만료됩니다.',
  },
  documentation: ['Design: Consumer Position', 'enable.auto.commit', 'auto.commit.interval.ms'],
};
