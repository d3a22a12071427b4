import type { MachineRank } from '../kernel/units.ts';
import type { LinkSettings, MachineCommand } from '../machine/contract.ts';
import { defaultLink } from '../machine/network.ts';
import type { Command } from './command.ts';
import { timingProfile } from './timing-profile.ts';
import type { World } from './world-state.ts';

type Retiming = Extract<MachineCommand, { type: 'retime' }>;

/**
 * Returns the inputs that lift slow motion from links and writes when a client with `realTime` is added, and that restore
 * it when the last such client is removed. A link whose latency a command has changed is left as it is.
 */
export function retimingInputs(
  world: World,
  command: Command,
): readonly { readonly rank: MachineRank; readonly command: Retiming }[] {
  const isLifted = isRealTimeClient(command);
  if (world.scenario.cluster.timing !== 'classroom' || !(isLifted || removesLastRealTimeClient(world, command)))
    return [];
  const { topology, runners } = world;
  const realTime = { ...topology, links: timingProfile('kafka').links };
  const [before, after] = isLifted ? [topology, realTime] : [realTime, topology];
  const ranks = runners.map(({ environment }) => environment.spec.rank);
  return ranks.map((rank) => {
    const links = ranks
      .filter((to) => to !== rank)
      .map((to) => ({
        to,
        latencyUs: defaultLink(before, rank, to).latencyUs,
        settings: defaultLink(after, rank, to),
      }));
    return { rank, command: { type: 'retime', isRealTime: isLifted, links } };
  });
}

/** Returns the lowest latency that a command gives to any link, or Infinity if it sets none. */
export function lowestLatencyUs(command: Command): number {
  if (command.type === 'slowLink') return Math.max(1, Math.floor(command.latencyMs * 1000));
  return isRealTimeClient(command)
    ? Math.min(...Object.values(timingProfile('kafka').links).map(({ latencyUs }: LinkSettings) => latencyUs))
    : Infinity;
}

function isRealTimeClient(command: Command): command is Command & { readonly name: string } {
  return (command.type === 'addProducer' || command.type === 'addConsumer') && command.realTime === true;
}

function removesLastRealTimeClient({ commands }: World, removal: Command): boolean {
  if (removal.type !== 'removeClient') return false;
  const clients = new Set<string>();
  // The removal itself is the last of the world's commands.
  for (const { command } of commands.slice(0, -1))
    if (command.type === 'removeClient') clients.delete(command.client);
    else if (isRealTimeClient(command)) clients.add(command.name);
  return clients.size === 1 && clients.has(removal.client);
}
