import type { Packet } from '../../engine/machine/contract.ts';
import { acceptPacket } from '../../engine/machine/runner.ts';
import { decodeFrame, encodeFrame } from '../../engine/protocol/frames.ts';
import type { RequestFrame, ResponseFrame } from '../../engine/protocol/wire.ts';
import { runnerOf, type World } from '../../engine/world/world-state.ts';
import { BadInput } from '../checker.ts';
import { required } from '../../engine/kernel/assert.ts';

/** One request, usually on a connection of its own. `result` is undefined until the response arrives. */
export interface Exchange {
  readonly request: RequestFrame;
  /** Set to keep the connection open after the response, for `Probe.sendAfter`. */
  keepsConnection?: boolean;
  /** The addresses of the connection, once it is open. */
  route?: Pick<Packet, 'to' | 'fromSocket' | 'toSocket' | 'port'>;
  result?: ResponseFrame | 'disconnected';
}

const LATENCY_US = 500;

/**
 * Sends single Kafka requests to a chosen server, as the recorder did. It acts as the network stack of a powered-off
 * machine, so servers see an ordinary client. Requests and responses pass through their wire encoding.
 */
export class Probe {
  private readonly world: World;
  private readonly rank: number;
  /** The exchanges by socket id. */
  private readonly exchanges: Exchange[] = [];
  private sequence = 0;

  constructor(world: World, rank: number) {
    this.world = world;
    this.rank = rank;
  }

  send(server: { readonly host: string; readonly port: number }, request: RequestFrame): Exchange {
    const to = runnerOf(this.world, server.host)?.environment.spec.rank;
    if (to === undefined) throw new BadInput(`the cluster has no machine ${server.host}`);
    const exchange = { request: overTheWire(request) };
    const fromSocket = this.exchanges.push(exchange) - 1;
    this.transmit({ kind: 'syn', to, fromSocket, toSocket: -1, port: server.port, message: null }, this.world.nowUs);
    return exchange;
  }

  /** Sends a request on the connection that an earlier exchange has kept open. */
  sendAfter(earlier: Exchange, request: RequestFrame): Exchange {
    const route = required(earlier.route, 'an open connection');
    const exchange = { request: overTheWire(request), route };
    this.exchanges[route.fromSocket] = exchange;
    this.transmit({ ...route, kind: 'data', message: exchange.request }, this.world.nowUs);
    return exchange;
  }

  /** Handles a packet of the simulated network, if it is addressed to the probe. */
  receive(packet: Packet): void {
    const exchange = packet.to === this.rank ? this.exchanges[packet.toSocket] : undefined;
    if (exchange === undefined || exchange.result !== undefined) return;
    const reply = { to: packet.from, fromSocket: packet.toSocket, toSocket: packet.fromSocket, port: 0 };
    if (packet.kind === 'synAck')
      return this.transmit({ ...reply, kind: 'data', message: exchange.request }, packet.arrivesUs);
    if (packet.message?.kind !== 'response') {
      exchange.result = 'disconnected';
      return;
    }
    exchange.result = overTheWire(packet.message);
    if (exchange.keepsConnection === true) exchange.route = reply;
    else this.transmit({ ...reply, kind: 'fin', message: null }, packet.arrivesUs);
  }

  private transmit(
    segment: Omit<Packet, 'from' | 'sizeBytes' | 'sentUs' | 'arrivesUs' | 'sequence'>,
    sentUs: number,
  ): void {
    this.sequence += 1;
    acceptPacket(required(this.world.runners[segment.to], 'a machine of that rank'), {
      ...segment,
      from: this.rank,
      sizeBytes: segment.message?.sizeBytes ?? 0,
      sentUs,
      arrivesUs: sentUs + LATENCY_US,
      sequence: this.sequence,
    });
  }
}

function overTheWire<Frame extends RequestFrame | ResponseFrame>(frame: Frame): Frame {
  return decodeFrame(encodeFrame(frame), frame) as Frame;
}
