import type { Lesson } from '../../format/lesson.ts';
import { isDown } from '../../format/conditions.ts';
import { kill, start } from '../../format/moves.ts';
import { cityOrders } from '../../format/city-orders.ts';
import { APPLICATION_LESSON, member, ordersCluster } from '../clusters/orders.ts';

const COMMITS_FIRST = 'commitTime("consumer-1") == "beforeProcessing"';
const COMMITS_LAST = 'commitTime("consumer-1") == "afterProcessing"';
const UNPROCESSED = 'unprocessed("consumer-1")';
const IS_COMMITTED = 'committed("billing", "orders-0") == position("consumer-1", "orders-0")';
const HAS_UNCOMMITTED_WORK = 'latest("RecordProcessed", "offset") >= committed("billing", "orders-0")';
const HAS_SKIPPED = 'skipped("billing") > 0';

export const atLeastOnce: Lesson = {
  ...APPLICATION_LESSON,
  id: 'at-least-once',
  title: { en: 'At-most-once and at-least-once', ko: '최대 한 번과 최소 한 번' },
  question: { en: 'Should I commit before or after processing?', ko: '커밋은 처리 전에 할까요, 처리 후에 할까요?' },
  run: {
    seed: 52,
    cluster: ordersCluster(1, cityOrders(0.24, { arrivals: { type: 'bursty', burstRecords: 3 } }), [
      member(
        { 'enable.auto.commit': 'false', 'max.poll.records': '3' },
        { commit: 'beforeProcessing', processingMs: 4000 },
      ),
    ]),
    commands: [],
    open: { when: `${UNPROCESSED} == 3 && ${IS_COMMITTED}`, afterMs: 500 },
  },
  showsCode: ['consumer-1'],
  situation: [
    {
      en: `The billing service crashed last night, and accounting asks whether the bills are right. It calls poll() in a loop to get the next orders, {${UNPROCESSED}} at a time. Each takes {work("consumer-1") / 1000} seconds to bill.`,
      ko: `어젯밤 청구 서비스가 비정상 종료되자 회계 팀이 청구서에 문제가 없는지 묻습니다. 이 서비스는 poll()을 반복 호출해 다음 주문을 {${UNPROCESSED}}건씩 받아 옵니다. 한 건을 청구하는 데는 {work("consumer-1") / 1000}초가 걸립니다.`,
      holds: `${UNPROCESSED} == 3`,
      at: 'consumer-1',
    },
    {
      en: 'Its code calls commitSync() before it processes them. The committed offset is already {committed("billing", "orders-0")}, although these orders are not billed yet.',
      ko: '코드를 보면 처리하기 전에 commitSync()를 호출합니다. 아직 청구하지 않았는데도 커밋된 오프셋은 벌써 {committed("billing", "orders-0")}입니다.',
      holds: `${COMMITS_FIRST} && ${IS_COMMITTED}`,
      at: 'committed-offset:orders-0',
    },
  ],
  prediction: {
    question: {
      en: 'consumer-1 crashes and starts again. What happens to the orders that it had not billed yet?',
      ko: 'consumer-1이 강제 종료되었다가 다시 시작합니다. 아직 청구하지 못한 주문은 어떻게 될까요?',
    },
    answers: [
      {
        en: 'They stay in the log and go unbilled',
        ko: '로그에 남지만 청구되지 않는다',
        holds: `${HAS_SKIPPED} && logStartOffset("orders-0") == 0`,
        reply: {
          en: 'Correct. The group resumed at its committed offset and skipped {skipped("billing")} of the orders.',
          ko: '맞습니다. 그룹은 커밋된 오프셋부터 다시 읽어 주문 {skipped("billing")}개를 건너뛰었습니다.',
          holds: HAS_SKIPPED,
          at: 'orders-0',
        },
      },
      {
        en: 'They are delivered again and get billed',
        ko: '다시 전달되어 정상적으로 청구된다',
        holds: 'skipped("billing") == 0',
        reply: {
          en: 'Kafka knows only the committed offset, not what the application has done. The group skipped {skipped("billing")} of the orders.',
          ko: '카프카는 커밋된 오프셋만 알 뿐 애플리케이션이 무엇을 했는지는 모릅니다. 그룹은 주문 {skipped("billing")}개를 건너뛰었습니다.',
          holds: HAS_SKIPPED,
          at: 'committed-offset:orders-0',
        },
      },
      {
        en: 'They were deleted by the commit',
        ko: '커밋할 때 이미 삭제되었다',
        holds: 'logStartOffset("orders-0") > 0',
        reply: {
          en: 'A commit deletes nothing. The skipped orders are still in the log, behind the committed offset.',
          ko: '커밋은 아무것도 삭제하지 않습니다. 건너뛴 주문은 커밋된 오프셋 이전의 로그에 그대로 있습니다.',
          holds: 'logStartOffset("orders-0") == 0',
          at: 'orders-0',
        },
      },
    ],
    replay: { until: 'firstAt("RecordsConsumed", firstAt("PositionReset"))', shows: HAS_SKIPPED },
  },
  task: {
    en: 'Crash the service so that an order is never billed. Then move the commit so that this cannot happen, and crash it again. What will customers complain about now?',
    ko: '주문 하나가 끝내 청구되지 않도록 서비스를 강제 종료해 보세요. 그런 일이 없게 커밋 위치를 옮긴 뒤 다시 강제 종료하세요. 이번에는 고객이 무엇을 항의할까요?',
    showsActions: true,
    goals: [
      { en: 'Commit first: an order is skipped', ko: '처리 전 커밋: 주문을 건너뛴다', when: HAS_SKIPPED },
      {
        en: 'Commit last: an order is billed twice',
        ko: '처리 후 커밋: 주문이 두 번 청구된다',
        when: `${COMMITS_LAST} && repeated("billing") > 0`,
      },
    ],
    deadEnds: [
      {
        en: 'consumer-1 now commits after processing, so it will not skip anything. Kill it before you change that.',
        ko: 'consumer-1이 이제 처리 후에 커밋하므로 레코드를 건너뛰지 않습니다. 설정을 바꾸기 전에 강제 종료하세요.',
        when: `${COMMITS_LAST} && count("RecordProcessed commit=afterProcessing") > 0 && skipped("billing") == 0`,
      },
    ],
    hints: [
      {
        en: 'The crash must come between the commit and the work. The button below is enabled at those times.',
        ko: '커밋과 처리 사이에 장애가 나야 합니다. 아래 버튼은 그때만 누를 수 있습니다.',
      },
      {
        en: 'Press “Kill consumer-1”, “Commit after processing” and “Start consumer-1”. Then kill and start it once more.',
        ko: '‘consumer-1 강제 종료’, ‘처리 후 커밋’, ‘consumer-1 시작’을 차례로 누르세요. 그다음 한 번 더 강제 종료했다가 시작하세요.',
      },
    ],
  },
  solution: [
    kill('consumer-1', `${COMMITS_FIRST} && ${UNPROCESSED} > 0 && ${IS_COMMITTED}`),
    {
      button: { en: 'Commit after processing', ko: '처리 후 커밋' },
      when: `${COMMITS_FIRST} && (${isDown('consumer-1')} || ${HAS_SKIPPED})`,
      command: { type: 'alterConsumer', client: 'consumer-1', commit: 'afterProcessing' },
    },
    start('consumer-1', COMMITS_LAST),
    kill('consumer-1', `${UNPROCESSED} > 0 && ${HAS_UNCOMMITTED_WORK}`),
    start('consumer-1', COMMITS_LAST),
  ],
  explanation: [
    {
      en: 'At the first crash, the code still committed before the work. So the new process resumed past orders that had no bill. Committing first is at-most-once delivery: a crash repeats nothing, but can skip records.',
      ko: '첫 장애 때는 아직 코드가 작업보다 먼저 커밋했습니다. 그래서 새 프로세스는 청구하지 않은 주문을 지나쳐서 시작했습니다. 먼저 커밋하는 방식이 최대 한 번(at-most-once)입니다. 장애가 나도 중복은 없지만 누락이 생길 수 있습니다.',
      holds: HAS_SKIPPED,
      at: 'orders-0',
      replay: { until: 'firstAt("RecordsConsumed", firstAt("PositionReset"))', shows: HAS_SKIPPED },
    },
    {
      en: 'This time the work was ahead of the commit, so an order was billed again. Committing last is at-least-once delivery: a crash skips nothing, but repeats the work since the last commit.',
      ko: '이번에는 작업이 커밋보다 앞서 있어서 주문이 다시 청구됐습니다. 나중에 커밋하는 방식이 최소 한 번(at-least-once)입니다. 장애가 나도 누락은 없지만 마지막 커밋 이후의 작업을 반복합니다.',
      holds: 'repeated("billing") > 0',
      at: 'orders-0',
      replay: {
        from: 'latestAt("PositionReset")',
        until: 'latestAt("RecordProcessed")',
        shows: 'repeated("billing") > 0',
      },
    },
    {
      en: 'Automatic commits are at-least-once too, provided that you finish all records before the next poll() or close().',
      ko: '자동 커밋도 다음 poll()이나 close() 전에 받은 레코드를 모두 처리한다면 최소 한 번입니다.',
      general: true,
      at: 'committed-offset:orders-0',
    },
  ],
  remember: {
    en: 'A crash between the commit and the work either skips records or repeats them. The order of those two lines decides which.',
    ko: '커밋과 작업 사이에서 장애가 나면 레코드가 누락되거나 중복됩니다. 어느 쪽인지는 그 두 줄의 순서가 정합니다.',
  },
  production: {
    en: 'Turn automatic commits off, and commit after the loop. Give the bills table a unique order id, so that a repeated order adds no second bill.',
    ko: '자동 커밋을 끄고 반복문이 끝난 뒤에 커밋하세요. 청구서 테이블의 주문 ID에 유니크 제약을 걸어, 같은 주문이 다시 와도 청구서가 늘지 않게 하세요.',
    configs: [{ of: 'consumer', name: 'enable.auto.commit', value: 'false', default: 'true' }],
    code: ['for (var record : records)', '  db.insertBillIfAbsent(record.value());', 'consumer.commitSync();'],
    link: '41/design/design/#message-delivery-semantics',
  },
  simplified: {
    en: 'Processing is slow here, so that you can interrupt it. The session expires after 6 seconds instead of 45.',
    ko: '중간에 끊어 볼 수 있도록 처리를 느리게 했습니다. 세션은 45초가 아니라 6초 만에 만료됩니다.',
  },
  documentation: ['Design: Message Delivery Semantics', 'enable.auto.commit', 'KafkaConsumer: Manual Offset Control'],
};
