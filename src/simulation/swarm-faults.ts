import type { Command } from '../engine/world/command.ts';
import {
  type Fault,
  type Aim,
  controllerTarget,
  hostsWith,
  kill,
  brokerTarget,
  type FaultSource,
  FAULT_SOURCES,
  powerCut,
  restartsOf,
} from './faults.ts';
import { oneIn, pick } from './prng.ts';
import { serversOf } from '../engine/world/cluster-image.ts';
import { sessionTimeoutMs } from './fault-schedule.ts';
import type { SwarmFault } from './swarm-settings.ts';
import { nextProducerFault } from './producers.ts';
import { isLinkCut, nextMemberFault } from './members.ts';
import { mayLoseData, nextOperation } from './operator.ts';
import { runnerOf, type World } from '../engine/world/world-state.ts';
import { heldRequest, leaderSuccession, zombieClient } from './fencing-faults.ts';

/** Returns a fault that is left to the healing phase, unless a later one happens to undo it. */
function lasting(command: Command | null): Fault {
  return { commands: command === null ? [] : [command], undo: [] };
}

/** Most faults of a client end by themselves, so that it keeps working during the other faults. */
function clientFault({ prng }: Aim, command: Command | null): Fault {
  if (command === null || oneIn(prng, 5)) return lasting(command);
  if (command.type === 'cutLink') return { commands: [command], undo: [{ ...command, type: 'healLink' }] };
  if (!('machine' in command) || command.type === 'start' || command.type === 'resumeProcess') return lasting(command);
  const type = command.type === 'pauseProcess' ? 'resumeProcess' : 'start';
  return { commands: [command], undo: [{ type, machine: command.machine }] };
}

function stop(aim: Aim): Fault {
  const machine = oneIn(aim.prng, 4) ? controllerTarget(aim) : brokerTarget(aim);
  return { commands: [{ type: 'stopProcess', machine }], undo: [{ type: 'start', machine }] };
}

/** Delays the messages between two servers, so that some arrive after the world has moved on. */
function slowLink(aim: Aim): Fault {
  const { world, prng } = aim;
  const from = oneIn(prng, 2) ? controllerTarget(aim) : brokerTarget(aim);
  const link = { type: 'slowLink', from, to: pick(prng, serversOf(world)).host } as const;
  const latencyMs = 1 + prng.below(Math.floor(sessionTimeoutMs(world) / 2));
  return { commands: [{ ...link, latencyMs }], undo: [{ ...link, latencyMs: usualLatencyMs(world) }] };
}

/** Returns an admin operation. It adds no partitions to internal topics, because brokers would disagree on coordinators. */
function operation({ world, prng }: Aim): Fault {
  const command = nextOperation(world, prng);
  return lasting(command?.type === 'createPartitions' && command.topic.startsWith('__') ? null : command);
}

/** Ends the current faults and fails a controller or partition leader, so that lagging servers take part in the election. */
function failover(aim: Aim): Fault {
  const { world, prng, partition } = aim;
  const leader = partition?.leader ?? -1;
  const { commands, undo } =
    leader < 0 || !oneIn(prng, 3)
      ? FAULT_SOURCES.controller({ ...aim, host: null })
      : pick(prng, [FAULT_SOURCES.kill, FAULT_SOURCES.pause])({ ...aim, victim: leader });
  return { commands: [...repairsOf(world), ...commands], undo };
}

/** Requests a preferred leader election for the partition that the other faults aim at. */
function election({ partition: aimed }: Aim): Fault {
  if (aimed === undefined) return lasting(null);
  return lasting({ type: 'electLeaders', electionType: 'PREFERRED', topic: aimed.topic, partition: aimed.partition });
}

/** Replaces a server's disk. The quorum loses at most one, and only while it has its three or more initial voters. */
function replaceDisk(aim: Aim): Fault {
  const { world, prng } = aim;
  const machine = oneIn(prng, 3) ? controllerTarget(aim) : brokerTarget(aim);
  const voters = hostsWith(world, 'controller', 'zookeeper');
  const hasChanged = world.commands.some(
    ({ command }) =>
      command.type === 'removeRaftVoter' || (command.type === 'replaceDisk' && voters.includes(command.machine)),
  );
  if (voters.includes(machine) && (hasChanged || voters.length < 3)) return kill(machine);
  return { commands: [{ type: 'replaceDisk', machine }], undo: [{ type: 'start', machine }] };
}

export const SWARM_SOURCES: Readonly<Record<SwarmFault, FaultSource>> = {
  ...FAULT_SOURCES,
  stop,
  slowLink,
  controllerPower: (aim) => powerCut(aim, controllerTarget(aim)),
  producer: (aim) => clientFault(aim, nextProducerFault(aim.world, aim.prng)),
  member: (aim) => clientFault(aim, nextMemberFault(aim.world, aim.prng)),
  operator: operation,
  failover,
  election,
  replaceDisk,
  heldRequest,
  zombie: zombieClient,
  succession: leaderSuccession,
};

/** The same faults without those that may destroy data. A voter flushes what it acknowledges, so it may lose power. */
export const SURVIVABLE_SOURCES: Readonly<Record<SwarmFault, FaultSource>> = {
  ...SWARM_SOURCES,
  power: FAULT_SOURCES.kill,
  replaceDisk: FAULT_SOURCES.kill,
  controllerPower(aim) {
    const machine = controllerTarget(aim);
    return hostsWith(aim.world, 'broker').includes(machine) ? kill(machine) : powerCut(aim, machine);
  },
  operator: (aim) => ({
    commands: operation(aim).commands.filter((command) => !mayLoseData(aim.world, command)),
    undo: [],
  }),
};

/** Returns the latency that ends a slow link, which is that of the fastest links between servers. */
function usualLatencyMs({ profile }: World): number {
  return profile.links.zookeeperToZookeeper.latencyUs / 1000;
}

/** Returns the commands that end every fault of the servers. */
export function repairsOf(world: World): Command[] {
  const undone = new Map<string, Command | null>();
  for (const { command } of world.commands) {
    if (command.type === 'slowLink') {
      const usual = { ...command, latencyMs: usualLatencyMs(world) };
      undone.set([command.from, command.to].sort().join(), command.latencyMs === usual.latencyMs ? null : usual);
    }
    if (command.type === 'slowDisk')
      undone.set(`slow ${command.machine}`, command.factor === 1 ? null : { ...command, factor: 1 });
    if (command.type === 'fillDisk' || command.type === 'freeDisk')
      undone.set(
        `full ${command.machine}`,
        command.type === 'freeDisk' ? null : { type: 'freeDisk', machine: command.machine },
      );
  }
  const hosts = serversOf(world).map(({ host }) => host);
  const links = hosts.flatMap((from, i) =>
    hosts.slice(i + 1).flatMap((to): Command[] => (isLinkCut(world, from, to) ? [{ type: 'healLink', from, to }] : [])),
  );
  const disks = hosts.flatMap((machine) =>
    (runnerOf(world, machine)?.state.disk.faults?.failedDirs ?? []).map((folder): Command => ({
      type: 'healDisk',
      machine,
      dir: `/${folder}`,
    })),
  );
  return [...[...undone.values()].filter((command) => command !== null), ...links, ...disks, ...restartsOf(world)];
}
