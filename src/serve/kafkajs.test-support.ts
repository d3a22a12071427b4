import { Kafka, logLevel, Partitioners, type KafkaConfig, type Producer } from 'kafkajs';
import { onTestFinished } from 'vitest';
import type { Cluster, ClusterOptions } from './run/api.ts';
import { serveCluster } from './cluster.ts';

export const MODES = ['kraft', 'zookeeper'] as const;

/** Starts a cluster with the one-partition topic `orders`, and stops it after the test. */
export async function startTestCluster(options: ClusterOptions = {}): Promise<Cluster> {
  const { cluster } = await serveCluster({
    topics: [{ name: 'orders', configs: { 'min.insync.replicas': 2 } }],
    ...options,
  });
  onTestFinished(() => cluster.stop());
  return cluster;
}

export function kafkaOf(cluster: Cluster, clientId = 'shop', config: Partial<KafkaConfig> = {}): Kafka {
  return new Kafka({
    clientId,
    brokers: cluster.bootstrapServers,
    logLevel: logLevel.NOTHING,
    requestTimeout: 2000,
    enforceRequestTimeout: true,
    retry: { initialRetryTime: 50, maxRetryTime: 500, retries: 100 },
    ...config,
  });
}

/** Connects an idempotent producer, and disconnects it after the test. */
export async function connectProducer(kafka: Kafka, transactionalId?: string): Promise<Producer> {
  const producer = kafka.producer({
    createPartitioner: Partitioners.DefaultPartitioner,
    idempotent: true,
    maxInFlightRequests: 1,
    ...(transactionalId === undefined ? {} : { transactionalId }),
  });
  await producer.connect();
  onTestFinished(() => producer.disconnect());
  return producer;
}

/** Sends each value to `orders` in a request of its own. */
export async function sendEach(producer: Pick<Producer, 'send'>, values: readonly string[]): Promise<void> {
  for (const value of values) await producer.send({ topic: 'orders', messages: [{ value }] });
}

export async function storedValues(cluster: Cluster): Promise<string[]> {
  return (await cluster.readRecords('orders', 0)).map(({ value }) => String(value));
}

/** Reads a topic from its start in a group, until the given number of values has arrived. */
export async function consumeValues(kafka: Kafka, topic: string, count: number): Promise<string[]> {
  const consumer = kafka.consumer({ groupId: 'billing', maxWaitTimeInMs: 100 });
  const values: string[] = [];
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await new Promise<void>((resolve, reject) => {
    const eachMessage = ({ message }: { message: { value: Buffer | null } }): Promise<void> => {
      if (values.push(String(message.value)) === count) resolve();
      return Promise.resolve();
    };
    consumer.run({ eachMessage }).catch(reject);
  });
  await consumer.disconnect();
  return values;
}
