import { pluralize } from '../../projection/words-en.ts';

/** English strings for the New cluster form. */
export const newClusterEn = {
  ensemble: (servers: number, failures: number) =>
    failures === 0
      ? 'One server stores the metadata. If it fails, no leader can be elected.'
      : `${servers} servers store the metadata and tolerate ${pluralize(failures, 'failure')}.`,
  fields: {
    zookeeperServers: 'ZooKeeper servers',
    brokers: 'Brokers',
    topic: 'Topic',
    partitions: 'Partitions',
    replicationFactor: 'Replication factor',
    minIsr: 'Min ISR',
    acks: 'Producer acks',
    consumers: 'Consumers in the group',
    timing: 'Timing',
    machines: 'Machines',
  },
  machines: { unlimited: 'Unlimited', small: 'Small' },
  smallMachinesNote:
    'Small machines run in real time, with gauges and charts. Raise the load to find their bottleneck.',
  decrease: (field: string) => `Decrease: ${field}`,
  increase: (field: string) => `Increase: ${field}`,
  writes: {
    tolerates: (failures: number) => `Writes continue with ${pluralize(failures, 'broker')} down.`,
    minIsr1: (failures: number) =>
      `Writes continue with ${pluralize(failures, 'broker')} down, but then only one replica has them.`,
    noFailure: 'Writes to a partition stop if any of its replicas is down.',
    oneReplica: 'A partition is unavailable while its only replica is down.',
    acks1: 'Acknowledged records can be lost if the leader fails.',
    acks0: 'Records can be lost without the producer noticing.',
  },
  reads: {
    none: 'No consumer reads the topic.',
    one: 'One consumer reads the whole topic.',
    even: (share: number) => `Each consumer gets ${pluralize(share, 'partition')}.`,
    uneven: (share: number) => `Each consumer gets ${share} or ${share + 1} partitions.`,
    idle: (count: number) => `${pluralize(count, 'consumer')} will have no partition to read.`,
  },
  errors: {
    range: (field: string, min: number, max: number) => `${field} must be a whole number from ${min} to ${max}.`,
    topicName: 'A topic name needs 1 to 249 ASCII letters, digits, dots, underscores or hyphens.',
    emptyZone: 'Each zone needs a broker. Add brokers, or choose fewer zones.',
    noTie: 'A tie-breaker needs a quorum of 3 or 5.',
    internalTopic: 'Names that start with two underscores are for Kafka’s internal topics.',
    tooFewBrokers: (replicas: number, brokers: number) =>
      `Replication factor ${replicas} needs ${replicas} brokers, but the cluster has ${brokers}. Add brokers or lower the replication factor.`,
    tooFewReplicas: (minIsr: number, replicas: number) =>
      `Min ISR ${minIsr} is more than the replication factor ${replicas}, so every write with acks=all would be rejected. Lower min ISR.`,
  },
  defaultTitle: 'My cluster',
  footnote: 'Your current run stays in Recent runs.',
  create: 'Create cluster',
};
