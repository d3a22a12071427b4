import { expect, test } from 'vitest';
import { violationsOf } from '../../engine/invariants/checker.ts';
import { required } from '../../engine/kernel/assert.ts';
import { LANGUAGES } from '../../engine/kernel/language.ts';
import { issueCommandNow, newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { codeExercises } from '../course/code/chapter.ts';
import { findResults } from '../results/find-results.ts';
import { practiceResultOf, encodeResultLink } from '../results/result-link.ts';
import { resultVerifier } from '../results/verify-result.ts';
import { checkCode, prepareCheck } from './check-code.ts';
import { reportOf } from './check-result.ts';
import { CHECK_TEXTS } from './check-texts.ts';
import { runWithCode, startingCode } from './exercise-code.ts';
import { codeOf, openExercise } from './exercise.test-support.ts';
import { findViolation } from './guarantee.ts';
import { readResults } from './read-results.ts';
import { lessonTable } from '../results/lesson-table.ts';
import { verifyAll } from '../results/verify-all.ts';
import { classResults } from '../results/class-results.ts';

const CHECK_THEN_INSERT = codeOf(
  'newConsumer subscribe whileTrue poll forRecords readOrder skipIfBilled insertBill end commitSync end',
);

test.each(codeExercises.lessons.map(({ id }) => id))(
  'the failure of %s recurs when its commands are played from the start',
  (id) => {
    const { exercise, run } = openExercise(id);
    const code = startingCode(exercise);
    const { commands, endUs, violation, steps } = required(checkCode({ exercise, code, run }).example, 'a failure');
    const player = newPlayer(runWithCode(run, exercise, code).scenario);
    for (const { atUs, command } of commands) {
      playUntil(player, atUs / 1000);
      issueCommandNow(player, command);
    }
    playUntil(player, endUs / 1000);
    expect(findViolation(exercise.guarantee, { ...readResults(player.world, exercise), lostRequests: 0 })).toEqual(
      violation,
    );
    expect([...player.rejections, ...violationsOf(player.checker)]).toEqual([]);
    for (const language of LANGUAGES)
      expect(steps.map((step) => CHECK_TEXTS[language].step(step, violation?.order ?? '')).join()).not.toMatch(
        /undefined|\(.\)[가-힣]/,
      );
  },
);

test('explains how two instances both find no bill', () => {
  const { exercise, run } = openExercise('code-bill-once');
  const { rows, example } = checkCode({ exercise, code: CHECK_THEN_INSERT, run });
  expect(rows.map(({ kind, outcome }) => `${kind} ${outcome}`)).toEqual([
    'none passed',
    'crash passed',
    'pause failed',
    'lostResponse passed',
  ]);
  expect(example?.steps.map((step) => CHECK_TEXTS.en.step(step, example.violation?.order ?? '')))
    .toMatchInlineSnapshot(`
      [
        "poll() gives consumer-1 offsets 0 to 2, including order #1035.",
        "Line 7 of consumer-1 finds no bill for order #1035.",
        "consumer-1 pauses before line 8. The committed offset is 0.",
        "poll() gives consumer-2 offsets 0 to 2, including order #1035.",
        "Line 7 of consumer-2 finds no bill for order #1035.",
        "consumer-2 bills order #1035.",
        "The committed offset moves to 3, past order #1035.",
        "consumer-1 resumes where it was.",
        "consumer-1 bills order #1035.",
      ]
    `);
});

test('tries a crash and a pause before every line that runs', () => {
  const { exercise, run } = openExercise('code-bill-once');
  const { faults } = prepareCheck({ exercise, code: exercise.solution, run });
  for (const kind of ['crash', 'pause'])
    expect(new Set(faults.flatMap((fault) => (fault.kind === kind && 'line' in fault ? [fault.line] : [])))).toEqual(
      new Set([1, 2, 3, 4, 5, 6, 7, 9]),
    );
});

test('cannot tell for a program that breaks no rule but never finishes', () => {
  const { exercise, run } = openExercise('code-outbox');
  const code = { program: exercise.solution.program.filter((name) => name !== 'deleteOutbox'), configs: {} };
  expect(checkCode({ exercise, code, run })).toMatchObject({
    outcome: 'inconclusive',
    example: { busyWith: expect.stringContaining('order #') },
    rows: [{ outcome: 'inconclusive' }, { outcome: 'notTried' }, {}, {}],
  });
});

test('does not pass a run that had no orders, or a report without cases', () => {
  const { exercise, run } = openExercise('code-bill-once');
  const empty = { ...run, scenario: { ...run.scenario, commands: [] } };
  expect(checkCode({ exercise, code: exercise.solution, run: empty }).outcome).toBe('inconclusive');
  expect(reportOf(['crash'], []).outcome).toBe('inconclusive');
});

test('a teacher’s table checks each handed-in program again', () => {
  const { lesson, exercise } = openExercise('code-commit-first');
  const forbidden = {
    ...exercise.solution,
    program: exercise.solution.program.map((name) => (name === 'insertBill' ? 'insertBillIfAbsent' : name)),
  };
  const links = [exercise.solution, startingCode(exercise), forbidden].map((code, hints) =>
    encodeResultLink(practiceResultOf(lesson, { seed: lesson.run.seed, code, hints }, `learner ${hints}`)),
  );
  const table = lessonTable(verifyAll(classResults([lesson], [], findResults(links.join('\n')))), lesson, 'en');
  expect([table.header, ...table.rows]).toEqual([
    ['Line', 'Name', 'Goal 1', 'Hints', 'Remarks'],
    ['1', 'learner 0', 'reached', '0', ''],
    ['2', 'learner 1', 'not reached', '1', ''],
    ['3', 'learner 2', '', '', expect.stringContaining('does not offer')],
  ]);
});

test('does not blame a learner for a statement that the teacher has removed since', () => {
  const { lesson, exercise } = openExercise('code-bill-once');
  const result = practiceResultOf(lesson, { seed: lesson.run.seed, code: CHECK_THEN_INSERT, hints: 0 }, 'learner');
  const statements = exercise.statements.filter((name) => name !== 'skipIfBilled');
  expect(resultVerifier({ ...lesson, code: { ...exercise, statements } })(result)).toEqual({ kind: 'otherVersion' });
});
