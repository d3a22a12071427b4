import type { ClusterSpec } from '../engine/world/scenario.ts';

/**
 * Returns a cluster with `orders-0` on brokers 1 and 2, one ZooKeeper server and the given clients. Broker 3 starts
 * first, so it is the controller; it has no replica.
 */
export function smallCluster(clients: Pick<ClusterSpec, 'producers' | 'consumers'>): ClusterSpec {
  return {
    mode: 'zookeeper',
    zookeeperServers: 1,
    brokers: [{ brokerId: 1, startMs: 2000 }, { brokerId: 2, startMs: 2000 }, { brokerId: 3 }],
    brokerConfigs: {},
    timing: 'classroom',
    epochMs: 1_700_000_000_000,
    topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 2, assignment: { 0: [1, 2] } }],
    ...clients,
  };
}
