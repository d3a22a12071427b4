import { assignFields } from '../kernel/mutable.ts';
import { copyBroker, type BrokerState } from './state/broker-state.ts';
import { unreachable } from '../kernel/assert.ts';
import { emptyMap } from '../kernel/persistent-map.ts';
import type { SystemInput } from '../kernel/system.ts';
import type { Features } from '../protocol/features.ts';
import type { WireMessage } from '../protocol/wire.ts';
import { NO_TOPIC_CREATION } from './requests/auto-topic-creation.ts';
import type { BrokerConfig } from './contract/broker-config.ts';
import type { BrokerIdentity, BrokerInput, BrokerRequest, BrokerScope } from './contract/contract.ts';
import { onLoadingTimer, dispatchCoordinatorEvents } from './coordinators.ts';
import { onFindCoordinator } from './coordinators/find-coordinator.ts';
import { NO_FETCH_SESSIONS } from './fetch-sessions/session-cache.ts';
import { onFetcherInput } from './fetcher/replica-fetcher.ts';
import { onGroupRequest, onGroupTimer } from './group-coordinator/group-coordinator.ts';
import { NEW_GROUP_COORDINATOR } from './groups/group-state.ts';
import { allLogs } from './logs/checkpoints.ts';
import { newLogCleaner } from './state/cleaner-state.ts';
import { scheduleFileDeletion } from './logs/file-deletion.ts';
import { onCleanerFlushed, onCleanerTimer } from './logs/log-cleaner.ts';
import { addLogsToDelete } from './logs/log-deletion.ts';
import { onLogFlushed, type LoadedLogs } from './logs/log-manager.ts';
import { emptyMetadataCache } from './metadata/metadata-cache.ts';
import type { TopicConfigs } from './metadata/topic-configs.ts';
import {
  ALTER_PARTITION,
  COORDINATOR_LOADING,
  GROUP_COORDINATOR,
  isFetcherOwner,
  LOG_CLEANER,
  LOG_MANAGER,
  PRODUCER_IDS,
  TRANSACTION_COORDINATOR,
  TRANSACTION_MARKERS,
  TRANSACTION_VERIFICATION,
  PURGATORY_DELETE,
  PURGATORY_FETCH,
  PURGATORY_PRODUCE,
  REPLICA_MANAGER,
  SHARE_GROUPS,
  SHARE_PERSISTER,
} from './contract/owners.ts';
import { completeFetch, completeProduce } from './purgatory/completion.ts';
import { completeDeletion } from './purgatory/delayed-deletion.ts';
import { findOperation, newPurgatory } from './state/purgatory.ts';
import { NO_REPLICATION_RATES } from './quotas/throttling.ts';
import { newAlterPartitionManager } from './controller-client/alter-partition-manager.ts';
import { onAlterPartition, onIsrWritten } from './replication/isr.ts';
import { adminResponse } from './requests/admin-requests.ts';
import { onDeleteRecords } from './requests/delete-records.ts';
import { onFetch } from './requests/fetch.ts';
import { onListOffsets } from './requests/list-offsets.ts';
import { onMetadata, onTopicsCreated } from './requests/metadata.ts';
import { onOffsetForLeaderEpoch } from './requests/offset-for-leader-epoch.ts';
import { newProducerIdManager, onProducerIdInput } from './requests/producer-id-manager.ts';
import { onProduce } from './requests/produce.ts';
import { onApiVersions, onDescribeCluster } from './requests/simple-requests.ts';
import { onShutdownFlushed, shutDown } from './shutdown.ts';
import { onLogManagerTimer, onReplicaManagerTimer, startTasks } from './tasks.ts';
import { onAddOffsetsToTxn, onAddPartitionsToTxn } from './transaction-coordinator/add-partitions.ts';
import { NEW_TRANSACTION_COORDINATOR } from './transaction-coordinator/coordinator-state.ts';
import { onEndTxn } from './transaction-coordinator/end-txn.ts';
import { onTransactionTimer } from './transaction-coordinator/expiry.ts';
import { onInitProducerId } from './transaction-coordinator/init-producer-id.ts';
import { onMarkerInput } from './transaction-coordinator/markers.ts';
import {
  onTransactionalProduce,
  onVerificationInput,
  onTransactionalOffsets,
} from './transaction-coordinator/verification.ts';
import { onWriteTxnMarkers } from './transaction-coordinator/write-markers.ts';
import { usesTopicIds } from '../protocol/api-versions.ts';
import { withTopicNames } from './metadata/topic-ids.ts';
import { onDescribeTopicPartitions } from './requests/describe-topic-partitions.ts';
import { NO_EPOCH } from '../kernel/units.ts';
import { isHandledBy } from '../protocol/api-handlers.ts';
import { onDescribeTransactions, onListTransactions } from './transaction-coordinator/transaction-admin.ts';
import { onAlterReplicaLogDirs } from './requests/log-dir-requests.ts';
import { onShareInput } from './share-groups.ts';
import { NO_SHARE_STATE } from './shares/share-state.ts';
import { NO_CLIENT_QUOTAS } from './state/client-quota-state.ts';
import { withRealClient } from './state/member-names.ts';

/** The inputs that the process prepares before it starts the broker component. */
export interface BrokerStart {
  readonly identity: BrokerIdentity;
  readonly config: BrokerConfig;
  readonly features: Features;
  readonly loaded: LoadedLogs;
  readonly topicConfigs: TopicConfigs;
}

/** Creates the broker state from the loaded logs and schedules its periodic tasks. */
export function startBroker(start: BrokerStart, scope: BrokerScope): BrokerState {
  const { identity, config, features, loaded, topicConfigs } = start;
  const state: BrokerState = {
    identity,
    config,
    features,
    brokerEpoch: -1,
    controllerEpoch: 0,
    shuttingDown: false,
    stopped: false,
    metadata: emptyMetadataCache(identity.interBrokerListener),
    partitions: emptyMap(),
    offlinePartitions: [],
    logDirs: loaded.logDirs,
    idleLogs: loaded.logs,
    logsToDelete: [],
    nextLogId: loaded.nextLogId,
    logsById: loaded.logsById,
    checkpointedHighWatermarks: loaded.checkpointedHighWatermarks,
    highWatermarkCheckpointStarted: false,
    topicConfigs,
    delayedProduce: newPurgatory(PURGATORY_PRODUCE),
    delayedFetch: newPurgatory(PURGATORY_FETCH),
    delayedDelete: newPurgatory(PURGATORY_DELETE),
    fetchSessions: NO_FETCH_SESSIONS,
    fetchers: emptyMap(),
    failedPartitions: [],
    replicationRates: NO_REPLICATION_RATES,
    clientQuotas: NO_CLIENT_QUOTAS,
    alterPartition: newAlterPartitionManager(config, identity.brokerId),
    isrWritesInFlight: [],
    producerIds: newProducerIdManager(config, identity.brokerId),
    autoTopicCreation: NO_TOPIC_CREATION,
    cleaner: newLogCleaner(loaded.cleanerCheckpoints),
    coordinatorInbox: [],
    coordinatorPartitions: emptyMap(),
    groupCoordinator: NEW_GROUP_COORDINATOR,
    transactionCoordinator: NEW_TRANSACTION_COORDINATOR,
    share: NO_SHARE_STATE,
  };
  startTasks(state, scope);
  for (const log of allLogs(state)) scheduleFileDeletion(log, scope);
  return addLogsToDelete(state, loaded.deletedDirs, scope);
}

/**
 * Handles one input and returns the next state. Effects are added to the scope in the order in which they must happen.
 */
export function stepBroker(state: BrokerState, input: BrokerInput, scope: BrokerScope): BrokerState {
  return finishStep(onInput(state, input, scope), scope);
}

/** Delivers the events that the step has queued for the group and transaction coordinators. */
export function finishStep(state: BrokerState, scope: BrokerScope): BrokerState {
  return state.coordinatorInbox.length === 0 ? state : dispatchCoordinatorEvents(state, scope);
}

function onInput(state: BrokerState, input: BrokerInput, scope: BrokerScope): BrokerState {
  if (state.stopped && input.type !== 'diskDone') return state;
  switch (input.type) {
    case 'request':
      return onRequest(state, input, scope);
    case 'registered':
      return assignFields(copyBroker(state), { brokerEpoch: input.brokerEpoch });
    case 'shutdownStarted':
      return assignFields(copyBroker(state), { shuttingDown: true });
    case 'shutdown':
      return shutDown(state, input.brokerEpoch ?? NO_EPOCH, scope);
    case 'topicsCreated':
      return onTopicsCreated(state, input, scope);
    case 'isrWritten':
      return onIsrWritten(state, input.result, scope);
    case 'clientDisconnected':
      return state.share.connections.size === 0 ? state : onShareInput(state, input, scope);
    case 'signal':
    case 'accepted':
    case 'written':
      return state;
    case 'timer':
    case 'connected':
    case 'received':
    case 'closed':
      return onOwnedInput(state, input, scope);
    case 'diskDone':
      onShutdownFlushed(state, input, scope);
      return input.owner === LOG_CLEANER ? onCleanerFlushed(state, input, scope) : onLogFlushed(state, input, scope);
    case 'command':
      return state;
    default:
      return unreachable(input);
  }
}

type OwnedInput = Extract<SystemInput<WireMessage, never>, { type: 'timer' | 'connected' | 'received' | 'closed' }>;

function onOwnedInput(state: BrokerState, input: OwnedInput, scope: BrokerScope): BrokerState {
  if (isFetcherOwner(input.owner)) return onFetcherInput(state, input, scope);
  if (input.owner === ALTER_PARTITION) return onAlterPartition(state, input, scope);
  if (input.owner === PRODUCER_IDS) return onProducerIdInput(state, input, scope);
  if (input.owner === TRANSACTION_MARKERS) return onMarkerInput(state, input, scope);
  if (input.owner === TRANSACTION_VERIFICATION) return onVerificationInput(state, input, scope);
  if (input.owner === SHARE_GROUPS || input.owner === SHARE_PERSISTER) return onShareInput(state, input, scope);
  return input.type === 'timer' ? onTimer(state, input, scope) : state;
}

function onTimer(
  state: BrokerState,
  timer: { readonly owner: string; readonly name: string },
  scope: BrokerScope,
): BrokerState {
  switch (timer.owner) {
    case PURGATORY_FETCH: {
      const fetch = findOperation(state.delayedFetch, Number(timer.name));
      return fetch === null ? state : completeFetch(state, fetch, scope);
    }
    case PURGATORY_PRODUCE: {
      const produce = findOperation(state.delayedProduce, Number(timer.name));
      return produce === null ? state : completeProduce(state, produce, scope);
    }
    case PURGATORY_DELETE: {
      const deletion = findOperation(state.delayedDelete, Number(timer.name));
      return deletion === null ? state : completeDeletion(state, deletion, scope);
    }
    case REPLICA_MANAGER:
      return onReplicaManagerTimer(state, timer.name, scope);
    case LOG_MANAGER:
      return onLogManagerTimer(state, timer.name, scope);
    case LOG_CLEANER:
      return onCleanerTimer(state, scope);
    case COORDINATOR_LOADING:
      return onLoadingTimer(state, timer.name, scope);
    case GROUP_COORDINATOR:
      return onGroupTimer(state, timer.name, scope);
    case TRANSACTION_COORDINATOR:
      return onTransactionTimer(state, timer.name, scope);
    default:
      return state;
  }
}

function onRequest(state: BrokerState, request: BrokerRequest, scope: BrokerScope): BrokerState {
  const { requestId, frame } = request;
  if (isHandledBy(frame, 'groupCoordinator'))
    return onGroupRequest(withRealClient(state, request), { requestId, frame, clientHost: request.clientHost }, scope);
  if (!isHandledBy(frame, 'broker') || frame.api === 'DeleteGroups')
    return onShareInput(withRealClient(state, request), request, scope);
  switch (frame.api) {
    case 'Produce': {
      const named = usesTopicIds(frame)
        ? { ...frame, body: { ...frame.body, topicData: withTopicNames(state.metadata, frame.body.topicData) } }
        : frame;
      return frame.body.transactionalId === null
        ? onProduce(state, requestId, named, scope)
        : onTransactionalProduce(state, requestId, named, scope);
    }
    case 'TxnOffsetCommit':
      return onTransactionalOffsets(state, requestId, frame, scope);
    case 'DescribeTopicPartitions':
      return onDescribeTopicPartitions(state, requestId, frame, scope);
    case 'Fetch':
      return onFetch(state, requestId, frame, scope);
    case 'ListOffsets':
      return onListOffsets(state, requestId, frame, scope);
    case 'Metadata':
      return onMetadata(state, requestId, frame, scope);
    case 'OffsetForLeaderEpoch':
      return onOffsetForLeaderEpoch(state, requestId, frame, scope);
    case 'ApiVersions':
      return onApiVersions(state, requestId, frame, scope);
    case 'FindCoordinator':
      return onFindCoordinator(state, requestId, frame, scope);
    case 'InitProducerId':
      return onInitProducerId(state, requestId, frame, scope);
    case 'AddPartitionsToTxn':
      return onAddPartitionsToTxn(state, requestId, frame, scope);
    case 'AddOffsetsToTxn':
      return onAddOffsetsToTxn(state, requestId, frame, scope);
    case 'EndTxn':
      return onEndTxn(state, requestId, frame, scope);
    case 'DescribeTransactions':
      return onDescribeTransactions(state, requestId, frame, scope);
    case 'ListTransactions':
      return onListTransactions(state, requestId, frame, scope);
    case 'WriteTxnMarkers':
      return onWriteTxnMarkers(state, requestId, frame, scope);
    case 'AlterReplicaLogDirs':
      return onAlterReplicaLogDirs(state, requestId, frame.body, scope);
    case 'DeleteRecords':
      return onDeleteRecords(state, requestId, frame, scope);
    case 'DescribeCluster':
      return onDescribeCluster(state, requestId, frame, scope);
    default:
      scope.effects.push(adminResponse(state, requestId, frame));
      return state;
  }
}
