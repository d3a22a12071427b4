import type { ClusterMode, ClusterSpec, Scenario } from '../../engine/world/scenario.ts';
import { EvaluatedRun } from '../../runtime/expressions/evaluated-run.ts';
import { defaultCluster } from '../../scenario/built-in/default-cluster.ts';
import { underLoad } from '../../scenario/built-in/under-load.ts';
import { SPREAD } from '../fixtures/spread-cluster.ts';
import { groupMemberOf, ordersTopic } from '../../scenario/format/building-blocks.ts';

/** The clusters on which learners start, as changes to the cluster of a first visit. */
const CLUSTERS = {
  default: {},
  unclean: { topics: [{ ...ordersTopic(1), configs: { 'unclean.leader.election.enable': 'true' } }] },
  spareBroker: {
    topics: [{ ...ordersTopic(2), replicationFactor: 2, configs: {}, assignment: { 0: [1, 2], 1: [2, 3] } }],
  },
  spread: SPREAD,
  twoDisks: { ...SPREAD, brokerConfigs: { 'log.dirs': '/data-1,/data-2' } },
  oneServer: { zookeeperServers: 1 },
  fiveServers: { zookeeperServers: 5 },
  combined: { controllers: [{ nodeId: 1 }, { nodeId: 2 }, { nodeId: 3 }] },
  dynamicQuorum: {
    dynamicQuorum: true,
    controllers: [{ nodeId: 101 }, { nodeId: 102 }, { nodeId: 103 }, { nodeId: 104, observer: true }],
  },
  snapshots: {
    brokerConfigs: {
      ...defaultCluster.cluster.brokerConfigs,
      'metadata.log.max.record.bytes.between.snapshots': '400',
      'metadata.max.retention.bytes': '1',
      'metadata.log.segment.ms': '5000',
    },
  },
  manyPartitions: {
    topics: [ordersTopic(1), { topic: 'events', partitionCount: 24, replicationFactor: 2 }],
  },
  threeZones: inZones(['a', 'b', 'c']),
  twoZones: inZones(['a', 'a', 'b']),
  closestReplica: {
    ...inZones(['a', 'b', 'c']),
    brokerConfigs: {
      ...defaultCluster.cluster.brokerConfigs,
      'replica.selector.class': 'org.apache.kafka.common.replica.RackAwareReplicaSelector',
    },
  },
  group: {
    topics: [ordersTopic(3)],
    consumers: [
      { name: 'consumer-1', config: groupMemberOf('orders', 'billing') },
      {
        name: 'consumer-2',
        config: { ...groupMemberOf('orders', 'billing'), processingMs: 1500, commit: 'beforeProcessing' },
      },
    ],
  },
  processor: {
    topics: [ordersTopic(1), { ...ordersTopic(1), topic: 'invoices' }],
    processors: [
      {
        name: 'processor-1',
        config: {
          topic: 'orders',
          outputTopic: 'invoices',
          group: 'invoicing',
          producerConfigs: { 'transactional.id': 'invoicing' },
        },
      },
    ],
    consumers: [
      {
        name: 'consumer-1',
        config: {
          topic: 'invoices',
          group: 'ledger',
          configs: { 'isolation.level': 'read_committed', 'auto.offset.reset': 'earliest' },
        },
      },
    ],
  },
  cleaned: {
    topics: [
      {
        ...ordersTopic(1),
        configs: { 'cleanup.policy': 'compact,delete', 'segment.ms': '8000', 'retention.ms': '25000' },
      },
    ],
  },
} satisfies Record<string, Partial<ClusterSpec>>;

function inZones(racks: readonly string[]): Partial<ClusterSpec> {
  const { producers, consumers } = defaultCluster.cluster;
  return {
    brokers: racks.map((rack, i) => ({ brokerId: i + 1, rack })),
    zookeeperRacks: racks,
    producers: producers.map((one) => ({ ...one, rack: 'a' })),
    consumers: consumers.map((one) => ({ ...one, rack: 'b' })),
  };
}

export type ClusterName = keyof typeof CLUSTERS | 'underLoad';

const booted = new Map<string, EvaluatedRun>();

/** Returns a run at the time at which the page opens it. Each cluster boots once, and learners fork it. */
export function bootedRun(name: ClusterName, mode: ClusterMode): EvaluatedRun {
  const scenario: Scenario =
    name === 'underLoad'
      ? underLoad(mode)
      : { ...defaultCluster, cluster: { ...defaultCluster.cluster, ...CLUSTERS[name], mode } };
  const run = booted.get(name + mode) ?? EvaluatedRun.start(scenario, scenario.seed, (scenario.openMs ?? 0) * 1000);
  booted.set(name + mode, run);
  return run;
}
