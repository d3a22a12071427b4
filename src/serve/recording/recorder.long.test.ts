import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CompressionTypes, Kafka, logLevel, Partitioners } from 'kafkajs';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { runCli } from '../../cli/cli.ts';
import { ENGINE_VERSION } from '../../scenario/engine-version.ts';
import type { Cluster } from '../run/api.ts';
import { serveCluster } from '../cluster.ts';
import { recordRun } from './recorder.ts';

const folder = mkdtempSync(join(tmpdir(), 'highwater-recording-'));
afterAll(() => rmSync(folder, { recursive: true }));

const topics = [{ name: 'orders' }];
const MATCHES = 'The trace hash matches the recording.';

async function produce(cluster: Cluster, value: string, compression = CompressionTypes.GZIP): Promise<void> {
  const kafka = new Kafka({ clientId: 'shop', brokers: cluster.bootstrapServers, logLevel: logLevel.NOTHING });
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner, retry: { retries: 10 } });
  await producer.connect();
  await producer.send({ topic: 'orders', compression, messages: [{ value }] });
  await producer.disconnect();
}

async function cli(...args: string[]): Promise<{ status: number; text: string }> {
  let text = '';
  const print = (line: string): void => void (text += `${line}\n`);
  const status = await runCli(args, { out: print, err: print });
  return { status, text };
}

/** Records a run with one record, and returns the path of the file after editing it. */
async function editedRecording(name: string, edit: (text: string) => string): Promise<string> {
  const record = join(folder, name);
  const { cluster } = await serveCluster({ brokers: 1, topics, record });
  onTestFinished(() => cluster.stop());
  await produce(cluster, 'one');
  await cluster.stop();
  writeFileSync(record, edit(readFileSync(record, 'utf8')));
  return record;
}

const withoutRequests = (text: string): string => text.replaceAll(/^.*externalSend.*\n/gm, '');

describe('a recording', () => {
  test.each(['kraft', 'zookeeper'] as const)('of a failover replays with the same trace hash (%s)', async (mode) => {
    const record = join(folder, mode, 'failover.jsonl');
    const { cluster, run } = await serveCluster({ mode, topics, record });
    onTestFinished(() => cluster.stop());
    await produce(cluster, 'before');
    const leader = await cluster.leaderOf('orders', 0);
    await cluster.kill(leader);
    await cluster.leaderOf('orders', 0);
    await cluster.restart(leader);
    await produce(cluster, 'after');
    await cluster.stop();
    const { status, text } = await cli('run', record);
    expect(text).toContain(`Broker ${leader} was killed`);
    expect(text).toContain(`${run.world.stepCount} steps)\n${MATCHES}`);
    expect(status).toBe(0);
  });

  test('replays while its cluster is still running', async () => {
    const record = join(folder, 'open.jsonl');
    const { cluster } = await serveCluster({ brokers: 1, topics, record });
    onTestFinished(() => cluster.stop());
    await produce(cluster, 'one');
    const { status, text } = await cli('run', record, '--trace');
    expect(text).toMatch(/The recording has no end[^]*RecordsAppended.*orders[^]*matches the recording/);
    expect(status).toBe(0);
  });

  test('ends at its size limit while the cluster runs on', async () => {
    const path = join(folder, 'full.jsonl');
    const warnings: string[] = [];
    const { cluster } = await serveCluster(
      { brokers: 1, topics },
      { onRun: (run) => recordRun(run, { path, maxBytes: 20_000, log: (line) => warnings.push(line) })() },
    );
    onTestFinished(() => cluster.stop());
    await produce(cluster, 'x'.repeat(30_000), CompressionTypes.None);
    expect(await cluster.readRecords('orders', 0)).toHaveLength(1);
    expect(warnings).toEqual([expect.stringContaining('has reached its limit of 20000 bytes')]);
    expect(statSync(path).size).toBeLessThan(20_000);
    expect((await cli('run', path)).text).toMatch(/reached its limit[^]*matches the recording/);
  });

  test('fails when it replays differently on its own engine version', async () => {
    const { status, text } = await cli('run', await editedRecording('edited.jsonl', withoutRequests));
    expect(text).toContain('The trace hash DIFFERS');
    expect(status).toBe(1);
  });

  test('that diverges says where, and still lists its records', async () => {
    let editedUs = 0;
    const path = await editedRecording('diverged.jsonl', (text) => {
      const last = [...text.matchAll(/^\{"atUs":(\d+).*externalSend.*\n/gm)].at(-1);
      editedUs = Number(last?.[1]);
      return text.replace(last?.[0] ?? '', '$&$&');
    });
    const [, from, to] = /diverged between (\S+) s and (\S+) s/.exec((await cli('run', path)).text) ?? [];
    expect(Number(from)).toBeGreaterThan(0);
    expect(Number(from)).toBeLessThanOrEqual(editedUs / 1e6);
    expect(Number(to)).toBeGreaterThanOrEqual(editedUs / 1e6);
    expect((await cli('run', path, '--requests')).text).toMatch(/shop: Produce v7\n +orders-0 key=null value="one"/);
  });

  test('from another engine version opens with a notice', async () => {
    const older = (text: string): string => withoutRequests(text).replace(/"engineVersion":\d+/, '"engineVersion":7');
    const { status, text } = await cli('run', await editedRecording('older.jsonl', older));
    expect(text).toContain(`made by engine version 7, and this is version ${ENGINE_VERSION}`);
    expect(status).toBe(0);
  });

  test('is not compared when the replay stops early', async () => {
    const { status, text } = await cli('run', await editedRecording('early.jsonl', String), '--until', '100ms');
    expect(text).toContain('The trace hash was not compared');
    expect(status).toBe(0);
  });

  test('cannot be replayed with another --mode', async () => {
    expect(await cli('run', await editedRecording('mode.jsonl', String), '--mode', 'zookeeper')).toMatchObject({
      status: 2,
      text: expect.stringContaining('only in the mode in which it was recorded'),
    });
  });

  test('cannot be served, because its clients are gone', async () => {
    const { status, text } = await cli(
      'serve',
      await editedRecording('served.jsonl', String),
      '--port',
      '0',
      '--no-open',
    );
    expect(text).toContain('is a recording');
    expect(status).toBe(2);
  });

  test('that cannot be created prevents the start', async () => {
    await expect(serveCluster({ record: folder })).rejects.toThrow(`cannot record to ${folder}: EISDIR`);
  });
});
