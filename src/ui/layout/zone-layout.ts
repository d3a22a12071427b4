import type { ZoneView } from '../../projection/zones-view.ts';
import type { SimpleInput } from './simple-layout.ts';

/** How Replicas arranges a cluster by zone. */
export interface ZoneColumns {
  /** `slots` are the zone's brokers with a replica, or one empty place. `rows` are its other servers. */
  readonly zones: readonly {
    readonly zone: ZoneView;
    readonly slots: readonly string[];
    readonly rows: readonly string[];
  }[];
  readonly slots: SimpleInput['brokers'];
  /** The most rows that a zone has. */
  readonly rowCount: number;
}

const MAX_ROWS = 4;
const MAX_SLOTS = 6;

/** Returns null if there are no zones to draw, if they would not fit, or if a broker is in none. */
export function zoneColumnsOf(
  all: readonly ZoneView[],
  brokers: SimpleInput['brokers'],
  servers: readonly string[],
): ZoneColumns | null {
  const hosting = brokers.filter(({ hasReplica }) => hasReplica).map(({ host }) => host);
  const zones = all.map((zone) => {
    const slots = zone.hosts.filter((host) => hosting.includes(host));
    return {
      zone,
      slots: slots.length > 0 ? slots : [`zone ${zone.rack}`],
      rows: zone.hosts.filter((host) => servers.includes(host) && !slots.includes(host)),
    };
  });
  const slots = zones.flatMap((zone) => zone.slots).map((host) => ({ host, hasReplica: hosting.includes(host) }));
  const rowCount = Math.max(...zones.map(({ rows }) => rows.length));
  const isComplete = brokers.every(({ host }) => all.some(({ hosts }) => hosts.includes(host)));
  return zones.length > 1 && isComplete && rowCount <= MAX_ROWS && slots.length <= MAX_SLOTS
    ? { zones, slots, rowCount }
    : null;
}

/** Returns the zones with the producer's first and the consumer's last, so that both clients can be drawn inside them. */
export function betweenClients(
  zones: readonly ZoneView[],
  { producer = '', consumer = '' }: Readonly<Record<'producer' | 'consumer', string | undefined>>,
): readonly ZoneView[] {
  const rankOf = ({ hosts }: ZoneView): number => (hosts.includes(producer) ? -1 : hosts.includes(consumer) ? 1 : 0);
  return zones.toSorted((a, b) => rankOf(a) - rankOf(b));
}

/** Returns the machines in the order of their zones. */
export function byZone<T extends { readonly host: string }>(
  machines: readonly T[],
  zones: readonly ZoneView[],
): readonly T[] {
  const indexOf = ({ host }: T): number => zones.findIndex(({ hosts }) => hosts.includes(host));
  return zones.length < 2 ? machines : machines.toSorted((a, b) => indexOf(a) - indexOf(b));
}
