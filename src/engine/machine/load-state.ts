import { emptyMap, type PersistentMap } from '../kernel/persistent-map.ts';
import type { InstantUs } from '../kernel/units.ts';
import type { WireMessage } from '../protocol/wire.ts';
import type { Packet } from './packet.ts';

/** What a machine's network card and request threads are doing, and their totals since the machine was created. */
export interface Load {
  readonly in: NetworkCard;
  readonly out: NetworkCard;
  readonly threads: RequestThreads;
  /** The sockets with a complete message that the process is not ready to read, oldest first. */
  readonly unreadSockets: readonly number[];
  /** The totals of the completed requests, by their name in Kafka's RequestMetrics, such as `FetchFollower`. */
  readonly requests: PersistentMap<RequestTotals>;
}

export type CardSide = 'in' | 'out';

/** One direction of a network card. Its transfers progress at equal rates (processor sharing). */
export interface NetworkCard {
  /** Each socket has at most one transfer, which ends when `progressBytes` reaches its `endBytes`. */
  readonly transfers: readonly { readonly socket: number; readonly endBytes: number }[];
  /** The bytes that each transfer has moved since the card was last idle. */
  readonly progressBytes: number;
  /** The time at which `progressBytes` and `busyUs` were updated. */
  readonly updatedUs: InstantUs;
  readonly busyUs: number;
  /** The time of the card's next event, or Infinity. */
  readonly dueUs: InstantUs;
}

/** Kafka's request queue and request handlers (RequestChannel, KafkaRequestHandlerPool). */
export interface RequestThreads {
  readonly queue: readonly Packet[];
  /** The busy threads. `freeUs` is Infinity until a thread has run the process's step, and knows its wait for the disk. */
  readonly running: readonly { readonly socket: number; readonly freeUs: InstantUs }[];
  readonly updatedUs: InstantUs;
  /** The time that all threads together have been busy until `updatedUs`. */
  readonly busyUs: number;
  /** The part of the threads' time that is a wait for the disk, counted when the wait begins. */
  readonly diskWaitUs: number;
}

export interface RequestTotals {
  readonly count: number;
  readonly queueUs: number;
  readonly localUs: number;
  readonly remoteUs: number;
  readonly sendUs: number;
}

/** A socket's send buffer and receive buffer. */
export interface SocketBuffers {
  readonly outgoing: readonly OutgoingSegment[];
  /** The end of the flush that the socket's next messages wait for. */
  readonly blockedUntilUs: InstantUs;
  /** The time of the event that ends a wait for the disk. */
  readonly dueUs: InstantUs;
  /** The bytes that were sent, and that the peer has not reported as read. */
  readonly unreadBytes: number;
  readonly incoming: readonly IncomingSegment[];
  /** The number of incoming segments that have passed the network card. */
  readonly receivedCount: number;
  /** The bytes that were read, and not yet reported to the peer. */
  readonly unreportedBytes: number;
  /** Whether a packet has left the buffer, and the process has not handled it yet. */
  readonly isReading: boolean;
  readonly request: RequestTimes | null;
}

export interface OutgoingSegment {
  /** Null closes the connection. */
  readonly message: WireMessage | null;
  /** The sequence number of its `head`. The segment itself has the next one. */
  readonly sequence: number;
  readonly notBeforeUs: InstantUs;
  readonly reportsWritten: boolean;
}

export interface IncomingSegment {
  readonly sizeBytes: number;
  /** This is null while only the `head` has arrived. */
  readonly packet: Packet | null;
}

/** The times of a connection's current request. Those that have not come yet are Infinity. */
export interface RequestTimes {
  readonly name: string;
  readonly expectsResponse: boolean;
  readonly readUs: InstantUs;
  readonly startedUs: InstantUs;
  readonly handledUs: InstantUs;
  readonly respondedUs: InstantUs;
}

const IDLE_CARD: NetworkCard = { transfers: [], progressBytes: 0, updatedUs: 0, busyUs: 0, dueUs: Infinity };

export const NO_LOAD: Load = {
  in: IDLE_CARD,
  out: IDLE_CARD,
  threads: { queue: [], running: [], updatedUs: 0, busyUs: 0, diskWaitUs: 0 },
  unreadSockets: [],
  requests: emptyMap(),
};

/** Returns a load with some fields replaced. */
export function changedLoad(load: Load, change: Partial<Load>): Load {
  return {
    in: change.in ?? load.in,
    out: change.out ?? load.out,
    threads: change.threads ?? load.threads,
    unreadSockets: change.unreadSockets ?? load.unreadSockets,
    requests: change.requests ?? load.requests,
  };
}

/** Returns the time for which one direction of a card has been busy until `nowUs`. */
export function cardBusyUs({ busyUs, transfers, updatedUs }: NetworkCard, nowUs: InstantUs): number {
  return transfers.length === 0 ? busyUs : busyUs + nowUs - updatedUs;
}

/** Returns the time for which all request threads together have been busy until `nowUs`. */
export function threadsBusyUs({ busyUs, running, updatedUs }: RequestThreads, nowUs: InstantUs): number {
  return busyUs + running.length * (nowUs - updatedUs);
}
