import { median, sum } from 'd3-array';
import { expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { EvaluatedRun } from '../../runtime/expressions/evaluated-run.ts';
import { underLoad } from '../../scenario/built-in/under-load.ts';
import { smallMachines, smallProducer } from '../../scenario/format/small-machines.ts';
import { latencyMsOf } from './request-timer.ts';

const SECOND_US = 1_000_000;

function loadedRun(
  recordsPerSecond: number,
  configs: Record<string, string> = {},
  assignment = [[1, 2, 3]],
): EvaluatedRun {
  const producer = { ...smallProducer(recordsPerSecond, configs), reportsLatency: true };
  const cluster = { ...smallMachines({ assignment, producer }), mode: 'kraft' } as const;
  return EvaluatedRun.start({ ...underLoad('kraft'), cluster }, 1, 20 * SECOND_US);
}

const loadOf = (run: EvaluatedRun) => required(run.view().load, 'a run under load');

test('a seek and a branch from the middle of a second have the figures of the original run', () => {
  const run = loadedRun(60);
  run.runTo(21.4 * SECOND_US);
  const then = loadOf(run);
  run.runTo(23 * SECOND_US);
  const branch = run.fork(21.4 * SECOND_US);
  branch.runTo(23 * SECOND_US);
  expect(loadOf(branch)).toEqual(loadOf(run));
  run.shown.lookAt(21.4 * SECOND_US);
  expect(loadOf(run)).toEqual(then);
});

test('in every second, a full card’s links add up to its gauge, although a batch takes half a second', () => {
  const run = loadedRun(60);
  for (let second = 21; second < 31; second++) {
    run.runTo(second * SECOND_US);
    const { links, brokers } = loadOf(run);
    const sent = sum(links, ({ kind, bytesPerSecond }) => (kind === 'producers' ? 0 : bytesPerSecond));
    const gauge = (brokers[0]?.gauges.networkOut.use ?? 0) * 100_000;
    expect(gauge).toBeGreaterThan(80_000);
    expect(gauge - sent, `the headers in second ${second}`).toSatisfy((bytes: number) => bytes > 0 && bytes < 4000);
  }
});

test.each([
  ['a light load', 10, {}],
  ['an overload', 60, {}],
  ['no batching', 60, { 'batch.size': '0', 'buffer.memory': '32768' }],
  ['acks=1', 20, { acks: '1', 'enable.idempotence': 'false' }],
])('with %s, the latency is the median of what the producer itself reports', (_name, rate, configs) => {
  const run = loadedRun(rate, configs);
  const reported = run.shown.recorded
    .recordsBetween(17 * SECOND_US, 20 * SECOND_US)
    .flatMap(({ event }) => (event.type === 'RecordsAcknowledged' ? (event.latenciesMs ?? []) : []));
  const latencyMs = latencyMsOf(required(loadOf(run).acknowledgment, 'an acknowledgment'));
  // The producer's figure includes the wait of the send() that was blocked.
  expect(Math.abs(latencyMs / (median(reported) ?? 0) - 1)).toBeLessThan(0.06);
});

test('only acks=all waits for followers, and the append takes a request’s time', () => {
  const [all, one] = [{}, { acks: '1', 'enable.idempotence': 'false' }].map(
    (configs) => loadOf(loadedRun(10, configs)).acknowledgment,
  );
  expect(all?.followersMs).toBeGreaterThan(100);
  expect([one?.followersMs, one?.appendMs, all?.appendMs]).toEqual([0, 25, 25]);
});

test('while new configs replace the producer, its load still counts as offered and nothing is called steady', () => {
  const run = loadedRun(60, { 'batch.size': '0' });
  run.give({ type: 'alterProducer', client: 'producer-1', configs: { 'batch.size': '16384' } });
  run.runTo(27 * SECOND_US);
  expect(loadOf(run)).toMatchObject({ steadyFigures: null, producers: [{ offeredPerSecond: 60 }] });
});

test('a producer that cannot finish closing is stalled, and its change stays marked after a minute', () => {
  const run = loadedRun(10);
  run.give({ type: 'cutLink', from: 'producer-1', to: 'b1' });
  run.runTo(22 * SECOND_US);
  run.give({ type: 'alterProducer', client: 'producer-1', configs: { 'compression.type': 'lz4' } });
  run.runTo(34 * SECOND_US);
  expect(loadOf(run).bottleneck?.limit).toBe('stalled');
  run.runTo(90 * SECOND_US);
  expect(loadOf(run).changes).toHaveLength(2);
});
