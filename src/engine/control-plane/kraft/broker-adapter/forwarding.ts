import type { ApiName } from '../../../protocol/generated/apis.ts';
import type { ControllerChannel } from '../../../broker/controller-client/controller-channel.ts';
import type { RequestFrame, WireMessage } from '../../../protocol/wire.ts';
import type { EpochMs } from '../../../kernel/units.ts';
import { type QuorumView, sendToQuorum, onQuorumChannelInput } from './quorum-channel.ts';
import {
  type CreateTopicsRequestCreatableTopic,
  createTopicsRequest,
} from '../../../protocol/generated/create-topics-request.ts';
import { makeRequest } from '../../../protocol/frames.ts';
import { latestVersion } from '../../../protocol/api-versions.ts';
import { wrapRequest, unwrapResponse } from './envelope.ts';
import type { SystemInput } from '../../../kernel/system.ts';
import type { BrokerScope } from '../../../broker/contract/contract.ts';
import { inFlightCount } from '../../../network-client/network-client.ts';
import { NO_NODE, type RespondEffect } from '../raft/raft-state.ts';

/** The owner of the connection on which a broker forwards admin requests. */
export const FORWARDING = 'forwarding';

/** A request that has waited this long for the controller is dropped. */
const RETRY_TIMEOUT_MS = 60_000;

/** The requests that a broker passes on to the active controller. */
const FORWARDED_APIS = [
  'CreateTopics',
  'CreatePartitions',
  'DeleteTopics',
  'IncrementalAlterConfigs',
  'AlterConfigs',
  'AlterClientQuotas',
  'ElectLeaders',
  'AlterPartitionReassignments',
  'ListPartitionReassignments',
  'DescribeQuorum',
  'AddRaftVoter',
  'RemoveRaftVoter',
  'UnregisterBroker',
  'UnregisterController',
  'UpdateFeatures',
] as const satisfies readonly ApiName[];

export type ForwardedApi = (typeof FORWARDED_APIS)[number];

export function isForwarded(frame: RequestFrame): frame is Extract<RequestFrame, { readonly api: ForwardedApi }> {
  return FORWARDED_APIS.some((api) => api === frame.api);
}

/** Forwards admin requests one at a time (ForwardingManager). The first in the queue is in flight. */
export interface ForwardingManager {
  readonly channel: ControllerChannel;
  readonly queue: readonly ForwardedRequest[];
}

interface ForwardedRequest {
  /** This is null for a topic that the broker creates automatically, where nobody waits for the response. */
  readonly requestId: number | null;
  readonly frame: RequestFrame;
  readonly queuedMs: EpochMs;
}

export function forwardRequest(
  manager: ForwardingManager,
  request: Omit<ForwardedRequest, 'queuedMs'>,
  quorum: QuorumView,
): ForwardingManager {
  return sendNextRequest(
    { ...manager, queue: [...manager.queue, { ...request, queuedMs: quorum.scope.context.nowMs }] },
    quorum,
  );
}

/** Asks the controller to create the topics that are not already on their way (AutoTopicCreationManager). */
export function forwardTopicCreation(
  manager: ForwardingManager,
  topics: readonly CreateTopicsRequestCreatableTopic[],
  quorum: QuorumView,
): ForwardingManager {
  const isQueued = (name: string): boolean =>
    manager.queue.some(
      ({ frame }) => frame.api === 'CreateTopics' && frame.body.topics.some((topic) => topic.name === name),
    );
  const body = createTopicsRequest({ topics: topics.filter(({ name }) => !isQueued(name)) });
  if (body.topics.length === 0) return manager;
  const { features, local } = quorum.raft.config;
  const frame = makeRequest({
    api: 'CreateTopics',
    version: latestVersion(features, 'CreateTopics'),
    correlationId: 0,
    clientId: String(local.id),
    body,
  });
  return forwardRequest(manager, { requestId: null, frame }, quorum);
}

function sendNextRequest(manager: ForwardingManager, quorum: QuorumView): ForwardingManager {
  const [next] = manager.queue;
  if (next === undefined || manager.channel.request !== null) return manager;
  return {
    ...manager,
    channel: sendToQuorum(manager.channel, { api: 'Envelope', body: wrapRequest(next.frame) }, quorum),
  };
}

/**
 * Handles a timer or network input, and passes the controller's response on to the client. `Simplified:` an expired request
 * closes its connection, where Kafka responds with REQUEST_TIMED_OUT.
 */
export function onForwardingInput(
  manager: ForwardingManager,
  input: SystemInput<WireMessage, never>,
  quorum: QuorumView,
  scope: BrokerScope,
): ForwardingManager {
  const isExpired = ({ queuedMs }: ForwardedRequest): boolean => scope.context.nowMs - queuedMs >= RETRY_TIMEOUT_MS;
  const [first, ...waiting] = manager.queue;
  const isSent = inFlightCount(manager.channel.client, manager.channel.controllerId ?? NO_NODE) > 0;
  const givesUp = first !== undefined && isExpired(first) && !isSent;
  const { channel, response } = onQuorumChannelInput(
    givesUp ? { ...manager.channel, request: null } : manager.channel,
    input,
    quorum,
  );
  if (first === undefined || (!givesUp && response?.api !== 'Envelope')) return { ...manager, channel };
  if (response?.api === 'Envelope' && first.requestId !== null) {
    const { api, body } = unwrapResponse(first.frame, response.body);
    scope.effects.push({ type: 'respond', requestId: first.requestId, api, body } as RespondEffect);
  }
  for (const { requestId } of (givesUp ? manager.queue : waiting).filter(isExpired))
    if (requestId !== null) scope.effects.push({ type: 'closeRequest', requestId });
  return sendNextRequest({ channel, queue: waiting.filter((request) => !isExpired(request)) }, quorum);
}
