import {
  type ControllerOperation,
  type BrokerSession,
  traceController,
  nextRecordOffset,
  isElrEnabled,
  writeRecord,
  apiError,
  NO_API_ERROR,
} from './controller-state.ts';
import {
  type BrokerId,
  type BrokerEpoch,
  type InstantUs,
  msToUs,
  type Uuid,
  type PartitionId,
} from '../../../kernel/units.ts';
import {
  registrationOf,
  registeredBrokers,
  type TopicPartitionState,
  partitionsWhere,
  findPartitionState,
} from '../image/metadata-image.ts';
import { errorCode, type ErrorName } from '../../../protocol/errors.ts';
import { mapGet, mapSet, mapDelete, mapValues } from '../../../kernel/persistent-map.ts';
import { removeFromIsrs, changePartition, electionForTopic } from './partition-change.ts';
import type { BrokerRegistrationRequest } from '../../../protocol/generated/broker-registration-request.ts';
import {
  type BrokerRegistrationResponse,
  brokerRegistrationResponse,
} from '../../../protocol/generated/broker-registration-response.ts';
import { newRecord } from '../records/metadata-record.ts';
import type { UnregisterBrokerRequest } from '../../../protocol/generated/unregister-broker-request.ts';
import {
  type UnregisterBrokerResponse,
  unregisterBrokerResponse,
} from '../../../protocol/generated/unregister-broker-response.ts';
import type { ControllerRegistrationRequest } from '../../../protocol/generated/controller-registration-request.ts';
import {
  type ControllerRegistrationResponse,
  controllerRegistrationResponse,
} from '../../../protocol/generated/controller-registration-response.ts';
import type { BrokerHeartbeatRequest } from '../../../protocol/generated/broker-heartbeat-request.ts';
import {
  type BrokerHeartbeatResponse,
  brokerHeartbeatResponse,
} from '../../../protocol/generated/broker-heartbeat-response.ts';
import type { RegisterBrokerRecord } from '../../../protocol/generated/register-broker-record.ts';
import { NO_LEADER } from '../../../broker/partition/partition.ts';
import type { BrokerRegistrationChangeRecord } from '../../../protocol/generated/broker-registration-change-record.ts';
import type { AssignReplicasToDirsRequest } from '../../../protocol/generated/assign-replicas-to-dirs-request.ts';
import {
  type AssignReplicasToDirsResponse,
  assignReplicasToDirsResponse,
} from '../../../protocol/generated/assign-replicas-to-dirs-response.ts';
import type { AllocateProducerIdsRequest } from '../../../protocol/generated/allocate-producer-ids-request.ts';
import {
  type AllocateProducerIdsResponse,
  allocateProducerIdsResponse,
} from '../../../protocol/generated/allocate-producer-ids-response.ts';

/** Returns STALE_BROKER_EPOCH unless a request is from the broker's current registration (ClusterControlManager.checkBrokerEpoch). */
export function brokerEpochError(
  { image }: ControllerOperation,
  { brokerId, brokerEpoch }: { readonly brokerId: BrokerId; readonly brokerEpoch: BrokerEpoch },
): number {
  return registrationOf(image, brokerId)?.brokerEpoch === brokerEpoch ? 0 : errorCode('STALE_BROKER_EPOCH');
}

function sessionOfBroker({ sessions }: ControllerOperation, brokerId: BrokerId): BrokerSession {
  return mapGet(sessions, String(brokerId)) ?? { expiresUs: null, metadataOffset: -1, shutdownOffset: null };
}

function updateSession(operation: ControllerOperation, brokerId: BrokerId, fields: Partial<BrokerSession>): void {
  operation.sessions = mapSet(operation.sessions, String(brokerId), {
    ...sessionOfBroker(operation, brokerId),
    ...fields,
  });
}

function renewedUntilUs({ scope, config }: ControllerOperation): InstantUs {
  return scope.context.nowUs + msToUs(config.sessionTimeoutMs);
}

/** Gives each unfenced broker a full session, because a new controller has seen no heartbeats. */
export function startBrokerSessions(operation: ControllerOperation): void {
  for (const { brokerId, fenced } of registeredBrokers(operation.image))
    if (!fenced) updateSession(operation, brokerId, { expiresUs: renewedUntilUs(operation) });
}

function partitionsInIsr({ image }: ControllerOperation, brokerId: BrokerId): readonly TopicPartitionState[] {
  return partitionsWhere(image, ({ isr }) => isr.includes(brokerId));
}

/** Takes a broker whose records may be gone out of every ISR and ELR. */
function removeFromIsrsAndElrs(operation: ControllerOperation, brokerId: BrokerId): void {
  const partitions = partitionsWhere(
    operation.image,
    ({ isr, elr }) => isr.includes(brokerId) || elr.includes(brokerId),
  );
  removeFromIsrs(operation, partitions, { departing: brokerId, uncleanShutdown: brokerId });
}

/**
 * Registers a broker as fenced. Its epoch is the offset of the first record that this writes. A new process is refused
 * while the session of the previous one lasts (ClusterControlManager.registerBroker).
 */
export function registerBroker(
  operation: ControllerOperation,
  request: BrokerRegistrationRequest,
): BrokerRegistrationResponse {
  const { brokerId, incarnationId, rack, logDirs, features } = request;
  const { nodeId } = operation.config;
  const existing = registrationOf(operation.image, brokerId);
  const isRetry = existing?.incarnationId === incarnationId;
  const hasSession = (sessionOfBroker(operation, brokerId).expiresUs ?? 0) > operation.scope.context.nowUs;
  if (hasSession && !isRetry) {
    traceController(operation, {
      type: 'BrokerRegistrationRefused',
      nodeId,
      brokerId,
      error: 'DUPLICATE_BROKER_REGISTRATION',
    });
    return brokerRegistrationResponse({ errorCode: errorCode('DUPLICATE_BROKER_REGISTRATION') });
  }
  const { brokerEpoch, fenced, inControlledShutdown } = isRetry
    ? existing
    : { brokerEpoch: nextRecordOffset(operation), fenced: true, inControlledShutdown: false };
  if (existing !== undefined && !isRetry) {
    operation.sessions = mapDelete(operation.sessions, String(brokerId));
    if (request.previousBrokerEpoch === existing.brokerEpoch || !isElrEnabled(operation.image))
      removeFromIsrs(operation, partitionsInIsr(operation, brokerId), { departing: brokerId });
    else {
      traceController(operation, { type: 'UncleanShutdownDetected', nodeId, brokerId });
      removeFromIsrsAndElrs(operation, brokerId);
    }
  }
  const fields = {
    brokerId,
    incarnationId,
    brokerEpoch,
    endPoints: request.listeners,
    features,
    rack,
    fenced,
    inControlledShutdown,
    logDirs,
  };
  writeRecord(operation, newRecord('RegisterBrokerRecord', fields));
  return brokerRegistrationResponse({ brokerEpoch });
}

export function unregisterBroker(
  operation: ControllerOperation,
  { brokerId }: UnregisterBrokerRequest,
): UnregisterBrokerResponse {
  const existing = registrationOf(operation.image, brokerId);
  if (existing === undefined)
    return unregisterBrokerResponse(
      apiError('BROKER_ID_NOT_REGISTERED', `Broker ID ${brokerId} is not currently registered`),
    );
  removeFromIsrsAndElrs(operation, brokerId);
  writeRecord(operation, newRecord('UnregisterBrokerRecord', { brokerId, brokerEpoch: existing.brokerEpoch }));
  operation.sessions = mapDelete(operation.sessions, String(brokerId));
  return unregisterBrokerResponse(NO_API_ERROR);
}

export function registerController(
  operation: ControllerOperation,
  { controllerId, incarnationId, listeners, features }: ControllerRegistrationRequest,
): ControllerRegistrationResponse {
  writeRecord(
    operation,
    newRecord('RegisterControllerRecord', { controllerId, incarnationId, endPoints: listeners, features }),
  );
  return controllerRegistrationResponse(NO_API_ERROR);
}

type BrokerControlState = 'FENCED' | 'UNFENCED' | 'CONTROLLED_SHUTDOWN' | 'SHUTDOWN_NOW';

/** Renews a broker's session and moves it to its next state (ReplicationControlManager.processBrokerHeartbeat). */
export function processHeartbeat(
  operation: ControllerOperation,
  request: BrokerHeartbeatRequest,
): BrokerHeartbeatResponse {
  const { brokerId, currentMetadataOffset } = request;
  const broker = registrationOf(operation.image, brokerId);
  if (broker?.brokerEpoch !== request.brokerEpoch)
    return brokerHeartbeatResponse({ errorCode: errorCode('STALE_BROKER_EPOCH') });
  const isShuttingDown = sessionOfBroker(operation, brokerId).shutdownOffset !== null;
  const current = isShuttingDown ? 'CONTROLLED_SHUTDOWN' : broker.fenced ? 'FENCED' : 'UNFENCED';
  const next = nextBrokerState(operation, current, request);
  updateSession(operation, brokerId, { expiresUs: renewedUntilUs(operation), metadataOffset: currentMetadataOffset });
  if (next !== current) enterBrokerState(operation, broker, next);
  takeDirectoriesOffline(operation, broker, request.offlineLogDirs);
  if (request.cordonedLogDirs !== null && broker.cordonedLogDirs === null)
    changeBroker(operation, broker, { cordonedLogDirs: request.cordonedLogDirs }, 3);
  return brokerHeartbeatResponse({
    isCaughtUp: currentMetadataOffset >= broker.brokerEpoch,
    isFenced: next === 'FENCED' || next === 'SHUTDOWN_NOW',
    shouldShutDown: next === 'SHUTDOWN_NOW',
  });
}

/** A broker is unfenced once it has replayed its own registration, and may stop once all others know its successors. */
function nextBrokerState(
  operation: ControllerOperation,
  current: BrokerControlState,
  request: BrokerHeartbeatRequest,
): BrokerControlState {
  const { brokerId, wantFence, wantShutDown } = request;
  if (!wantShutDown && current !== 'CONTROLLED_SHUTDOWN')
    return wantFence || (current === 'FENCED' && request.currentMetadataOffset < request.brokerEpoch)
      ? 'FENCED'
      : 'UNFENCED';
  if (current === 'FENCED' || wantFence) return 'SHUTDOWN_NOW';
  if (partitionsWhere(operation.image, ({ leader }) => leader === brokerId).length > 0) return 'CONTROLLED_SHUTDOWN';
  const { shutdownOffset } = sessionOfBroker(operation, brokerId);
  const isAwaited = (other: RegisterBrokerRecord): boolean => {
    const session = sessionOfBroker(operation, other.brokerId);
    return (
      shutdownOffset !== null &&
      !other.fenced &&
      session.shutdownOffset === null &&
      session.metadataOffset < shutdownOffset
    );
  };
  return mapValues(operation.image.brokers).some(isAwaited) ? 'CONTROLLED_SHUTDOWN' : 'SHUTDOWN_NOW';
}

function enterBrokerState(
  operation: ControllerOperation,
  broker: RegisterBrokerRecord,
  state: BrokerControlState,
): void {
  const { brokerId } = broker;
  if (state === 'UNFENCED') {
    changeBroker(operation, broker, { fenced: -1 }, 0);
    for (const partition of partitionsWhere(operation.image, ({ leader }) => leader === NO_LEADER))
      changePartition(operation, partition, { election: electionForTopic(operation, partition.topic.name) });
  } else if (state === 'CONTROLLED_SHUTDOWN') {
    if (!broker.inControlledShutdown) changeBroker(operation, broker, { inControlledShutdown: 1 }, 1);
    removeFromIsrs(operation, partitionsInIsr(operation, brokerId), { departing: brokerId });
    updateSession(operation, brokerId, { shutdownOffset: nextRecordOffset(operation) - 1 });
  } else fenceBroker(operation, broker);
}

/** Writes a change of a registration in the lowest record version that has the field, as Kafka does. */
function changeBroker(
  operation: ControllerOperation,
  { brokerId, brokerEpoch }: RegisterBrokerRecord,
  fields: Partial<BrokerRegistrationChangeRecord>,
  version: number,
): void {
  writeRecord(operation, newRecord('BrokerRegistrationChangeRecord', { brokerId, brokerEpoch, ...fields }, version));
}

function fenceBroker(operation: ControllerOperation, broker: RegisterBrokerRecord): void {
  removeFromIsrs(operation, partitionsInIsr(operation, broker.brokerId), { departing: broker.brokerId });
  changeBroker(operation, broker, { fenced: 1 }, 0);
  updateSession(operation, broker.brokerId, { shutdownOffset: null });
}

/** Fences the brokers whose sessions have expired, including any that is already fenced after a shutdown (maybeFenceOneStaleBroker). */
export function fenceStaleBrokers(operation: ControllerOperation): void {
  const { nodeId, sessionTimeoutMs } = operation.config;
  for (const broker of registeredBrokers(operation.image)) {
    const { brokerId } = broker;
    if ((sessionOfBroker(operation, brokerId).expiresUs ?? Infinity) > operation.scope.context.nowUs) continue;
    if (!broker.fenced)
      traceController(operation, { type: 'BrokerSessionExpired', nodeId, brokerId, sessionTimeoutMs });
    fenceBroker(operation, broker);
    updateSession(operation, brokerId, { expiresUs: null });
  }
}

/** Moves leadership away from the replicas in failed log dirs (ReplicationControlManager.handleDirectoriesOffline). */
function takeDirectoriesOffline(
  operation: ControllerOperation,
  broker: RegisterBrokerRecord,
  offlineDirs: readonly Uuid[],
): void {
  const { brokerId, logDirs } = broker;
  if (!logDirs.some((directory) => offlineDirs.includes(directory))) return;
  const affected = partitionsWhere(operation.image, ({ replicas, directories }) =>
    offlineDirs.includes(directories[replicas.indexOf(brokerId)] ?? ''),
  );
  removeFromIsrs(operation, affected, { departing: brokerId });
  changeBroker(operation, broker, { logDirs: logDirs.filter((directory) => !offlineDirs.includes(directory)) }, 2);
}

/** Records which log dir a broker has chosen for each replica (ReplicationControlManager.handleAssignReplicasToDirs). */
export function assignReplicasToDirs(
  operation: ControllerOperation,
  request: AssignReplicasToDirsRequest,
): AssignReplicasToDirsResponse {
  const { brokerId } = request;
  const staleError = brokerEpochError(operation, request);
  if (staleError !== 0) return assignReplicasToDirsResponse({ errorCode: staleError });
  const assign = (directoryId: Uuid, topicId: Uuid, partitionIndex: PartitionId): ErrorName => {
    const partition = findPartitionState(mapGet(operation.image.topics, topicId), partitionIndex);
    if (partition === undefined) return 'UNKNOWN_TOPIC_ID';
    if (!partition.state.replicas.includes(brokerId)) return 'NOT_LEADER_OR_FOLLOWER';
    const directory = { brokerId, directoryId };
    if (registrationOf(operation.image, brokerId)?.logDirs.includes(directoryId) === true)
      changePartition(operation, partition, { directory });
    else removeFromIsrs(operation, [partition], { departing: brokerId, directory });
    return 'NONE';
  };
  const directories = request.directories.map(({ id, topics }) => ({
    id,
    topics: topics.map(({ topicId, partitions }) => ({
      topicId,
      partitions: partitions.map(({ partitionIndex }) => ({
        partitionIndex,
        errorCode: errorCode(assign(id, topicId, partitionIndex)),
      })),
    })),
  }));
  return assignReplicasToDirsResponse({ directories });
}

const PRODUCER_ID_BLOCK_SIZE = 1000;

/** Gives a broker the next block of producer ids (ProducerIdControlManager). */
export function allocateProducerIdBlock(
  operation: ControllerOperation,
  request: AllocateProducerIdsRequest,
): AllocateProducerIdsResponse {
  const staleError = brokerEpochError(operation, request);
  if (staleError !== 0) return allocateProducerIdsResponse({ errorCode: staleError });
  const producerIdStart = operation.image.nextProducerId;
  writeRecord(
    operation,
    newRecord('ProducerIdsRecord', { ...request, nextProducerId: producerIdStart + PRODUCER_ID_BLOCK_SIZE }),
  );
  return allocateProducerIdsResponse({ producerIdStart, producerIdLen: PRODUCER_ID_BLOCK_SIZE });
}
