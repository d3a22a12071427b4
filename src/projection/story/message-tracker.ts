import { assert } from '../../engine/kernel/assert.ts';
import type { InstantUs, MachineRank } from '../../engine/kernel/units.ts';
import type { Packet, TraceRecord } from '../../engine/machine/contract.ts';
import { messageId } from '../messages.ts';
import type { DescribedPacket } from './describe-packet.ts';
import { partOf, type ClassifiedPart, type MessagePart } from './message-part.ts';
import type { StoryMessage } from './story-view.ts';

/** Finished messages are kept for this long, which is longer than a lost one is drawn. */
const KEPT_US = 3_000_000;
const ENDING: ReadonlySet<TraceRecord['event']['type']> = new Set(['ProcessKilled', 'PoweredOff', 'ProcessExited']);

/** One part of a message, with what has become of it. */
export interface TrackedMessage extends ClassifiedPart {
  readonly described: DescribedPacket;
  /** A `complete` message needs no response, or has one. It may still be travelling. */
  status: { readonly name: 'awaitingResponse' | 'complete' } | { readonly name: 'lost'; readonly atUs: InstantUs };
}

/** Pairs responses with their requests, and finds the messages that are lost at a closed socket. */
export class MessageTracker {
  messages: TrackedMessage[] = [];
  /** When an injected fault last dropped or delayed a message. */
  private faultUs: InstantUs | null = null;
  /** The sockets that each machine has closed. */
  private readonly closedSockets = new Map<MachineRank, Set<number>>();
  private readonly poweredOff = new Set<MachineRank>();

  /** Returns the parts of a message, each with the part of the request that it answers. */
  partsOf(described: DescribedPacket): readonly (readonly [MessagePart, TrackedMessage | null])[] {
    const { isResponse, exchange, parts } = described;
    if (!isResponse || exchange === null) return parts.map((part) => [part, null]);
    return this.messages
      .filter(
        ({ status, described: sent }) => status.name !== 'complete' && !sent.isResponse && sent.exchange === exchange,
      )
      .flatMap((request) => {
        const { key, content } = request.part;
        const own = parts.filter((part) => part.content.link === content.link && (key === null || part.key === key));
        const empty =
          content.kind === 'fetch'
            ? partOf({ link: 'records', kind: 'fetched', records: null }, key)
            : partOf({ link: content.link, kind: 'other' }, key);
        return (own.length === 0 ? [empty] : own).map((part) => [part, request] as const);
      });
  }

  isDeliverable({ to, toSocket }: Packet): boolean {
    return !this.poweredOff.has(to) && this.closedSockets.get(to)?.has(toSocket) !== true;
  }

  movingLabelCount(atUs: InstantUs): number {
    return this.messages.filter(
      ({ prominence, described }) => prominence === 'labelled' && described.packet.arrivesUs > atUs,
    ).length;
  }

  /** `request` is what a response answers. */
  add(described: DescribedPacket, classified: ClassifiedPart, request: TrackedMessage | null): TrackedMessage {
    const { isResponse, exchange } = described;
    const { content } = classified.part;
    assert(request === null || isResponse, 'only a response to answer a request');
    // A cut link can release a response after its server has died. The request was then answered, and not lost.
    if (request !== null) request.status = { name: 'complete' };
    const expectsResponse = !isResponse && exchange !== null && !(content.kind === 'produce' && content.acks === 0);
    const status = { name: expectsResponse ? 'awaitingResponse' : 'complete' } as const;
    const tracked = { ...classified, described, status };
    this.messages.push(tracked);
    return tracked;
  }

  /** Takes the packet by which a machine closes a connection, and returns the messages that this loses. */
  takeClose({ from, fromSocket, kind }: Packet, atUs: InstantUs): readonly TrackedMessage[] {
    // A process may close a connection in reaction to a message, which it has then received.
    const isReaction = kind === 'fin' && this.faultUs !== atUs;
    this.closedSockets.set(from, (this.closedSockets.get(from) ?? new Set<number>()).add(fromSocket));
    return this.lose(
      atUs,
      ({ to, toSocket, arrivesUs }) => to === from && toSocket === fromSocket && !(isReaction && arrivesUs === atUs),
    );
  }

  /** Returns the messages that the event loses. */
  takeEvent({ id: { atUs, machine }, event }: TraceRecord): readonly TrackedMessage[] {
    if (event.type === 'FaultTriggered') this.faultUs = atUs;
    if (event.type === 'PoweredOff') this.poweredOff.add(machine);
    if (event.type === 'PoweredOn') this.poweredOff.delete(machine);
    return ENDING.has(event.type) ? this.lose(atUs, ({ to }) => to === machine) : [];
  }

  /** Marks and returns the affected messages that are still travelling or waiting. One that travels is lost on arrival. */
  lose(atUs: InstantUs, isAffected: (packet: Packet) => boolean): readonly TrackedMessage[] {
    const lost = this.messages.filter(
      ({ status, described: { packet } }) =>
        isAffected(packet) &&
        (status.name === 'awaitingResponse' || (status.name === 'complete' && packet.arrivesUs >= atUs)),
    );
    for (const tracked of lost)
      tracked.status = { name: 'lost', atUs: Math.max(atUs, tracked.described.packet.arrivesUs) };
    return lost;
  }

  evictFinished(nowUs: InstantUs): void {
    this.messages = this.messages.filter(
      (tracked) =>
        tracked.status.name === 'awaitingResponse' ||
        (lostUsOf(tracked) ?? tracked.described.packet.arrivesUs) > nowUs - KEPT_US,
    );
  }
}

function lostUsOf({ status }: TrackedMessage): InstantUs | null {
  return status.name === 'lost' ? status.atUs : null;
}

/** A lost heartbeat or a lost empty response changes nothing that the stage shows. */
export function isDrawnWhenLost({ prominence, part: { content } }: ClassifiedPart): boolean {
  if (prominence === 'labelled') return true;
  if (content.kind === 'controlPlane') return content.message.type === 'vote';
  return content.link === 'records' && content.kind !== 'other' && !('records' in content && content.records === null);
}

export function messageOf(tracked: TrackedMessage, state: StoryMessage['state'] = 'travelling'): StoryMessage {
  const { described, part, prominence } = tracked;
  const { packet, client, server, isResponse, api, sentUs } = described;
  const packetId = messageId(packet);
  return {
    id: `${packetId} ${part.key ?? part.content.kind}`,
    packetId,
    client,
    server,
    isResponse,
    api,
    sentUs,
    arrivesUs: packet.arrivesUs,
    state,
    lostUs: lostUsOf(tracked),
    isLabelled: prominence === 'labelled',
    key: part.key,
    error: part.error,
    content: part.content,
  };
}
