import { required } from '../../kernel/assert.ts';
import type { Mutable } from '../../kernel/mutable.ts';
import { mapGet, mapSet, type PersistentMap } from '../../kernel/persistent-map.ts';
import type { BrokerEpoch, ControllerEpoch, Offset, PartitionId, EpochMs } from '../../kernel/units.ts';
import { logDirName } from '../../log/file-names.ts';
import type { LogState } from '../../log/log-state.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import type { Features } from '../../protocol/features.ts';
import type { BrokerConfig } from '../contract/broker-config.ts';
import type { BrokerIdentity } from '../contract/contract.ts';
import type { CoordinatorEvent, CoordinatorPartition } from './inbox.ts';
import type { FetchSessionCache } from '../fetch-sessions/session-cache.ts';
import type { GroupCoordinatorState } from '../groups/group-state.ts';
import type { LogCleanerState } from './cleaner-state.ts';
import type { LogDirs } from '../contract/log-dirs.ts';
import { findPartition, type MetadataCache } from '../metadata/metadata-cache.ts';
import type { TopicConfigs } from '../metadata/topic-configs.ts';
import type { DelayedDeleteRecords, DelayedFetch, DelayedProduce } from './delayed-operations.ts';
import type { Purgatory } from './purgatory.ts';
import type { AlterPartitionManager } from '../controller-client/alter-partition-manager.ts';
import type { ReplicationContext } from '../partition/high-watermark.ts';
import type { Partition } from '../partition/partition.ts';
import type { AutoTopicCreation } from './topic-creation-state.ts';
import type { ReplicaFetcher } from './replica-fetcher-state.ts';
import type { TransactionCoordinator } from './transaction-coordinator-state.ts';
import type { ReplicationRates } from './replication-quota.ts';
import type { ProducerIdManager } from './producer-id-state.ts';
import type { ShareState } from '../shares/share-state.ts';
import type { ClientQuotaManagers } from './client-quota-state.ts';

/**
 * The ReplicaManager, LogManager, metadata cache and purgatories of one broker, as plain data that projections read
 * directly.
 */
export interface BrokerState {
  readonly identity: BrokerIdentity;
  readonly config: BrokerConfig;
  readonly features: Features;
  /** The czxid of the broker's registration, or -1 before it first registers. */
  readonly brokerEpoch: BrokerEpoch;
  /** The controller epoch of the last accepted control request. Requests with an older epoch are rejected. */
  readonly controllerEpoch: ControllerEpoch;
  /** Whether controlled shutdown has begun, after which no fetchers are started. */
  readonly shuttingDown: boolean;
  /** Whether the logs are closed, after which nothing is served or written. */
  readonly stopped: boolean;
  readonly metadata: MetadataCache;
  /** The hosted replicas, keyed by `topic-partition`. */
  readonly partitions: PersistentMap<Partition>;
  /** The sorted `topic-partition` keys of replicas in a failed log dir (HostedPartition.Offline). */
  readonly offlinePartitions: readonly string[];
  readonly logDirs: LogDirs;
  /** The logs found on disk that no LeaderAndIsr request has named yet, keyed by `topic-partition`. */
  readonly idleLogs: PersistentMap<LogState>;
  /** The directories of deleted logs whose files have not been removed yet, oldest first. */
  readonly logsToDelete: readonly LogToDelete[];
  readonly nextLogId: number;
  /** Maps a log id, which flush operations carry, to its `topic-partition`. */
  readonly logsById: PersistentMap<string>;
  /** The contents of `replication-offset-checkpoint`, which provide each replica's initial high watermark. */
  readonly checkpointedHighWatermarks: PersistentMap<Offset>;
  readonly highWatermarkCheckpointStarted: boolean;
  readonly topicConfigs: TopicConfigs;
  readonly delayedProduce: Purgatory<DelayedProduce>;
  readonly delayedFetch: Purgatory<DelayedFetch>;
  readonly delayedDelete: Purgatory<DelayedDeleteRecords>;
  /** The incremental fetch sessions of followers and consumers (KIP-227). */
  readonly fetchSessions: FetchSessionCache;
  /** The replica fetchers, keyed by source broker. */
  readonly fetchers: PersistentMap<ReplicaFetcher>;
  /** The sorted partitions that are not fetched until the next LeaderAndIsr request (FailedPartitions). */
  readonly failedPartitions: readonly string[];
  /** The measured byte rates of throttled replicas, as leader and as follower. */
  readonly replicationRates: ReplicationRates;
  /** The quotas and the measured traffic of clients. Observers read them with `quotaUsages`. */
  readonly clientQuotas: ClientQuotaManagers;
  readonly alterPartition: AlterPartitionManager;
  /** The partitions whose ISR the leader is writing directly. This replaces AlterPartition before KIP-497. */
  readonly isrWritesInFlight: readonly string[];
  readonly producerIds: ProducerIdManager;
  readonly autoTopicCreation: AutoTopicCreation;
  readonly cleaner: LogCleanerState;
  /** The events queued for the coordinators. The queue is empty between steps. */
  readonly coordinatorInbox: readonly CoordinatorEvent[];
  /** The coordinator topic partitions that this broker leads or has led, keyed by `topic-partition`. */
  readonly coordinatorPartitions: PersistentMap<CoordinatorPartition>;
  readonly groupCoordinator: GroupCoordinatorState;
  readonly transactionCoordinator: TransactionCoordinator;
  readonly share: ShareState;
}

export function partitionKey(topic: string, partition: PartitionId): string {
  return logDirName(topic, partition);
}

export function getPartition(state: BrokerState, key: string): Partition | null {
  return mapGet(state.partitions, key) ?? null;
}

export function requirePartition(state: BrokerState, key: string): Partition {
  return required(mapGet(state.partitions, key), 'a hosted replica');
}

export function putPartition(state: BrokerState, partition: Partition): BrokerState {
  const next = copyBroker(state);
  next.partitions = mapSet(state.partitions, partition.key, partition);
  return next;
}

/** Returns a shallow mutable copy of the state for hot paths. Modify it only before it is shared. */
export function copyBroker(state: BrokerState): Mutable<BrokerState> {
  return {
    identity: state.identity,
    config: state.config,
    features: state.features,
    brokerEpoch: state.brokerEpoch,
    controllerEpoch: state.controllerEpoch,
    shuttingDown: state.shuttingDown,
    stopped: state.stopped,
    metadata: state.metadata,
    partitions: state.partitions,
    offlinePartitions: state.offlinePartitions,
    logDirs: state.logDirs,
    idleLogs: state.idleLogs,
    logsToDelete: state.logsToDelete,
    nextLogId: state.nextLogId,
    logsById: state.logsById,
    checkpointedHighWatermarks: state.checkpointedHighWatermarks,
    highWatermarkCheckpointStarted: state.highWatermarkCheckpointStarted,
    topicConfigs: state.topicConfigs,
    delayedProduce: state.delayedProduce,
    delayedFetch: state.delayedFetch,
    delayedDelete: state.delayedDelete,
    fetchSessions: state.fetchSessions,
    fetchers: state.fetchers,
    failedPartitions: state.failedPartitions,
    replicationRates: state.replicationRates,
    clientQuotas: state.clientQuotas,
    alterPartition: state.alterPartition,
    isrWritesInFlight: state.isrWritesInFlight,
    producerIds: state.producerIds,
    autoTopicCreation: state.autoTopicCreation,
    cleaner: state.cleaner,
    coordinatorInbox: state.coordinatorInbox,
    coordinatorPartitions: state.coordinatorPartitions,
    groupCoordinator: state.groupCoordinator,
    transactionCoordinator: state.transactionCoordinator,
    share: state.share,
  };
}

export function withDelayedFetch(state: BrokerState, delayedFetch: BrokerState['delayedFetch']): BrokerState {
  const next = copyBroker(state);
  next.delayedFetch = delayedFetch;
  return next;
}

export function withDelayedProduce(state: BrokerState, delayedProduce: BrokerState['delayedProduce']): BrokerState {
  const next = copyBroker(state);
  next.delayedProduce = delayedProduce;
  return next;
}

/** Queues an event for the coordinators, which handle it at the end of this step. */
export function enqueueCoordinatorEvent(state: BrokerState, event: CoordinatorEvent): BrokerState {
  const next = copyBroker(state);
  next.coordinatorInbox = [...state.coordinatorInbox, event];
  return next;
}

/** Returns whether the replica's log is in a failed log dir. */
export function isOffline(state: BrokerState, key: string): boolean {
  return state.offlinePartitions.includes(key);
}

/** Returns the error for a partition that this broker does not host (ReplicaManager.getPartitionOrError). */
export function notHostedError(state: BrokerState, topic: string, partition: PartitionId): ErrorName {
  if (isOffline(state, partitionKey(topic, partition))) return 'KAFKA_STORAGE_ERROR';
  return findPartition(state.metadata, topic, partition) === null
    ? 'UNKNOWN_TOPIC_OR_PARTITION'
    : 'NOT_LEADER_OR_FOLLOWER';
}

export function replicationContext(state: BrokerState): ReplicationContext {
  const { identity, metadata, config, fetchSessions, features } = state;
  return {
    brokerId: identity.brokerId,
    metadata,
    replicaLagTimeMaxMs: config.replicaLagTimeMaxMs,
    sessions: fetchSessions,
    features,
  };
}

/** A directory that was renamed to `…-delete` and is removed after `log.segment.delete.delay.ms`. */
export interface LogToDelete {
  readonly dir: string;
  readonly dueMs: EpochMs;
}
