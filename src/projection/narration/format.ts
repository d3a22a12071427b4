import type { HostName } from '../../engine/kernel/units.ts';
import { quorumIdOf, zooKeeperHost, type Servers } from '../../engine/metadata/hosts.ts';
import type { DisplayEvent } from '../view.ts';
import type { Sentence } from './sentence.ts';
import { parsePartitionName } from '../../engine/kernel/partition-name.ts';

/**
 * One template per event type, so that a missing one is a type error. `host` is the machine on which the event
 * occurred.
 */
export type Templates = {
  readonly [Type in DisplayEvent['type']]: (event: Extract<DisplayEvent, { type: Type }>, host: HostName) => Sentence;
};

/** Returns whether the servers are those of a KRaft cluster. */
export function isKRaft(servers: Servers): boolean {
  return servers.some(({ host, quorumId }) => quorumId !== null && host !== zooKeeperHost(quorumId));
}

/** Returns whether a host is a broker or a control-plane server, as opposed to a client. */
export function isServer(servers: Servers, host: HostName): boolean {
  return servers.some((server) => server.host === host);
}

/** Returns the id of the KRaft controller on a host, or null if the host runs none. */
export function controllerIdOf(servers: Servers, host: HostName): number | null {
  return isKRaft(servers) ? quorumIdOf(servers, host) : null;
}

/** Formats a partition as `orders-0`. */
export function partitionName(event: { readonly topic: string; readonly partition: number }): string {
  // A record that fails before the topic's metadata is known has no partition.
  return event.partition < 0 ? event.topic : `${event.topic}-${event.partition}`;
}

/** Returns the broker whose registration znode belonged to a session, or null. */
export function registeredBroker(event: { readonly ephemerals: readonly string[] }): number | null {
  for (const path of event.ephemerals) {
    const digits = /^\/brokers\/ids\/(\d+)$/.exec(path)?.[1];
    if (digits !== undefined) return Number(digits);
  }
  return null;
}

export interface CommittedOffset {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

/** The limit on items named in a sentence. Longer lists are shown as a count. */
export const MAX_NAMED_ITEMS = 4;

/** Formats ids as `1, 2, 3`, or returns `none` if there are none. */
export function idList(ids: readonly number[], none: string): string {
  return ids.length === 0 ? none : ids.join(', ');
}

/** Formats ascending ids as ranges, such as `1–6, 8, 10–12`. */
export function idRanges(ids: readonly number[]): string {
  const ranges: [first: number, last: number][] = [];
  for (const id of ids) {
    const range = ranges.at(-1);
    if (range !== undefined && range[1] === id - 1) range[1] = id;
    else ranges.push([id, id]);
  }
  return ranges
    .map(([first, last]) =>
      last - first < 2 ? (last === first ? String(first) : `${first}, ${last}`) : `${first}–${last}`,
    )
    .join(', ');
}

/** Returns the brokers that an ISR change removed and added. */
export function isrChange(event: { readonly isr: readonly number[]; readonly previousIsr: readonly number[] }): {
  readonly removed: readonly number[];
  readonly added: readonly number[];
} {
  return {
    removed: event.previousIsr.filter((id) => !event.isr.includes(id)),
    added: event.isr.filter((id) => !event.previousIsr.includes(id)),
  };
}

/** Formats the offsets [from, end) as an inclusive range: [1, 4) becomes `1–3`. */
export function offsetRange(from: number, end: number): string {
  return end - from <= 1 ? String(from) : `${from}–${end - 1}`;
}

const KIBI = 1024;

/** Formats a size, such as `640 B` or `3.1 KiB`. */
export function byteSize(bytes: number): string {
  if (bytes < KIBI) return `${bytes} B`;
  const units = ['KiB', 'MiB', 'GiB'];
  let value = bytes / KIBI;
  let unit = 0;
  while (value >= KIBI && unit < units.length - 1) {
    value /= KIBI;
    unit++;
  }
  return `${value.toFixed(value < 10 ? 1 : 0)} ${units[unit] ?? ''}`;
}

/** Returns the number in a partition's name, such as 2 for `orders-2`. */
export function partitionNumber(key: string): number {
  return parsePartitionName(key).partition;
}

/** Returns a suffix for an error name, such as ` (too few replicas are in sync)`, or an empty string if it has none. */
export function reasonOf(error: string, reasons: Readonly<Record<string, string>>, api = ''): string {
  const reason = reasons[`${api} ${error}`] ?? reasons[error];
  return reason === undefined ? '' : ` (${reason})`;
}
