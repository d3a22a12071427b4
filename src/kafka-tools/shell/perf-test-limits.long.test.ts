import { describe, expect, test } from 'vitest';
import type { ClusterSpec } from '../../engine/world/scenario.ts';
import { isNear } from '../../testing/is-near.ts';
import {
  expectedRate,
  LOAD_CASES,
  LOAD_START_MS,
  loadCaseNamed,
  unloadedScenarioOf,
} from '../../testing/load/load-cases.ts';
import { IS_SWEEP, REPEATED_MODES } from '../../testing/sweep/seeds.ts';
import { shellOn, testShell, type TestShell } from './shell.test-support.ts';

const PRODUCER = 'kafka-producer-perf-test.sh --topic load --record-size 1000';
const CONSUMER = 'kafka-consumer-perf-test.sh --topic load --hide-header';
const TOTAL = /^\d+ records sent, ([\d.]+) records\/sec .* 99\.9th\.$/;
const PERIODIC =
  /^\d+ records sent, (\d+\.\d) records\/sec \(\d+\.\d\d MB\/sec\), \d+\.\d ms avg latency, \d+\.0 ms max latency\.$/;
const SLOW_CARDS = { networkBytesPerSecond: 100_000 };

/** Returns the rates of the lines that have a format. */
function ratesOf(lines: readonly string[], format = TOTAL): number[] {
  return lines.flatMap((line) => format.exec(line)?.[1] ?? []).map(Number);
}

function notesOf(lines: readonly string[]): string[] {
  return lines.filter((line) => /^kafka-\w+-perf-test: /.test(line));
}

/** Opens the empty cluster, which is in slow motion, and creates the topic. */
async function shellWith(cluster: Partial<ClusterSpec>, assignment: string): Promise<TestShell['run']> {
  const { run } = testShell('empty-cluster', { mode: 'kraft', ...cluster });
  await run(`kafka-topics.sh --create --topic load --replica-assignment ${assignment}`);
  return run;
}

describe('on a cluster that was recorded under load', () => {
  const ciCases = ['p1-r3-acks-all-large', 'p3-r3-acks-all-2-groups-slow-cards'].map(loadCaseNamed);

  test.each(IS_SWEEP ? LOAD_CASES : ciCases)("$name has Kafka's rate", async (loadCase) => {
    const { run } = shellOn({ ...unloadedScenarioOf(loadCase), openMs: LOAD_START_MS });
    const recordCount = Math.min(20_000, loadCase.seconds * expectedRate(loadCase));
    const props = Object.entries(loadCase.producerConfigs).map((entry) => entry.join('='));
    const [rate] = ratesOf(
      await run(
        `${PRODUCER} --num-records ${recordCount} --throughput ${loadCase.throughput} --producer-props ${props.join(' ')}`,
      ),
    );
    if (loadCase.measured === undefined) expect(rate).toBeGreaterThanOrEqual(0.9 * expectedRate(loadCase));
    else expect(rate).toSatisfy(isNear(expectedRate(loadCase), 0.1));
  });
});

describe.each(REPEATED_MODES)('repeated tests in %s mode', (mode) => {
  test.each([
    { hardware: SLOW_CARDS, assignment: '1:2:3', recordCount: 500 },
    { hardware: SLOW_CARDS, assignment: '1:2:3,2:3:1,3:1:2', recordCount: 1000 },
  ])('of ten seconds on $assignment agree within 5 percent, without a note', async (setup) => {
    const run = await shellWith({ mode, hardware: setup.hardware }, setup.assignment);
    const lines = await run(`for i in {1..8}; do ${PRODUCER} --num-records ${setup.recordCount} --throughput -1; done`);
    const rates = ratesOf(lines);
    expect(rates).toHaveLength(8);
    expect(Math.max(...rates) / Math.min(...rates)).toBeLessThan(1.05);
    expect(notesOf(lines)).toEqual([]);
  });

  test("without hardware agree too, because the producer's startup is not measured", async () => {
    const run = await shellWith({ mode }, '1');
    const rates = ratesOf(await run(`for i in {1..4}; do ${PRODUCER} --num-records 6000 --throughput -1; done`));
    expect(Math.max(...rates) / Math.min(...rates)).toBeLessThan(1.05);
  });
});

describe('on slow machines', () => {
  test('a full buffer blocks the producer for minutes, with a report every five seconds', async () => {
    const run = await shellWith({ hardware: { networkBytesPerSecond: 20_000 } }, '1');
    const lines = await run(`${PRODUCER} --num-records 3000 --throughput -1 --producer-props buffer.memory=100000`);
    const reports = ratesOf(lines, PERIODIC);
    expect(reports.length).toBe(lines.length - 1);
    expect(reports.length).toSatisfy(isNear(150 / 5, 0.15));
    for (const rate of reports) expect(rate).toSatisfy(isNear(19.5, 0.1));
    expect(lines.at(-1)).toMatch(/^3000 records sent, 19\./);
  });

  test('records expire in a large buffer as in Kafka, and a note says how to avoid that', async () => {
    const run = await shellWith({ hardware: { networkBytesPerSecond: 20_000 } }, '1');
    const lines = await run(`${PRODUCER} --num-records 3000 --throughput -1`, 'echo $?');
    expect(lines).toContainEqual(expect.stringMatching(/TimeoutException: Expiring .*120000 ms/));
    expect(lines.slice(-2)).toEqual([expect.stringContaining('lower buffer.memory'), '1']);
  });

  test.each([
    [50, 50],
    [500, 98],
  ])('--throughput %i gives %i records a second', async (throughput, expected) => {
    const run = await shellWith({ hardware: SLOW_CARDS }, '1');
    const lines = await run(`${PRODUCER} --num-records 1000 --throughput ${throughput}`);
    expect(ratesOf(lines)[0]).toSatisfy(isNear(expected, 0.02));
    expect(notesOf(lines)).toEqual([]);
  });

  test('compression limits the producer', async () => {
    const run = await shellWith({ hardware: { compressionNsPerByte: { gzip: 8000 } } }, '1');
    const lines = await run(`${PRODUCER} --num-records 500 --throughput -1 --producer-props compression.type=gzip`);
    expect(ratesOf(lines)[0]).toSatisfy(isNear(125, 0.02));
  });

  test("the consumer waits for a response that takes longer than slow motion's timeout", async () => {
    const run = await shellWith({ hardware: SLOW_CARDS }, '1');
    await run(`${PRODUCER} --num-records 3500 --throughput -1`);
    const lines = await run(`for i in 1 2; do ${CONSUMER} --num-records 3500; done`);
    expect(lines).toHaveLength(2);
    for (const line of lines) expect(Number(line.split(', ').at(-1))).toSatisfy(isNear(98, 0.025));
    expect((await run(`${CONSUMER} --num-records 3500 --fetch-size 4000000`)).slice(-1)).toEqual([
      expect.stringContaining('lower --fetch-size'),
    ]);
    expect(notesOf(await run(`${CONSUMER} --num-records 9000`))).toEqual([]);
  });
});

describe('a note', () => {
  test.each([
    ['--record-size 1000 --num-records 10000 --throughput -1', 100_000],
    ['--record-size 1000 --num-records 10000 --throughput 500000', 100_000],
    ['--record-size 10 --num-records 50000 --throughput -1', 1_000_000],
  ])("names the tool's own rate if the cluster keeps up with %s", async (options, rate) => {
    const run = await shellWith({}, '1');
    const lines = await run(`kafka-producer-perf-test.sh --topic load ${options} --producer-props acks=0 linger.ms=0`);
    expect(notesOf(lines)).toEqual([expect.stringContaining(`own limit of ${rate} records/sec decided this result`)]);
  });

  test('says that a test was too short, and whether the tool allows a longer one', async () => {
    const line = `${PRODUCER} --num-records 500 --throughput -1`;
    const [slow, fast] = [await shellWith({ hardware: SLOW_CARDS }, '1'), await shellWith({}, '1:2:3')];
    expect(notesOf(await slow(line))).toEqual([expect.stringMatching(/took only 5\.\d\d s .* Raise --num-records\.$/)]);
    expect(notesOf(await fast(line))).toEqual([
      expect.stringMatching(/took only 0\.\d\d s .* own limit of 100000 records and 20000000 bytes/),
    ]);
    expect(notesOf(await slow(`${CONSUMER} --num-records 500`))).toEqual([
      expect.stringMatching(/fetching took only 5\.\d\d s/),
    ]);
  });

  test('is not part of the output that a script reads', async () => {
    const run = await shellWith({}, '1');
    await run(`${PRODUCER} --num-records 10 --throughput -1 > result 2>&1`);
    expect(await run('cat result')).toEqual([expect.stringMatching(TOTAL)]);
  });
});
