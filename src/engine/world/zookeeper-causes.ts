import type { Packet } from '../machine/contract.ts';

/**
 * Returns whether the first packet is the request that the second responds to. A ZooKeeper server commits many clients'
 * transactions together, so the step that sends a response may have been triggered by another client.
 */
export function isRequestFor(request: Packet, response: Packet): boolean {
  if (request.from !== response.to || request.to !== response.from || request.fromSocket !== response.toSocket)
    return false;
  if (response.message?.kind === 'zkReply')
    return request.message?.kind === 'zkRequest' && request.message.xid === response.message.xid;
  return request.message?.kind === 'zkConnect';
}

export function isZooKeeperResponse({ message }: Packet): boolean {
  return message?.kind === 'zkReply' || message?.kind === 'zkConnected';
}
