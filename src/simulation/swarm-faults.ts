import type { Command } from '../engine/world/command.ts';
import {
  type Fault,
  type Aim,
  controllerTarget,
  brokerTarget,
  type FaultSource,
  FAULT_SOURCES,
  powerCut,
} from './faults.ts';
import { oneIn, pick } from './prng.ts';
import { serversOf } from '../engine/world/cluster-image.ts';
import { sessionTimeoutMs } from './fault-schedule.ts';
import type { SwarmFault } from './swarm-settings.ts';
import { nextProducerFault } from './producers.ts';
import { nextMemberFault } from './members.ts';
import { nextOperation } from './operator.ts';
import type { World } from '../engine/world/world-state.ts';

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

export const SWARM_SOURCES: Readonly<Record<SwarmFault, FaultSource>> = {
  ...FAULT_SOURCES,
  stop,
  slowLink,
  controllerPower: (aim) => powerCut(aim, controllerTarget(aim)),
  producer: (aim) => clientFault(aim, nextProducerFault(aim.world, aim.prng)),
  member: (aim) => clientFault(aim, nextMemberFault(aim.world, aim.prng)),
  operator: ({ world, prng }) => lasting(nextOperation(world, prng)),
};

/** Returns the latency that ends a slow link, which is that of the fastest links between servers. */
export function usualLatencyMs({ profile }: World): number {
  return profile.links.zookeeperToZookeeper.latencyUs / 1000;
}
