import { afterEach, expect, test, vi } from 'vitest';
import { runCli } from '../cli/cli.ts';
import { dateAt, instantOfDate } from '../projection/clock.ts';
import { temporaryPath } from '../testing/temporary-path.ts';
import { clusterWithPage, connectProducer, openPage, produce } from './control/page.test-support.ts';
import { MODES } from './kafkajs.test-support.ts';
import { applyIssued, restoreWorld, runUntil, traceHash } from '../engine/world/world.ts';
import { required } from '../engine/kernel/assert.ts';

const HOUR_MS = 3_600_000;
const JUMPS = [
  { dateMs: 2 * HOUR_MS, monotonicMs: 0 },
  { dateMs: 72 * HOUR_MS, monotonicMs: 72 * HOUR_MS },
  { dateMs: -80 * HOUR_MS, monotonicMs: 0 },
];

afterEach(() => void vi.restoreAllMocks());

/** Returns the function that makes this thread's clocks jump. */
function shiftableClocks(): (jump: (typeof JUMPS)[number]) => void {
  const [date, monotonic] = [Date.now, performance.now.bind(performance)];
  let [dateMs, monotonicMs] = [0, 0];
  vi.spyOn(Date, 'now').mockImplementation(() => date() + dateMs);
  vi.spyOn(performance, 'now').mockImplementation(() => monotonic() + monotonicMs);
  return (jump) => {
    dateMs += jump.dateMs;
    monotonicMs += jump.monotonicMs;
  };
}

test.each(MODES)('a cluster follows jumps of the clocks, and its recording and history replay (%s)', async (mode) => {
  const shift = shiftableClocks();
  const record = temporaryPath('run.jsonl');
  const brokerConfigs = {
    'log.message.timestamp.before.max.ms': HOUR_MS,
    'log.message.timestamp.after.max.ms': HOUR_MS,
  };
  const served = await clusterWithPage({ mode, record, brokerConfigs });
  const { cluster, run, window, logged } = served;
  const { world } = run;
  const page = openPage(served);
  const producer = await connectProducer(served, 'shop');
  for (const jump of JUMPS) {
    const beforeUs = world.nowUs - 1000;
    const dateMs = dateAt(world, beforeUs);
    shift(jump);
    await produce(producer, 'after a jump');
    expect(instantOfDate(world, dateMs)).toBeCloseTo(beforeUs, -1);
  }
  expect(logged.flatMap((line) => /stepped \w+/.exec(line) ?? [])).toEqual([
    'stepped forward',
    'stepped forward',
    'stepped back',
  ]);
  expect(world.nowUs).toBeLessThan(HOUR_MS * 1000);

  // The write completes only if the leader still notices a lagging follower after the step back.
  const leader = await cluster.leaderOf('orders', 0);
  const { controller } = await cluster.describe();
  const follower = required(
    [1, 2, 3].find((id) => id !== leader && id !== controller),
    'a follower',
  );
  await cluster.cutLink(leader, follower);
  await produce(producer, 'without a follower');
  await cluster.healLink(leader, follower);
  await cluster.addBroker();
  expect(new Set(world.runners.map(({ state }) => state.clockSteps?.at(-1)?.offsetMs)).size).toBe(1);
  await page.until(({ view }) => view.brokers.length === 4);
  await cluster.stop();

  const replay = restoreWorld(world, required(window.live.checkpoints.kept[0], 'a checkpoint'));
  for (const issued of window.live.world.commands) {
    runUntil(replay, issued.atUs);
    applyIssued(replay, issued);
  }
  runUntil(replay, world.nowUs);
  expect(traceHash(replay)).toBe(traceHash(world));
  const lines: string[] = [];
  const print = (line: string): void => void lines.push(line);
  expect(await runCli(['run', record], { out: print, err: print })).toBe(0);
  expect(lines.join('\n')).toContain(`${world.stepCount} steps)\nThe trace hash matches the recording.`);
});

test("a wait's timeout does not count the time of a sleep", async () => {
  const shift = shiftableClocks();
  const { cluster } = await clusterWithPage();
  const timers = vi.spyOn(globalThis, 'setTimeout');
  const wait = cluster.waitFor(({ topics }) => topics.length === 2, { timeoutMs: HOUR_MS });
  const [onTimeout] = required(
    timers.mock.calls.find(([, delayMs = 0]) => delayMs > HOUR_MS / 2),
    "the wait's timer",
  );
  shift({ dateMs: 2 * HOUR_MS, monotonicMs: 2 * HOUR_MS });
  onTimeout();
  await cluster.createTopic({ name: 'payments' });
  expect(await wait).toBe(true);
});
