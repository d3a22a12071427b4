import { expect, test } from 'vitest';
import { resolveTarget } from '../../lessons/target.ts';
import { threeBrokers } from '../../scenario/format/building-blocks.ts';
import { smallMachines, smallProducer } from '../../scenario/format/small-machines.ts';
import type { ClusterSpec } from '../../engine/world/scenario.ts';
import { EvaluatedRun } from './evaluated-run.ts';

const SECOND_US = 1_000_000;
const OPENED_US = 8 * SECOND_US;

function open(cluster: ClusterSpec): EvaluatedRun {
  const title = { en: 'Load', ko: '부하' };
  const scenario = { format: 1, name: 'load', title, seed: 1, cluster, commands: [], claims: [], untilMs: 0 } as const;
  return EvaluatedRun.start(scenario, 1, OPENED_US);
}

const valueOf = (run: EvaluatedRun, source: string): unknown => run.read([source])[source];

const overloaded = open(smallMachines({ assignment: [[1, 2, 3]], producer: smallProducer(4, { 'batch.size': '0' }) }));
overloaded.give({ type: 'alterProducer', client: 'producer-1', workload: { recordsPerSecond: 30 } });
overloaded.runTo(OPENED_US + 10 * SECOND_US);

test.each([
  ['bottleneck()', 'requestThreads'],
  ['bottleneck(0)', 'none'],
  ['opening(bottleneck())', 'none'],
  ['bottleneckHosts()', ['b1']],
  ['bottlenecks()', ['requestThreads']],
  ['bottleneck(bottleneckAt("requestThreads") - 1)', 'none'],
  ['bottleneckAt("disk")', null],
  ['offered(3)', 30],
  ['offered(1, 0)', 4],
  ['throughput(3) < 11 && latency(3) > 10 * latency(1, 0)', true],
  ['throughput(19)', null],
  ['throughput(1, 11)', null],
  ['gauge("b1", "networkOut") > gaugePart("b1", "networkOut", "followers")', true],
  ['gauge("b1", "toString")', null],
  ['busiestBroker()', 'b1'],
  ['recordsPerRequest("producer-1")', 1],
  ['hardware("requestMs")', 25],
  ['sendsSameRecords("producer-1")', true],
  ['sinceAction()', 10],
])('ten seconds after the load has risen, %s is %j', (source, value) => {
  expect(valueOf(overloaded, source)).toEqual(value);
});

test('the opening has the same values when it is first read later', () => {
  const sources = ['positionLag("billing")', 'lag("billing")', 'throughput(3)', 'lost()'];
  const run = open(smallMachines({ assignment: [[1, 2, 3]], producer: smallProducer(40) }));
  const then = Object.values(run.read(sources));
  run.runTo(OPENED_US + 5 * SECOND_US);
  expect(sources.map((source) => valueOf(run, `opening(${source})`))).toEqual(then);
});

test('a producer whose records have shrunk does not send the same records', () => {
  const run = overloaded.fork();
  run.give({ type: 'alterProducer', client: 'producer-1', workload: { valueBytes: 10 } });
  run.runTo(run.nowUs + SECOND_US);
  expect(valueOf(run, 'sendsSameRecords("producer-1")')).toBe(false);
});

test('a gauge or chart is a target only if the run draws it', () => {
  const targets = ['gauge:disk', 'gauge:disk@b2', 'gauge:producerCpu@producer-1', 'chart:latency'];
  const wrong = ['gauge:disk@producer-1', 'gauge:memory', 'chart:lag'];
  const found = (run: EvaluatedRun) => [...targets, ...wrong].filter((one) => resolveTarget(one, run.view()) !== null);
  expect(found(overloaded)).toEqual(targets);
  expect(found(open(threeBrokers({ topics: [], producers: [], consumers: [] })))).toEqual([]);
});
