import { expect, test } from 'vitest';
import { captionsOf } from './captions.ts';
import { killTheLeader } from '../../scenario/built-in/kill-the-leader.ts';
import { toSharedCommand } from '../api/script.ts';
import type { SharedCommand } from '../../scenario/links/shared-run.ts';
import { scenarioAsChosen } from '../../scenario/built-in/chosen-scenario.ts';

const RUN = { scenario: killTheLeader, seed: killTheLeader.seed };
const SCRIPT = killTheLeader.commands.map(toSharedCommand);
const timesOf = (pending: readonly SharedCommand[]) =>
  captionsOf(RUN, { commands: [], pending: [...pending] }).map(({ atMs, text }) => [atMs, text.en !== '']);

test('a run that follows the script has all captions', () => {
  expect(captionsOf(RUN, { commands: [], pending: SCRIPT })).toBe(killTheLeader.captions);
});

test('the captions end at the first command of the user', () => {
  const own = { atUs: 30_000_000, command: { type: 'start', machine: 'b1' } } as const;
  expect(timesOf([...SCRIPT, own])).toEqual([
    [0, true],
    [26_100, true],
    [30_000, false],
  ]);
});

test('the captions end at the first scripted command that is missing', () => {
  expect(timesOf(SCRIPT.slice(1))).toEqual([
    [0, true],
    [26_000, false],
  ]);
});

test('a run with another seed or timing has no captions', () => {
  expect(captionsOf({ ...RUN, seed: 99 }, { commands: [], pending: SCRIPT })).toEqual([]);
  expect(scenarioAsChosen(killTheLeader, { timing: 'kafka' }).captions).toBeUndefined();
  expect(scenarioAsChosen(killTheLeader, { timing: 'classroom', disableLegacyBehaviour: true })).toEqual(killTheLeader);
});
