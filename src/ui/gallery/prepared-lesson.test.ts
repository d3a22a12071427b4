import { expect, test } from 'vitest';
import { cameTrue, partAt, valuesAt } from '../../lessons/open-lesson.ts';
import { neededFor, textsOf } from '../../lessons/texts.ts';
import { LESSON_STATES } from './prepared-lesson.ts';

test('the gallery has a lesson in each of its parts, rightly and wrongly predicted, and a value for all that it says', () => {
  const states = Object.values(LESSON_STATES);
  expect(states.map(partAt)).toEqual(['before', 'before', 'doing', 'doing', 'after', 'after']);
  expect(states.slice(-2).map((open) => cameTrue(open) === open.chosen)).toEqual([false, true]);
  for (const open of states)
    expect(Object.keys(valuesAt(open))).toEqual(expect.arrayContaining(textsOf(open.lesson).flatMap(neededFor)));
});
