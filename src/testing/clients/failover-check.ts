import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { serveCluster } from '../../serve/cluster.ts';
import type { Cluster } from '../../serve/run/api.ts';
import { run, start, type Client, type Started } from './client.ts';
import { numberedLines } from './feature-checks.ts';

const TOPIC = 'orders';
const LINES_PER_WRITE = 10;

/**
 * Kills the leader under an idempotent producer, at a time when it has committed records whose acknowledgments have
 * not arrived. The producer must retry them, and the new leader must recognize them as duplicates.
 */
export async function checkFailover(
  clientOf: (bootstrap: string) => Client,
  options: { readonly mode: 'kraft' | 'zookeeper'; readonly record: string },
): Promise<void> {
  const { cluster } = await serveCluster({
    ...options,
    topics: [{ name: TOPIC, configs: { 'min.insync.replicas': 2 } }],
  });
  try {
    const client = clientOf(cluster.bootstrapServers.join(','));
    const producer = start(client.producer(TOPIC, 'lz4'));
    const [count] = await Promise.all([writeThroughKill(cluster, producer), producer.output]);
    const lines = numberedLines(0, count);
    const stored = await cluster.readRecords(TOPIC, 0);
    assert.equal(stored.map(({ value }) => `${String(value)}\n`).join(''), lines);
    assert.equal(await run(client.consumer({ topic: TOPIC, count, group: 'readers' })), lines);
    assert.deepEqual(await cluster.violations(), []);
  } finally {
    await cluster.stop();
  }
}

/** Feeds the producer while its leader is killed and restarted, and returns the number of lines. */
async function writeThroughKill(cluster: Cluster, { input }: Started): Promise<number> {
  let count = 0;
  const feeder = setInterval(() => {
    input.write(numberedLines(count, LINES_PER_WRITE));
    count += LINES_PER_WRITE;
  }, 20);
  const awaitMoreRecords = async (): Promise<void> => {
    const target = count + 10 * LINES_PER_WRITE;
    await cluster.waitFor(({ topics }) => (topics[0]?.partitions[0]?.highWatermark ?? 0) >= target);
  };
  try {
    await awaitMoreRecords();
    const leader = await cluster.leaderOf(TOPIC, 0);
    const { clientIds } = await cluster.describe();
    for (const clientId of clientIds) await cluster.cutLink(leader, { clientId }, { oneWay: true });
    await sleep(300);
    await cluster.kill(leader);
    for (const clientId of clientIds) await cluster.healLink(leader, { clientId });
    await awaitMoreRecords();
    assert.notEqual(await cluster.leaderOf(TOPIC, 0), leader);
    await cluster.restart(leader);
    await awaitMoreRecords();
  } finally {
    clearInterval(feeder);
    input.end();
  }
  return count;
}
