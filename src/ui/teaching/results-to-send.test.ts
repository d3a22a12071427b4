// @vitest-environment dom
import { afterEach, expect, test } from 'vitest';
import { solvedResult } from '../../lessons/own-lesson.test-support.ts';
import { otherOwnerOf, setOwner } from '../lessons/result-owners.ts';
import { storeUnfinished } from '../lessons/stored-results.ts';
import { resultsToSend } from './results-to-send.ts';

const ids = [solvedResult.lesson];
const begun = { ...solvedResult, commands: [], goalsUs: [] };
afterEach(() => localStorage.clear());

test('the furthest unfinished attempt is sent until one is finished', () => {
  const further = { ...begun, goalsUs: [1] };
  for (const result of [further, begun]) storeUnfinished(result);
  expect(resultsToSend(ids, [], begun, () => true)).toEqual([further]);
  expect(resultsToSend(ids, [solvedResult], begun, () => true)).toEqual([solvedResult]);
});

test('the next learner at a computer does not send what another has handed in', () => {
  const stored = [solvedResult, { ...solvedResult, answers: [0] }];
  setOwner(solvedResult, { name: 'Learner 1', studentNumber: 's1001' });
  const sentBy = (name: string, studentNumber: string) =>
    resultsToSend(ids, stored, null, (one) => otherOwnerOf(one, { name, studentNumber }) === null);
  expect([sentBy('Learner 2', 's1002'), sentBy('Learner One', 's1001')]).toEqual([stored.slice(1), stored]);
});
