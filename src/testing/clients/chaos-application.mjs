// One correct and five buggy KafkaJS applications for the tests of `serve --chaos`. The arguments are a name and a folder.
import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import kafkajs from 'kafkajs';

const [name, folder] = process.argv.slice(2);
const CONSUMES = name === 'correct' || name === 'commits-first';
const ORDERS = Array.from({ length: CONSUMES ? 15 : 60 }, (_, number) => `order ${number}`);
const retry = { initialRetryTime: 50, maxRetryTime: 300, retries: 200 };
const kafka = new kafkajs.Kafka({
  clientId: name,
  brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(','),
  logLevel: kafkajs.logLevel.NOTHING,
  retry,
});

async function produce() {
  const producer = kafka.producer({ idempotent: CONSUMES, retry: name === 'no-retries' ? { retries: 0 } : retry });
  const acks = { 'acks-1': 1, 'acks-0': 0 }[name] ?? -1;
  await producer.connect();
  for (const order of ORDERS) {
    const sent = producer.send({ topic: 'orders', acks, messages: [{ key: order, value: order }] });
    await (CONSUMES ? sent : sent.catch((error) => process.stdout.write(`${order} failed: ${error.message}\n`)));
    await setTimeout(30);
  }
  await producer.disconnect();
}

/** Appends each order's offset to a file until the group has no lag, and then checks the file. */
async function consume() {
  const file = join(folder, 'processed');
  const consumer = kafka.consumer({
    groupId: 'billing',
    sessionTimeout: 2000,
    heartbeatInterval: 200,
    maxWaitTimeInMs: 100,
    // KafkaJS retries a commit at the old coordinator, and looks for the new one only when it restarts the consumer.
    retry: { ...retry, retries: 3 },
  });
  await consumer.connect();
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  const eachMessage = async ({ topic, partition, message }) => {
    const commit = () => consumer.commitOffsets([{ topic, partition, offset: String(Number(message.offset) + 1) }]);
    if (name === 'commits-first') await commit();
    await setTimeout(10);
    appendFileSync(file, `${partition}:${message.offset}\n`);
    if (name === 'correct') await commit();
  };
  await consumer.run({ autoCommit: false, eachMessage });
  const response = await fetch(`${process.env.HIGHWATER_URL}/api/waitFor`, {
    method: 'POST',
    headers: { Authorization: `Bearer ${process.env.HIGHWATER_TOKEN}` },
    body: JSON.stringify({ condition: { groups: [{ lag: 0 }] } }),
  });
  const { partitions } = (await response.json()).result.topics[0];
  await consumer.stop();
  const processed = readFileSync(file, 'utf8').split('\n');
  const stored = partitions.flatMap(({ partition, highWatermark }) =>
    Array.from({ length: highWatermark }, (_, offset) => `${partition}:${offset}`),
  );
  const missing = stored.filter((order) => !processed.includes(order));
  if (missing.length > 0) process.stderr.write(`${missing.length} orders were never processed.\n`);
  process.exit(missing.length > 0 ? 1 : 0);
}

if (!existsSync(join(folder, 'produced'))) await produce();
writeFileSync(join(folder, 'produced'), '');
if (CONSUMES) await consume();
