import { describe, expect, test } from 'vitest';
import { checkLesson } from '../../check-lesson.ts';
import { prepareCheck } from '../../code/check-code.ts';
import { fixedLines } from '../../code/edit-program.ts';
import { validateCode } from '../../code/exercise-code.ts';
import { codeOf, openExercise } from '../../code/exercise.test-support.ts';
import type { Code } from '../../format/code-exercise.ts';
import { CLASS_SEEDS } from '../../lesson-link.ts';
import { codeExercises } from './chapter.ts';
import { IS_SWEEP } from '../../../testing/sweep/seeds.ts';

const OTHER_SEEDS = IS_SWEEP ? CLASS_SEEDS : [];
const CONSUMER = 'newConsumer subscribe';
const BOTH = 'newConsumer newProducer subscribe';
const loop = (before: string, perOrder: string, after: string): string =>
  `whileTrue poll ${before} forRecords readOrder ${perOrder} end ${after} end`;
const job = (perOrder: string, after: string): string => `newProducer forStoredOrders ${perOrder} end ${after}`;
const shop = (perOrder: string, relay = ''): string =>
  `newProducer whileTrue forNewOrders ${perOrder} end ${relay === '' ? '' : `forOutbox ${relay} end`} sleep end`;
const deadLetters = (handler: string): string =>
  `${BOTH} ${loop('', `try validate insertBillIfAbsent catchInvalidOrder ${handler} end`, 'commitSync')}`;
const SLOW = (commit: string): string => `${CONSUMER} ${loop('', 'checkFraud insertBill', commit)}`;
const TRANSACTIONAL = { 'transactional.id': '{instance}' };

/** Each attempt has its first failure as the kinds of fault and violation, or `passes`. */
const ATTEMPTS: Record<string, readonly (readonly [name: string, code: Code, result: string])[]> = {
  'code-exit-early': [
    ['closing with acks=0', codeOf(job('send', 'close'), { acks: '0' }), 'leaderFailure missing'],
    ['linger.ms=0', codeOf(job('send', ''), { 'linger.ms': '0' }), 'none missing'],
    ['sleeping before the end', codeOf(job('send', 'sleep sleep sleep sleep sleep')), 'leaderFailure missing'],
    ['sleeping for as long as a program can', codeOf(job('send', 'sleep '.repeat(36))), 'leaderFailure missing'],
    ['flushing before the loop', codeOf('newProducer flush forStoredOrders send end'), 'none missing'],
    ['waiting for each send', codeOf(job('sendAndWait', '')), 'passes'],
  ],
  'code-ignored-error': [
    [
      'a callback that logs',
      codeOf(`${BOTH} ${loop('', 'sendWithCallback', 'flush commitSync')}`),
      'leaderFailure missing',
    ],
    [
      'try around send and flush',
      codeOf(`${BOTH} ${loop('', 'try send flush catchException logException end', 'commitSync')}`),
      'leaderFailure missing',
    ],
    [
      'catching what get() throws',
      codeOf(`${BOTH} ${loop('', 'try sendAndWait catchException logException end', 'commitSync')}`),
      'leaderFailure missing',
    ],
    [
      'sending three times',
      codeOf(`${BOTH} ${loop('', 'send flush '.repeat(3), 'commitSync')}`),
      'leaderFailure missing',
    ],
    ['acks=0', codeOf(`${BOTH} ${loop('', 'sendAndWait', 'commitSync')}`, { acks: '0' }), 'leaderFailure missing'],
  ],
  'code-reordering': [
    ['no retries', codeOf(job('checkFraud send', 'close'), { retries: '0' }), 'lostResponse missing'],
    [
      'one request in flight',
      codeOf(job('checkFraud send', 'close'), { 'max.in.flight.requests.per.connection': '1' }),
      'lostResponse duplicate',
    ],
    ['waiting for each send', codeOf(job('checkFraud sendAndWait', 'close')), 'lostResponse duplicate'],
  ],
  'code-commit-first': [
    ['commitAsync in the same place', codeOf(`${CONSUMER} ${loop('commitAsync', 'insertBill', '')}`), 'crash missing'],
    ['commitSync after each bill', codeOf(`${CONSUMER} ${loop('', 'insertBill commitSync', '')}`), 'crash missing'],
    [
      'committing each record after its bill',
      codeOf(`${CONSUMER} ${loop('', 'insertBill commitRecord', '')}`),
      'passes',
    ],
    [
      'automatic commits',
      codeOf(`${CONSUMER} ${loop('', 'insertBill', '')}`, { 'enable.auto.commit': 'true' }),
      'passes',
    ],
  ],
  'code-bill-once': [
    ['committing last', codeOf(`${CONSUMER} ${loop('', 'insertBill', 'commitSync')}`), 'crash duplicate'],
    [
      'one record for each poll',
      codeOf(`${CONSUMER} ${loop('', 'insertBill commitSync', '')}`, { 'max.poll.records': '1' }),
      'crash duplicate',
    ],
    [
      'check, then insert',
      codeOf(`${CONSUMER} ${loop('', 'skipIfBilled insertBill', 'commitSync')}`),
      'pause duplicate',
    ],
    [
      'an idempotent insert after the commit',
      codeOf(`${CONSUMER} ${loop('commitSync', 'insertBillIfAbsent', '')}`),
      'crash missing',
    ],
  ],
  'code-thread-pool': [
    [
      'never committing',
      codeOf(`${CONSUMER} newPool ${loop('', 'submit', '')}`, { 'enable.auto.commit': 'false' }),
      'none uncommitted',
    ],
    [
      'commitSync after the loop',
      codeOf(`${CONSUMER} newPool ${loop('', 'submit', 'commitSync')}`, { 'enable.auto.commit': 'false' }),
      'crash missing',
    ],
    [
      'one record for each poll',
      codeOf(`${CONSUMER} newPool ${loop('', 'submit', '')}`, { 'max.poll.records': '1' }),
      'crash missing',
    ],
    [
      'waiting for an empty list',
      codeOf(`${CONSUMER} newPool ${loop('newTasks awaitTasks', 'submitAndKeep', '')}`),
      'crash missing',
    ],
  ],
  'code-poll-interval': [
    ['committing first', codeOf(`${CONSUMER} ${loop('commitAsync', 'checkFraud insertBill', '')}`), 'crash missing'],
    ['a longer session', codeOf(SLOW('commitSync'), { 'session.timeout.ms': '45000' }), 'none duplicate'],
    ['catching the exception', codeOf(SLOW('try commitSync catchCommitFailed logException end')), 'none duplicate'],
    ['commitAsync', codeOf(SLOW('commitAsync')), 'none duplicate'],
    [
      'Kafka’s default timeouts',
      codeOf(SLOW('commitSync'), { 'max.poll.interval.ms': '300000', 'session.timeout.ms': '45000' }),
      'passes',
    ],
    ['a longer poll interval', codeOf(SLOW('commitSync'), { 'max.poll.interval.ms': '300000' }), 'passes'],
  ],
  'code-dead-letter': [
    ['logging the exception', codeOf(deadLetters('logException')), 'none missing'],
    ['not waiting for the dead letter', codeOf(deadLetters('sendDeadLetter')), 'crash missing'],
    ['reading the record again', codeOf(deadLetters('seekToRecord break')), 'none missing'],
    ['removing the validation', codeOf(`${BOTH} ${loop('', 'insertBillIfAbsent', 'commitSync')}`), 'none unexpected'],
  ],
  'code-read-process-write': [
    [
      'commitSync after the transaction',
      codeOf(
        `${BOTH} initTransactions ${loop('skipIfEmpty beginTransaction', 'send', 'commitTransaction commitSync')}`,
        TRANSACTIONAL,
      ),
      'crash duplicate',
    ],
    [
      'commitSync inside the transaction',
      codeOf(
        `${BOTH} initTransactions ${loop('skipIfEmpty beginTransaction', 'send', 'commitSync commitTransaction')}`,
        TRANSACTIONAL,
      ),
      'crash missing',
    ],
    [
      'a transactional.id alone',
      codeOf(`${BOTH} ${loop('skipIfEmpty', 'send', 'flush commitSync')}`, TRANSACTIONAL),
      'none missing',
    ],
  ],
  'code-outbox': [
    [
      'sending twice without waiting',
      codeOf(shop('dbBegin insertOrder insertOutbox dbCommit send', 'send deleteOutbox')),
      'leaderFailure missing',
    ],
    ['sending first', codeOf(shop('sendAndWait insertOrder')), 'crash unexpected'],
    [
      'sending inside a database transaction',
      codeOf(shop('dbBegin insertOrder sendAndWait dbCommit')),
      'crash unexpected',
    ],
    [
      'an outbox without a transaction',
      codeOf(shop('insertOrder insertOutbox', 'sendAndWait deleteOutbox')),
      'crash missing',
    ],
    [
      'deleting before sending',
      codeOf(shop('dbBegin insertOrder insertOutbox dbCommit', 'deleteOutbox sendAndWait')),
      'crash missing',
    ],
    [
      'not waiting for the send',
      codeOf(shop('dbBegin insertOrder insertOutbox dbCommit', 'send deleteOutbox')),
      'crash missing',
    ],
  ],
};

function firstFailure(id: string, code: Code, seed?: number): string {
  const { exercise, run } = openExercise(id, seed);
  expect(validateCode(exercise, code)).toBeNull();
  const check = prepareCheck({ exercise, code, run });
  for (const index of check.faults.keys()) {
    const { outcome, fault, violation } = check.play(index);
    if (outcome !== 'passed') return `${fault.kind} ${violation?.kind ?? outcome}`;
  }
  return 'passes';
}

describe.each(codeExercises.lessons.map((lesson) => [lesson.id, lesson] as const))('%s', (id, lesson) => {
  test.each([lesson.run.seed, ...OTHER_SEEDS])('the starting code fails and the solution passes on seed %i', (seed) => {
    expect(checkLesson(lesson, seed).problems).toEqual([]);
  });

  test.each(ATTEMPTS[id] ?? [])('%s gives the expected result', (_, code, result) => {
    expect(firstFailure(id, code)).toBe(result);
  });

  test('has at least two wrong fixes', () => {
    expect(ATTEMPTS[id]?.filter(([, , result]) => result !== 'passes').length).toBeGreaterThanOrEqual(2);
  });

  test('does not pass a program from which every removable line was removed', () => {
    const { exercise } = openExercise(id);
    const program = fixedLines(exercise, exercise.application.program);
    expect(firstFailure(id, { program, configs: {} })).not.toBe('passes');
  });
});

describe.each([
  ['code-commit-first', 'insertBill'],
  ['code-bill-once', 'insertBillIfAbsent'],
])('%s', (id, insert) => {
  test.each([undefined, ...OTHER_SEEDS])('fails an early commitAsync() of single records on seed %s', (seed) => {
    const code = codeOf(`${CONSUMER} ${loop('commitAsync', insert, '')}`, { 'max.poll.records': '1' });
    expect(firstFailure(id, code, seed)).toBe('crash missing');
  });
});
