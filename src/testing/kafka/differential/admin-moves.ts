import type { Model, Move, Moves } from './model.ts';
import { PREFIX } from './transcript.ts';

const timeoutMs = 5000;
const UNKNOWN_NODE = 77;
const [TOPIC, BROKER, CLIENT_METRICS, GROUP] = [2, 4, 16, 32];
const ACL_FILTER = {
  resourceTypeFilter: 1,
  resourceNameFilter: null,
  patternTypeFilter: 3,
  principalFilter: null,
  hostFilter: null,
  operation: 1,
  permissionType: 1,
};
const TOPIC_CONFIGS = [
  ['cleanup.policy', 'compact'],
  ['cleanup.policy', 'delete'],
  ['max.message.bytes', '2000'],
  ['min.insync.replicas', '2'],
  ['message.timestamp.type', 'LogAppendTime'],
] as const;

const GROUP_CONFIGS = [
  ['consumer.session.timeout.ms', '50000'],
  ['consumer.heartbeat.interval.ms', '6000'],
  ['consumer.heartbeat.interval.ms', '60000'],
] as const;

const CLIENT_METRICS_CONFIGS = [
  ['interval.ms', '1000'],
  ['metrics', 'org.apache'],
  ['match', 'client_id=a.*'],
] as const;

function config(
  m: Model,
  choices: readonly (readonly [string, string])[] = TOPIC_CONFIGS,
): { name: string; value: string | null } {
  const [name, value] = m.pick(...choices);
  return { name: m.usually(name, 'unknown'), value: m.usually(value, null, '-7', 'text') };
}

const topicResource = (m: Model): { resourceType: number; resourceName: string } => ({
  resourceType: m.usually(TOPIC, TOPIC, 0),
  resourceName: m.topic(),
});
const subscription = { resourceType: CLIENT_METRICS, resourceName: `${PREFIX}s` };
const voter = (m: Model): Move<'RemoveRaftVoter'> => ({
  voterId: UNKNOWN_NODE,
  ...m.usually({ voterDirectoryId: 'directory#unknown' }, {}),
});
const replicas = (m: Model): readonly number[] => m.usually([1], [], [1, 1], [UNKNOWN_NODE], [-1]);

/** The requests of admin clients. Those that would change the whole cluster are only sent in forms that change nothing. */
export const ADMIN_MOVES: Moves = {
  CreateTopics: (m) => ({
    timeoutMs,
    validateOnly: m.usually(false, true),
    topics: [
      m.oddity === 0
        ? { name: PREFIX + (m.topicIds.size === 0 ? 'a' : 'b'), numPartitions: 2, replicationFactor: 1 }
        : {
            name: m.usually(m.pick(`${PREFIX}c`, `${PREFIX}c`, m.topic()), '', '..'),
            configs: m.some(() => config(m)),
            ...(m.flip()
              ? { numPartitions: m.usually(1, -1, 0, -2), replicationFactor: m.usually(1, -1, 0, 2) }
              : {
                  numPartitions: m.usually(-1, 1),
                  replicationFactor: m.usually(-1, 1),
                  assignments: [{ partitionIndex: m.near(0), brokerIds: m.usually([1], [], [1, 1]) }],
                }),
          },
    ],
    learn: ({ topics = [] }) => {
      for (const { name = '', topicId = '' } of topics) if (topicId.includes('#')) m.topicIds.set(name, topicId);
    },
  }),
  DeleteTopics: (m, version) => {
    const name = m.pick(`${PREFIX}c`, `${PREFIX}c`, m.topic());
    const topicId = m.topicIds.get(name) ?? 'topic#unknown';
    if (version < 6) return { timeoutMs, topicNames: m.some(() => name) };
    return {
      timeoutMs,
      topics: m.some(() => m.usually(m.pick({ name }, { name: null, topicId }), { name, topicId }, { name: null })),
    };
  },
  CreatePartitions: (m) => ({
    timeoutMs,
    validateOnly: m.usually(false, true),
    topics: m.some(() => ({
      name: m.topic(),
      count: m.usually(3, 0, 2, 4),
      assignments: m.pick(null, [{ brokerIds: replicas(m) }]),
    })),
  }),
  Metadata: (m, version) => ({
    topics:
      version > 0 && m.below(4) === 0
        ? null
        : m.some(() => (version >= 10 && m.flip() ? { ...m.topicWithId(), name: null } : { name: m.topic() })),
    allowAutoTopicCreation: m.flip(),
    includeClusterAuthorizedOperations: m.flip(),
    includeTopicAuthorizedOperations: m.flip(),
  }),
  DescribeTopicPartitions: (m) => ({
    topics: [{ name: m.topic() }, { name: `${PREFIX}b` }],
    responsePartitionLimit: m.pick(0, 1, 2, 3, 100),
    cursor: m.pick(null, { topicName: m.topic(), partitionIndex: m.partition() }),
  }),
  DescribeConfigs: (m) => ({
    includeSynonyms: m.flip(),
    resources: m.some(() =>
      m.usually(
        { ...topicResource(m), configurationKeys: m.usually([config(m).name], null, []) },
        {
          resourceType: BROKER,
          resourceName: m.pick('1', '2', 'x'),
          configurationKeys: ['log.retention.ms', 'num.partitions'],
        },
        { resourceType: GROUP, resourceName: m.group(), configurationKeys: ['consumer.session.timeout.ms'] },
        { ...subscription, configurationKeys: null },
      ),
    ),
  }),
  // Kafka never responds if this request has the same resource twice.
  AlterConfigs: (m) => ({
    validateOnly: m.usually(false, true),
    resources: [{ ...topicResource(m), configs: m.some(() => config(m)) }],
  }),
  IncrementalAlterConfigs: (m) => ({
    validateOnly: m.usually(false, true),
    resources: m.some(() => {
      const [resource, choices] = m.usually(
        [topicResource(m), TOPIC_CONFIGS],
        [{ resourceType: GROUP, resourceName: m.group() }, GROUP_CONFIGS],
        [subscription, CLIENT_METRICS_CONFIGS],
      );
      return {
        ...resource,
        configs: m.some(() => ({ ...config(m, choices), configOperation: m.pick(0, 0, 1, 2, 3) })),
      };
    }),
  }),
  ListConfigResources: (m) => ({ resourceTypes: m.some(() => m.pick(TOPIC, BROKER, 8, CLIENT_METRICS, GROUP, 0)) }),
  FindCoordinator: (m, version) => ({
    keyType: m.usually(m.below(2), 9),
    ...(version < 4 ? { key: m.usually(m.group(), '') } : { coordinatorKeys: m.some(() => m.group()) }),
  }),
  ApiVersions: (m) => ({
    clientSoftwareName: m.usually('app', '', 'a b'),
    clientSoftwareVersion: '1',
    clusterId: m.usually(null, 'other'),
    nodeId: m.usually(-1, 1),
  }),
  DescribeCluster: (m) => ({
    includeClusterAuthorizedOperations: m.flip(),
    endpointType: m.usually(1, 0, 2),
    includeFencedBrokers: m.flip(),
  }),
  ElectLeaders: (m) => ({
    timeoutMs,
    electionType: m.below(2),
    topicPartitions: [{ topic: m.topic(), partitions: [m.partition()] }],
  }),
  AlterPartitionReassignments: (m) => ({
    timeoutMs,
    allowReplicationFactorChange: m.flip(),
    topics: [{ name: m.topic(), partitions: [{ partitionIndex: m.partition(), replicas: m.pick(null, replicas(m)) }] }],
  }),
  ListPartitionReassignments: (m) => ({
    timeoutMs,
    topics: m.pick(null, [{ name: m.topic(), partitionIndexes: [m.partition()] }]),
  }),
  AlterReplicaLogDirs: (m) => ({
    dirs: [{ path: '/unknown', topics: [{ name: m.topic(), partitions: [m.partition()] }] }],
  }),
  DescribeAcls: () => ACL_FILTER,
  DeleteAcls: (m) => ({ filters: m.some(() => ACL_FILTER) }),
  CreateAcls: (m) => ({
    creations: m.some(() => ({
      resourceType: TOPIC,
      resourceName: m.topic(),
      resourcePatternType: 3,
      principal: 'User:a',
      host: '*',
      operation: 3,
      permissionType: 3,
    })),
  }),
  DescribeQuorum: (m) => ({
    topics: [
      { topicName: m.usually('__cluster_metadata', m.topic()), partitions: [{ partitionIndex: m.partition() }] },
    ],
  }),
  UpdateFeatures: (m) => ({
    timeoutMs,
    validateOnly: m.flip(),
    featureUpdates: [
      {
        feature: m.usually('group.version', 'unknown'),
        maxVersionLevel: m.pick(1, 9, -1),
        upgradeType: m.usually(1, 0),
      },
    ],
  }),
  UnregisterBroker: () => ({ brokerId: UNKNOWN_NODE }),
  UnregisterController: () => ({ controllerId: UNKNOWN_NODE }),
  AddRaftVoter: (m) => ({
    clusterId: m.pick(null, 'other'),
    timeoutMs,
    ...voter(m),
    listeners: [{ name: 'CONTROLLER', host: '127.0.0.1', port: 0 }],
    ackWhenCommitted: true,
  }),
  RemoveRaftVoter: (m) => ({ clusterId: m.pick(null, 'other'), ...voter(m) }),
};
