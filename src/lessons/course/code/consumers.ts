import type { ConfigChoice, Rule } from '../../format/code-exercise.ts';
import { CONSUMER, consumingRun, exercise, MANUAL_COMMITS, pollLoop } from './exercise.ts';

const AUTO_COMMIT: ConfigChoice = { of: 'consumer', name: 'enable.auto.commit', values: ['false', 'true'] };
const OFFSET_RESET: ConfigChoice = { of: 'consumer', name: 'auto.offset.reset', values: ['earliest', 'latest'] };
const POLL_RECORDS: ConfigChoice = { of: 'consumer', name: 'max.poll.records', values: ['1', '3', '500'] };
const BILLED_ONCE: Rule = { table: 'bills', orders: 'all', times: 'exactlyOnce' };

const COMMITS_FIRST = [...CONSUMER, ...pollLoop({ before: ['commitSync'], perOrder: ['insertBill'] })];

export const commitFirst = exercise({
  id: 'code-commit-first',
  title: { en: 'The orders without a bill', ko: '청구서가 없는 주문' },
  question: {
    en: 'Why does my consumer lose records when it crashes?',
    ko: '컨슈머가 비정상 종료되면 왜 레코드가 누락될까요?',
  },
  run: consumingRun(),
  code: {
    symptom: {
      en: 'The billing service ran out of memory and restarted. Its lag is 0, yet some orders have no bill.',
      ko: '청구 서비스가 메모리 부족으로 재시작했습니다. 컨슈머 랙(lag)은 0인데 청구서가 없는 주문이 있습니다.',
    },
    goal: {
      en: 'Every order is billed at least once, and the lag returns to 0. A second bill is acceptable here.',
      ko: '모든 주문이 한 번 이상 청구되고 랙이 0으로 돌아와야 합니다. 여기서는 두 번 청구되어도 괜찮습니다.',
    },
    hints: [
      {
        en: 'Crash the application inside the loop, and watch where it resumes.',
        ko: '반복문 안에서 애플리케이션을 비정상 종료시켜 보고, 어디서부터 다시 읽는지 보세요.',
      },
      {
        en: 'commitSync() commits the position, which is already past all records of the last poll().',
        ko: 'commitSync()는 현재 위치를 커밋하는데, 이 위치는 이미 마지막 poll()이 돌려준 레코드를 모두 지나 있습니다.',
      },
    ],
    explanation: {
      en: 'After a restart, the group resumes at its committed offset. That offset may pass an order only once the order is billed. A crash between the two then repeats work instead of losing it.',
      ko: '재시작한 그룹은 커밋된 오프셋부터 다시 읽습니다. 이 오프셋은 주문을 청구한 뒤에야 그 주문을 지나가야 합니다. 그러면 그 사이에 비정상 종료되어도 작업이 누락되지 않고 반복됩니다.',
    },
    client: 'consumer-1',
    application: { program: COMMITS_FIRST, topic: 'orders', consumerConfigs: MANUAL_COMMITS },
    statements: ['commitSync', 'commitAsync', 'commitRecord', 'insertBill'],
    configs: [AUTO_COMMIT, OFFSET_RESET, POLL_RECORDS],
    guarantee: [{ table: 'bills', orders: 'all', times: 'atLeastOnce' }],
    endsWithoutLag: true,
    faults: ['crash', 'lostResponse'],
    solution: { program: [...CONSUMER, ...pollLoop({ perOrder: ['insertBill'], after: ['commitSync'] })], configs: {} },
  },
  remember: {
    en: 'Commit an offset only after the work for it is done.',
    ko: '오프셋은 그 작업을 마친 뒤에만 커밋하세요.',
  },
  documentation: ['KafkaConsumer: Manual Offset Control', 'Design: Message Delivery Semantics'],
});

export const billOnce = exercise({
  id: 'code-bill-once',
  title: { en: 'Bill every order exactly once', ko: '모든 주문을 정확히 한 번 청구하기' },
  question: {
    en: 'How do I write to a database exactly once?',
    ko: '데이터베이스에 정확히 한 번만 쓰려면 어떻게 할까요?',
  },
  run: consumingRun(),
  code: {
    symptom: {
      en: 'Customers complained about double bills, so the commit was moved up. Now some orders are not billed at all.',
      ko: '고객이 이중 청구를 항의해서 커밋을 처리 전으로 옮겼습니다. 이제는 아예 청구되지 않는 주문이 있습니다.',
    },
    goal: {
      en: 'The table bills has exactly one row for each order, and the lag returns to 0.',
      ko: 'bills 테이블에 주문마다 행이 정확히 하나 있고, 컨슈머 랙(lag)이 0으로 돌아와야 합니다.',
    },
    hints: [
      {
        en: 'The bill and the offset are in two systems. A crash can always come between the two writes.',
        ko: '청구서와 오프셋은 서로 다른 시스템에 있습니다. 두 쓰기 사이에서는 언제든 비정상 종료될 수 있습니다.',
      },
      {
        en: 'Let an order come twice, and make the second time harmless, even while another instance handles it.',
        ko: '주문이 두 번 오는 것은 받아들이고, 다른 인스턴스가 같은 주문을 처리 중이어도 두 번째가 무해하게 만드세요.',
      },
    ],
    explanation: {
      en: 'Committing last loses nothing, and the unique index makes a repeated insert harmless. Checking first is not enough: another instance can insert between the check and the insert.',
      ko: '나중에 커밋하면 누락이 없고, 유니크 인덱스 덕분에 같은 삽입을 반복해도 무해합니다. 먼저 조회하는 것만으로는 부족합니다. 조회와 삽입 사이에 다른 인스턴스가 삽입할 수 있기 때문입니다.',
    },
    client: 'consumer-1',
    application: { program: COMMITS_FIRST, topic: 'orders', consumerConfigs: MANUAL_COMMITS },
    statements: ['commitSync', 'commitAsync', 'insertBill', 'insertBillIfAbsent', 'skipIfBilled'],
    configs: [AUTO_COMMIT, OFFSET_RESET, POLL_RECORDS],
    guarantee: [BILLED_ONCE],
    endsWithoutLag: true,
    faults: ['crash', 'pause', 'lostResponse'],
    solution: {
      program: [...CONSUMER, ...pollLoop({ perOrder: ['insertBillIfAbsent'], after: ['commitSync'] })],
      configs: {},
    },
  },
  remember: {
    en: 'Exactly once in a database means at least once from Kafka, plus a write that is safe to repeat.',
    ko: '데이터베이스에 정확히 한 번 쓰려면, 카프카에서 최소 한 번 받고 반복해도 안전하게 써야 합니다.',
  },
  documentation: ['Design: Message Delivery Semantics', 'KafkaConsumer: Storing Offsets Outside Kafka'],
});

export const threadPool = exercise({
  id: 'code-thread-pool',
  title: { en: 'The faster consumer that loses orders', ko: '빨라졌지만 주문을 잃는 컨슈머' },
  question: { en: 'Can I process records on other threads?', ko: '레코드를 다른 스레드에서 처리해도 될까요?' },
  run: consumingRun(),
  code: {
    symptom: {
      en: 'The fraud check is slow, so the work was moved to a thread pool. Since then, each crash leaves a few orders without a bill.',
      ko: '사기 검사가 느려서 작업을 스레드 풀로 옮겼습니다. 그 뒤로 비정상 종료될 때마다 청구되지 않은 주문이 몇 개씩 생깁니다.',
    },
    goal: {
      en: 'The table bills has exactly one row for each order, and the lag returns to 0.',
      ko: 'bills 테이블에 주문마다 행이 정확히 하나 있고, 컨슈머 랙(lag)이 0으로 돌아와야 합니다.',
    },
    hints: [
      {
        en: 'Compare the committed offset with the bills while the pool is working.',
        ko: '풀이 일하는 동안 커밋된 오프셋과 청구서를 비교해 보세요.',
      },
      {
        en: 'An automatic commit happens inside poll(). It assumes that all records of the previous poll() are done.',
        ko: '자동 커밋은 poll() 안에서 일어납니다. 이전 poll()의 레코드가 모두 처리됐다고 가정합니다.',
      },
    ],
    explanation: {
      en: 'The consumer commits what poll() has returned, and knows nothing of the pool. Waiting for the tasks before the next poll() or commit keeps the offset behind the work. Each batch still runs in parallel.',
      ko: '컨슈머는 poll()이 돌려준 것을 커밋할 뿐 풀은 모릅니다. 다음 poll()이나 커밋 전에 작업을 기다리면 오프셋이 작업을 앞서지 않습니다. 배치 안에서는 여전히 병렬로 처리됩니다.',
    },
    client: 'consumer-1',
    application: {
      program: [...CONSUMER, 'newPool', ...pollLoop({ perOrder: ['submit'] })],
      topic: 'orders',
      consumerConfigs: { ...MANUAL_COMMITS, 'enable.auto.commit': 'true', 'auto.commit.interval.ms': '1000' },
    },
    statements: ['submit', 'newTasks', 'submitAndKeep', 'awaitTasks', 'commitSync'],
    configs: [{ ...AUTO_COMMIT, values: ['true', 'false'] }, POLL_RECORDS],
    guarantee: [BILLED_ONCE],
    endsWithoutLag: true,
    faults: ['crash', 'lostResponse'],
    solution: {
      program: [
        ...CONSUMER,
        'newPool',
        ...pollLoop({ before: ['newTasks'], perOrder: ['submitAndKeep'], after: ['awaitTasks'] }),
      ],
      configs: {},
    },
  },
  remember: {
    en: 'Automatic commits are safe only if all work is finished before the next poll().',
    ko: '자동 커밋은 다음 poll() 전에 모든 작업을 마칠 때만 안전합니다.',
  },
  documentation: ['KafkaConsumer: Multi-threaded Processing', 'enable.auto.commit'],
});

const SLOW_LOOP = [...CONSUMER, ...pollLoop({ perOrder: ['checkFraud', 'insertBill'], after: ['commitSync'] })];

export const pollInterval = exercise({
  id: 'code-poll-interval',
  title: { en: 'The backlog that is billed again and again', ko: '끝없이 다시 청구되는 밀린 주문' },
  question: {
    en: 'Why does commitSync() throw CommitFailedException?',
    ko: 'commitSync()는 왜 CommitFailedException을 던질까요?',
  },
  run: consumingRun(),
  code: {
    symptom: {
      en: 'The service worked until a backlog built up. Now it bills the same orders again and again, and its lag never falls.',
      ko: '주문이 밀리기 전까지는 잘 돌던 서비스입니다. 지금은 같은 주문을 계속 다시 청구하고 컨슈머 랙(lag)이 줄지 않습니다.',
    },
    goal: {
      en: 'Each order is billed once, and the lag returns to 0. Only a crash may repeat a bill, and nothing may lose one.',
      ko: '주문마다 한 번씩 청구하고 랙이 0으로 돌아와야 합니다. 중복 청구는 비정상 종료 때만 허용되고, 누락은 허용되지 않습니다.',
    },
    hints: [
      {
        en: 'Measure the time from one poll() to the next.',
        ko: 'poll()에서 다음 poll()까지 걸리는 시간을 재 보세요.',
      },
      {
        en: 'Heartbeats come from another thread, so the session is not the problem. Another limit applies to poll().',
        ko: '하트비트는 다른 스레드가 보내므로 세션은 문제가 아닙니다. poll()에는 다른 제한이 있습니다.',
      },
    ],
    explanation: {
      en: 'A consumer that does not poll within max.poll.interval.ms leaves its group, so its commit fails. The same batch then comes again and takes just as long. A smaller batch or a longer interval ends this.',
      ko: 'max.poll.interval.ms 안에 poll()을 호출하지 않은 컨슈머는 그룹을 떠나므로 커밋이 실패합니다. 그러면 같은 배치를 다시 받고 똑같이 오래 걸립니다. 배치를 줄이거나 간격을 늘리면 해결됩니다.',
    },
    client: 'consumer-1',
    application: {
      program: SLOW_LOOP,
      topic: 'orders',
      consumerConfigs: { ...MANUAL_COMMITS, 'max.poll.records': '500', 'max.poll.interval.ms': '10000' },
    },
    statements: ['commitSync', 'commitAsync', 'catchCommitFailed', 'logException'],
    configs: [
      { of: 'consumer', name: 'session.timeout.ms', values: ['10000', '45000'] },
      { of: 'consumer', name: 'max.poll.interval.ms', values: ['10000', '300000'] },
      POLL_RECORDS,
    ],
    guarantee: [{ ...BILLED_ONCE, repeatsAfterCrash: true }],
    endsWithoutLag: true,
    faults: ['crash', 'lostResponse', 'leaderFailure'],
    solution: { program: SLOW_LOOP, configs: { 'max.poll.records': '1' } },
  },
  remember: {
    en: 'max.poll.records times the slowest record must stay below max.poll.interval.ms.',
    ko: 'max.poll.records에 가장 느린 레코드의 처리 시간을 곱한 값이 max.poll.interval.ms보다 작아야 합니다.',
  },
  documentation: ['max.poll.interval.ms', 'max.poll.records', 'KafkaConsumer: Detecting Consumer Failures'],
});
