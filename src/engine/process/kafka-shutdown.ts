import type { SystemInput } from '../kernel/system.ts';
import { msToUs } from '../kernel/units.ts';
import { nodeOf } from '../broker/metadata/metadata-cache.ts';
import type { NetworkEvent, NodeAddress } from '../network-client/contract.ts';
import { disconnectNode, newNetworkClient, onNetworkInput, queueRequest } from '../network-client/network-client.ts';
import { LATEST_VERSIONS } from '../protocol/generated/apis.ts';
import type { WireMessage } from '../protocol/wire.ts';
import { closeSession } from '../control-plane/zookeeper/client/session.ts';
import { kafkaSockets } from './kafka-connections.ts';
import {
  KAFKA_SERVER,
  enqueueForBroker,
  enqueueForController,
  traceBroker,
  updateState,
  type ControlledShutdownPhase,
  type Work,
} from './kafka-server-state.ts';
import { sessionScope } from './kafka-session.ts';
import { type ExitStatus, SIGTERM_EXIT } from './exit-status.ts';

/** The owner of the connection for ControlledShutdown requests. */
export const CONTROLLED_SHUTDOWN = 'controlled-shutdown';
export const RETRY_TIMER = 'controlled-shutdown-retry';
export const CLOSE_TIMER = 'zookeeper-close';
const CONNECTION_SETUP_TIMEOUT_MS = 10_000;

/**
 * Handles SIGTERM (KafkaServer.shutdown). A broker that has not finished starting skips controlled shutdown, and a
 * second signal is ignored.
 */
export function onTerminate(work: Work): void {
  const { phase, brokerConfig } = work.state;
  switch (phase.name) {
    case 'starting':
    case 'recovering':
      return closeProcess(work, SIGTERM_EXIT);
    case 'registering':
      return stopComponents(work, SIGTERM_EXIT);
    case 'running':
      return brokerConfig.controlledShutdownEnable ? startControlledShutdown(work) : stopComponents(work, SIGTERM_EXIT);
    case 'controlledShutdown':
    case 'stopping':
    case 'closing':
      return;
  }
}

function startControlledShutdown(work: Work): void {
  const { config, brokerConfig } = work.state;
  traceBroker(work, { type: 'ControlledShutdownStarted', brokerId: config.brokerId });
  enqueueForBroker(work, { type: 'shutdownStarted' });
  const client = newNetworkClient({
    owner: CONTROLLED_SHUTDOWN,
    clientId: String(config.brokerId),
    requestTimeoutMs: brokerConfig.requestTimeoutMs,
    reconnectBackoffMs: 0,
    reconnectBackoffMaxMs: 0,
    connectionSetupTimeoutMs: CONNECTION_SETUP_TIMEOUT_MS,
    maxInFlightPerConnection: 1,
    discoverApiVersions: false,
  });
  attempt(work, { name: 'controlledShutdown', remainingRetries: brokerConfig.controlledShutdownMaxRetries, client });
}

/** Sends ControlledShutdown to the controller in the metadata cache. The attempt fails if none is known. */
function attempt(work: Work, phase: ControlledShutdownPhase): void {
  if (phase.remainingRetries <= 0) return stopComponents(work, SIGTERM_EXIT);
  const { broker, config } = work.state;
  const next: ControlledShutdownPhase = { ...phase, remainingRetries: phase.remainingRetries - 1 };
  const controller: NodeAddress | null = broker === null ? null : nodeOf(broker.metadata, broker.metadata.controllerId);
  if (controller === null || broker === null) return onAttemptFailed(work, next);
  const body = { brokerId: config.brokerId, brokerEpoch: broker.brokerEpoch };
  const request = {
    node: controller,
    api: 'ControlledShutdown',
    version: LATEST_VERSIONS.ControlledShutdown,
    body,
    tag: '',
    expectsResponse: true,
  } as const;
  const { client } = queueRequest(next.client, request, sessionScope(work));
  updateState(work, { phase: { ...next, client } });
}

function onAttemptFailed(work: Work, phase: ControlledShutdownPhase): void {
  if (phase.remainingRetries <= 0) return stopComponents(work, SIGTERM_EXIT);
  updateState(work, { phase });
  const atUs = work.scope.context.nowUs + msToUs(work.state.brokerConfig.controlledShutdownRetryBackoffMs);
  work.scope.effects.push({ type: 'setTimer', owner: KAFKA_SERVER, name: RETRY_TIMER, atUs });
}

export function onControlledShutdownRetry(work: Work): void {
  if (work.state.phase.name === 'controlledShutdown') attempt(work, work.state.phase);
}

export function onControlledShutdownInput(work: Work, input: SystemInput<WireMessage, never>): void {
  const { phase } = work.state;
  if (phase.name !== 'controlledShutdown') return;
  const { client, events } = onNetworkInput(phase.client, input, sessionScope(work));
  updateState(work, { phase: { ...phase, client } });
  for (const event of events) onShutdownResponse(work, event);
}

/**
 * Continues the shutdown once this broker leads no partitions, and otherwise retries after a backoff while retries
 * remain.
 */
function onShutdownResponse(work: Work, event: NetworkEvent): void {
  const { phase } = work.state;
  if (phase.name !== 'controlledShutdown') return;
  if (event.type === 'failed') return onAttemptFailed(work, phase);
  if (event.type !== 'response' || event.frame.api !== 'ControlledShutdown') return;
  const { errorCode, remainingPartitions } = event.frame.body;
  if (errorCode !== 0 || remainingPartitions.length > 0) return onAttemptFailed(work, phase);
  disconnectNode(phase.client, event.nodeId, sessionScope(work));
  stopComponents(work, SIGTERM_EXIT);
}

/** Aborts the startup by closing what is open and exiting with an error. */
export function fail(work: Work, reason: string): void {
  const exit: ExitStatus = { code: 1, reason };
  if (work.state.broker === null) closeProcess(work, exit);
  else stopComponents(work, exit);
}

/** Stops accepting requests and makes the broker flush its files. */
function stopComponents(work: Work, exit: ExitStatus): void {
  updateState(work, { phase: { name: 'stopping', exit } });
  kafkaSockets.closeAll(work, work.state.config.port);
  enqueueForBroker(work, { type: 'shutdown' });
}

/** Resigns the controller and closes the session, which removes the ephemeral znodes, once the files are durable. */
export function onBrokerStopped(work: Work): void {
  const { phase, config } = work.state;
  if (phase.name !== 'stopping') return;
  enqueueForController(work, { type: 'shutdown' });
  traceBroker(work, { type: 'BrokerStopped', brokerId: config.brokerId, clean: true });
  closeProcess(work, phase.exit);
}

function closeProcess(work: Work, exit: ExitStatus): void {
  const session = closeSession(work.state.session, sessionScope(work));
  updateState(work, { session, phase: { name: 'closing', exit } });
  const atUs = work.scope.context.nowUs + msToUs(work.state.brokerConfig.zookeeperSessionTimeoutMs);
  work.scope.effects.push({ type: 'setTimer', owner: KAFKA_SERVER, name: CLOSE_TIMER, atUs });
}

/** Exits once ZooKeeper confirms the close or a session timeout has passed. */
export function maybeExit(work: Work, waitIsOver: boolean): void {
  const { phase, session } = work.state;
  if (phase.name !== 'closing' || (session.status !== 'closed' && !waitIsOver)) return;
  work.scope.effects.push({ type: 'exit', code: phase.exit.code, reason: phase.exit.reason });
}
