import { firstLook } from '../src/scenario/built-in/first-look.ts';
import { consumerOf, steadyProducer } from '../src/scenario/format/building-blocks.ts';
import { encodeLink } from '../src/scenario/links/link.ts';

/** Links that several specs open with `openPaused`, without the leading `#/1/`. */

/** Three running brokers. */
export const HEALTHY = 'first-look?t=24s';

/** Broker 1 is dead, and broker 2 leads orders-0 in epoch 1. */
export const FAILOVER = 'kill-the-leader?t=45500ms';

export const ZOMBIE = 'zombie-controller?t=47s';

interface ClusterSize {
  readonly brokerCount?: number;
  readonly zookeeperCount?: number;
  readonly partitionCount?: number;
  readonly consumerCount?: number;
  readonly atSeconds?: number;
}

/** Returns a link to the first scenario with a cluster of another size. */
export function clusterLink({
  brokerCount = 3,
  zookeeperCount = 3,
  partitionCount = 3,
  consumerCount = 1,
  atSeconds = 24,
}: ClusterSize): string {
  const cluster = {
    ...firstLook.cluster,
    zookeeperServers: zookeeperCount,
    brokers: Array.from({ length: brokerCount }, (_, i) => ({ brokerId: i + 1 })),
    // With the default of 10, creating many partitions takes minutes in classroom timing.
    brokerConfigs: { ...firstLook.cluster.brokerConfigs, 'zookeeper.max.in.flight.requests': '200' },
    topics: [{ topic: 'orders', partitionCount, replicationFactor: Math.min(3, brokerCount) }],
    producers: [
      {
        name: 'producer-1',
        config: { ...steadyProducer(Math.max(4, partitionCount / 2)), keyCount: 4 * partitionCount },
      },
    ],
    consumers: Array.from({ length: consumerCount }, (_, i) => ({
      name: `consumer-${i + 1}`,
      config: consumerOf('orders'),
    })),
  };
  const encoded = encodeLink({
    scenario: { ...firstLook, name: 'sized-cluster', claims: [], cluster },
    seed: 1,
    script: 'played',
    commands: [],
    momentUs: atSeconds * 1_000_000,
    engineVersion: null,
    traceHash: null,
    branch: null,
    look: {},
  });
  if (!encoded.ok) throw new Error(encoded.reason);
  return encoded.link.replace('#/1/', '');
}

/** Twelve brokers with too many replicas to draw as tanks. */
export const LARGE_CLUSTER = clusterLink({
  brokerCount: 12,
  zookeeperCount: 5,
  partitionCount: 200,
  consumerCount: 4,
  atSeconds: 30,
});
