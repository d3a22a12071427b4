import type { SystemInput } from '../../kernel/system.ts';
import { msToUs, type BrokerId } from '../../kernel/units.ts';
import type { NodeAddress } from '../../network-client/contract.ts';
import {
  disconnectNode,
  newNetworkClient,
  onNetworkInput,
  queueRequest,
  type NetworkClientState,
  type NetworkScope,
} from '../../network-client/network-client.ts';
import { errorName } from '../../protocol/errors.ts';
import type { RequestBodies } from '../../protocol/generated/apis.ts';
import type { ResponseFrameOf, WireMessage } from '../../protocol/wire.ts';
import { CONTROLLER_LOOKUP_BACKOFF_MS } from '../contract/broker-config.ts';
import { latestVersion } from '../../protocol/api-versions.ts';

type ControllerApi =
  | 'AlterPartition'
  | 'AllocateProducerIds'
  | 'BrokerRegistration'
  | 'BrokerHeartbeat'
  | 'ControllerRegistration'
  | 'AssignReplicasToDirs'
  | 'Envelope';
export type ControllerRequest = {
  [Api in ControllerApi]: { readonly api: Api; readonly body: RequestBodies[Api] };
}[ControllerApi];
export type ControllerResponse = { [Api in ControllerApi]: ResponseFrameOf<Api> }[ControllerApi];

/**
 * Sends one request at a time to the controller that the caller names (NodeToControllerChannelManager). After a
 * lost connection or NOT_CONTROLLER, it resends the request to the current controller.
 */
export interface ControllerChannel {
  readonly client: NetworkClientState;
  /** The request in flight. */
  readonly request: ControllerRequest | null;
  /** The broker that the request was sent to, or null while no controller is known. */
  readonly controllerId: BrokerId | null;
}

const LOOKUP = 'lookup-controller';
const RECONNECT_BACKOFF_MS = 50;
const CONNECTION_SETUP_TIMEOUT_MS = 10_000;

export function newControllerChannel(owner: string, brokerId: BrokerId, requestTimeoutMs: number): ControllerChannel {
  const client = newNetworkClient({
    owner,
    clientId: String(brokerId),
    requestTimeoutMs,
    reconnectBackoffMs: RECONNECT_BACKOFF_MS,
    reconnectBackoffMaxMs: RECONNECT_BACKOFF_MS,
    // A request also expires while it waits for a connection (InterBrokerSendThread.failExpiredRequests).
    connectionSetupTimeoutMs: Math.min(CONNECTION_SETUP_TIMEOUT_MS, requestTimeoutMs),
    maxInFlightPerConnection: 1,
    discoverApiVersions: true,
  });
  return { client, request: null, controllerId: null };
}

/** Sends a request to the controller. No other request may be in flight. */
export function sendToController(
  channel: ControllerChannel,
  request: ControllerRequest,
  controller: NodeAddress | null,
  scope: NetworkScope,
): ControllerChannel {
  return sendAgain({ client: channel.client, request, controllerId: channel.controllerId }, controller, scope);
}

function sendAgain(channel: ControllerChannel, controller: NodeAddress | null, scope: NetworkScope): ControllerChannel {
  const { request, client } = channel;
  if (request === null) return channel;
  if (controller === null) {
    scope.effects.push({
      type: 'setTimer',
      owner: client.config.owner,
      name: LOOKUP,
      atUs: scope.context.nowUs + msToUs(CONTROLLER_LOOKUP_BACKOFF_MS),
    });
    return { client, request, controllerId: null };
  }
  const queued = {
    node: controller,
    // The two APIs that Kafka 3.9 sends have the same newest version in 4.4.
    version: latestVersion({ release: '4.4' }, request.api),
    tag: '',
    expectsResponse: true,
    ...request,
  };
  const result = queueRequest(client, queued, scope);
  return { client: result.client, request, controllerId: controller.nodeId };
}

/**
 * Handles a timer or network input for the channel. Once it returns a response, the caller may send the next request.
 */
export function onChannelInput(
  channel: ControllerChannel,
  input: SystemInput<WireMessage, never>,
  controller: NodeAddress | null,
  scope: NetworkScope,
): { readonly channel: ControllerChannel; readonly response: ControllerResponse | null } {
  if (input.type === 'timer' && input.name === LOOKUP)
    return { channel: sendAgain(channel, controller, scope), response: null };
  const { client, events } = onNetworkInput(channel.client, input, scope);
  let next: ControllerChannel = { client, request: channel.request, controllerId: channel.controllerId };
  let response: ControllerResponse | null = null;
  for (const event of events) {
    if (event.type === 'failed') next = sendAgain(next, controller, scope);
    if (event.type !== 'response') continue;
    // The channel sends only controller requests.
    const frame = event.frame as ControllerResponse;
    if (hasNotControllerError(frame)) {
      next = sendAgain({ ...next, client: disconnectNode(next.client, event.nodeId, scope).client }, controller, scope);
    } else {
      next = { client: next.client, request: null, controllerId: next.controllerId };
      response = frame;
    }
  }
  return { channel: next, response };
}

/**
 * Returns whether NOT_CONTROLLER appears anywhere in the response (errorCounts). On a partition, it means that the
 * leader knows of a newer controller.
 */
function hasNotControllerError(frame: ControllerResponse): boolean {
  const codes = [frame.body.errorCode];
  if (frame.api === 'AlterPartition')
    for (const topic of frame.body.topics) for (const partition of topic.partitions) codes.push(partition.errorCode);
  return codes.some((code) => errorName(code) === 'NOT_CONTROLLER');
}
