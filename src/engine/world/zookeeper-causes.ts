import type { Packet } from '../machine/contract.ts';

/**
 * Whether a packet is what a ZooKeeper server answers with another one. A server flushes and commits the transactions of many clients together, so the
 * step that lets an answer go may have been set off by anybody's.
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
