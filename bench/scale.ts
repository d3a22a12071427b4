import { newBigCluster, playFor, STARTUP_MS, FULL_SIZE } from '../src/testing/big-cluster.ts';
import { median, cpuMs, formatNumber, type Measurement } from './measure.ts';

const REPETITIONS = 5;
const SECONDS = 4;

/**
 * Measures 5 ZooKeeper servers, 50 brokers and 2,000 partitions with three replicas, in one thread with Kafka's timing.
 */
export function measureScale(print: (text: string) => void): Measurement[] {
  const name = `${FULL_SIZE.brokers} brokers, ${FULL_SIZE.topics * FULL_SIZE.partitionsPerTopic} partitions`;
  const cluster = newBigCluster(FULL_SIZE, 'zookeeper', { unchecked: true });
  const startMs = cpuMs(() => playFor(cluster, STARTUP_MS));
  const speeds: number[] = [];
  const before = cluster.player.world.stepCount;
  for (let i = 0; i < REPETITIONS; i++) speeds.push((SECONDS * 1000) / cpuMs(() => playFor(cluster, SECONDS * 1000)));
  const steps = (cluster.player.world.stepCount - before) / (REPETITIONS * SECONDS);
  print(
    `scale: ${formatNumber(steps)} steps a virtual second; repetitions ${speeds.map(formatNumber).join(' ')} virtual s/s`,
  );
  globalThis.gc?.();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return [
    { name: `${name}: until all stands, ${STARTUP_MS / 1000} virtual seconds`, value: startMs / 1000, unit: 's' },
    { name: `${name}: virtual seconds a second`, value: median(speeds), unit: 's/s' },
    { name: `${name}: heap`, value: (heapUsed + arrayBuffers) / 1e6, unit: 'MB' },
  ];
}
