import { arrayGet } from '../kernel/persistent-array.ts';
import type { MachineRank } from '../kernel/units.ts';
import type { MachineCommand } from '../machine/contract.ts';
import { startErrorOf, type ProcessSpec } from '../machine/process-kinds.ts';
import { programOf, type Runner } from '../machine/runner.ts';
import { processOfClient } from './cluster.ts';
import { NEEDS_KAFKA_4 } from './validate-config.ts';
import { runnerOf, type World } from './world-state.ts';
import { isClientProgram, type ClientAddition } from './client-kinds.ts';
import { checkApplication } from './application-commands.ts';

/**
 * Returns whether the machine has been removed. It stays powered off and hidden, and the next client with that name
 * reuses it, so a name identifies one machine for the entire run.
 */
export function isRemoved({ state }: Runner): boolean {
  return state.isRetired && state.power === 'off';
}

export function checkAddition(world: World, command: ClientAddition): string | null {
  const runner = runnerOf(world, command.name);
  if (runner !== undefined && !isRemoved(runner))
    return runner.state.isRetired
      ? `${command.name} is still closing.`
      : `A machine named ${command.name} already exists.`;
  if (
    runner !== undefined &&
    command.rack !== undefined &&
    command.rack !== world.topology.zones?.racks[runner.environment.spec.rank]
  )
    return `The name ${command.name} belongs to a machine outside zone ${command.rack}. Choose another name.`;
  if (command.type === 'addApplication') return checkApplication(world, command.config);
  return command.type === 'addShareConsumer' && world.scenario.cluster.mode !== 'kraft' ? NEEDS_KAFKA_4 : null;
}

export function checkRemoval(world: World, client: string): string | null {
  if (!isClientProgram(programAt(world, client))) return `There is no producer or consumer named ${client}.`;
  return runnerOf(world, client)?.state.isRetired === true ? `${client} is already closing.` : null;
}

/** Returns the program that a machine runs or would run on its next start, or null if there is no such machine. */
export function programAt(world: World, host: string): ProcessSpec | null {
  const runner = runnerOf(world, host);
  return runner === undefined || isRemoved(runner) ? null : (pendingProgram(runner) ?? programOf(runner));
}

/** Returns the program of the latest install command that the machine has not handled yet. */
function pendingProgram({ heap }: Runner): ProcessSpec | null {
  let last: { readonly sequence: number; readonly program: ProcessSpec } | null = null;
  for (const { input, sequence } of heap.items) {
    if (input.type !== 'command' || input.command.type !== 'install') continue;
    if (last === null || sequence > last.sequence) last = { sequence, program: input.command.program };
  }
  return last?.program ?? null;
}

/**
 * Returns the commands that install a client's altered program and restart the client if it is running. A client that
 * could not start with its old configs tries again.
 */
export function restartWith(world: World, host: string, program: ProcessSpec): readonly MachineCommand[] {
  const { power, process } = runnerOf(world, host)?.state ?? {};
  const hasFailed = power === 'on' && process?.status === 'exited' && startErrorOf(programAt(world, host)) !== null;
  return [{ type: 'install', program }, { type: hasFailed ? 'start' : 'restart' }];
}

export interface CommandFor {
  readonly rank: MachineRank;
  readonly command: MachineCommand;
}

/**
 * Returns the commands that heal a removed client's links and install a new program on its machine. The result is empty
 * for a new name.
 */
export function reuseMachine(world: World, addition: ClientAddition): readonly CommandFor[] {
  const runner = runnerOf(world, addition.name);
  if (runner === undefined || !isRemoved(runner)) return [];
  const { rank } = runner.environment.spec;
  const links: CommandFor[] = [];
  for (const other of world.runners) {
    const peer = other.environment.spec.rank;
    if (arrayGet(runner.state.links, peer)?.cut === true)
      links.push({ rank, command: { type: 'setLink', to: peer, cut: false, settings: null } });
    if (arrayGet(other.state.links, rank)?.cut === true)
      links.push({ rank: peer, command: { type: 'setLink', to: rank, cut: false, settings: null } });
  }
  return [
    ...links,
    { rank, command: { type: 'install', program: processOfClient(world, addition) } },
    { rank, command: { type: 'start' } },
  ];
}
