import type { InstantUs, MachineRank } from '../kernel/units.ts';
import type { WireMessage } from '../protocol/wire.ts';

/** One segment of a TCP-like connection between two machines. Socket ids are per machine and never reused. */
export interface Packet {
  /**
   * With hardware, a `head` announces a message that the sender's network card has begun to send, and a `window` reports
   * bytes that the receiver has read.
   */
  readonly kind: 'syn' | 'synAck' | 'data' | 'fin' | 'rst' | 'head' | 'window';
  readonly from: MachineRank;
  readonly to: MachineRank;
  readonly fromSocket: number;
  /** This is -1 in a SYN, which names a port instead. */
  readonly toSocket: number;
  readonly port: number;
  /** In a SYN that goes through a container network, the port of the broker's configured listener. */
  readonly listenerPort?: number;
  /** The bytes that a `head` announces, or that a `window` reports. */
  readonly byteCount?: number;
  readonly message: WireMessage | null;
  readonly sizeBytes: number;
  /** When the process wrote a message that then waited in its socket's buffer. Only observers read this. */
  readonly writtenUs?: InstantUs;
  readonly sentUs: InstantUs;
  readonly arrivesUs: InstantUs;
  /** The sender's sequence number, which orders packets that arrive at the same time. */
  readonly sequence: number;
}

/** Returns the size of a message on the wire, with the headers of TCP and IP. */
export function wireBytes(message: WireMessage | null): number {
  return 40 + (message?.sizeBytes ?? 0);
}
