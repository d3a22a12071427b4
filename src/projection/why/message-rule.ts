import type { Packet } from '../../engine/machine/contract.ts';
import type { CausedStep } from '../../engine/world/causes.ts';
import { queueTowards } from '../../engine/world/waiting-work.ts';
import type { Runner } from '../../engine/machine/runner.ts';
import { messageId, messageOf } from '../messages.ts';
import { unusualLinksOf } from '../links.ts';
import type { MessageView } from '../view.ts';
import { factStep, type ExplanationContext } from './explanation-context.ts';
import { walkChain } from './causal-chain.ts';
import type { Explanation } from './why-view.ts';

const SEARCHED_US = 20_000_000;

/** Explains why a message was sent. Returns null if the message is too old to find. */
export function explainMessage(context: ExplanationContext, id: number): Explanation | null {
  const packet = packetOf(context, id);
  if (packet === null || packet.message === null) return null;
  const { world, recent } = context;
  const message = messageOf(world, packet, packet.message, false);
  const { api, from, to } = message;
  const arrival = arrivalOf(packet, world.runners[packet.to] as Runner);
  const sender = recent.causeOf(arrival, null);
  // Many messages are periodic, so stop at the previous message of the same kind.
  const isOver = ({ input }: CausedStep): boolean => input.type === 'packet' && isSame(input.packet, packet);
  const chain = walkChain(context, recent, {
    start: arrival,
    record: null,
    concern: { key: null, isAnswer: true },
    isOver,
  });
  const ordinary = {
    ...factStep(
      context,
      { type: message.answer ? 'answers' : 'periodicRequest', from, api },
      { host: from, key: null, by: sender },
    ),
    message,
  };
  return {
    subject: { type: 'message', from, to, api: labelOf(message), answer: message.answer },
    steps: chain.length > 0 ? chain : [ordinary],
  };
}

function labelOf({ kind, label, api }: MessageView): string {
  return kind === 'zk' ? label : api;
}

/** Creates a synthetic step for the packet's arrival, so that the causal chain can start from its sender. */
function arrivalOf(packet: Packet, receiver: Runner): CausedStep {
  return {
    id: { atUs: packet.arrivesUs, machine: packet.to, step: -1 },
    input: { type: 'packet', packet },
    origin: { type: 'step', machine: packet.from, sequence: packet.sequence },
    traces: [],
    firstSequence: 0,
    endSequence: 0,
    servedFrom: queueTowards(receiver),
    begun: [],
  };
}

function isSame({ message, from, to }: Packet, other: Packet): boolean {
  return (
    from === other.from &&
    to === other.to &&
    message?.kind === other.message?.kind &&
    requestKind(message) === requestKind(other.message)
  );
}

/**
 * Identifies what a message requests. All ZooKeeper requests share one message kind, so the operation is used for them.
 */
function requestKind(message: Packet['message']): string | undefined {
  if (message?.kind === 'request' || message?.kind === 'response') return message.api;
  return message?.kind === 'zkRequest' ? JSON.stringify(message.operation) : message?.kind;
}

/** Finds a packet that is in flight, held by a cut link, or recently delivered. */
function packetOf({ world, recent }: ExplanationContext, id: number): Packet | null {
  for (const runner of world.runners) {
    for (const { input } of runner.heap.items)
      if (input.type === 'packet' && messageId(input.packet) === id) return input.packet;
    for (const { link } of unusualLinksOf(runner))
      for (const packet of link.held) if (messageId(packet) === id) return packet;
  }
  const handled = recent.lastStep(({ input }) => input.type === 'packet' && messageId(input.packet) === id, {
    atUs: world.nowUs,
    withinUs: SEARCHED_US,
  });
  return handled?.input.type === 'packet' ? handled.input.packet : null;
}
