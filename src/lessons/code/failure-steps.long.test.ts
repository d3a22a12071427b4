import { expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import type { Code } from '../format/code-exercise.ts';
import { checkCode } from './check-code.ts';
import { CHECK_TEXTS } from './check-texts.ts';
import { applicationWith, runWithCode, startingCode } from './exercise-code.ts';
import { codeOf, openExercise } from './exercise.test-support.ts';
import { explainRun } from './explain-run.ts';

const BOTH = 'newConsumer newProducer subscribe';
const deadLetters = (handler: string): Code =>
  codeOf(
    `${BOTH} whileTrue poll forRecords readOrder try validate insertBillIfAbsent catchInvalidOrder ${handler} end end commitSync end`,
  );
const invoices = (ending: string, id = '{instance}'): Code =>
  codeOf(
    `${BOTH} initTransactions whileTrue poll skipIfEmpty beginTransaction forRecords readOrder send end ${ending} end`,
    { 'transactional.id': id },
  );

test.each([
  ['a seek', 'code-dead-letter', deadLetters('seekToRecord'), /For order #1036, line 9 throws.*seek\(\) moves/],
  ['a break', 'code-dead-letter', deadLetters('sendDeadLetterAndWait break'), /throws.*The break in line 13/],
  [
    'a transaction that a crash ends',
    'code-read-process-write',
    invoices('commitSync commitTransaction'),
    /crashes.*is (aborted|not committed)/,
  ],
  ['a misuse', 'code-read-process-write', invoices('sendOffsets commitTransaction', ''), /non-transactional producer/],
  [
    'an abort, and no retry',
    'code-read-process-write',
    invoices('sendOffsets abortTransaction'),
    /^(?!.*retries).*#1035 is aborted/,
  ],
  [
    'an uncommitted row',
    'code-outbox',
    codeOf('newProducer whileTrue forNewOrders dbBegin insertOrder sendAndWait end sleep end'),
    /in a transaction that it does not commit/,
  ],
  [
    'a send that throws',
    'code-reordering',
    codeOf('newProducer forStoredOrders checkFraud sendAndWait end close', { retries: '0' }),
    /calls send\(\).*throws.*calls send\(\)/,
  ],
])('the explanation of a failure names %s', (_, id, code, pattern) => {
  const { steps, violation } = required(checkCode({ ...openExercise(id), code }).example, 'a failure');
  const inLanguage = (language: 'en' | 'ko') =>
    steps.map((step) => CHECK_TEXTS[language].step(step, violation?.order ?? '')).join(' ');
  expect(inLanguage('en')).toMatch(pattern);
  expect(inLanguage('ko')).not.toMatch(/undefined|null|\(.\)[가-힣]/);
});

test('a learner’s own crash is explained like the same crash in the check', () => {
  const { exercise, run } = openExercise('code-commit-first');
  const code = startingCode(exercise);
  const { commands, violation, endUs, steps } = required(checkCode({ exercise, code, run }).example, 'a failure');
  const { scenario } = runWithCode(run, exercise, code);
  const own = commands.map(({ atUs, command }) => ({ atMs: atUs / 1000, command }));
  expect(
    explainRun({
      scenario: { ...scenario, commands: [...scenario.commands, ...own] },
      spec: applicationWith(exercise, code),
      violation: required(violation, 'a violation'),
      untilUs: endUs,
    }),
  ).toEqual(steps);
});
