import { setTimeout as sleep } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { Kafka, logLevel } from 'kafkajs';
import { serveCluster } from '../src/serve/cluster.ts';
import type { Measurement } from './measure.ts';

const ROUNDS = 20;
const TOPIC_COUNT = 500;
/** A deleted topic's files and the invariants' state about it are freed within this time. */
const SETTLE_MS = 3000;

/** Reports how a served cluster's heap grows over rounds of creating and deleting topics with new names. */
export async function churnTopics(mode: 'kraft' | 'zookeeper'): Promise<Measurement[]> {
  setFlagsFromString('--expose-gc');
  const collectGarbage = runInNewContext('gc') as () => void;
  const { cluster } = await serveCluster({ mode });
  const admin = new Kafka({ brokers: cluster.bootstrapServers, logLevel: logLevel.NOTHING }).admin();
  const lines: Measurement[] = [];
  try {
    await admin.connect();
    for (let round = 1; round <= ROUNDS; round++) {
      const topics = Array.from({ length: TOPIC_COUNT }, (_, i) => `topic-${round}-${i}`);
      await admin.createTopics({ topics: topics.map((topic) => ({ topic })), waitForLeaders: false });
      await admin.deleteTopics({ topics });
      await sleep(SETTLE_MS);
      if (round % 5 !== 0) continue;
      collectGarbage();
      const { heapUsed, arrayBuffers } = process.memoryUsage();
      lines.push({
        name: `${mode}: heap after ${round} rounds of ${TOPIC_COUNT} topics`,
        value: (heapUsed + arrayBuffers) / 2 ** 20,
        unit: 'MiB',
      });
    }
  } finally {
    await admin.disconnect();
    await cluster.stop();
  }
  return lines;
}
