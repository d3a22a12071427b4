import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { codeExercises } from '../course/code/chapter.ts';
import {
  addStatement,
  isEditable,
  moveStatement,
  moveStatementBefore,
  removeStatement,
  type Edit,
} from './edit-program.ts';
import { validateCode } from './exercise-code.ts';
import { programOf } from './exercise.test-support.ts';

const LOOP = 'newConsumer whileTrue poll forRecords readOrder insertBill end commitSync end';
const textOf = (edit: Edit | null): unknown => (edit?.ok === true ? [edit.program.join(' '), edit.line] : edit?.error);

test('a new statement goes to the nearest place where its variables exist', () => {
  expect(textOf(addStatement(programOf(LOOP), 'skipIfBilled', 1))).toEqual([
    LOOP.replace('readOrder', 'readOrder skipIfBilled'),
    6,
  ]);
});

test('a statement that compiles nowhere is rejected with its line and the missing variable', () => {
  expect(textOf(addStatement(programOf(LOOP), 'send', 6))).toEqual({
    line: 7,
    kind: 'undeclared',
    variable: 'producer',
  });
});

test('a statement moves into a block one line at a time', () => {
  expect(textOf(moveStatement(programOf(LOOP), 8, 'up'))).toEqual([
    LOOP.replace('end commitSync', 'commitSync end'),
    7,
  ]);
});

test('a statement does not move out of the scope of its variables', () => {
  expect(textOf(moveStatement(programOf(LOOP), 6, 'down'))).toEqual({ line: 7, kind: 'undeclared', variable: 'order' });
});

test('a block moves with its contents', () => {
  const program = programOf('sleep try dbBegin catchException logException end dbCommit');
  expect(textOf(moveStatementBefore(program, 2, 8))).toEqual([
    'sleep dbCommit try dbBegin catchException logException end',
    3,
  ]);
  expect(textOf(moveStatementBefore(program, 2, 4))).toEqual([program.join(' '), 2]);
});

test('removing a try keeps its block and drops its handler', () => {
  expect(textOf(removeStatement(programOf('try dbBegin catchException logException end sleep'), 1))).toEqual([
    'dbBegin sleep',
    1,
  ]);
});

test.each(codeExercises.lessons.map(({ id, code }) => [id, required(code, id)] as const))(
  'any series of edits in %s gives code that a teacher’s table accepts',
  async (_, exercise) => {
    const step = fc.tuple(fc.nat(4), fc.nat(), fc.nat(), fc.constantFrom(...exercise.statements));
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 30, size: 'max' }), (steps) => {
        let { program } = exercise.application;
        for (const [kind, first, second, name] of steps) {
          const line = (first % program.length) + 1;
          if (kind > 0 && !isEditable(exercise, program, line)) continue;
          const edit = [
            () => addStatement(program, name, line),
            () => removeStatement(program, line),
            () => moveStatement(program, line, 'up'),
            () => moveStatement(program, line, 'down'),
            () => moveStatementBefore(program, line, (second % (program.length + 1)) + 1),
          ][kind]?.();
          if (edit?.ok === true) program = edit.program;
        }
        expect(validateCode(exercise, { program, configs: {} })).toBeNull();
      }),
      { numRuns: 30 },
    );
  },
);
