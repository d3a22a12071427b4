import { describe, expect, test } from 'vitest';
import { testShell } from './shell.test-support.ts';

const PERF = 'kafka-producer-perf-test.sh --topic load';

const NOTE = expect.stringMatching(/^kafka-producer-perf-test: /);

/** Returns the records per second and the average latency of a test's result. */
function figuresOf(lines: readonly string[]): { readonly rate: number; readonly latencyMs: number } {
  const [, rate, latencyMs] =
    /([\d.]+) records\/sec .*?([\d.]+) ms avg/.exec(lines.findLast((line) => line.includes('records sent')) ?? '') ??
    [];
  return { rate: Number(rate), latencyMs: Number(latencyMs) };
}

describe.each(['kraft', 'zookeeper'] as const)('the performance tests in %s mode', (mode) => {
  const { run } = testShell('empty-cluster', { mode });

  test('deliver every record in slow motion, and acks=all is slower than acks=1', async () => {
    await run('kafka-topics.sh --create --topic load --partitions 1 --replication-factor 3');
    const rates: number[] = [];
    for (const acks of ['all', '1', '0']) {
      const lines = await run(
        `${PERF} --num-records 3000 --record-size 1024 --throughput -1 --producer-props acks=${acks}`,
      );
      expect(lines).toEqual([expect.stringMatching(/^3000 records sent/), NOTE]);
      rates.push(figuresOf(lines).rate);
    }
    const [all = 0, one = 0] = rates;
    expect(all).toBeGreaterThan(4000);
    expect(one).toBeGreaterThan(all);
    expect(await run('sleep 5', 'kafka-get-offsets.sh --topic load')).toEqual(['load:0:9000']);
    const [, read = ''] = await run('kafka-consumer-perf-test.sh --topic load --messages 9000');
    expect(read.split(', ')[4]).toBe('9000');
  });

  test.each([100, 20_000])('keep to a throughput of %i records a second', async (throughput) => {
    const { rate, latencyMs } = figuresOf(
      await run(`${PERF} --num-records ${throughput / 2} --record-size 10 --throughput ${throughput}`),
    );
    expect(rate).toBeLessThanOrEqual(throughput);
    expect(rate).toBeGreaterThan(0.8 * throughput);
    expect(latencyMs).toBeLessThan(50);
  });

  test('send a record above 1 MB only if both the producer and the topic allow it', async () => {
    const line = `${PERF} --num-records 1 --record-size 2000000 --throughput -1`;
    const raised = `${line} --producer-props max.request.size=3000000`;
    const nothingSent = expect.stringMatching(/^0 records sent/);
    expect(await run(line)).toEqual([
      expect.stringMatching(/RecordTooLargeException: .*max\.request\.size/),
      nothingSent,
    ]);
    expect(await run(raised)).toEqual([expect.stringMatching(/RecordTooLargeException: .*the server/), nothingSent]);
    await run('kafka-configs.sh --alter --topic load --add-config max.message.bytes=3000000', 'sleep 3');
    expect(await run(raised)).toEqual([expect.stringMatching(/^1 records sent/), NOTE]);
  });

  test("keep the user's network delay, and restore slow motion afterwards", async () => {
    const shell = testShell('empty-cluster', { mode });
    const secondsOfList = async (): Promise<number> =>
      Number((await shell.run('sleep 5', 'time -p kafka-topics.sh --list')).at(-1)?.split(' ')[1]);
    await shell.run('kafka-topics.sh --create --topic load --replica-assignment 1:2', 'sleep 5', 'delay-link 1s b1 b2');
    const { latencyMs } = figuresOf(await shell.run(`${PERF} --num-records 1 --record-size 10 --throughput -1`));
    expect(latencyMs).toBeGreaterThan(2000);
    expect(shell.host.view().links).toMatchObject([{ a: 'b1', b: 'b2', slow: true }]);
    expect(await secondsOfList()).toBeGreaterThan(0.6);
  });
});
