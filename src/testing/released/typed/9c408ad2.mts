// A typed program for release 9c408ad2. It passes every option, and uses every result with its released type.
import { ClusterError, startCluster, type TopicOptions, type WaitOptions } from 'highwater';
import type * as Released from './9c408ad2-types.d.mts';

export const start: Released.StartCluster = startCluster;
export const error: Error = new ClusterError('message');
declare const server: Released.Server;
declare const end: Released.LinkEnd;

const wait: WaitOptions = { timeoutMs: 1 };
const topic: TopicOptions = { name: 'orders', partitions: 1, replicationFactor: 3, configs: { a: 1, b: '', c: true } };
await using cluster = await startCluster({
  brokers: 3,
  mode: 'zookeeper',
  controllers: 3,
  timing: 'fast',
  topics: [topic],
  brokerConfigs: {},
  port: 0,
  host: '127.0.0.1',
  advertisedHost: 'localhost',
  memoryMiB: 1,
  seed: 1,
  record: 'run.jsonl',
  log: (line) => line.trim(),
});
for (const method of ['kill', 'pause', 'resume', 'powerOff'] as const) await cluster[method](server);
await cluster.shutdown(server, wait);
await cluster.restart(server, wait);
await cluster.cutLink(end, end, { oneWay: true });
await cluster.delayLink(end, end, 1);
await cluster.healLink(end, end);
await cluster.addBroker({ rack: 'a', timeoutMs: 1 });
await cluster.createTopic(topic, wait);
await cluster.leaderOf('orders', 0, wait);
await cluster.readRecords('orders', 0, { fromOffset: 0, timeoutMs: 1 });
export const controller: number = await cluster.waitFor((description) => description.controller, wait);
export const registered: boolean[] = (await cluster.describe()).brokers.map(({ isRegistered }) => isRegistered);
