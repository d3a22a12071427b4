import { unreachable } from '../../kernel/assert.ts';
import type { Machine } from '../../kernel/machine-contract.ts';
import type { Mutable } from '../../kernel/mutable.ts';
import { mapGet, mapValues } from '../../kernel/persistent-map.ts';
import type { ProcessStart, SystemEffect, SystemInput } from '../../kernel/system.ts';
import { msToUs, type HostName, type InstantUs } from '../../kernel/units.ts';
import type { NodeAddress } from '../../network-client/contract.ts';
import {
  newNetworkClient,
  onNetworkInput,
  queueRequest,
  type NetworkClientState,
  isReady,
  nodeOf,
  disconnectNode,
} from '../../network-client/network-client.ts';
import { exponentialBackoffMs } from '../../network-client/exponential-backoff.ts';
import { isRetriable } from '../../protocol/errors.ts';
import type { ResponseFrame, WireMessage } from '../../protocol/wire.ts';
import { configNumber, metadataConfig, networkConfig, type Configs } from '../shared/client-configs.ts';
import { keepMetadataFresh, applyNetworkResult, type RequestEvent } from '../shared/client-network.ts';
import {
  applyMetadata,
  leastLoadedNode,
  METADATA_TAG,
  newMetadata,
  nextUpdateUs,
  requestUpdate,
  wantTopic,
  type ClientMetadata,
} from '../shared/metadata.ts';
import type { ClientTrace } from '../trace.ts';
import { callName, requestOf, tagOf, responseError, type AdminCommand, type TopicToCreate } from './admin-calls.ts';
import { missingTopicMessage, reassignmentsIn, topicsOutput } from './describe.ts';
import { errorMessage } from '../shared/error-messages.ts';
import { exceptionName } from './exceptions.ts';
import { coordinatorOf, resetOutcome, resetStep } from './reset-offsets.ts';
import { type Features, FEATURES } from '../../protocol/features.ts';
import { isClusterCommand, CLUSTER_APIS, clusterOutput } from './cluster-calls.ts';
import { isServedByBroker } from '../../protocol/advertised-apis.ts';
import { backoffEndUs } from '../../network-client/connect-node.ts';
import { isShareGroupCommand } from './share-group-calls.ts';
import { shareGroupOutput } from './share-group-text.ts';
import type { CallOutcome } from '../command-result.ts';
import { describeGroupOutcome } from './consumer-group-calls.ts';
import { successOutput } from './call-output.ts';

export interface AdminConfig {
  readonly clientId: string;
  readonly bootstrap: readonly { readonly host: HostName; readonly port: number }[];
  readonly configs: Configs;
  /** The features of the cluster, which a real client learns from ApiVersions. The default is Kafka 3.9. */
  readonly features?: Features;
  /** The topics to create once `brokerCount` brokers are registered. */
  readonly setUp: { readonly brokerCount: number; readonly topics: readonly TopicToCreate[] };
}

export interface AdminState {
  readonly config: AdminConfig;
  readonly net: NetworkClientState;
  readonly metadata: ClientMetadata;
  readonly calls: readonly AdminCall[];
  readonly setUpDone: boolean;
}

/** A command in progress (KafkaAdminClient.Call). */
export interface AdminCall {
  readonly command: AdminCommand;
  readonly issuedUs: InstantUs;
  readonly deadlineUs: InstantUs;
  readonly attempts: number;
  readonly notBeforeUs: InstantUs;
  readonly sent: boolean;
  /** The responses so far, for commands that take several requests. */
  readonly responses: readonly ResponseFrame[];
}

type Input = SystemInput<WireMessage, AdminCommand>;
type Effect = SystemEffect<WireMessage, ClientTrace>;
interface Work {
  state: Mutable<AdminState>;
  readonly scope: {
    readonly context: Parameters<Machine<unknown, unknown, unknown, unknown>['init']>[1];
    readonly effects: Effect[];
  };
}

const OWNER = 'admin';
const ADMIN_DEFAULTS = {
  'default.api.timeout.ms': '60000',
  'request.timeout.ms': '30000',
  'retry.backoff.ms': '100',
  'retry.backoff.max.ms': '1000',
} as const;
/** The command id for scenario setup, which is not part of the run's command list. */
const SETUP_COMMAND_ID = -1;
const POLL_MS = 500;

/**
 * The admin client, which sends each call to the appropriate broker and retries until `default.api.timeout.ms` expires
 * (KafkaAdminClient). `Simplified:` all tools share it and its timeout, and a ListOffsets request names one partition.
 */
export const adminClient: Machine<ProcessStart<AdminConfig>, AdminState, Input, Effect> = {
  init(start, context) {
    const { config } = start;
    const metadata = newMetadata(metadataConfig(config), []);
    const net = newNetworkClient(
      networkConfig(config.configs, { owner: OWNER, clientId: config.clientId, maxInFlight: 5 }, config.features),
    );
    const work: Work = {
      state: { config, net, metadata, calls: [], setUpDone: config.setUp.topics.length === 0 },
      scope: { context, effects: [] },
    };
    run(work);
    return { state: work.state, effects: work.scope.effects };
  },

  step(state, input, context) {
    const work: Work = { state: { ...state }, scope: { context, effects: [] } };
    onInput(work, input);
    return { state: work.state, effects: work.scope.effects };
  },
};

function onInput(work: Work, input: Input): void {
  switch (input.type) {
    case 'signal':
      work.scope.effects.push({ type: 'exit', code: 143, reason: 'SIGTERM' });
      return;
    case 'command':
      addCall(work, input.command);
      return run(work);
    case 'timer':
      if (input.name !== 'run') applyNetworkResult(work, onNetworkInput(work.state.net, input, work.scope), onRequest);
      return run(work);
    case 'connected':
    case 'received':
    case 'closed':
      applyNetworkResult(work, onNetworkInput(work.state.net, input, work.scope), onRequest);
      return run(work);
    case 'accepted':
    case 'written':
    case 'diskDone':
      return;
    default:
      return unreachable(input);
  }
}

function addCall(work: Work, command: AdminCommand): void {
  const timeoutMs = configNumber(work.state.config.configs, ADMIN_DEFAULTS, 'default.api.timeout.ms');
  const { nowUs } = work.scope.context;
  const call: AdminCall = {
    command,
    issuedUs: nowUs,
    deadlineUs: nowUs + msToUs(timeoutMs),
    attempts: 0,
    notBeforeUs: 0,
    sent: false,
    responses: [],
  };
  let { metadata } = work.state;
  if (command.type === 'describeTopics') for (const topic of command.topics) metadata = wantTopic(metadata, topic);
  if (command.type === 'deleteRecords' || command.type === 'listOffsets' || command.type === 'resetOffsets')
    metadata = wantTopic(metadata, command.topic);
  work.state = { ...work.state, metadata: requestUpdate(metadata), calls: [...work.state.calls, call] };
}

/** Sends the ready calls, fails the expired ones and schedules the next poll. */
function run(work: Work): void {
  setUp(work);
  maybeRebootstrap(work);
  keepMetadataFresh(work);
  for (const call of work.state.calls) advance(work, call);
  const waits = work.state.calls.filter((call) => !call.sent).length > 0 || !work.state.setUpDone;
  const pollUs = waits ? work.scope.context.nowUs + msToUs(POLL_MS) : Infinity;
  const deadlineUs = work.state.calls.reduce((min, call) => Math.min(min, call.deadlineUs), Infinity);
  const metadataUs =
    work.state.calls.length > 0 || !work.state.setUpDone ? nextUpdateUs(work.state.metadata) : Infinity;
  const atUs = Math.min(pollUs, deadlineUs, metadataUs);
  if (atUs !== Infinity)
    work.scope.effects.push({
      type: 'setTimer',
      owner: OWNER,
      name: 'run',
      atUs: Math.max(atUs, work.scope.context.nowUs + 1000),
    });
}

/**
 * Forgets the known brokers once none of them can be reached. One admin client stands for all of Kafka's tools, each of
 * which is a new process that starts from `--bootstrap-server`.
 */
function maybeRebootstrap(work: Work): void {
  const { metadata, net, calls } = work.state;
  // No metadata request can fail while no connection can be made. A broker's first failure may be a mere disconnection.
  const cannotConnect =
    calls.length > 0 && metadata.brokers.every(({ nodeId }) => (nodeOf(net, nodeId)?.failures ?? 0) > 1);
  if ((metadata.failures === 0 && !cannotConnect) || metadata.brokers.length === 0) return;
  if (metadata.brokers.some(({ nodeId }) => isReady(net, nodeId))) return;
  // A response with a leaderless partition also counts as a failure, but its brokers have yet to be tried.
  const { lastSuccessUs, lastRefreshUs } = metadata;
  if (
    lastSuccessUs === lastRefreshUs &&
    metadata.brokers.some(({ nodeId }) => backoffEndUs(net, nodeId) <= lastRefreshUs)
  )
    return;
  work.state = { ...work.state, metadata: { ...metadata, brokers: [], controllerId: -1 } };
  // An old bootstrap connection may lead to a machine that lost power, and would cost another request timeout.
  for (const nodeId of work.state.config.bootstrap.map((_, i) => -1 - i))
    if (isReady(net, nodeId)) applyNetworkResult(work, disconnectNode(work.state.net, nodeId, work.scope), onRequest);
}

function setUp(work: Work): void {
  const { setUpDone, config, metadata } = work.state;
  if (setUpDone) return;
  if (metadata.brokers.length < config.setUp.brokerCount || metadata.controllerId < 0) {
    work.state = { ...work.state, metadata: requestUpdate(metadata) };
    return;
  }
  work.state = { ...work.state, setUpDone: true };
  for (const topic of config.setUp.topics)
    addCall(work, { type: 'createTopic', commandId: SETUP_COMMAND_ID, ...topic });
}

function replaceCall(work: Work, before: AdminCall, after: AdminCall | null): void {
  const calls =
    after === null
      ? work.state.calls.filter((call) => call !== before)
      : work.state.calls.map((call) => (call === before ? after : call));
  work.state = { ...work.state, calls };
}

function advance(work: Work, call: AdminCall): void {
  const { nowUs } = work.scope.context;
  if (nowUs >= call.deadlineUs) {
    replaceCall(work, call, null);
    return finish(work, call.command, { error: 'TimeoutException', message: timeoutMessage(work, call) });
  }
  if (call.sent || call.notBeforeUs > nowUs) return;
  const { features = FEATURES } = work.state.config;
  if (isClusterCommand(call.command) && !isServedByBroker(CLUSTER_APIS[call.command.type], features.release)) {
    const api = CLUSTER_APIS[call.command.type].replace(/(?<=.)[A-Z]/g, '_$&').toUpperCase();
    replaceCall(work, call, null);
    return finish(work, call.command, {
      error: 'UnsupportedVersionException',
      message: `The node does not support ${api}`,
    });
  }
  if (call.command.type === 'describeTopics' && !isReadyToDescribe(work, call, call.command.topics)) return;
  const node = nodeFor(work, call);
  if (node === null) {
    if (hasCoordinator(call) && call.responses.length > 0) return retry(work, call, 0);
    work.state = { ...work.state, metadata: requestUpdate(work.state.metadata) };
    return;
  }
  replaceCall(work, call, { ...call, sent: true });
  applyNetworkResult(
    work,
    queueRequest(
      work.state.net,
      requestOf(call.command, node, {
        timeoutMs: configNumber(work.state.config.configs, ADMIN_DEFAULTS, 'request.timeout.ms'),
        responses: call.responses,
        features,
      }),
      work.scope,
    ),
    onRequest,
  );
}

/** Returns whether a call first finds its group's coordinator, and must find it again when that cannot be reached. */
function hasCoordinator({ command }: Pick<AdminCall, 'command'>): boolean {
  return (
    isShareGroupCommand(command) || ['resetOffsets', 'deleteGroup', 'describeConsumerGroup'].includes(command.type)
  );
}

/**
 * Picks the node for a call: the partition leader for records, the broker that the command names, any broker for shared
 * data (LeastLoadedBrokerOrActiveKController), and otherwise the controller.
 */
function nodeFor(work: Work, { command, responses }: AdminCall): NodeAddress | null {
  const { brokers, controllerId } = work.state.metadata;
  const byId = (id: number | undefined): NodeAddress | null => brokers.find((broker) => broker.nodeId === id) ?? null;
  if ('broker' in command && typeof command.broker === 'number') return byId(command.broker);
  const anyBroker = (): NodeAddress | null => (brokers.length > 0 ? leastLoadedNode(work.state, work.scope) : null);
  const asksLeader = command.type === 'resetOffsets' && resetStep(command, responses) === 'listEnd';
  if (hasCoordinator({ command }) && !asksLeader)
    return responses.length === 0 ? anyBroker() : byId(coordinatorOf(responses));
  switch (command.type) {
    case 'alterConfig':
    case 'describeConfigs':
    case 'describeMetadata':
    case 'listTopics':
      return anyBroker();
    case 'describeTopics':
      return responses.length === 0 ? leastLoadedNode(work.state, work.scope) : byId(controllerId);
    case 'resetOffsets':
    case 'deleteRecords':
    case 'listOffsets':
      return byId(mapGet(work.state.metadata.topics, command.topic)?.partitions[command.partition]?.leader);
    default:
      return isClusterCommand(command) ? anyBroker() : byId(controllerId);
  }
}

/**
 * Returns the timeout message for a call that had no node, could not be sent or got no response
 * (Call.handleTimeoutFailure).
 */
function timeoutMessage(work: Work, call: AdminCall): string {
  const name = callName(call.command);
  if (!call.sent) return `Timed out waiting for a node assignment. Call: ${name}`;
  const inFlight = mapValues(work.state.net.nodes).some((node) =>
    node.inFlight.some((one) => one.tag === tagOf(call.command)),
  );
  if (!inFlight) return `Timed out waiting to send the call. Call: ${name}`;
  const { nowMs, nowUs } = work.scope.context;
  const deadlineMs = nowMs - Math.floor((nowUs - call.deadlineUs) / 1000);
  const tries = call.attempts + 1;
  const nextAllowedTryMs = nowMs + retryBackoffMs(work, call);
  return `Call(callName=${name}, deadlineMs=${deadlineMs}, tries=${tries}, nextAllowedTryMs=${nextAllowedTryMs}) timed out at ${nowMs} after ${tries} attempt(s)`;
}

function retryBackoffMs(work: Work, call: AdminCall): number {
  const value = (name: 'retry.backoff.ms' | 'retry.backoff.max.ms'): number =>
    configNumber(work.state.config.configs, ADMIN_DEFAULTS, name);
  const bounds = { initialMs: value('retry.backoff.ms'), maxMs: value('retry.backoff.max.ms') };
  return exponentialBackoffMs(bounds, call.attempts, work.scope.context.draw('retry-backoff'));
}

/**
 * Returns whether metadata requested after the command has arrived, even if it is incomplete. The call fails if a topic
 * is missing from it.
 */
function isReadyToDescribe(work: Work, call: AdminCall, topics: readonly string[]): boolean {
  const { metadata } = work.state;
  if (call.responses.length > 0) return true;
  if (
    metadata.inFlight ||
    metadata.lastAttemptUs < call.issuedUs ||
    (metadata.lastSuccessUs ?? -1) < metadata.lastAttemptUs
  )
    return false;
  const missing = topics.find((topic) => (mapGet(metadata.topics, topic)?.partitions.length ?? 0) === 0);
  if (missing === undefined) return true;
  replaceCall(work, call, null);
  finish(work, call.command, {
    error: 'IllegalArgumentException',
    message: missingTopicMessage(missing, (work.state.config.features ?? FEATURES).release),
  });
  return false;
}

/** Returns the outcome of a call after a successful response, or null if it needs another request. */
function outcomeOf(
  { state, scope }: Work,
  { command, responses: earlier }: AdminCall,
  frame: ResponseFrame,
): CallOutcome | null {
  const responses = [...earlier, frame];
  if (frame.api === 'FindCoordinator') return null;
  if (isShareGroupCommand(command)) return shareGroupOutput(command, responses);
  if (isClusterCommand(command)) return clusterOutput(command, responses, scope.context.nowMs);
  if (command.type === 'resetOffsets') return resetOutcome(command, earlier, frame);
  if (command.type === 'describeConsumerGroup') return describeGroupOutcome(command.group, responses);
  if (command.type !== 'describeTopics') return successOutput(command, frame);
  const [configs] = responses;
  if (configs?.api !== 'DescribeConfigs' || frame.api !== 'ListPartitionReassignments') return null;
  const pages = responses.flatMap((one) => (one.api === 'DescribeTopicPartitions' ? [one.body] : []));
  const { release } = state.config.features ?? FEATURES;
  const params = {
    metadata: state.metadata,
    configs: configs.body,
    reassignments: reassignmentsIn(frame.body),
    pages,
    release,
  };
  return topicsOutput(params, command.topics, command.report ?? null);
}

function onRequest(work: Work, event: RequestEvent): void {
  if (event.type === 'response' && event.tag !== METADATA_TAG) onResponse(work, event.tag, event.frame);
  else if (event.type === 'failed') onRequestFailed(work, event);
}

function callOf(work: Work, tag: string): AdminCall | undefined {
  return work.state.calls.find((call) => call.sent && tagOf(call.command) === tag);
}

/** Retries a call after a failed request. As in Kafka's admin client, retries stop at the call's deadline. */
function onRequestFailed(work: Work, event: Extract<RequestEvent, { type: 'failed' }>): void {
  const call = callOf(work, event.tag);
  if (call?.command.type === 'listApiVersions' && event.reason === 'refused') {
    // BrokerApiVersionsCommand has a client of its own, which does not retry a broker that is down.
    replaceCall(work, call, null);
    return finish(work, call.command, { error: 'DisconnectException', message: 'Connection refused' });
  }
  // A refused connection does not count as an attempt.
  if (call !== undefined) retry(work, call, event.reason === 'refused' ? 0 : 1);
}

function retry(work: Work, call: AdminCall, attempts = 1): void {
  const backoffMs = retryBackoffMs(work, call);
  replaceCall(work, call, {
    ...call,
    responses: hasCoordinator(call) ? [] : call.responses,
    sent: false,
    attempts: call.attempts + attempts,
    notBeforeUs: work.scope.context.nowUs + msToUs(backoffMs),
  });
  work.state = { ...work.state, metadata: requestUpdate(work.state.metadata) };
}

function onResponse(work: Work, tag: string, frame: ResponseFrame): void {
  const call = callOf(work, tag);
  if (call === undefined) return;
  if (call.command.type === 'describeMetadata' && frame.api === 'Metadata') {
    // A broker that has just started has no metadata yet.
    if (frame.body.brokers.length === 0) return retry(work, call);
    // Caching the leaders saves the tool's next call a round trip.
    const { topics } = applyMetadata(work.state.metadata, frame.body, work.scope.context.nowUs);
    work.state = { ...work.state, metadata: { ...work.state.metadata, topics } };
  }
  const result = responseError(frame);
  if (
    result.error === 'NOT_CONTROLLER' ||
    (result.error === 'NOT_LEADER_OR_FOLLOWER' && isClusterCommand(call.command) && !('broker' in call.command)) ||
    (isRetriable(result.error) &&
      ['createTopic', 'deleteRecords', 'listOffsets', 'listGroups'].includes(call.command.type) &&
      result.error !== 'REQUEST_TIMED_OUT' &&
      result.error !== 'UNKNOWN_TOPIC_OR_PARTITION')
  )
    return retry(work, call);
  // Rediscover a coordinator that has moved or is still loading.
  const rediscovers =
    call.command.type === 'resetOffsets' || (hasCoordinator(call) && result.error.includes('COORDINATOR'));
  if (rediscovers && isRetriable(result.error)) return retry(work, call);
  const outcome =
    result.error === 'NONE'
      ? outcomeOf(work, call, frame)
      : {
          error: exceptionName(result.error),
          message: result.message ?? errorMessage(result.error, work.state.config.features?.release),
        };
  replaceCall(work, call, outcome === null ? { ...call, sent: false, responses: [...call.responses, frame] } : null);
  if (outcome !== null) finish(work, call.command, outcome);
}

function finish(work: Work, command: AdminCommand, outcome: CallOutcome): void {
  // After a restart, the setup topics are expected to exist already.
  if (command.commandId === SETUP_COMMAND_ID && 'error' in outcome && outcome.error === 'TopicExistsException') return;
  const params = { client: work.state.config.clientId, commandId: command.commandId };
  work.scope.effects.push({
    type: 'trace',
    event:
      'text' in outcome
        ? { type: 'CommandDone', ...params, ...outcome }
        : { type: 'CommandRefused', ...params, ...outcome },
  });
  // Topics are created sequentially, so the last of many may need more than one call timeout.
  if (command.commandId === SETUP_COMMAND_ID && 'error' in outcome && outcome.error === 'TimeoutException')
    addCall(work, command);
}
