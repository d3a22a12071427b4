import { type EventType, REPLICATION_MOMENTS } from './fault-schedule.ts';
import type { ClusterMode, Scenario, ClusterSpec } from '../engine/world/scenario.ts';
import { type SwarmSettings, SWARM_FAULTS, type SwarmFault } from './swarm-settings.ts';
import { createPrng, pick, oneIn, type Prng } from './prng.ts';
import { rarePathsOf } from './rare-paths.ts';
import { CHURNED_TOPIC, STABLE_TOPIC } from './operator.ts';
import { groupOf } from './members.ts';
import type { ProducerSpec } from '../engine/world/command-fields.ts';
import { TRANSACTIONAL_PRODUCER } from './producers.ts';
import { OUTPUT_TOPIC, swarmProcessors } from './processors.ts';
import { withShareGroup } from './share-workers.ts';

/** These settings make the metadata log roll and lose its start, so that a node that falls behind needs a snapshot. */
const FREQUENT_SNAPSHOTS = {
  'metadata.log.max.record.bytes.between.snapshots': '1200',
  'metadata.max.retention.bytes': '1',
  'metadata.log.segment.ms': '5000',
  'controller.quorum.fetch.snapshot.max.bytes': '500',
};

/** By default, a client without errors discovers new partitions only every five minutes. */
const FAST_METADATA_REFRESH = { 'metadata.max.age.ms': '15000' };

/**
 * A follower that receives more than `segment.bytes` at once fails permanently (RecordBatchTooLargeException in
 * UnifiedLog.append).
 */
const SMALL_REPLICA_FETCH = { 'replica.fetch.max.bytes': '1000' };

/** These settings make segments roll and get compacted within a run. */
const COMPACTED = {
  'cleanup.policy': 'compact',
  'segment.bytes': '1500',
  'min.cleanable.dirty.ratio': '0.1',
  'delete.retention.ms': '5000',
};

/** The events that begin a change of the control plane, a reassignment, a commit or a rebalance. */
const OTHER_MOMENTS: readonly (readonly EventType[])[] = [
  ['RaftRoleChanged', 'RaftVoteCast', 'MetadataBatchAppended', 'ZooKeeperVoted', 'ZooKeeperTransactionApplied'],
  ['ControllerElected', 'ControllerActivated', 'ZooKeeperLeaderEstablished', 'BrokerRegistered', 'BrokerFenced'],
  ['ReassignmentStarted', 'ControlledShutdownStarted', 'TopicDeletionQueued', 'TopicCreated'],
  ['TransactionStateChanged', 'ProducerIdAssigned', 'OffsetsCommitted', 'CoordinatorLoaded'],
  ['GroupRebalanceStarted', 'GroupGenerationStarted', 'GroupTargetAssigned', 'PartitionsRevoked'],
];

/**
 * Draws a seed's settings. Each seed leaves out about half of the faults, because a bug often needs several faults of
 * one kind and none of another. Half of the seeds also favour one of the rare paths, and a third of the
 * rest have processors. Most others in KRaft mode have a share group.
 */
export function swarmSettingsOf(seed: number, onlyMode: ClusterMode | null): SwarmSettings {
  const prng = createPrng(seed, 'swarm-settings');
  const clients = createPrng(seed, 'swarm-client-settings');
  const drawnMode = pick<ClusterMode>(prng, ['kraft', 'zookeeper']);
  const mode = onlyMode ?? drawnMode;
  const faults = SWARM_FAULTS.flatMap((fault) => Array<SwarmFault>(pick(prng, [0, 0, 0, 0, 1, 1, 2, 4])).fill(fault));
  const drawn: SwarmSettings = {
    mode,
    isSurvivable: seed % 2 === 0,
    // A run with Kafka's timing costs about ten times as much.
    timing: oneIn(prng, 16) ? 'kafka' : 'classroom',
    brokerCount: pick(prng, [1, 2, 3, 3, 3, 3, 3, 3, 4, 5]),
    quorumSize: pick(prng, [1, 3, 3, 3, 3, 5]),
    isCombined: oneIn(prng, 4),
    hasDynamicQuorum: oneIn(prng, 3),
    hasElr: !oneIn(prng, 5),
    snapshotsOften: oneIn(prng, 3),
    hasTwoDisks: oneIn(prng, 4),
    partitionCount: pick(prng, [1, 1, 2, 3]),
    replicationFactor: pick(prng, [1, 2, 2, 3, 3, 3, 3, 3, 3, 4]),
    minIsr: pick(prng, [1, 2, 2]),
    allowsUnclean: oneIn(prng, 6),
    isCompacted: oneIn(prng, 8),
    hasChurnedTopic: oneIn(prng, 3),
    readsChurnedTopic: oneIn(clients, 3),
    autoCreatesTopics: oneIn(clients, 9),
    isTransactional: oneIn(prng, 3),
    copiesOffsets: oneIn(prng, 2),
    groupProtocol: (mode === 'kraft' ? oneIn(prng, 2) : oneIn(clients, 8)) ? 'consumer' : 'classic',
    faults: faults.length > 0 ? faults : ['kill'],
    faultCount: pick(prng, [4, 8, 8, 12, 20]),
    moments: [...(oneIn(prng, 3) ? [] : REPLICATION_MOMENTS), ...pick(prng, OTHER_MOMENTS)],
  };
  if (oneIn(prng, 2)) return { ...drawn, ...pick(prng, rarePathsOf(mode)).favouredBy };
  if (!oneIn(prng, 3))
    return mode === 'zookeeper' || oneIn(prng, 3)
      ? drawn
      : {
          ...drawn,
          hasShareGroup: true,
          faults: [...drawn.faults, 'member', 'member'],
          moments: [...drawn.moments, 'ShareRecordsChanged', 'SharePartitionLoaded'],
        };
  return {
    ...drawn,
    processors: oneIn(prng, 4) ? 'plain' : 'transactional',
    faults: [...drawn.faults, 'member', 'member', 'member'],
    moments: [...drawn.moments, 'ProcessorStepChanged'],
  };
}

/** Returns a seed's cluster. Its topics and clients have the names that the healing and the liveness check expect. */
export function swarmScenario(seed: number, settings: SwarmSettings): Scenario {
  const prng = createPrng(seed, 'swarm-clients');
  const { brokerCount, partitionCount, hasChurnedTopic, isTransactional } = settings;
  const replicationFactor = Math.min(brokerCount, settings.replicationFactor);
  const configs = {
    'min.insync.replicas': String(Math.min(replicationFactor, settings.minIsr)),
    'unclean.leader.election.enable': String(settings.allowsUnclean && !settings.isSurvivable),
    ...(settings.isCompacted ? COMPACTED : {}),
  };
  const churned = { topic: CHURNED_TOPIC, partitionCount: 2, replicationFactor: Math.min(brokerCount, 2) };
  const isolation = { 'isolation.level': isTransactional ? 'read_committed' : 'read_uncommitted' };
  const readerConfigs = { 'auto.offset.reset': 'earliest', ...isolation, ...FAST_METADATA_REFRESH };
  const scenario: Scenario = {
    format: 1,
    name: `swarm-${seed}`,
    title: { en: `Swarm seed ${seed}`, ko: `스웜 시드 ${seed}` },
    seed,
    cluster: {
      ...controlPlaneOf(settings),
      brokers: Array.from({ length: brokerCount }, (_, i) => ({ brokerId: i + 1 })),
      brokerConfigs: brokerConfigsOf(settings),
      timing: settings.timing,
      epochMs: 1_700_000_000_000,
      topics: [
        { topic: STABLE_TOPIC, partitionCount, replicationFactor, configs },
        ...(hasChurnedTopic ? [churned] : []),
        ...(settings.processors === undefined ? [] : [{ topic: OUTPUT_TOPIC, partitionCount: 2, replicationFactor }]),
      ],
      producers: producersOf(prng, settings),
      ...swarmProcessors(settings),
      consumers: [
        { name: 'reader', config: { topic: STABLE_TOPIC, configs: readerConfigs } },
        ...(hasChurnedTopic && settings.readsChurnedTopic
          ? [{ name: 'other-reader', config: { topic: CHURNED_TOPIC, configs: readerConfigs } }]
          : []),
        ...groupOf(prng.below(48), FAST_METADATA_REFRESH, settings.groupProtocol),
      ],
    },
    commands: [],
    claims: [],
    untilMs: 0,
  };
  return settings.hasShareGroup === true ? withShareGroup(scenario) : scenario;
}

function controlPlaneOf(
  settings: SwarmSettings,
): Pick<ClusterSpec, 'mode' | 'zookeeperServers' | 'controllers' | 'dynamicQuorum' | 'features'> {
  const { mode, quorumSize, brokerCount } = settings;
  if (mode === 'zookeeper')
    return {
      mode,
      zookeeperServers: quorumSize,
      ...(settings.groupProtocol === 'consumer' ? { features: { consumerGroupProtocol: true } } : {}),
    };
  const firstId = settings.isCombined && quorumSize <= brokerCount ? 1 : 101;
  return {
    mode,
    controllers: Array.from({ length: quorumSize }, (_, i) => ({ nodeId: firstId + i })),
    dynamicQuorum: settings.hasDynamicQuorum,
    ...(settings.hasElr ? {} : { features: { eligibleLeaderReplicas: false } }),
  };
}

function brokerConfigsOf(settings: SwarmSettings): Record<string, string> {
  const { mode, brokerCount, snapshotsOften, hasTwoDisks } = settings;
  // A client may also create the stable topic, so the defaults must suit it.
  const autoCreation = {
    'auto.create.topics.enable': 'true',
    'num.partitions': String(settings.partitionCount),
    'default.replication.factor': String(Math.min(brokerCount, settings.replicationFactor)),
  };
  const internalReplicas = String(Math.min(3, brokerCount));
  return {
    ...SMALL_REPLICA_FETCH,
    'offsets.topic.num.partitions': '2',
    'offsets.topic.replication.factor': internalReplicas,
    'transaction.state.log.num.partitions': '2',
    'transaction.state.log.replication.factor': internalReplicas,
    'transaction.state.log.min.isr': String(Math.min(2, brokerCount)),
    ...(mode === 'kraft' && snapshotsOften ? FREQUENT_SNAPSHOTS : {}),
    ...(hasTwoDisks ? { 'log.dirs': '/data-1,/data-2' } : {}),
    ...(settings.autoCreatesTopics ? autoCreation : {}),
  };
}

/** One producer always uses acks=all, so that progress can be checked. Another one may have any settings. */
function producersOf(prng: Prng, { hasChurnedTopic, isTransactional }: SwarmSettings): ClusterSpec['producers'] {
  const producer = (topic: string, configs: Readonly<Record<string, string>>): ProducerSpec => ({
    topic,
    recordsPerSecond: pick(prng, [2, 3, 5]),
    keyCount: 6,
    valueBytes: 20,
    configs: {
      'compression.type': pick(prng, ['none', 'none', 'none', 'gzip', 'snappy', 'lz4', 'zstd']),
      'max.in.flight.requests.per.connection': pick(prng, ['1', '5', '5']),
      // A batch must fit in the smallest segment that the operator configures.
      'batch.size': '800',
      ...FAST_METADATA_REFRESH,
      ...configs,
    },
  });
  const otherConfigs = pick<Record<string, string>>(prng, [
    { acks: '0' },
    { acks: '1' },
    { acks: '1' },
    { acks: 'all', 'enable.idempotence': 'false' },
    { acks: 'all', 'delivery.timeout.ms': '12000', 'request.timeout.ms': '4000' },
  ]);
  const transactionConfigs = { 'transactional.id': TRANSACTIONAL_PRODUCER, 'transaction.timeout.ms': '20000' };
  const transactional = {
    ...producer(STABLE_TOPIC, transactionConfigs),
    transaction: { recordCount: pick(prng, [2, 5]), abortEvery: pick(prng, [2, 3]) },
  };
  return [
    { name: 'all', config: producer(STABLE_TOPIC, { acks: 'all' }) },
    { name: 'other', config: producer(hasChurnedTopic ? CHURNED_TOPIC : STABLE_TOPIC, otherConfigs) },
    ...(isTransactional ? [{ name: TRANSACTIONAL_PRODUCER, config: transactional }] : []),
  ];
}
