import { newBigCluster, playFor, STANDS_MS, WHOLE_SIZE } from '../src/testing/big-cluster.ts';
import { median, processorMs, shown, type Line } from './measure.ts';

const REPETITIONS = 5;
const SECONDS = 4;

/**
 * Measures 5 ZooKeeper servers, 50 brokers and 2,000 partitions with three replicas, in one thread with Kafka's timing.
 */
export function measureScale(say: (text: string) => void): Line[] {
  const name = `${WHOLE_SIZE.brokers} brokers, ${WHOLE_SIZE.topics * WHOLE_SIZE.partitionsPerTopic} partitions`;
  const cluster = newBigCluster(WHOLE_SIZE, { unchecked: true });
  const startMs = processorMs(() => playFor(cluster, STANDS_MS));
  const speeds: number[] = [];
  const before = cluster.player.world.stepCount;
  for (let i = 0; i < REPETITIONS; i++)
    speeds.push((SECONDS * 1000) / processorMs(() => playFor(cluster, SECONDS * 1000)));
  const steps = (cluster.player.world.stepCount - before) / (REPETITIONS * SECONDS);
  say(`scale: ${shown(steps)} steps a virtual second; repetitions ${speeds.map(shown).join(' ')} virtual s/s`);
  globalThis.gc?.();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return [
    { name: `${name}: until all stands, ${STANDS_MS / 1000} virtual seconds`, value: startMs / 1000, unit: 's' },
    { name: `${name}: virtual seconds a second`, value: median(speeds), unit: 's/s' },
    { name: `${name}: heap`, value: (heapUsed + arrayBuffers) / 1e6, unit: 'MB' },
  ];
}
