import type { InstantUs } from '../kernel/units.ts';
import type { Packet } from '../machine/contract.ts';
import type { Invariant } from './invariant.ts';
import { trimOldest } from './trim.ts';

/** The control requests that one broker process has received. */
interface ControlRequests {
  /** The requests without a response, by socket and correlation id. */
  readonly pending: Map<string, { readonly controllerEpoch: number; readonly arrivesUs: InstantUs }>;
  /** The highest controller epoch that the broker has accepted, and when it first responded to it. */
  highest: { readonly controllerEpoch: number; readonly sinceUs: InstantUs };
}

/**
 * Checks that a broker rejects a control request whose controller epoch is lower than one that it has accepted since it
 * started. The trace has no event for an accepted request, so this reads the requests and responses on the network.
 */
export function staleControllersRejected(): Invariant {
  const brokers = new Map<number, ControlRequests>();
  return {
    id: 'stale-controllers-rejected',
    events: ['ProcessStarting'],
    onTrace: ({ id }) => void brokers.delete(id.machine),
    trim() {
      for (const { pending } of brokers.values()) trimOldest(pending);
    },
    onPacket(packet, { violations }) {
      const detail = onPacket(brokers, packet);
      const at = { atUs: packet.sentUs, machine: packet.from, step: 0 };
      if (detail !== null) violations.push({ invariant: 'stale-controllers-rejected', at, detail });
    },
  };
}

function onPacket(brokers: Map<number, ControlRequests>, packet: Packet): string | null {
  const { message } = packet;
  if (message === null || (message.kind !== 'request' && message.kind !== 'response')) return null;
  if (message.api !== 'LeaderAndIsr' && message.api !== 'UpdateMetadata' && message.api !== 'StopReplica') return null;
  if (message.kind === 'request') {
    const broker = brokers.get(packet.to) ?? { pending: new Map(), highest: { controllerEpoch: -1, sinceUs: 0 } };
    brokers.set(packet.to, broker);
    const request = { controllerEpoch: message.body.controllerEpoch, arrivesUs: packet.arrivesUs };
    broker.pending.set(`${packet.toSocket} ${message.correlationId}`, request);
    return null;
  }
  const broker = brokers.get(packet.from);
  const key = `${packet.fromSocket} ${message.correlationId}`;
  const request = broker?.pending.get(key);
  if (broker === undefined || request === undefined) return null;
  broker.pending.delete(key);
  if (message.body.errorCode !== 0) return null;
  const { controllerEpoch, arrivesUs } = request;
  if (controllerEpoch > broker.highest.controllerEpoch) broker.highest = { controllerEpoch, sinceUs: packet.sentUs };
  // A cut link delays responses, so only a request that arrived after the newer one was answered is known to be later.
  return controllerEpoch < broker.highest.controllerEpoch && arrivesUs > broker.highest.sinceUs
    ? `a broker accepted ${message.api} from controller epoch ${controllerEpoch} after epoch ${broker.highest.controllerEpoch}`
    : null;
}
