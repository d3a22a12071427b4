import { setTimeout as sleep } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { Kafka, logLevel } from 'kafkajs';
import { serveCluster } from '../src/serve/cluster.ts';
import type { Measurement } from './measure.ts';

const ROUNDS = 20;
const TOPIC_COUNT = 500;
/** Within this time, the disks drop their earlier versions, which hold the files of deleted topics. */
const SETTLE_MS = 20_000;

/** Reports how a served cluster's heap grows over rounds of creating, writing to and deleting topics with new names. */
export async function churnTopics(mode: 'kraft' | 'zookeeper'): Promise<Measurement[]> {
  setFlagsFromString('--expose-gc');
  const collectGarbage = runInNewContext('gc') as () => void;
  const { cluster } = await serveCluster({ mode });
  const kafka = (clientId: string): Kafka =>
    new Kafka({ clientId, brokers: cluster.bootstrapServers, logLevel: logLevel.NOTHING });
  const admin = kafka('admin').admin();
  const lines: Measurement[] = [];
  try {
    await admin.connect();
    for (let round = 1; round <= ROUNDS; round++) {
      const topics = Array.from({ length: TOPIC_COUNT }, (_, i) => `topic-${round}-${i}`);
      await admin.createTopics({ topics: topics.map((topic) => ({ topic })), waitForLeaders: false });
      const producer = kafka('producer').producer({ allowAutoTopicCreation: false });
      await producer.connect();
      await producer.sendBatch({ topicMessages: topics.map((topic) => ({ topic, messages: [{ value: topic }] })) });
      await producer.disconnect();
      await admin.deleteTopics({ topics });
      if (round % 5 !== 0) continue;
      await sleep(SETTLE_MS);
      collectGarbage();
      // V8 frees array buffers in the background, and finishes that before the next collection.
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
