import { expect, test } from 'vitest';
import type { Command } from '../../../engine/world/command.ts';
import { actionsOf } from '../../actions.ts';
import { revealedBy } from '../../revealed.ts';
import { isPartOfButton, joinedMoves } from '../../solution.ts';
import { loadBatching } from './batching.ts';
import { loadChallenge } from './challenge.ts';
import { loadNewBroker } from './new-broker.ts';

test.each([
  [{ recordsPerSecond: 25 }, 'move'],
  [{ recordsPerSecond: 25, valueBytes: 10 }, 'other'],
])('the workload %j, where the solution sets another load, is judged as "%s"', (workload, kind) => {
  const command: Command = { type: 'alterProducer', client: 'producer-1', workload };
  const [action] = actionsOf(loadBatching, [], [{ atUs: 1, command }], { values: {}, isDue: false });
  expect(action?.kind).toBe(kind);
});

test('the throttle’s button sets both of its configs, and the second gets no button of its own', () => {
  const { solution } = loadNewBroker;
  expect(solution.map((_, i) => joinedMoves(solution, i))).toEqual([[], [solution[2]], [], []]);
  expect(solution.map((_, i) => isPartOfButton(solution, i))).toEqual([false, false, true, false]);
});

test('the challenge offers more brokers although its solution adds none, and a guided lesson does not', () => {
  expect([loadChallenge, loadBatching].map((one) => revealedBy(one, [], true).dialogs)).toEqual([['addBroker'], []]);
});
