import { Kafka, logLevel } from 'kafkajs';
import { expect, onTestFinished, test } from 'vitest';
import { serveCluster } from './cluster.ts';

test('a served cluster warns about the ignored configs of its options, its methods and its clients', async () => {
  const lines: string[] = [];
  const { cluster } = await serveCluster({
    brokers: 1,
    brokerConfigs: { 'num.partition': 3 },
    log: (line) => void lines.push(line),
  });
  onTestFinished(() => cluster.stop());
  await cluster.createTopic({ name: 'a', configs: { preallocate: true } });
  const admin = new Kafka({ brokers: cluster.bootstrapServers, logLevel: logLevel.NOTHING }).admin();
  await admin.connect();
  await admin.createTopics({
    waitForLeaders: false,
    topics: [{ topic: 'b', configEntries: [{ name: 'local.retention.ms', value: '1000' }] }],
  });
  await admin.disconnect();
  expect(lines).toEqual([
    expect.stringContaining('Did you mean num.partitions?'),
    expect.stringContaining('preallocate has no effect'),
    expect.stringContaining('local.retention.ms has no effect'),
  ]);
});
