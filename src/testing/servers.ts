import { brokerHost, zooKeeperHost, type Servers } from '../engine/metadata/hosts.ts';

/** Twelve brokers and five ZooKeeper servers, for tests that format events without running a cluster. */
export const servers: Servers = [
  ...Array.from({ length: 12 }, (_, i) => ({ host: brokerHost(i + 1), brokerId: i + 1, quorumId: null })),
  ...Array.from({ length: 5 }, (_, i) => ({ host: zooKeeperHost(i + 1), brokerId: null, quorumId: i + 1 })),
];
