import type { ViewportPoint } from '../../app/store/menus-and-dialogs.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { linkBetween } from '../../app/store/selectors.ts';
import { MAX_DELAY_MS } from '../../projection/links.ts';
import { brokerIdOf } from '../../engine/metadata/hosts.ts';
import type { Command } from '../../engine/world/command.ts';
import { clusterSources } from '../../projection/configs/config-rows.ts';
import { isSlow, restoreLinkCommand, slowLinkCommand, type LinkEnds } from '../../projection/configs/link-speed.ts';
import { dedicatedServers, isCut, peersOf } from '../../projection/lookup.ts';
import type { View } from '../../projection/view.ts';
import {
  issuing,
  machineName,
  only,
  SEPARATOR,
  type LinkRow,
  type MenuContext,
  type MenuEntry,
  type MenuItem,
} from './menu-entries.ts';

/** The links from one machine to a peer, or to all controllers. */
interface LinkGroup {
  readonly host: string;
  readonly peers: readonly string[];
  readonly peerName: string;
}

/** Returns every machine that has network links, brokers first. */
export function linkedHosts(view: View): readonly string[] {
  return [...view.brokers, ...dedicatedServers(view), ...view.producers, ...view.consumers, ...view.externals].map(
    ({ host }) => host,
  );
}

/** Returns a machine's Network submenu: a row for each peer, then the actions on all its links. */
export function networkEntries(
  context: MenuContext,
  { host, at }: { readonly host: string; readonly at: ViewportPoint },
  isolation: readonly MenuItem[],
): readonly MenuEntry[] {
  const { playground, view } = context;
  const { network } = context.strings.stageMenu;
  const links = peersOf(view, host).map((to) => ({ from: host, to }));
  const undelayed = links.filter((link) => !isSlow(view, link));
  const cuts = view.links.filter(({ cut }) => cut !== 'no');
  return [
    ...linkGroups(context, host).map((group) => linkRow(context, group)),
    SEPARATOR,
    ...isolation,
    ...only(undelayed.length > 0, {
      id: 'slow',
      icon: 'clock',
      text: network.delayAll,
      ...issuing(context, undelayed.map(slowLinkCommand)),
    }),
    ...delayRemoval(context, links, network.removeDelays),
    {
      id: 'split',
      icon: 'cut',
      text: network.split,
      does: 'network',
      press: () => setUiState(playground.store, { menu: { kind: 'split', host, at } }),
    },
    ...only(
      cuts.some(({ a, b }) => a !== host && b !== host),
      {
        id: 'restoreNetwork',
        icon: 'networkLink',
        text: network.restoreNetwork,
        ...issuing(
          context,
          cuts.map(({ a, b }) => ({ type: 'healLink', from: a, to: b })),
        ),
      },
    ),
  ];
}

/** Returns the brokers, then the control plane, then the clients. Only a server's own menu lists the servers singly. */
function linkGroups(context: MenuContext, host: string): readonly LinkGroup[] {
  const { view, strings, playground } = context;
  const peers = new Set(peersOf(view, host));
  const servers = dedicatedServers(view).map((server) => server.host);
  const isUntaught = playground.store.getState().uiState.revealed?.controlPlane === false;
  const peerName = view.run.mode === 'kraft' ? strings.controlPlane.controllers : strings.controlPlane.names.zookeeper;
  return linkedHosts(view).flatMap((peer): readonly LinkGroup[] => {
    if (!peers.has(peer)) return [];
    if (servers.includes(host) || !servers.includes(peer))
      return [{ host, peers: [peer], peerName: machineName(context, peer) }];
    const isHidden = isUntaught && !servers.some((server) => isCut(view.links, host, server));
    return peer === servers[0] && !isHidden ? [{ host, peers: servers, peerName }] : [];
  });
}

function linkRow(context: MenuContext, group: LinkGroup): LinkRow {
  const { network } = context.strings.stageMenu;
  const { peers, peerName } = group;
  const state = stateOf(context.view, group);
  const toggle = toggleItem(context, group);
  const isRestoring = state !== null && state !== 'delayed';
  return {
    id: peers.join(),
    text: state === null ? peerName : `${peerName}: ${network.states[state]}`,
    isFaulty: state !== null,
    toggle: {
      ...toggle,
      text: isRestoring ? network.restoreTo(peerName) : network.cutTo(peerName),
      hint: isRestoring ? network.restore : network.cut,
    },
    more: { id: 'more', icon: 'dots', text: network.moreTo(peerName), entries: () => otherFaults(context, group) },
  };
}

function stateOf(view: View, { host, peers }: LinkGroup): 'cut' | 'oneWay' | 'partly' | 'delayed' | null {
  const cuts = peers.map((peer) => linkBetween(view, host, peer)?.cut ?? 'no');
  if (cuts.every((cut) => cut === 'no')) return peers.some((to) => isSlow(view, { from: host, to })) ? 'delayed' : null;
  if (cuts.every((cut) => cut === 'both')) return 'cut';
  return cuts.every((cut) => cut === 'aToB' || cut === 'bToA') ? 'oneWay' : 'partly';
}

/** Returns the item that restores the links if any is cut, and otherwise cuts them. */
function toggleItem(context: MenuContext, { host, peers }: LinkGroup): MenuItem {
  const { network } = context.strings.stageMenu;
  const cut = peers.filter((peer) => isCut(context.view.links, host, peer));
  const commands = (type: 'cutLink' | 'healLink', hosts: readonly string[]): readonly Command[] =>
    hosts.map((to) => ({ type, from: host, to }));
  return cut.length > 0
    ? {
        id: 'cutOrRestore',
        icon: 'networkLink',
        text: network.restoreLink,
        ...issuing(context, commands('healLink', cut)),
      }
    : { id: 'cutOrRestore', icon: 'cut', text: network.cutLink, ...issuing(context, commands('cutLink', peers)) };
}

/** Returns the menu of one network link. */
export function linkEntries(context: MenuContext, { from, to }: LinkEnds): readonly MenuEntry[] {
  const group = { host: from, peers: [to], peerName: machineName(context, to) };
  return [toggleItem(context, group), SEPARATOR, ...otherFaults(context, group)];
}

const DELAYS_MS = [1000, 3000];
const DEFAULT_LAG_MS = 30_000;

/** Returns the delays and the one-way cuts. */
function otherFaults(context: MenuContext, { host, peers, peerName }: LinkGroup): readonly MenuEntry[] {
  const { view } = context;
  const { network } = context.strings.stageMenu;
  const links = peers.map((to) => ({ from: host, to }));
  // With this delay each way, a follower's Fetch takes twice as long as the leader waits for it.
  const lagMs = Number(clusterSources(view.configs).staticConfigs['replica.lag.time.max.ms'] ?? DEFAULT_LAG_MS);
  const delaysMs = [...new Set([...DELAYS_MS, Math.min(lagMs, MAX_DELAY_MS)])].toSorted((a, b) => a - b);
  const name = machineName(context, host);
  const oneWay = (id: string, text: string, ends: readonly LinkEnds[]): readonly MenuItem[] => {
    const commands = ends
      .filter((link) => !isBlocked(view, link))
      .map((link): Command => ({ type: 'cutLink', ...link, oneWay: true }));
    return only(commands.length > 0, { id, icon: 'arrowRight', text, ...issuing(context, commands) });
  };
  return [
    ...delaysMs.map((latencyMs, i): MenuItem => ({
      id: i === 0 ? 'slow' : `slow${latencyMs}`,
      icon: 'clock',
      text: network.delay(latencyMs / 1000),
      hint: network[latencyMs >= lagMs ? effectOfLongDelay(view, links) : 'eachWay'],
      ...issuing(
        context,
        links.map((link) => ({ type: 'slowLink', ...link, latencyMs })),
      ),
    })),
    ...delayRemoval(context, links, network.removeDelay),
    SEPARATOR,
    ...oneWay('cutOutgoing', network.cutOneWay(name, peerName), links),
    ...oneWay(
      'cutIncoming',
      network.cutOneWay(peerName, name),
      peers.map((from) => ({ from, to: host })),
    ),
  ];
}

/**
 * Returns what a delay above the lag limit does to a partition that is being written. If the follower is also the
 * controller, the leader's request to remove it needs the same link, and may never get through.
 */
function effectOfLongDelay(view: View, links: readonly LinkEnds[]): 'leavesIsr' | 'delaysIsrChange' | 'eachWay' {
  const { run, partitions, producers, metadata, quorum } = view;
  const controller =
    run.mode === 'zookeeper'
      ? metadata.controller
      : brokerIdOf(run.servers, quorum.servers.find(({ role }) => role === 'leading')?.host ?? '');
  const followers = links.flatMap(({ from, to }) => {
    const ids = [from, to].map((host) => brokerIdOf(run.servers, host));
    return partitions.flatMap(({ topic, leader, isr }) =>
      ids.includes(leader) &&
      ids.every((id) => id !== null && isr.includes(id)) &&
      producers.some((row) => row.topic === topic)
        ? ids.filter((id) => id !== leader)
        : [],
    );
  });
  if (followers.length === 0) return 'eachWay';
  return followers.some((id) => id !== controller) ? 'leavesIsr' : 'delaysIsrChange';
}

function delayRemoval(context: MenuContext, links: readonly LinkEnds[], text: string): readonly MenuItem[] {
  const { view } = context;
  const commands = links.filter((link) => isSlow(view, link)).map((link) => restoreLinkCommand(view, link));
  return only(commands.length > 0, { id: 'speed', icon: 'clock', text, ...issuing(context, commands) });
}

/** Returns whether packets cannot travel in the given direction. */
function isBlocked(view: View, { from, to }: LinkEnds): boolean {
  const link = linkBetween(view, from, to);
  return link !== null && (link.cut === 'both' || link.cut === (link.a === from ? 'aToB' : 'bToA'));
}

/** Returns the commands that cut every link between the given machines and all others. */
export function splitCommands(view: View, side: readonly string[]): readonly Command[] {
  return side.flatMap((from) =>
    peersOf(view, from)
      .filter((to) => !side.includes(to) && linkBetween(view, from, to)?.cut !== 'both')
      .map((to): Command => ({ type: 'cutLink', from, to })),
  );
}
