import { expect, test, vi } from 'vitest';
import { codecs } from '../compression/loaded-codecs.ts';
import { serveHistory } from '../workers/history.ts';
import type { FromHistory, ToHistory } from '../workers/messages.ts';
import { portPair } from '../workers/test-ports.ts';
import { runOfLink, withHeadStart } from '../history-worker/head-start.ts';
import type { GivenRun } from '../api/messages.ts';
import { planOf } from './plan-run.ts';

const LINK = '#/1/kill-the-leader?do=3s:killProcess(b3)&t=5s';

function runOf(link: string): GivenRun {
  const run = runOfLink(link);
  if (run === null) throw new Error(`expected a run at ${link}`);
  return run;
}

/** A history that expects a run, and counts how often it has begun one. `open` asks as a conductor does. */
function historyExpecting(expected: GivenRun | null, traced: () => void = () => undefined) {
  const [conductor, end] = portPair<ToHistory, FromHistory>();
  const told: FromHistory[] = [];
  const opened = vi.fn<() => void>();
  conductor.onMessage((message) => told.push(message));
  serveHistory(
    withHeadStart(end, expected),
    { opened, traced, advanced: () => undefined, failed: () => undefined },
    codecs,
  );
  const ask = async (message: ToHistory): Promise<FromHistory | undefined> => {
    conductor.post(message);
    await vi.waitUntil(() => told.length > 0);
    return told.shift();
  };
  const open = async (run: GivenRun): Promise<FromHistory | undefined> => {
    const { given, commands, atUs } = await planOf({ kind: 'given', ...run }, null);
    return ask({ type: 'open', request: 7, scenario: given.scenario, seed: given.seed, line: 0, commands, atUs });
  };
  return { opened, told, ask, open };
}

async function hashOf(run: GivenRun): Promise<string | null> {
  const answer = await historyExpecting(null).open(run);
  return answer?.type === 'opened' ? answer.hash : null;
}

test('the run of a link is replayed before its conductor asks, and not again when it does', async () => {
  const history = historyExpecting(runOf(LINK));
  expect(history.opened).toHaveBeenCalledTimes(1);
  expect(await history.open(runOf(LINK))).toMatchObject({
    type: 'opened',
    request: 7,
    hash: await hashOf(runOf(LINK)),
  });
  expect(history.opened).toHaveBeenCalledTimes(1);
  expect(await history.ask({ type: 'checkpoint', request: 8 })).toMatchObject({ type: 'opened', request: 8 });
});

test.each([`${LINK}&seed=9`, LINK.replace('t=5s', 't=6s'), LINK.replace('b3', 'b2')])(
  'a conductor that asks for another run gets that: %s',
  async (link) => {
    const hash = await hashOf(runOf(link));
    expect(hash).not.toBe(await hashOf(runOf(LINK)));
    expect(await historyExpecting(runOf(LINK)).open(runOf(link))).toMatchObject({ request: 7, hash });
  },
);

test('what went wrong meanwhile is told when the conductor asks', async () => {
  const history = historyExpecting(runOf(LINK), () => {
    throw new Error('expected an epoch');
  });
  await Promise.resolve();
  expect(history.told).toEqual([]);
  expect(await history.open(runOf(LINK))).toMatchObject({ type: 'failed', message: 'expected an epoch' });
});

test('nothing is expected of an address that leads to no run', () => {
  expect(['', '#top', '#/1/lesson/acks', '#/1/first-look?panel=tarot'].map(runOfLink)).toEqual([
    null,
    null,
    null,
    null,
  ]);
});
