import { assert, unreachable } from '../kernel/assert.ts';
import type { Machine, StepContext } from '../kernel/machine-contract.ts';
import { emptyMap } from '../kernel/persistent-map.ts';
import { randomUuid } from '../kernel/random.ts';
import { ACCEPTED, type DiskFailure, type ProcessStart, type SystemInput } from '../kernel/system.ts';
import { TOPIC_ADMIN, type TopicAdminEffect } from '../control-plane/zookeeper/broker-adapter/topic-admin-contract.ts';
import { NEW_TOPIC_ADMIN } from '../control-plane/zookeeper/broker-adapter/topic-admin.ts';
import { resolveBrokerConfig } from '../broker/contract/broker-config.ts';
import { findPartition } from '../broker/metadata/metadata-cache.ts';
import { duplicateLogDir } from '../broker/contract/log-dirs.ts';
import { isBrokerOwner } from '../broker/contract/owners.ts';
import type { ControllerEffect, ControllerInput } from '../control-plane/zookeeper/controller/contract.ts';
import { newController, stepController } from '../control-plane/zookeeper/controller/controller.ts';
import { readMetaProperties } from '../log/meta-properties.ts';
import { uuidToBase64 } from '../log/partition-metadata.ts';
import type { WireMessage } from '../protocol/wire.ts';
import type { ZkResponse, ZkSessionChanged, ZkEvent } from '../control-plane/zookeeper/client/contract.ts';
import { newZooKeeperSession, onZooKeeperInput, startSession } from '../control-plane/zookeeper/client/session.ts';
import { kafkaSockets } from './kafka-connections.ts';
import { failedDirOf, noUsableLogDir, handleLogDirFailure, traceFailure } from './kafka-disk.ts';
import { isRegistrationResponse, onRegistrationResponse, register } from './kafka-registration.ts';
import {
  KAFKA_SERVER,
  setBroker,
  enqueueForBroker,
  enqueueForController,
  enqueueForTopicAdmin,
  traceBroker,
  updateState,
  ZOOKEEPER,
  type KafkaServerConfig,
  type KafkaServerEffect,
  type KafkaServerState,
  type ComponentInput,
  type Work,
} from './kafka-server-state.ts';
import { callFromComponent, SERVER_TAG, sessionScope } from './kafka-session.ts';
import {
  CLOSE_TIMER,
  CONTROLLED_SHUTDOWN,
  fail,
  maybeExit,
  onBrokerStopped,
  onControlledShutdownInput,
  onControlledShutdownRetry,
  onTerminate,
  RETRY_TIMER,
} from './kafka-shutdown.ts';
import { checkTopicAdmin, runTopicAdmin } from './kafka-topic-admin.ts';
import {
  armConnectionTimeout,
  CONNECTION_TIMER,
  onConnectionTimeout,
  onLogsRecovered,
  onSessionWhileStarting,
  onStartupResponse,
  RECOVERY_TIMER,
} from './kafka-startup.ts';
import { newAdapter } from '../control-plane/zookeeper/broker-adapter/adapter-state.ts';
import type { AdapterInput, AdapterScope, AdapterEffect } from '../control-plane/zookeeper/broker-adapter/contract.ts';
import { stepZkBroker } from '../control-plane/zookeeper/broker-adapter/adapter.ts';
import { openLogDirs, type DirFailure } from './load-broker-logs.ts';
import { serverProperties, ZOOKEEPER_PORT } from './server-properties.ts';

export type { KafkaServerConfig, KafkaServerState };

type Input = SystemInput<WireMessage, never>;
const CONTROLLER = 'controller';

/**
 * The kafka-server process, in which a broker and a controller share a ZooKeeper session (kafka.server.KafkaServer).
 */
export const kafkaServer: Machine<ProcessStart<KafkaServerConfig>, KafkaServerState, Input, KafkaServerEffect> = {
  init(start, context) {
    const { state, failures, problem: error } = initialState(start, context);
    const work: Work = { state, scope: { context, effects: [] }, inbox: [] };
    if (error !== null) {
      fail(work, error);
      maybeExit(work, true);
    } else {
      for (const failure of failures) traceFailure(work, failure);
      armConnectionTimeout(work);
      updateState(work, { session: startSession(work.state.session, sessionScope(work)) });
    }
    return { state: work.state, effects: work.scope.effects };
  },

  step(state, input, context) {
    // A failed flush takes its log dir offline before the completion is handled.
    let failure: DiskFailure | null =
      input.type === 'diskDone' && input.error !== null ? { path: input.path, error: input.error } : null;
    const before: Work = { state, scope: { context, effects: [] }, inbox: [] };
    for (;;) {
      const failed = failure === null ? null : failedDirOf(before.state, failure);
      if (failed !== null && !handleLogDirFailure(before, failed, (effect) => perform(before, effect))) break;
      const work = runInput(before.state, input, context);
      failure = context.diskFailure(work.scope.effects);
      if (failure === null)
        return {
          state: work.state,
          effects:
            before.scope.effects.length === 0 ? work.scope.effects : [...before.scope.effects, ...work.scope.effects],
        };
      assert(failedDirOf(before.state, failure) !== null, `a file in a log dir that serves, got ${failure.path}`);
    }
    return { state: before.state, effects: before.scope.effects };
  },
};

function runInput(state: KafkaServerState, input: Input, context: StepContext): Work {
  const work: Work = { state, scope: { context, effects: [] }, inbox: [] };
  onInput(work, input);
  for (let next = work.inbox.shift(); next !== undefined; next = work.inbox.shift()) {
    runComponent(work, next);
  }
  if (work.state.phase.name === 'closing') maybeExit(work, false);
  return work;
}

interface Initial {
  readonly state: KafkaServerState;
  readonly failures: readonly DirFailure[];
  /** The reason why the broker cannot start, or null. */
  readonly problem: string | null;
}

function initialState(start: ProcessStart<KafkaServerConfig>, context: StepContext): Initial {
  const { config, files } = start;
  const brokerConfig = resolveBrokerConfig(serverProperties(config));
  const servers = config.zookeeperServers.map((host) => ({ host, port: ZOOKEEPER_PORT }));
  const opened = openLogDirs(brokerConfig.logDirs, context);
  const stored = opened.dirs.online.map((dir) => ({ dir, read: readMetaProperties(files, dir.prefix) }));
  const unreadable = stored.flatMap(({ read }) => (read.ok ? [] : [read.message]))[0] ?? null;
  const unusable = opened.dirs.online.length === 0 ? noUsableLogDir(brokerConfig.logDirs) : null;
  const state: KafkaServerState = {
    config,
    brokerConfig,
    phase: {
      name: 'starting',
      step: 'connecting',
      files,
      logDirs: opened.dirs,
      stored: stored.map(({ dir, read }) => ({ dir, properties: read.ok ? read.properties : null })),
      proposedClusterId: uuidToBase64(randomUuid(() => context.draw('cluster-id'))),
      clusterId: '',
      topics: [],
    },
    session: newZooKeeperSession({
      owner: ZOOKEEPER,
      servers,
      sessionTimeoutMs: brokerConfig.zookeeperSessionTimeoutMs,
      maxInFlightRequests: brokerConfig.zookeeperMaxInFlightRequests,
    }),
    registeredSessionId: null,
    connections: emptyMap(),
    broker: null,
    brokerAdapter: newAdapter(context.nowMs),
    controller: newController({
      brokerId: config.brokerId,
      configs: config.configs,
      features: config.features,
      interBrokerListener: config.listeners?.interBroker,
    }),
    topicAdmin: NEW_TOPIC_ADMIN,
  };
  return { state, failures: opened.failures, problem: duplicateLogDir(brokerConfig.logDirs) ?? unusable ?? unreadable };
}

function onInput(work: Work, input: Input): void {
  switch (input.type) {
    case 'signal':
      return onTerminate(work);
    case 'accepted':
      return kafkaSockets.onInput(work, input);
    case 'timer':
    case 'connected':
    case 'received':
    case 'closed':
    case 'diskDone':
      return onOwnedInput(work, input);
    case 'written':
    case 'command':
      return;
    default:
      return unreachable(input);
  }
}

type OwnedInput = Extract<Input, { readonly owner: string }>;

/** Routes an input to the component that owns it. */
function onOwnedInput(work: Work, input: OwnedInput): void {
  const { owner } = input;
  if (owner === ACCEPTED) return kafkaSockets.onInput(work, input);
  if (isBrokerOwner(owner)) return enqueueForBroker(work, input);
  if (owner === TOPIC_ADMIN && input.type === 'timer') return enqueueForTopicAdmin(work, input);
  if (owner === ZOOKEEPER) return onZooKeeper(work, input);
  if (owner === KAFKA_SERVER && input.type === 'timer') return onOwnTimer(work, input.name);
  if (owner === CONTROLLED_SHUTDOWN) return onControlledShutdownInput(work, input);
  if (owner.startsWith(CONTROLLER)) return enqueueForController(work, input);
}

function onOwnTimer(work: Work, name: string): void {
  switch (name) {
    case CONNECTION_TIMER:
      return onConnectionTimeout(work);
    case RECOVERY_TIMER:
      return onLogsRecovered(work);
    case RETRY_TIMER:
      return onControlledShutdownRetry(work);
    case CLOSE_TIMER:
      return maybeExit(work, true);
  }
}

function onZooKeeper(work: Work, input: Input): void {
  const { session, zkEvents } = onZooKeeperInput(work.state.session, input, sessionScope(work));
  updateState(work, { session });
  for (const each of zkEvents) onZkEvent(work, each);
}

/** Routes a ZooKeeper event. Watches and session changes go to both components, and responses go to the caller. */
function onZkEvent(work: Work, zkEvents: ZkEvent): void {
  switch (zkEvents.type) {
    case 'zkAnswer':
      return onZkResponse(work, zkEvents);
    case 'zkWatch':
      enqueueForBroker(work, zkEvents);
      return enqueueForController(work, zkEvents);
    case 'zkSession':
      return onSession(work, zkEvents);
    default:
      return unreachable(zkEvents);
  }
}

function onZkResponse(work: Work, response: ZkResponse): void {
  if (response.tag.startsWith(TOPIC_ADMIN)) return enqueueForTopicAdmin(work, response);
  if (response.tag.startsWith('broker')) return enqueueForBroker(work, response);
  if (response.tag.startsWith(CONTROLLER)) return enqueueForController(work, response);
  if (!response.tag.startsWith(SERVER_TAG)) return;
  if (isRegistrationResponse(response)) return onRegistrationResponse(work, response);
  if (work.state.phase.name === 'starting') onStartupResponse(work, work.state.phase, response);
}

/**
 * Handles a session change. Expiry removes the registration, so the broker registers again with a new epoch in the next
 * session.
 */
function onSession(work: Work, change: ZkSessionChanged): void {
  const { phase, config } = work.state;
  if (phase.name === 'closing') return;
  enqueueForBroker(work, change);
  enqueueForController(work, change);
  if (phase.name === 'starting') {
    if (change.state === 'established') onSessionWhileStarting(work, phase);
    return;
  }
  const { brokerId } = config;
  if (change.state === 'disconnected' || change.state === 'expired')
    traceBroker(work, { type: 'ZooKeeperSessionLost', brokerId, state: change.state });
  else traceBroker(work, { type: 'ZooKeeperSessionBack', brokerId, state: change.state });
  if (change.state === 'established' && phase.name !== 'recovering' && phase.name !== 'stopping') register(work);
}

function runComponent(work: Work, next: ComponentInput): void {
  switch (next.part) {
    case 'broker':
      return runBroker(work, next.input);
    case 'controller':
      return runController(work, next.input);
    case 'topicAdmin':
      return runTopicAdmin(work, next.input, (effect) => perform(work, effect));
    default:
      return unreachable(next);
  }
}

function runBroker(work: Work, input: AdapterInput): void {
  const { broker, brokerAdapter: adapter } = work.state;
  if (broker === null) return;
  const scope: AdapterScope = { context: work.scope.context, effects: [] };
  const stepped = stepZkBroker({ broker, adapter }, input, scope);
  const next = stepped.broker;
  if (next !== broker || stepped.adapter !== adapter) setBroker(work, stepped);
  performAll(work, scope.effects);
  if (next.metadata === broker.metadata) return;
  checkTopicAdmin(work, (effect) => perform(work, effect));
  if (work.state.controller.delayedElections.length === 0) return;
  enqueueForController(work, {
    type: 'metadataUpdated',
    leaderOf: (topic, partition) => findPartition(next.metadata, topic, partition)?.leader ?? -1,
  });
}

function runController(work: Work, input: ControllerInput): void {
  const effects: ControllerEffect[] = [];
  updateState(work, {
    controller: stepController(work.state.controller, input, { context: work.scope.context, effects }),
  });
  performAll(work, effects);
}

type ComponentEffect = AdapterEffect | ControllerEffect | TopicAdminEffect;

function performAll(work: Work, effects: readonly ComponentEffect[]): void {
  for (const effect of effects) perform(work, effect);
}

/** Performs a component's effect within the process, or passes it on to the machine. */
function perform(work: Work, effect: ComponentEffect): void {
  switch (effect.type) {
    case 'respond':
      return kafkaSockets.respond(work, effect.requestId, effect.body);
    case 'throttle':
      return kafkaSockets.throttle(work, effect.requestId, effect.throttleTimeMs);
    case 'finish':
      return kafkaSockets.finishRequest(work, effect.requestId);
    case 'closeRequest':
      return kafkaSockets.close(work, effect.requestId);
    case 'zk':
      return callFromComponent(work, effect);
    case 'shutdownComplete':
      return onBrokerStopped(work);
    case 'createTopics':
      return enqueueForTopicAdmin(work, effect);
    case 'topicsCreated':
      return enqueueForBroker(work, effect);
    case 'configured':
    case 'topicConfigured':
      return enqueueForController(work, effect);
    case 'writeIsr':
    case 'propagateIsrChanges':
    case 'replicaMoved':
    case 'logDirFailed':
      return assert(false, `an effect that the adapter has translated, got ${effect.type}`);
    default:
      work.scope.effects.push(effect);
  }
}
