import type { Command } from '../engine/world/command.ts';
import { type World, runnerOf } from '../engine/world/world-state.ts';
import { type Prng, pick, oneIn } from './prng.ts';
import type { PartitionImage } from '../engine/metadata/cluster-image.ts';
import type { FaultKind } from './fault-kinds.ts';
import type { MachineRole, TraceRecord } from '../engine/machine/contract.ts';
import { rolesOf } from '../engine/machine/runner.ts';
import { brokerHost } from '../engine/metadata/hosts.ts';
import { serversOf, clusterImage } from '../engine/world/cluster-image.ts';
import { ADMIN_HOST } from '../engine/world/cluster.ts';
import { brokerInProcess } from '../engine/machine/process-kinds.ts';
import { groupMembersOf } from './search-groups.ts';
import { zonesOf } from '../engine/world/zones.ts';

/** The commands that cause a fault, and those that end it. The world rejects the ones that do not apply. */
export interface Fault {
  readonly commands: readonly Command[];
  readonly undo: readonly Command[];
  /** A second fault, which strikes as soon as an event occurs, and not at all if it does not occur soon. */
  readonly sequel?: { readonly after: (record: TraceRecord) => boolean; readonly source: FaultSource };
}

/** Where the next fault should strike. */
export interface Aim {
  readonly world: World;
  readonly prng: Prng;
  /** The partition whose replicas are preferred. */
  readonly partition: PartitionImage | undefined;
  /** The machine that has just started something delicate, if the fault waited for that. */
  readonly host: string | null;
  /** The broker that a fault of a broker must strike, if the schedule has chosen one. */
  readonly victim: number | null;
}

export type FaultSource = (aim: Aim) => Fault;

/** Draws a fault of each kind. */
export const FAULT_SOURCES: Readonly<Record<FaultKind, FaultSource>> = {
  kill: (aim) => kill(brokerTarget(aim)),
  pause: (aim) => pause(brokerTarget(aim)),
  cut: (aim) => cutLinks(aim, brokerTarget(aim)),
  power: (aim) => powerCut(aim, brokerTarget(aim)),
  disk: (aim) => diskFault(aim, brokerTarget(aim)),
  controller: (aim) => {
    const machine = controllerTarget(aim);
    return pick(aim.prng, [kill(machine), pause(machine), cutLinks(aim, machine)]);
  },
  zone: ({ world, prng }) => {
    const racks = [...zonesOf(world).keys()];
    if (racks.length === 0) return { commands: [], undo: [] };
    const rack = pick(prng, racks);
    const [action, repair] = oneIn(prng, 2) ? (['powerOff', 'start'] as const) : (['isolate', 'reconnect'] as const);
    return { commands: [{ type: 'zone', rack, action }], undo: [{ type: 'zone', rack, action: repair }] };
  },
  client: (aim) => {
    const members = groupMembersOf(aim.world).map(({ clientId }) => clientId);
    const machine = members.find((one) => one === aim.host) ?? pick(aim.prng, members);
    return pick(aim.prng, [kill, kill, pause])(machine);
  },
};

/** Returns the machines that have one of the roles. */
export function hostsWith({ topology }: World, ...roles: readonly MachineRole[]): readonly string[] {
  return topology.hosts.filter((_, rank) => rolesOf(topology, rank).some((role) => roles.includes(role)));
}

/** Prefers the machine aimed at, then the partition's leader, then its in-sync followers. */
export function brokerTarget({ world, prng, partition, host, victim }: Aim): string {
  if (victim !== null) return brokerHost(victim);
  const brokers = hostsWith(world, 'broker');
  if (host !== null && brokers.includes(host) && !oneIn(prng, 3)) return host;
  if (partition === undefined) return pick(prng, brokers);
  const { leader, isr, replicas } = partition;
  const leaders = leader === null || leader < 0 ? replicas : [leader];
  const followers = isr.filter((id) => id !== leader);
  const candidates = pick(prng, [leaders, leaders, followers, followers, replicas]).map((id) => brokerHost(id));
  return pick(prng, candidates.length === 0 || oneIn(prng, 8) ? brokers : candidates);
}

/** Prefers the machine aimed at, then the active controller and the leader of ZooKeeper. */
export function controllerTarget({ world, prng, host }: Aim): string {
  const servers = serversOf(world);
  const { controller } = clusterImage(world);
  const isKRaft = world.scenario.cluster.mode === 'kraft';
  const quorum = servers.filter(({ quorumId }) => quorumId !== null);
  const leaders = servers.filter((server) => {
    const process = runnerOf(world, server.host)?.state.process.state;
    if (process?.kind === 'zooKeeper') return process.state.leading !== null;
    return controller !== null && (isKRaft ? server.quorumId : server.brokerId) === controller;
  });
  if ([...quorum, ...leaders].some((server) => server.host === host) && !oneIn(prng, 3)) return host as string;
  return pick(prng, leaders.length === 0 || oneIn(prng, 3) ? quorum : leaders).host;
}

export function isPowerCut(command: Command): boolean {
  return command.type === 'zone' ? command.action === 'powerOff' : command.type === 'powerOff';
}

export function kill(machine: string): Fault {
  return { commands: [{ type: 'killProcess', machine }], undo: [{ type: 'start', machine }] };
}

export function pause(machine: string): Fault {
  return { commands: [{ type: 'pauseProcess', machine }], undo: [{ type: 'resumeProcess', machine }] };
}

export function powerCut({ prng }: Aim, machine: string): Fault {
  const command: Command = { type: 'powerOff', machine, ...(oneIn(prng, 4) ? { tornPages: true } : {}) };
  return { commands: [command], undo: [{ type: 'start', machine }] };
}

/** Cuts a machine off from one peer or from a group of them. A one-way cut lets requests in and loses responses. */
function cutLinks({ world, prng }: Aim, machine: string): Fault {
  const others = (...roles: readonly MachineRole[]): readonly string[] =>
    hostsWith(world, ...roles).filter((host) => host !== machine && host !== ADMIN_HOST);
  const servers = others('broker', 'controller', 'zookeeper');
  const groups = [others('broker'), others('broker'), others('controller', 'zookeeper'), servers, others('client')];
  const candidates = groups.filter((one) => one.length > 0);
  const group = candidates.length === 0 ? [] : pick(prng, candidates);
  const peers = group.length > 0 && oneIn(prng, 3) ? [pick(prng, group)] : group;
  const direction = oneIn(prng, 4) ? { oneWay: true } : {};
  const links = peers.map((to) => ({ from: machine, to, ...direction }));
  return {
    commands: links.map((link) => ({ type: 'cutLink', ...link })),
    undo: links.map((link) => ({ type: 'healLink', ...link })),
  };
}

/** A broker uses a repaired disk only after a restart. */
function diskFault({ world, prng }: Aim, machine: string): Fault {
  const dirs = world.scenario.cluster.brokerConfigs['log.dirs']?.split(',') ?? [];
  const dir = dirs.length > 1 ? { dir: pick(prng, dirs).trim() } : {};
  const restart: readonly Command[] = [{ type: 'start', machine }];
  return pick<Fault>(prng, [
    { commands: [{ type: 'failDisk', machine, ...dir }], undo: [{ type: 'healDisk', machine, ...dir }, ...restart] },
    { commands: [{ type: 'fillDisk', machine }], undo: [{ type: 'freeDisk', machine }, ...restart] },
    { commands: [{ type: 'slowDisk', machine, factor: 20 }], undo: [{ type: 'slowDisk', machine, factor: 1 }] },
  ]);
}

/** Returns the commands that bring back the servers that are still down or lack a disk after all faults were undone. */
export function restartsOf(world: World): Command[] {
  return serversOf(world).flatMap(({ host: machine }): Command[] => {
    const process = runnerOf(world, machine)?.state.process;
    if (process?.status === 'paused') return [{ type: 'resumeProcess', machine }];
    if (process?.status !== 'running') return process?.status === 'starting' ? [] : [{ type: 'start', machine }];
    const hasOfflineDir = (brokerInProcess(process.state)?.logDirs.offline.length ?? 0) > 0;
    return hasOfflineDir ? [{ type: 'stopProcess', machine }] : [];
  });
}
