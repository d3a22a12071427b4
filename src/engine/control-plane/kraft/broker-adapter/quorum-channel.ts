import { type RaftState, controllerAddress } from '../raft/raft-state.ts';
import type { NetworkScope } from '../../../network-client/network-client.ts';
import type { NodeAddress } from '../../../network-client/contract.ts';
import {
  type ControllerChannel,
  type ControllerRequest,
  sendToController,
  onChannelInput,
} from '../../../broker/controller-client/controller-channel.ts';
import type { SystemInput } from '../../../kernel/system.ts';
import type { WireMessage } from '../../../protocol/wire.ts';

/** The node's knowledge of the quorum, which its channels need to find the active controller. */
export interface QuorumView {
  readonly raft: RaftState;
  readonly scope: NetworkScope;
}

/** Returns the address of the Raft leader that a node knows, or null (RaftControllerNodeProvider). */
export function quorumLeaderAddress({ config, leaderId }: RaftState): NodeAddress | null {
  return controllerAddress(config, leaderId);
}

/**
 * Sends a request to the controller that the channel used last. As in Kafka, the channel looks for another only after a
 * timeout, a lost connection or NOT_CONTROLLER, so it keeps waiting for a paused controller that has been replaced.
 */
export function sendToQuorum(
  channel: ControllerChannel,
  request: ControllerRequest,
  { raft, scope }: QuorumView,
): ControllerChannel {
  return sendToController(
    channel,
    request,
    controllerAddress(raft.config, channel.controllerId ?? raft.leaderId),
    scope,
  );
}

export function onQuorumChannelInput(
  channel: ControllerChannel,
  input: SystemInput<WireMessage, never>,
  { raft, scope }: QuorumView,
): ReturnType<typeof onChannelInput> {
  const result = onChannelInput(channel, input, quorumLeaderAddress(raft), scope);
  const isIdleAndClosed = input.type === 'closed' && result.channel.request === null;
  return isIdleAndClosed ? { ...result, channel: { ...result.channel, controllerId: null } } : result;
}
