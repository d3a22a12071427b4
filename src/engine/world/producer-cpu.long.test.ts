import { describe, expect, test } from 'vitest';
import { issueCommandNow, newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { applicationScenario } from '../../testing/application-run.ts';
import { isNear } from '../../testing/is-near.ts';
import { sendTimesAt } from '../client/producer/send-times.ts';
import { offeredCount } from '../client/producer/workload.ts';
import { violationsOf } from '../invariants/checker.ts';
import { required } from '../kernel/assert.ts';
import { producerInProcess } from '../machine/process-kinds.ts';
import type { ProducerSpec } from './command-fields.ts';
import type { Command } from './command.ts';
import type { ClusterSpec } from './scenario.ts';
import { runnerOf } from './world-state.ts';

const GZIP = { 'compression.type': 'gzip' };
/** A value of 991 bytes makes a record of 1,000 bytes, which takes 8 ms. */
const WORKLOAD = { topic: 'orders', keyCount: 0, valueBytes: 991, recordsPerSecond: 0 };
const CLIENT = 'p';
const TOLERANCE = 0.02;

/** Starts a cluster whose producer is connected, and then gives it the workload. */
function start(spec: Partial<ProducerSpec>, parts: Partial<ClusterSpec> = {}) {
  const { configs = GZIP, ...workload } = spec;
  const player = newPlayer(
    applicationScenario({
      timing: 'kafka',
      hardware: { compressionNsPerByte: { gzip: 8000, snappy: 0.25 } },
      topics: ['orders', 'invoices'].map((topic) => ({ topic, partitionCount: 1, replicationFactor: 1 })),
      producers: [{ name: CLIENT, config: { ...WORKLOAD, configs } }],
      consumers: [],
      ...parts,
    }),
  );
  const issue = (command: Command): void => expect(issueCommandNow(player, command)).toBeNull();
  const stateOf = (host = CLIENT) =>
    required(producerInProcess(runnerOf(player.world, host)?.state.process.state), 'a producer');
  const totals = () => {
    const [state, { nowUs }] = [stateOf(), player.world];
    return { ...sendTimesAt(state, nowUs), offered: offeredCount(state, nowUs), acknowledged: state.acknowledged };
  };
  const wait = (ms: number): void => {
    playUntil(player, player.world.nowUs / 1000 + ms);
    expect(violationsOf(player.checker)).toEqual([]);
  };
  wait(15_000);
  issue({ type: 'alterProducer', client: CLIENT, workload });
  return { issue, wait, stateOf, totals };
}

describe('a workload with compression', () => {
  test('sends no faster than the CPU compresses, and counts what it offered', () => {
    const { wait, totals } = start({ recordsPerSecond: 500 });
    wait(4000);
    expect(totals().acknowledged).toSatisfy(isNear(500, TOLERANCE));
    expect(totals().offered).toSatisfy(isNear(2000, TOLERANCE));
    expect(totals().compressionUs).toSatisfy(isNear(4_000_000, 0.001));
    expect(totals().bufferWaitUs).toBe(0);
  });

  test.each([{ type: 'constant' }, { type: 'bursty', burstRecords: 20 }, { type: 'poisson' }] as const)(
    'keeps a $type rate that the CPU can sustain',
    (arrivals) => {
      const slow = start({ recordsPerSecond: 100, arrivals });
      const free = start({ recordsPerSecond: 100, arrivals, configs: {} });
      for (const { wait } of [slow, free]) wait(9990);
      expect(slow.totals().acknowledged).toSatisfy(isNear(free.totals().acknowledged, TOLERANCE));
      expect(slow.totals().offered).toSatisfy(isNear(free.totals().offered, TOLERANCE));
      expect(slow.totals().compressionUs).toSatisfy(isNear(8000 * slow.totals().acknowledged, TOLERANCE));
    },
  );

  test('spends no time on a codec that the hardware omits', () => {
    const { wait, totals } = start({ recordsPerSecond: 500, configs: { 'compression.type': 'lz4' } });
    wait(1000);
    expect(totals().acknowledged).toSatisfy(isNear(500, TOLERANCE));
    expect(totals().compressionUs).toBe(0);
  });

  test('adds up costs below a microsecond', () => {
    const configs = { 'compression.type': 'snappy' };
    const { wait, totals } = start({ recordsPerSecond: 500, recordCount: 400, configs });
    wait(1000);
    expect(totals()).toMatchObject({ acknowledged: 400, compressionUs: 100 });
  });

  test('is charged for the time that is displayed', () => {
    const { wait, stateOf, totals } = start({ recordsPerSecond: 500, recordCount: 100 });
    wait(1000);
    expect(stateOf().compressed.cpuUs).toSatisfy(isNear(totals().compressionUs, TOLERANCE));
  });

  test('commits each transaction after its last record', () => {
    const configs = { ...GZIP, 'transactional.id': 't' };
    const { wait, stateOf } = start({
      recordsPerSecond: 500,
      recordCount: 30,
      transaction: { recordCount: 10 },
      configs,
    });
    wait(2000);
    expect(stateOf()).toMatchObject({ acknowledged: 30, failed: 0, transactionManager: { state: 'READY' } });
  });

  test('keeps its totals when its configs change, and does not catch up', () => {
    const { issue, wait, totals } = start({ recordsPerSecond: 500 });
    wait(2000);
    issue({ type: 'alterProducer', client: CLIENT, configs: { 'compression.type': 'lz4' } });
    wait(2000);
    expect(totals().compressionUs).toSatisfy(isNear(2_000_000, TOLERANCE));
    expect(totals().offered).toSatisfy(isNear(2000, TOLERANCE));
    expect(totals().acknowledged).toSatisfy(isNear(1250, TOLERANCE));
  });
});

describe('records from commands', () => {
  const produce = { type: 'produce', client: CLIENT, topic: 'orders', partition: null, key: null } as const;
  const valueOf = (letter: string): string => letter.repeat(12_490);

  test('are compressed one after the other, and that time is not limited by max.block.ms', () => {
    const { issue, wait, stateOf } = start({ configs: { ...GZIP, 'max.block.ms': '50' } });
    for (const letter of 'abc') issue({ ...produce, value: valueOf(letter) });
    const counts = [90, 100, 100, 100].map((ms) => {
      wait(ms);
      return stateOf().acknowledged;
    });
    expect(counts).toEqual([0, 1, 2, 3]);
  });

  test('are still sent if the producer closes while one is compressed', () => {
    const { issue, wait, stateOf } = start({});
    issue({ ...produce, value: valueOf('a') });
    wait(10);
    issue({ type: 'stopProcess', machine: CLIENT });
    wait(50);
    expect(stateOf()).toMatchObject({ successor: 'exit', failed: 0 });
  });
});

test('a processor writes no faster than its CPU compresses', () => {
  const config = { topic: 'orders', outputTopic: 'invoices', group: 'g', processingMs: 0, producerConfigs: GZIP };
  const consumerConfigs = { 'max.poll.records': '100' };
  const { wait, stateOf } = start(
    { recordsPerSecond: 500, configs: {} },
    { processors: [{ name: 'copy', config: { ...config, commitDelayMs: 0, consumerConfigs } }] },
  );
  wait(8000);
  expect(stateOf('copy').acknowledged).toSatisfy(isNear(1000, 0.1));
});

test.each([{}, GZIP])('a full buffer counts as waiting, and the workload as offered, with %o', (codec) => {
  const configs = { ...codec, 'buffer.memory': '16384' };
  const { issue, wait, totals } = start({ recordsPerSecond: 100, configs });
  issue({ type: 'pauseProcess', machine: 'b1' });
  wait(3000);
  const paused = totals();
  issue({ type: 'resumeProcess', machine: 'b1' });
  wait(1);
  expect(paused.bufferWaitUs).toSatisfy(isNear(3_000_000, 0.1));
  expect(paused.offered).toSatisfy(isNear(300, TOLERANCE));
  wait(100);
  expect(totals().bufferWaitUs).toBeGreaterThanOrEqual(paused.bufferWaitUs);
  expect(totals().offered).toSatisfy(isNear(310, TOLERANCE));
});

test.each([
  ['lz4', 0.5],
  ['gzip', 0.36],
])('%s compresses JSON padding in batches of 4 kB to about %d', (codec, ratio) => {
  const configs = { 'compression.type': codec, 'linger.ms': '35' };
  const { wait, stateOf } = start({ recordsPerSecond: 100, jsonPadding: true, configs }, { hardware: {} });
  wait(1000);
  const { compressedBytes, recordBytes } = stateOf().compressed;
  expect(compressedBytes / recordBytes).toSatisfy(isNear(ratio, 0.08));
});
