import type { Packet } from '../machine/contract.ts';

/**
 * Returns whether the first packet is the request that the second responds to. A ZooKeeper server commits many clients'
 * transactions together, so the step that sends a response may have been triggered by another client.
 */
export function isAskedBy(asked: Packet, answer: Packet): boolean {
  if (asked.from !== answer.to || asked.to !== answer.from || asked.fromSocket !== answer.toSocket) return false;
  if (answer.message?.kind === 'zkReply')
    return asked.message?.kind === 'zkRequest' && asked.message.xid === answer.message.xid;
  return asked.message?.kind === 'zkConnect';
}

export function isZooKeeperAnswer({ message }: Packet): boolean {
  return message?.kind === 'zkReply' || message?.kind === 'zkConnected';
}
