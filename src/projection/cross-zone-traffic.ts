import type { InstantUs } from '../engine/kernel/units.ts';
import type { Packet } from '../engine/machine/contract.ts';
import { crossesZones } from '../engine/machine/network.ts';
import { rolesOf } from '../engine/machine/runner.ts';
import type { World } from '../engine/world/world-state.ts';
import { countBelow } from './packed-list.ts';
import { batchesIn } from './packet-batches.ts';
import type { CrossZoneTraffic, TrafficKind } from './zones-view.ts';

interface Crossing {
  readonly sentUs: InstantUs;
  readonly arrivesUs: InstantUs;
  readonly kind: TrafficKind;
  readonly topic: string;
  readonly partition: number;
  readonly bytes: number;
}

const WINDOW_S = 5;

/** Older crossings are dropped, so the distant past of a busy run shows no traffic. */
const MAX_CROSSINGS = 100_000;

const arrivalOf = ({ arrivesUs }: Crossing): InstantUs => arrivesUs;

/** Measures the record batches in the packets that travel between zones. */
export class CrossZoneMeter {
  /** In order of arrival. */
  private readonly crossings: Crossing[];

  constructor({ nowUs }: World, parent?: CrossZoneMeter) {
    this.crossings = parent?.crossings.filter(({ sentUs }) => sentUs < nowUs) ?? [];
  }

  sent(world: World, packets: readonly Packet[]): void {
    const { crossings } = this;
    if (world.topology.zones === undefined) return;
    for (const packet of packets)
      if (crossesZones(world.topology, packet.from, packet.to))
        crossings.splice(countBelow(crossings, arrivalOf, packet.arrivesUs), 0, ...crossingsIn(world, packet));
    if (crossings.length > 2 * MAX_CROSSINGS) crossings.splice(0, MAX_CROSSINGS);
  }

  /** Returns the average of the last whole seconds. */
  at(nowUs: InstantUs): readonly CrossZoneTraffic[] {
    const [from, to] = [WINDOW_S, 0].map((s) =>
      countBelow(this.crossings, arrivalOf, (Math.floor(nowUs / 1e6) - s) * 1e6),
    );
    const rows = new Map<string, CrossZoneTraffic>();
    for (const { topic, partition, kind, bytes } of this.crossings.slice(from, to)) {
      const key = `${topic}-${partition}`;
      const row = rows.get(key) ?? { key, topic, replication: 0, producers: 0, consumers: 0 };
      rows.set(key, { ...row, [kind]: row[kind] + bytes / WINDOW_S });
    }
    return [...rows.values()];
  }
}

function crossingsIn(world: World, packet: Packet): readonly Crossing[] {
  const { message, to, sentUs, arrivesUs } = packet;
  const reader = rolesOf(world.topology, to)[0] === 'client' ? 'consumers' : 'replication';
  const kind = message?.kind === 'request' ? 'producers' : reader;
  return batchesIn(world, packet).map(({ topic, partition, bytes }) => ({
    sentUs,
    arrivesUs,
    kind,
    topic,
    partition,
    bytes,
  }));
}
