import type { Command } from '../../engine/world/command.ts';
import { timingProfile } from '../../engine/world/timing-profile.ts';
import { peersOf } from '../lookup.ts';
import type { View } from '../view.ts';

/** The latency of a slowed link, well above normal latency in both timing profiles. */
const SLOW_LATENCY_MS = 1000;

/** The two hosts of a network link, in either order. */
export interface LinkEnds {
  readonly from: string;
  readonly to: string;
}

export function isSlow({ links }: View, { from, to }: LinkEnds): boolean {
  return links.some(({ a, b, slow }) => slow && ((a === from && b === to) || (a === to && b === from)));
}

export function slowLinkCommand(linkEnds: LinkEnds): Command {
  return { type: 'slowLink', ...linkEnds, latencyMs: SLOW_LATENCY_MS };
}

/** Returns the command that restores a link's latency to the timing profile's value for its kinds of host. */
export function restoreLinkCommand(view: View, linkEnds: LinkEnds): Command {
  const { links } = timingProfile(view.run.timing);
  const endsAmong = (rows: readonly { readonly host: string }[]): number =>
    rows.filter(({ host }) => host === linkEnds.from || host === linkEnds.to).length;
  const servers = endsAmong(view.quorum.servers);
  const withoutServer = endsAmong(view.brokers) === 2 ? links.brokerToBroker : links.clientToBroker;
  const usual = servers === 2 ? links.zookeeperToZookeeper : servers === 1 ? links.brokerToZookeeper : withoutServer;
  const [, otherZone] = view.zones.filter(({ hosts }) => hosts.includes(linkEnds.from) || hosts.includes(linkEnds.to));
  return { type: 'slowLink', ...linkEnds, latencyMs: (usual.latencyUs + (otherZone?.latencyUs ?? 0)) / 1000 };
}

/**
 * Returns whether several slow links have this machine in common. A link counts for the end at which more of the links are slow,
 * so delaying all links of one machine does not mark its peers.
 */
export function hasSlowNetwork(view: View, host: string): boolean {
  const slowPeersOf = (one: string): string[] =>
    view.links.flatMap(({ a, b, slow }) => (!slow ? [] : a === one ? b : b === one ? a : []));
  const slowShareOf = (one: string): number => slowPeersOf(one).length / peersOf(view, one).length;
  const peers = slowPeersOf(host);
  return peers.length > 1 && peers.some((peer) => slowShareOf(peer) < slowShareOf(host));
}
