import type { HostName } from '../../../engine/kernel/units.ts';
import type { LinksName } from './actions-en.ts';
import { isSlow, type LinkEnds } from '../../configs/link-speed.ts';
import { diagnosisOf } from '../../diagnosis/diagnose.ts';
import { brokerById, isCut, peersOf, replicaOn, shownPartitions } from '../../lookup.ts';
import { hasQuorum, type View } from '../../view.ts';
import {
  ended,
  eventSince,
  important,
  lasting,
  nameOf,
  namesOf,
  waiting,
  type Action,
  type ActionStory,
  type CommandOf,
  type Progress,
} from './action-story.ts';
import { clientProgress, partitionsCutFrom } from './client-progress.ts';
import { effectsOf, partitionStatesOf } from './cluster-effects.ts';
import { areQuorum, isServer, serverProgress } from './server-progress.ts';

type OnLinks = Action<LinkEnds>;

/** Returns the machine that is at one end of every link, with the other ends, or null if there is none. */
function hubOf({ commands, command }: OnLinks): { readonly host: HostName; readonly peers: HostName[] } | null {
  const host = [command.from, command.to].find((end) => commands.every(({ from, to }) => from === end || to === end));
  return host === undefined
    ? null
    : { host, peers: [...new Set(commands.map(({ from, to }) => (from === host ? to : from)))] };
}

function endsOf({ commands }: OnLinks): HostName[] {
  return [...new Set(commands.flatMap(({ from, to }) => [from, to]))];
}

/** Returns the machines that the story is about: the hub, or for a single link both ends. */
function subjectsOf(action: OnLinks): HostName[] {
  const hub = hubOf(action);
  return hub === null || hub.peers.length === 1 ? endsOf(action) : [hub.host];
}

/** Names the links, such as `the link between broker 1 and broker 2`. */
function linksName(action: OnLinks): LinksName {
  const { links } = action.strings;
  const hub = hubOf(action);
  if (hub === null) return links.several(action.commands.length);
  const [name, peers] = [nameOf(action, hub.host), namesOf(action, hub.peers)];
  if (peers.length === 1) return links.between(name, peers.join());
  return areQuorum(action.view, hub.peers)
    ? links.between(name, links.quorum[action.view.run.mode])
    : links.of(name, peers.length);
}

/** Returns the client that an action concerns, if it concerns no link between two servers. */
function clientOf(action: OnLinks): HostName | undefined {
  const { view, commands } = action;
  const joinsServers = commands.some(({ from, to }) => isServer(view, from) && isServer(view, to));
  return joinsServers ? undefined : endsOf(action).find((host) => !isServer(view, host));
}

/** Returns the machine that the cuts have left without any link, if there is one. */
function isolatedBy(action: OnLinks): HostName | null {
  const { view } = action;
  const hub = hubOf(action);
  if (hub === null || hub.peers.length === 1) return null;
  return peersOf(view, hub.host).every((peer) => isCut(view.links, hub.host, peer)) ? hub.host : null;
}

export const cutLinkStory: ActionStory<CommandOf<'cutLink'>> = {
  cause: (action) => {
    const { view, command } = action;
    const { links } = action.strings;
    const hub = hubOf(action);
    if (hub === null) return links.split;
    if (isolatedBy(action) !== null) return links.isolated(nameOf(action, hub.host));
    if (command.oneWay !== true) return links.cut(linksName(action));
    const others =
      hub.peers.length > 1 && areQuorum(view, hub.peers) ? [links.quorum[view.run.mode]] : namesOf(action, hub.peers);
    const own = [nameOf(action, hub.host)];
    return command.from === hub.host ? links.cutOneWay(own, others) : links.cutOneWay(others, own);
  },
  progress: (action) => {
    const { view } = action;
    const { links } = action.strings;
    const client = clientOf(action);
    if (client !== undefined) return clientProgress(action, client, links.unneeded(client));
    const progress = serverProgress(action, subjectsOf(action), isrOutcome(action) ?? links.noChange);
    const isolated = view.brokers.find(({ host }) => host === isolatedBy(action));
    // Until the broker's session expires, the partition's headline would only repeat the cause.
    if (progress.state === 'waiting' && view.metadata.liveBrokers.includes(isolated?.brokerId ?? -1))
      return important(progress.awaited);
    const cutOff = [...view.producers, ...view.consumers].filter((row) => partitionsCutFrom(view, row).length > 0);
    if (progress.state === 'waiting' || cutOff.length === 0) return progress;
    return { ...progress, detail: `${progress.detail} ${links.clientsCutOff(cutOff.map(({ host }) => host))}` };
  },
};

/** Returns a headline that names the ends which have left an ISR since the action and are still out of it. */
function isrOutcome(action: OnLinks): string | null {
  const { view, events } = action;
  const left = events.flatMap(({ event }) => {
    if (event.type !== 'IsrChanged' || event.topic.startsWith('__')) return [];
    const key = `${event.topic}-${event.partition}`;
    const isr = replicaOn(brokerById(view, event.leader), key)?.isr ?? event.isr;
    return event.previousIsr.filter((id) => !event.isr.includes(id) && !isr.includes(id));
  });
  const names = [...new Set(left)].sort((a, b) => a - b).map(action.strings.names.broker);
  return names.length === 0 ? null : action.strings.links.leftIsr(names);
}

function restoredProgress(action: OnLinks): Progress {
  const client = clientOf(action);
  if (client !== undefined) return clientProgress(action, client);
  const {
    view,
    commands,
    strings: { links },
  } = action;
  const isFaulty = commands.some((link) => isSlow(view, link) || isCut(view.links, link.from, link.to));
  const progress = serverProgress(action, subjectsOf(action), isFaulty ? links.stillFaulty : links.settled);
  // What is still wrong with a partition ends within moments, so it stays in the second line.
  return progress.state === 'waiting' ? important(progress.awaited) : progress;
}

export const healLinkStory: ActionStory<CommandOf<'healLink'>> = {
  cause: (action) => action.strings.links.restored(linksName(action)),
  progress: restoredProgress,
};

export const slowLinkStory: ActionStory<CommandOf<'slowLink'>> = {
  cause: (action) => {
    const { view, command, strings } = action;
    if (isSlow(view, command)) return strings.links.delayed(linksName(action), command.latencyMs / 1000);
    const isOnlyLatency = [command.jitterMs, command.lossPercent, command.bytesPerSecond].every((n) => n === undefined);
    return (isOnlyLatency ? strings.links.undelayed : strings.links.changed)(linksName(action));
  },
  progress: (action) => (isSlow(action.view, action.command) ? delayProgress(action) : restoredProgress(action)),
};

function delayProgress(action: Action<CommandOf<'slowLink'>>): Progress {
  const { view, command } = action;
  const { links } = action.strings;
  const roundTripSeconds = (2 * command.latencyMs) / 1000;
  const { shrunk } = partitionStatesOf(view);
  const removal = shrunk.length === 0 ? null : action.strings.servers.shrunk(shrunk);
  const followers = slowFollowersOf(view, action.commands);
  const effects = effectsOf(action);
  if (followers.length > 0) {
    const { headline, detail } = links.commitsWait(namesOf(action, followers), roundTripSeconds);
    return lasting({ headline, detail: [removal ?? detail, ...effects].join(' ') });
  }
  if (removal !== null) return waiting(removal);
  const left = isrOutcome(action);
  if (left !== null) return ended({ headline: left, detail: [links.tooSlow, ...effects].join(' ') });
  const carriesHeartbeats = endsOf(action).some((host) => areQuorum(view, [host]));
  const isIntact =
    hasQuorum(view.quorum) &&
    view.brokers.every(
      ({ process, brokerId }) => process !== 'running' || view.metadata.liveBrokers.includes(brokerId),
    );
  const heartbeats = carriesHeartbeats ? [isIntact ? links.heartbeatsInTime : links.lateHeartbeats] : [];
  const detail = [links.roundTrip(roundTripSeconds), ...heartbeats, ...effects].join(' ');
  return lasting({ headline: links.delayed(linksName(action), command.latencyMs / 1000), detail });
}

/** Returns the in-sync followers that fetch from their leaders over one of the links. */
function slowFollowersOf(view: View, links: readonly LinkEnds[]): HostName[] {
  const followers = shownPartitions(view.partitions, null).flatMap((partition) => {
    const diagnosis = diagnosisOf(partition, view);
    if (diagnosis.kind === 'unavailable') return [];
    const leading = brokerById(view, diagnosis.leader);
    const inSync = (replicaOn(leading, partition.key)?.isr ?? [])
      .filter((id) => !diagnosis.stalledFollowers.includes(id))
      .flatMap((id) => brokerById(view, id)?.host ?? []);
    return inSync.filter((host) =>
      links.some(({ from, to }) => (from === host && to === leading?.host) || (to === host && from === leading?.host)),
    );
  });
  return [...new Set(followers)].sort();
}

/** A lost acknowledgment ends with the producer's retry, whose result `producer-reports.ts` reports. */
export const injectFaultStory: ActionStory<CommandOf<'injectFault'>> = {
  cause: ({ command, strings: { fault } }) =>
    losesAcknowledgment(command) ? fault.acknowledgment.cause : fault.cause(command.api, command.action),
  progress: (action) => {
    const { view, command } = action;
    const { api, action: effect } = command;
    const { fault } = action.strings;
    const isPending = view.pendingFaults.some((row) => row.api === api && row.action === effect);
    const lost = losesAcknowledgment(command) ? view.lostAcknowledgment : null;
    if (lost !== null && lost.atUs >= action.atUs && lost.retry === null)
      return important(fault.acknowledgment.lost(lost.client, lost.key, lost.offset));
    if (isPending) return waiting(losesAcknowledgment(command) ? fault.acknowledgment.awaits : fault.awaits(api));
    return ended(eventSince(action, 'FaultTriggered') === undefined ? fault.unused : fault.triggered(api, effect));
  },
};

function losesAcknowledgment({ api, action }: CommandOf<'injectFault'>): boolean {
  return api === 'Produce' && action === 'dropResponse';
}
