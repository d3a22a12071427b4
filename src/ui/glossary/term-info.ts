import type { ClusterMode } from '../../engine/world/scenario.ts';
import type { PanelTab } from '../../scenario/links/view-state.ts';
import type { TermId } from '../i18n/terms.ts';

interface TermInfo {
  /** The name used in Kafka's documentation, configs or classes. */
  readonly kafka: string;
  /** Replaces `kafka` in ZooKeeper mode. */
  readonly withZooKeeper?: string;
  /** The panel that shows the concept. */
  readonly tab: PanelTab | null;
}

export const TERM_INFO: Readonly<Record<TermId, TermInfo>> = {
  broker: { kafka: 'node.id', withZooKeeper: 'broker.id', tab: null },
  controller: {
    kafka: 'QuorumController, process.roles=controller',
    withZooKeeper: 'KafkaController, /controller',
    tab: 'controller',
  },
  controllerEpoch: { kafka: 'LeaderEpoch, quorum-state', withZooKeeper: '/controller_epoch', tab: 'controller' },
  topic: { kafka: 'topic', tab: null },
  partition: { kafka: 'TopicPartition', tab: null },
  replica: { kafka: 'Replicas', tab: 'lens' },
  leader: { kafka: 'Leader', tab: 'lens' },
  follower: { kafka: 'follower, ReplicaFetcherThread', tab: 'lens' },
  preferredLeader: { kafka: 'PREFERRED', tab: 'lens' },
  uncleanElection: { kafka: 'unclean.leader.election.enable', tab: 'configs' },
  isr: { kafka: 'Isr, in-sync replicas', tab: 'lens' },
  highWatermark: { kafka: 'high watermark, HW', tab: 'lens' },
  logEndOffset: { kafka: 'log end offset, LEO', tab: 'lens' },
  leaderEpoch: { kafka: 'LeaderEpoch, leader-epoch-checkpoint', tab: 'lens' },
  truncation: { kafka: 'truncateTo', tab: 'events' },
  log: { kafka: 'UnifiedLog', tab: null },
  segment: { kafka: 'LogSegment, segment.bytes', tab: null },
  offset: { kafka: 'offset', tab: null },
  batch: { kafka: 'RecordBatch, batch.size', tab: 'clients' },
  acks: { kafka: 'acks', tab: 'clients' },
  minIsr: { kafka: 'min.insync.replicas', tab: 'configs' },
  pageCache: { kafka: 'page cache', tab: null },
  flush: { kafka: 'log.flush.interval.messages, fsync', tab: null },
  checkpoint: { kafka: 'recovery-point-offset-checkpoint', tab: null },
  retention: { kafka: 'retention.ms, retention.bytes', tab: 'configs' },
  compaction: { kafka: 'cleanup.policy=compact, LogCleaner', tab: 'configs' },
  tombstone: { kafka: 'null value, delete.retention.ms', tab: null },
  zooKeeper: { kafka: 'zookeeper.connect', tab: 'znodes' },
  znode: { kafka: 'znode, KafkaZkClient', tab: 'znodes' },
  ephemeral: { kafka: 'EPHEMERAL', tab: 'znodes' },
  watch: { kafka: 'Watcher', tab: 'znodes' },
  session: {
    kafka: 'session.timeout.ms, broker.session.timeout.ms',
    withZooKeeper: 'session.timeout.ms, zookeeper.session.timeout.ms',
    tab: null,
  },
  kraft: { kafka: '__cluster_metadata, process.roles', tab: null },
  elr: { kafka: 'KIP-966', tab: 'lens' },
  quorum: { kafka: 'controller.quorum.bootstrap.servers', withZooKeeper: 'QuorumPeer', tab: null },
  zombie: { kafka: 'zombie', withZooKeeper: 'zombie, StaleControllerEpochException', tab: null },
  fencing: { kafka: 'FencedLeaderEpochException, ProducerFencedException', tab: null },
  producer: { kafka: 'KafkaProducer', tab: 'clients' },
  consumer: { kafka: 'KafkaConsumer', tab: 'clients' },
  consumerGroup: { kafka: 'group.id', tab: 'clients' },
  coordinator: { kafka: 'GroupCoordinator, __consumer_offsets', tab: 'clients' },
  rebalance: { kafka: 'JoinGroup, SyncGroup', tab: 'clients' },
  generation: { kafka: 'generationId', tab: 'clients' },
  assignor: { kafka: 'partition.assignment.strategy', tab: 'clients' },
  lag: { kafka: 'LAG, records-lag', tab: 'clients' },
  heartbeat: { kafka: 'heartbeat.interval.ms', tab: null },
  idempotence: { kafka: 'enable.idempotence', tab: 'clients' },
  producerId: { kafka: 'producerId, InitProducerId', tab: 'clients' },
  sequence: { kafka: 'baseSequence', tab: 'clients' },
  transaction: { kafka: 'transactional.id, __transaction_state', tab: 'clients' },
  lastStableOffset: { kafka: 'last stable offset, LSO', tab: 'clients' },
  committedOffset: { kafka: 'CURRENT-OFFSET, __consumer_offsets', tab: null },
  position: { kafka: 'KafkaConsumer.position', tab: null },
  atLeastOnce: { kafka: 'Message Delivery Semantics', tab: null },
  atMostOnce: { kafka: 'Message Delivery Semantics', tab: null },
  exactlyOnce: { kafka: 'sendOffsetsToTransaction', tab: null },
  staticMember: { kafka: 'group.instance.id', tab: null },
  hotKey: { kafka: 'partitioner.class', tab: null },
  poisonRecord: { kafka: 'RecordDeserializationException', tab: null },
  shareGroup: { kafka: 'KafkaShareConsumer, KIP-932', tab: null },
  acquisitionLock: { kafka: 'share.record.lock.duration.ms', tab: null },
  deadLetterTopic: { kafka: 'dead letter queue, DLQ', tab: null },
  purgatory: { kafka: 'DelayedOperationPurgatory', tab: null },
  reassignment: { kafka: 'AlterPartitionReassignments', tab: 'lens' },
  rack: { kafka: 'broker.rack', tab: null },
  metadata: { kafka: '__cluster_metadata, MetadataCache', withZooKeeper: 'UpdateMetadata, MetadataCache', tab: null },
  linger: { kafka: 'linger.ms', tab: 'clients' },
  record: { kafka: 'ProducerRecord, ConsumerRecord, message', tab: null },
  key: { kafka: 'ProducerRecord.key', tab: null },
  cluster: { kafka: 'cluster.id', tab: null },
  replicationFactor: { kafka: '--replication-factor, default.replication.factor', tab: null },
  committedRecord: { kafka: 'committed message', tab: null },
  commit: { kafka: 'commitSync, committed message, commitTransaction', tab: null },
  bootstrapServer: { kafka: 'bootstrap.servers', tab: null },
  listener: { kafka: 'listeners, advertised.listeners', tab: null },
  poll: { kafka: 'KafkaConsumer.poll', tab: null },
  controlPlane: { kafka: 'process.roles=controller', withZooKeeper: 'zookeeper.connect', tab: null },
  brokerHeartbeat: { kafka: 'BrokerHeartbeat, broker.heartbeat.interval.ms', tab: null },
  brokerFencing: { kafka: 'FencedBrokerCount', tab: null },
  idempotentProcessing: { kafka: 'Message Delivery Semantics', tab: null },
  transactionCoordinator: { kafka: 'TransactionCoordinator, __transaction_state', tab: null },
  throughput: { kafka: 'MessagesInPerSec, BytesInPerSec', tab: null },
  bottleneck: { kafka: 'TotalTimeMs, bufferpool-wait-ratio', tab: null },
  requestThread: { kafka: 'num.io.threads, KafkaRequestHandler', tab: null },
  zeroCopy: { kafka: 'sendfile, FileChannel.transferTo', tab: null },
  quota: { kafka: 'producer_byte_rate, consumer_byte_rate', tab: null },
};

/** Returns the names that a term has in the Kafka version that a mode models. */
export function kafkaNames(term: TermId, mode: ClusterMode): string {
  const { kafka, withZooKeeper = kafka } = TERM_INFO[term];
  return mode === 'kraft' ? kafka : withZooKeeper;
}
