import { violationsOf } from '../engine/invariants/checker.ts';
import type { Scenario, ClusterMode } from '../engine/world/scenario.ts';
import { newPlayer, playUntil, type Player, type PlayerOptions } from '../runtime/in-process/player.ts';
import type { PartitionView, MetadataView } from '../projection/view.ts';
import { clusterImage } from '../engine/world/cluster-image.ts';

/** The size of a cluster for the scale test. */
export interface ClusterSize {
  readonly zookeeperServers: 5;
  readonly brokers: number;
  readonly topics: number;
  readonly partitionsPerTopic: number;
}

/** The scale target for the in-process host. */
export const FULL_SIZE: ClusterSize = { zookeeperServers: 5, brokers: 50, topics: 4, partitionsPerTopic: 500 };
/** A reduced size that runs in a few seconds. */
export const SMALL_SIZE: ClusterSize = { zookeeperServers: 5, brokers: 12, topics: 4, partitionsPerTopic: 60 };

export const REPLICATION_FACTOR = 3;
/** The virtual time until all topics exist and records flow. */
export const STARTUP_MS = 16_000;

/**
 * Returns the scale scenario. It uses Kafka's default timing, except for a shorter session timeout so that failures are
 * detected sooner.
 */
function bigScenario(size: ClusterSize, mode: ClusterMode): Scenario {
  return {
    format: 1,
    name: 'big-cluster',
    title: { en: 'A big cluster', ko: '큰 클러스터' },
    seed: 1,
    cluster: {
      mode,
      zookeeperServers: size.zookeeperServers,
      brokers: Array.from({ length: size.brokers }, (_, i) => ({ brokerId: i + 1 })),
      brokerConfigs: { [mode === 'kraft' ? 'broker.session.timeout.ms' : 'zookeeper.session.timeout.ms']: '6000' },
      timing: 'kafka',
      epochMs: 1_700_000_000_000,
      topics: Array.from({ length: size.topics }, (_, i) => ({
        topic: `topic-${i}`,
        partitionCount: size.partitionsPerTopic,
        replicationFactor: REPLICATION_FACTOR,
      })),
      producers: [
        {
          name: 'producer-1',
          config: { configs: { acks: 'all' }, topic: 'topic-0', recordsPerSecond: 50, keyCount: 0, valueBytes: 100 },
        },
      ],
      consumers: [
        {
          name: 'consumer-1',
          config: {
            configs: { 'auto.offset.reset': 'earliest' },
            topic: 'topic-0',
            partitions: Array.from({ length: 20 }, (_, i) => i),
          },
        },
      ],
    },
    commands: [],
    claims: [],
    untilMs: 60_000,
  };
}

/** A running large cluster and its counters. */
export interface BigCluster {
  readonly player: Player;
  /** The records acknowledged (acks=all) and consumed so far. */
  readonly counts: { acknowledged: number; consumed: number };
}

export function newBigCluster(size: ClusterSize, mode: ClusterMode, options: PlayerOptions = {}): BigCluster {
  const counts = { acknowledged: 0, consumed: 0 };
  const player = newPlayer(bigScenario(size, mode), {
    ...options,
    onTrace: ({ event }) => {
      if (event.type === 'RecordsAcknowledged') counts.acknowledged += event.recordCount;
      if (event.type === 'RecordsConsumed') counts.consumed += event.values.length;
    },
  });
  return { player, counts };
}

/** Advances by `ms` of virtual time and returns the committed metadata and the number of invariant violations. */
export function playFor(
  cluster: BigCluster,
  ms: number,
): { readonly metadata: MetadataView; readonly partitions: readonly PartitionView[]; readonly violations: number } {
  const { player } = cluster;
  playUntil(player, player.world.nowUs / 1000 + ms);
  const { known, controller, controllerEpoch, liveBrokers, partitions } = clusterImage(player.world);
  return {
    metadata: { known, controller, controllerEpoch, liveBrokers },
    partitions,
    violations: violationsOf(player.checker).length,
  };
}
