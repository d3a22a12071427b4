import type { RequestFrame, ResponseFrame } from '../../engine/protocol/wire.ts';

/** A request that the gateway has read from a real client's connection. */
export interface ReceivedRequest {
  readonly frame: RequestFrame;
  readonly connection: number;
  readonly brokerId: number;
}

/** A connection that the broker's side ended before the client had any response beyond the handshake. */
export interface UnansweredConnection {
  readonly connection: number;
  readonly brokerId: number;
  /** Null if the client had not sent a request yet. */
  readonly clientId: string | null;
}

/** A subscriber to what real clients send and receive. Unlike the run's observers, it sees the gateway's own responses. */
export interface TrafficObserver {
  received?(request: ReceivedRequest): void;
  /** Is called just before a machine sends a request that has no injected fault. Only this method may issue commands. */
  sending?(request: ReceivedRequest, machine: string): void;
  /** Is called before a response is written. It is null if the request has none, or its connection closed first. */
  completed?(request: ReceivedRequest, response: ResponseFrame | null): void;
  endedUnanswered?(connection: UnansweredConnection): void;
}
