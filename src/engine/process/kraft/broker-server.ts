import {
  type KRaftWork,
  lifecycleContextOf,
  setServerTimer,
  type BrokerServer,
  updateBrokerServer,
  type BrokerServerPhase,
  type KRaftServerState,
  kraftSockets,
} from './kraft-state.ts';
import type { FileTree } from '../../kernel/files.ts';
import { type LogDirs, type LogDir, withoutDir } from '../../broker/contract/log-dirs.ts';
import { readCleanShutdownEpoch } from '../../log/meta-properties.ts';
import { brokerRegistrationRequest } from '../../protocol/generated/broker-registration-request.ts';
import { randomUuid } from '../../kernel/random.ts';
import { FEATURE_RANGES, KRAFT_VERSION } from '../../control-plane/kraft/records/feature-levels.ts';
import { type ControllerChannel, newControllerChannel } from '../../broker/controller-client/controller-channel.ts';
import {
  LIFECYCLE,
  startLifecycle,
  onLifecycleInput,
  type BrokerLifecycle,
  reportToController,
} from '../../control-plane/kraft/broker-adapter/lifecycle.ts';
import {
  FORWARDING,
  onForwardingInput,
  isForwarded,
  forwardRequest,
  forwardTopicCreation,
} from '../../control-plane/kraft/broker-adapter/forwarding.ts';
import {
  DIRECTORY_ASSIGNMENTS,
  reportAssignments,
} from '../../control-plane/kraft/broker-adapter/directory-assignments.ts';
import {
  EMPTY_IMAGE,
  type MetadataImage,
  brokerConfigSources,
  resourceConfigs,
  topicNamed,
} from '../../control-plane/kraft/image/metadata-image.ts';
import { msToUs, type Uuid, NO_EPOCH } from '../../kernel/units.ts';
import type { SystemInput } from '../../kernel/system.ts';
import type { WireMessage, RequestFrame } from '../../protocol/wire.ts';
import type { BrokerScope, BrokerInput, BrokerEffect } from '../../broker/contract/contract.ts';
import { onQuorumChannelInput, quorumLeaderAddress } from '../../control-plane/kraft/broker-adapter/quorum-channel.ts';
import { required, assert } from '../../kernel/assert.ts';
import { type BrokerConfig, reconfigure } from '../../broker/contract/broker-config.ts';
import type { LogState } from '../../log/log-state.ts';
import {
  isStrayLog,
  topicConfigsOfImage,
  publishImage,
} from '../../control-plane/kraft/broker-adapter/metadata-publisher.ts';
import { loadBrokerLogs, recoveryTimeUs, withoutLoadedDir } from '../load-broker-logs.ts';
import { startBroker, stepBroker } from '../../broker/broker.ts';
import { assignFields } from '../../kernel/mutable.ts';
import { copyBroker } from '../../broker/state/broker-state.ts';
import type { AcceptedConnection } from '../socket-server.ts';
import { type ApiOf, isHandledBy } from '../../protocol/api-handlers.ts';
import { findTopic } from '../../broker/metadata/metadata-cache.ts';
import { buildDescribeConfigsResponse } from '../../broker/configs/describe-configs-response.ts';
import { takeLogDirOffline } from '../../broker/replication/log-dir-failure.ts';
import { asControllerEpoch } from '../../control-plane/kraft/raft/raft-state.ts';
import type { InterBrokerApi } from '../../protocol/advertised-apis.ts';
import { listConfigResources } from '../../control-plane/kraft/broker-adapter/list-config-resources.ts';
import { describeClientQuotas } from '../../broker/quotas/quota-requests.ts';

export const REGISTRATION_TIMER = 'initial-registration';
export const LOG_RECOVERY_TIMER = 'log-recovery';
export const CONTROLLED_SHUTDOWN_TIMER = 'controlled-shutdown';

/** A broker waits this long for the controller's permission to stop. */
const CONTROLLED_SHUTDOWN_TIMEOUT_MS = 300_000;

/** Starts registering the broker. It names its previous epoch only if all log dirs were shut down cleanly (BrokerServer.startup). */
export function startBrokerServer(work: KRaftWork, files: FileTree, logDirs: LogDirs): void {
  const { config, settings } = work.state;
  const { nodeId: brokerId, clusterId, host, port, rack } = config;
  const { controllerSocketTimeoutMs } = settings.controller.config;
  const epochs = new Set(logDirs.online.map(({ prefix }) => readCleanShutdownEpoch(files, prefix)));
  const registration = brokerRegistrationRequest({
    brokerId,
    clusterId,
    incarnationId: randomUuid(() => work.scope.context.draw('incarnation-id')),
    listeners: (config.listeners?.advertised ?? [{ name: 'PLAINTEXT', host, port }]).map((one) => ({
      ...one,
      securityProtocol: 0,
    })),
    features: FEATURE_RANGES,
    rack,
    logDirs: directoryIdsOf(work, logDirs.online),
    previousBrokerEpoch: epochs.size === 1 ? Math.max(...epochs) : NO_EPOCH,
  });
  const channel = (owner: string, requestTimeoutMs = controllerSocketTimeoutMs): ControllerChannel =>
    newControllerChannel(owner, brokerId, requestTimeoutMs);
  const heartbeatChannel = channel(
    LIFECYCLE,
    Math.min(controllerSocketTimeoutMs, Math.ceil(settings.controller.sessionTimeoutMs / 2)),
  );
  work.state.brokerServer = {
    phase: { name: 'catchingUp', files, logDirs },
    lifecycle: startLifecycle(
      { registration, heartbeatIntervalMs: settings.heartbeatIntervalMs, channel: heartbeatChannel },
      lifecycleContextOf(work),
    ),
    forwarding: { channel: channel(FORWARDING), queue: [] },
    assignments: { channel: channel(DIRECTORY_ASSIGNMENTS), unsent: [] },
    published: EMPTY_IMAGE,
  };
  setServerTimer(work, REGISTRATION_TIMER, msToUs(settings.registrationTimeoutMs));
}

function directoryIdsOf({ state }: KRaftWork, dirs: readonly LogDir[]): readonly Uuid[] {
  const configured = state.settings.controller.config.logDirs;
  return state.config.directoryIds.filter((_, i) => dirs.some(({ prefix }) => prefix === configured[i]?.prefix));
}

/** Handles an input for the channels to the controller. */
export function onBrokerChannelInput(
  work: KRaftWork,
  server: BrokerServer,
  input: Extract<SystemInput<WireMessage, never>, { readonly owner: string }>,
): void {
  const { broker } = work.state;
  const quorum = lifecycleContextOf(work);
  if (server.phase.name === 'stopping' || server.phase.name === 'stopped') return;
  if (input.owner === LIFECYCLE)
    return onLifecycleChanged(work, server, onLifecycleInput(server.lifecycle, input, quorum));
  if (input.owner === FORWARDING) {
    const scope: BrokerScope = { context: work.scope.context, effects: [] };
    updateBrokerServer(work, { forwarding: onForwardingInput(server.forwarding, input, quorum, scope) });
    return performBrokerEffects(work, scope);
  }
  const { channel } = onQuorumChannelInput(server.assignments.channel, input, quorum);
  updateBrokerServer(work, {
    assignments: reportAssignments(
      { ...server.assignments, channel },
      [],
      required(broker, 'a broker with replicas'),
      quorum,
    ),
  });
}

function onLifecycleChanged(
  work: KRaftWork,
  { lifecycle: before, phase }: BrokerServer,
  lifecycle: BrokerLifecycle,
): void {
  const { state, brokerEpoch } = lifecycle;
  const { nodeId: brokerId, port } = work.state.config;
  updateBrokerServer(work, { lifecycle });
  if (brokerEpoch !== before.brokerEpoch)
    work.scope.effects.push({ type: 'trace', event: { type: 'BrokerRegistered', brokerId, brokerEpoch } });
  if (state === before.state) return;
  if (state === 'RECOVERY' && phase.name === 'catchingUp') recoverLogs(work, phase);
  else if (state === 'RUNNING') work.scope.effects.push({ type: 'listen', port });
  else if (state === 'SHUTTING_DOWN') stopBrokerServer(work);
}

function brokerConfigFor({ state }: KRaftWork, image: MetadataImage): BrokerConfig {
  const { config } = state.settings.controller;
  return reconfigure(config, brokerConfigSources(image, state.config.nodeId, config.sources.staticConfigs));
}

/** Loads the logs, which had to wait for the topics' configs. */
function recoverLogs(work: KRaftWork, { files, logDirs }: Extract<BrokerServerPhase, { name: 'catchingUp' }>): void {
  const { image } = work.state.loader;
  const brokerId = work.state.config.nodeId;
  const params = {
    brokerId,
    logDirs,
    isStray: (log: LogState) => isStrayLog(log, brokerId, image),
    brokerConfigs: brokerConfigFor(work, image).texts,
    topicConfigs: topicConfigsOfImage(image),
  };
  const loaded = loadBrokerLogs(files, params, work.scope);
  if (
    typeof loaded === 'string' ||
    loaded.logDirs.offline.some(({ prefix }) => prefix === work.state.raft.config.prefix)
  )
    return failBrokerServer(
      work,
      typeof loaded === 'string' ? loaded : 'Shutdown broker because the metadata log dir has failed',
    );
  updateBrokerServer(work, { phase: { name: 'recovering', loaded, image } });
  if (loaded.recoveredBytes === 0) onBrokerLogsRecovered(work);
  else setServerTimer(work, LOG_RECOVERY_TIMER, recoveryTimeUs(loaded));
}

/** Starts the broker component, applies the whole image to it, and asks to be unfenced. */
export function onBrokerLogsRecovered(work: KRaftWork): void {
  const { state } = work;
  if (state.brokerServer?.phase.name !== 'recovering') return;
  const { loaded, image } = state.brokerServer.phase;
  const { nodeId: brokerId, rack, host, port, clusterId, features } = state.config;
  const identity = { brokerId, rack, host, port, interBrokerListener: state.config.listeners?.interBroker, clusterId };
  const scope: BrokerScope = { context: work.scope.context, effects: [] };
  const broker = startBroker(
    { identity, config: brokerConfigFor(work, image), features, loaded, topicConfigs: topicConfigsOfImage(image) },
    scope,
  );
  state.broker = stepBroker(
    broker,
    { type: 'registered', brokerEpoch: state.brokerServer.lifecycle.brokerEpoch },
    scope,
  );
  updateBrokerServer(work, { phase: { name: 'serving' } });
  performBrokerEffects(work, scope);
  applyImage(work, image);
  publishMetadata(work);
  reportLifecycle(work, { readyToUnfence: true, offlineLogDirs: directoryIdsOf(work, loaded.logDirs.offline) });
}

function reportLifecycle(work: KRaftWork, update: Parameters<typeof reportToController>[1]): void {
  const { lifecycle } = required(work.state.brokerServer, 'a broker');
  updateBrokerServer(work, { lifecycle: reportToController(lifecycle, update, lifecycleContextOf(work)) });
}

/** Gives the broker the latest committed metadata and the address of the quorum's leader. */
export function publishMetadata(work: KRaftWork): void {
  const { state } = work;
  if (state.broker === null || state.brokerServer?.phase.name !== 'serving') return;
  const quorumLeader = quorumLeaderAddress(state.raft);
  if (quorumLeader !== state.broker.metadata.quorumLeader)
    state.broker = assignFields(copyBroker(state.broker), { metadata: { ...state.broker.metadata, quorumLeader } });
  const isKRaftUpgrade =
    kraftVersionOf(state) !== (state.broker.metadata.finalizedFeatures?.levels[KRAFT_VERSION] ?? 0);
  if (state.loader.image !== state.brokerServer.published || isKRaftUpgrade) applyImage(work, state.loader.image);
}

function kraftVersionOf({ raft }: KRaftServerState): number {
  return Math.min(1, raft.voterHistory.length);
}

function applyImage(work: KRaftWork, image: MetadataImage): void {
  const { state } = work;
  const server = required(state.brokerServer, 'a broker');
  const scope: BrokerScope = { context: work.scope.context, effects: [] };
  const update = {
    before: server.published,
    after: image,
    offset: state.loader.endOffset - 1,
    epoch: asControllerEpoch(state.loader.epoch),
    kraftVersion: kraftVersionOf(state),
  };
  const { broker, assignments } = publishImage(
    required(state.broker, 'a started broker'),
    update,
    state.config.directoryIds,
    scope,
  );
  state.broker = broker;
  updateBrokerServer(work, {
    published: image,
    assignments: reportAssignments(server.assignments, assignments, broker, lifecycleContextOf(work)),
  });
  performBrokerEffects(work, scope);
}

/** The APIs that a KRaft broker neither serves nor forwards. */
type NotForClients = ApiOf<'raft' | 'quorumController' | 'unserved'> | InterBrokerApi;

/** Serves a client's request, or forwards it to the active controller (KafkaApis). */
export function onBrokerListenerRequest(
  work: KRaftWork,
  { connection: requestId, peer }: AcceptedConnection,
  frame: RequestFrame,
): void {
  const { broker, brokerServer } = work.state;
  if (
    isHandledBy(frame, 'broker') ||
    isHandledBy(frame, 'groupCoordinator') ||
    isHandledBy(frame, 'shareGroups') ||
    isHandledBy(frame, 'shareCoordinator')
  )
    return runKRaftBroker(work, { type: 'request', requestId, frame, clientHost: peer });
  assert(broker !== null && brokerServer !== null, 'a broker behind its listener');
  if (isForwarded(frame))
    return updateBrokerServer(work, {
      forwarding: forwardRequest(brokerServer.forwarding, { requestId, frame }, lifecycleContextOf(work)),
    });
  const image = brokerServer.published;
  if (frame.api === 'ListConfigResources')
    return kraftSockets.respond(work, requestId, listConfigResources(image, frame.body, frame.version));
  if (frame.api === 'DescribeClientQuotas')
    return kraftSockets.respond(work, requestId, describeClientQuotas(frame.body, image.clientQuotas, '4.4'));
  if (frame.api !== 'DescribeConfigs') {
    frame.api satisfies NotForClients;
    return kraftSockets.close(work, requestId);
  }
  const context = {
    brokerId: broker.identity.brokerId,
    sources: broker.config.sources,
    knowsTopic: (topic: string) => findTopic(broker.metadata, topic) !== null,
  };
  kraftSockets.respond(
    work,
    requestId,
    buildDescribeConfigsResponse(context, frame, (name, resourceType) => resourceConfigs(image, resourceType, name)),
  );
}

export function runKRaftBroker(work: KRaftWork, input: BrokerInput): void {
  const { state } = work;
  if (state.broker === null) return;
  const scope: BrokerScope = { context: work.scope.context, effects: [] };
  state.broker = stepBroker(state.broker, input, scope);
  performBrokerEffects(work, scope);
}

/** Performs the broker's effects within the process, or passes them on to the machine. */
function performBrokerEffects(work: KRaftWork, { effects }: BrokerScope): void {
  for (const effect of effects)
    switch (effect.type) {
      case 'respond':
        kraftSockets.respond(work, effect.requestId, effect.body);
        break;
      case 'throttle':
        kraftSockets.throttle(work, effect.requestId, effect.throttleTimeMs);
        break;
      case 'finish':
        kraftSockets.finishRequest(work, effect.requestId);
        break;
      case 'closeRequest':
        kraftSockets.close(work, effect.requestId);
        break;
      case 'createTopics':
        createTopicsAutomatically(work, effect);
        break;
      case 'logDirFailed':
        reportLifecycle(work, { offlineLogDirs: directoryIdsOf(work, work.state.broker?.logDirs.offline ?? []) });
        break;
      case 'replicaMoved':
        reportMove(work, effect);
        break;
      case 'shutdownComplete':
        work.scope.effects.push({
          type: 'trace',
          event: { type: 'BrokerStopped', brokerId: work.state.config.nodeId, clean: true },
        });
        updateBrokerServer(work, { phase: { name: 'stopped' } });
        break;
      // The controller reads configs from the metadata log.
      case 'configured':
      case 'topicConfigured':
        break;
      case 'writeIsr':
      case 'propagateIsrChanges':
        return assert(false, 'ISR changes to go through the controller');
      default:
        work.scope.effects.push(effect);
    }
}

/** Tells the controller which log dir now holds a replica. */
function reportMove(work: KRaftWork, { dir, topic, partition }: Extract<BrokerEffect, { type: 'replicaMoved' }>): void {
  const { assignments, published } = required(work.state.brokerServer, 'a broker');
  const { topicId } = required(topicNamed(published, topic), 'the topic of a hosted replica');
  const added = directoryIdsOf(work, [dir]).map((directoryId) => ({ directoryId, topicId, partitionIndex: partition }));
  const broker = required(work.state.broker, 'a started broker');
  updateBrokerServer(work, { assignments: reportAssignments(assignments, added, broker, lifecycleContextOf(work)) });
}

/** Asks the controller for topics, and tells the client at once that they do not exist yet. */
function createTopicsAutomatically(
  work: KRaftWork,
  { creation, topics }: Extract<BrokerEffect, { type: 'createTopics' }>,
): void {
  const { forwarding } = required(work.state.brokerServer, 'a broker');
  updateBrokerServer(work, { forwarding: forwardTopicCreation(forwarding, topics, lifecycleContextOf(work)) });
  runKRaftBroker(work, {
    type: 'topicsCreated',
    creation,
    results: topics.map(({ name }) => ({ topic: name, error: 'UNKNOWN_TOPIC_OR_PARTITION' })),
  });
}

/** Takes a failed log dir offline. It must not be the one with the metadata log. */
export function takeKRaftLogDirOffline(work: KRaftWork, dir: LogDir): void {
  const { state } = work;
  const { phase } = required(state.brokerServer, 'a broker');
  if (phase.name === 'catchingUp')
    updateBrokerServer(work, { phase: { ...phase, logDirs: withoutDir(phase.logDirs, dir) } });
  else if (phase.name === 'recovering')
    updateBrokerServer(work, { phase: { ...phase, loaded: withoutLoadedDir(phase.loaded, dir) } });
  else if (state.broker !== null) {
    const scope: BrokerScope = { context: work.scope.context, effects: [] };
    state.broker = takeLogDirOffline(state.broker, dir, scope);
    performBrokerEffects(work, scope);
  }
}

/** Asks the controller to move leadership away, or stops at once if the broker has not been unfenced. */
export function beginBrokerShutdown(work: KRaftWork, { lifecycle }: BrokerServer): void {
  if (lifecycle.state !== 'RUNNING' || work.state.broker?.config.controlledShutdownEnable !== true)
    return stopBrokerServer(work);
  work.scope.effects.push({
    type: 'trace',
    event: { type: 'ControlledShutdownStarted', brokerId: work.state.config.nodeId },
  });
  runKRaftBroker(work, { type: 'shutdownStarted' });
  reportLifecycle(work, { state: 'PENDING_CONTROLLED_SHUTDOWN' });
  setServerTimer(work, CONTROLLED_SHUTDOWN_TIMER, msToUs(CONTROLLED_SHUTDOWN_TIMEOUT_MS));
}

export function failBrokerServer(work: KRaftWork, reason: string): void {
  work.state.exit ??= { code: 1, reason };
  stopBrokerServer(work);
}

/** Closes the listener and flushes the logs. The clean shutdown file records the broker's epoch. */
export function stopBrokerServer(work: KRaftWork): void {
  const { broker, brokerServer, config } = work.state;
  if (brokerServer === null || brokerServer.phase.name === 'stopping' || brokerServer.phase.name === 'stopped') return;
  updateBrokerServer(work, {
    phase: { name: broker === null ? 'stopped' : 'stopping' },
    lifecycle: { ...brokerServer.lifecycle, state: 'SHUTTING_DOWN' },
  });
  kraftSockets.closeAll(work, config.port);
  runKRaftBroker(work, { type: 'shutdown', brokerEpoch: brokerServer.lifecycle.brokerEpoch });
}
