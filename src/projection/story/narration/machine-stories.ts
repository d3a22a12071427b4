import type { HostName } from '../../../engine/kernel/units.ts';
import { brokerHost } from '../../../engine/metadata/hosts.ts';
import { isDown } from '../../leading-replica.ts';
import type { View } from '../../view.ts';
import {
  ended,
  eventSince,
  important,
  nameOf,
  namesOf,
  waiting,
  type Action,
  type ActionStory,
  type CommandOf,
  type Progress,
} from './action-story.ts';
import { clientProgress } from './client-progress.ts';
import { controllerBefore } from './cluster-effects.ts';
import { isServer, serverProgress } from './server-progress.ts';

type ProcessType = 'killProcess' | 'stopProcess' | 'pauseProcess' | 'powerOff' | 'resumeProcess' | 'start';
type OnMachine = Action<{ readonly machine: HostName }>;

function hostsOf({ commands }: OnMachine): HostName[] {
  return [...new Set(commands.map(({ machine }) => machine))];
}

function machineProgress(action: OnMachine): Progress {
  const servers = hostsOf(action).filter((host) => isServer(action.view, host));
  if (servers.length === 0) return clientProgress(action, action.command.machine);
  return serverProgress(action, servers, action.strings.servers.working(namesOf(action, servers)));
}

/** The story of a signal to a process, or of its machine's power. */
export const processStory: ActionStory<CommandOf<ProcessType>> = {
  cause: (action) => {
    const { type } = action.command;
    const { process } = action.strings;
    const hosts = hostsOf(action);
    const isFault = type !== 'start' && type !== 'resumeProcess';
    const wasController = isFault && hosts.length === 1 && hosts[0] === controllerBefore(action);
    const names = namesOf(action, hosts).map((name) =>
      wasController ? process.asController[action.view.run.mode](name) : name,
    );
    if (action.command.type === 'powerOff' && action.command.tornPages === true) return process.tornPages(names);
    return (type === 'killProcess' && action.isUserKill ? process.killedByUser : process[type])(names);
  },
  progress: machineProgress,
};

export const zoneStory: ActionStory<CommandOf<'zone'>> = {
  cause: ({ command, strings }) => strings.zone[command.action](command.rack),
  progress: (action) => {
    const { rack } = action.command;
    const hosts = action.view.zones.find((zone) => zone.rack === rack)?.hosts ?? [];
    const isFailure = action.command.action === 'powerOff' || action.command.action === 'isolate';
    return serverProgress(action, hosts, action.strings.zone[isFailure ? 'survived' : 'working'](rack));
  },
};

export const siteStory: ActionStory<CommandOf<'siteReload'>> = {
  cause: ({ strings }) => strings.site.cause,
  progress: (action) => serverProgress(action, hostsOfServers(action.view), action.strings.site.working),
};

function hostsOfServers({ brokers, quorum }: View): HostName[] {
  return [...new Set([...brokers, ...quorum.servers].map(({ host }) => host))];
}

export const addBrokerStory: ActionStory<CommandOf<'addBroker'>> = {
  cause: ({ commands, strings }) => strings.added(commands.map(({ brokerId }) => strings.names.broker(brokerId))),
  progress: (action) => {
    const hosts = action.commands.map(({ brokerId }) => brokerHost(brokerId));
    const { headline, detail } = action.strings.servers.joined(namesOf(action, hosts));
    const progress = serverProgress(action, hosts, headline);
    return progress.state === 'ended' && progress.headline === headline ? ended({ headline, detail }) : progress;
  },
};

type AddClientType = 'addProducer' | 'addConsumer' | 'addProcessor' | 'addShareConsumer' | 'addApplication';

export const addClientStory: ActionStory<CommandOf<AddClientType>> = {
  cause: ({ commands, strings }) => strings.added(commands.map(({ name }) => name)),
  progress: (action) => clientProgress(action, action.command.name),
};

export const removeClientStory: ActionStory<CommandOf<'removeClient'>> = {
  cause: ({ commands, strings }) => strings.clients.removing(commands.map(({ client }) => client)),
  progress: (action) => {
    const { client } = action.command;
    const { clients } = action.strings;
    const isRemoved = eventSince(action, 'MachineRetired', client) !== undefined;
    return isRemoved ? ended(clients.removed(client)) : waiting(clients.closingForRemoval);
  },
};

/** A full or failed disk goes unnoticed until something is written to it. */
export const diskFaultStory: ActionStory<CommandOf<'fillDisk' | 'failDisk'>> = {
  cause: (action) => action.strings.disk[action.command.type](nameOf(action, action.command.machine)),
  progress: (action) => {
    const { machine } = action.command;
    const { disk } = action.strings;
    const name = nameOf(action, machine);
    const hasNoticed = (['LogDirFailed', 'ZooKeeperDiskRefused', 'ProcessExited'] as const).some(
      (type) => eventSince(action, type, machine) !== undefined,
    );
    if (!hasNoticed) return isServerDown(action) ? ended(disk.failsAtStart(name)) : waiting(disk.awaitsWrite);
    const progress = serverProgress(action, [machine], disk.offline(name));
    const hasExited = eventSince(action, 'ProcessExited', machine) !== undefined;
    // Each restart by the supervisor fails too, which would change the partition's headline every second.
    return hasExited && progress.state === 'waiting' ? important(`${disk.exits(name)} ${progress.awaited}`) : progress;
  },
};

function isServerDown({ view, command }: OnMachine): boolean {
  return [...view.brokers, ...view.quorum.servers].some((row) => row.host === command.machine && isDown(row));
}

export const diskRepairStory: ActionStory<CommandOf<'freeDisk' | 'healDisk'>> = {
  cause: (action) => action.strings.disk[action.command.type](nameOf(action, action.command.machine)),
  progress: (action) => {
    const { machine } = action.command;
    const { disk } = action.strings;
    const name = nameOf(action, machine);
    const hasOfflineDir = action.view.brokers.some((row) => row.host === machine && row.offlineLogDirs.length > 0);
    return isServerDown(action) || hasOfflineDir
      ? ended(disk.needsRestart(name))
      : serverProgress(action, [machine], disk.usable(name));
  },
};

export const replaceDiskStory: ActionStory<CommandOf<'replaceDisk'>> = {
  cause: (action) => action.strings.disk.replaceDisk(nameOf(action, action.command.machine)),
  progress: (action) => {
    const progress = machineProgress(action);
    const { empty } = action.strings.disk;
    if (progress.state === 'ended') return { ...progress, detail: `${progress.detail} ${empty}` };
    // The partition's own headline would say that the broker was killed.
    return important(progress.awaited);
  },
};

export const slowDiskStory: ActionStory<CommandOf<'slowDisk'>> = {
  cause: (action) => action.strings.disk.slowDisk(nameOf(action, action.command.machine), action.command.factor),
  progress: (action) => {
    const { machine, factor } = action.command;
    return ended(action.strings.disk[factor === 1 ? 'fast' : 'slow'](nameOf(action, machine)));
  },
};

export const corruptPageStory: ActionStory<CommandOf<'corruptPage'>> = {
  cause: (action) => action.strings.disk.corruptPage(nameOf(action, action.command.machine)),
  progress: ({ command, strings }) =>
    ended(strings.disk.corrupt(command.path, command.path.endsWith('.log') ? 'segment' : 'other')),
};

/** The drawing of a container network has its own reports, which follow each client's connection. */
export const configureNetworkStory: ActionStory<CommandOf<'configureNetwork'>> = {
  cause: ({ strings }) => strings.network.cause,
  progress: (action) => serverProgress(action, hostsOfServers(action.view), action.strings.network.restarted),
};
