import { arrayGet } from '../kernel/persistent-array.ts';
import type { MachineRank } from '../kernel/units.ts';
import type { MachineCommand } from '../machine/contract.ts';
import type { ProcessSpec } from '../machine/process-kinds.ts';
import { programOf, type Runner } from '../machine/runner.ts';
import { processOfClient } from './cluster.ts';
import type { Command } from './command.ts';
import { configProblem } from './config-problem.ts';
import { runnerOf, type World } from './world-state.ts';

/**
 * Producers and consumers come and go. Whoever is taken away leaves his machine behind, switched off and unseen; the next client of that name moves in there, so that a
 * name stands for one machine in the whole run.
 */

type Addition = Extract<Command, { type: 'addProducer' | 'addConsumer' }>;

/** Nobody sees it any more. */
export function isGone({ state }: Runner): boolean {
  return state.isRetired && state.power === 'off';
}

export function checkAddition(world: World, command: Addition): string | null {
  const runner = runnerOf(world, command.name);
  if (runner !== undefined && !isGone(runner))
    return runner.state.isRetired
      ? `${command.name} is still closing.`
      : `A machine named ${command.name} exists already.`;
  const program = command.type === 'addProducer' ? 'producer' : 'consumer';
  return configProblem(program, command.config.configs, world.profile[`${program}Configs`])?.reason ?? null;
}

export function checkRemoval(world: World, client: string): string | null {
  const kind = programAt(world, client)?.kind;
  if (kind !== 'producer' && kind !== 'consumer') return `There is no producer or consumer named ${client}.`;
  return runnerOf(world, client)?.state.isRetired === true ? `${client} is closing already.` : null;
}

/** What a machine runs, or would run at its next start; null where there is none. */
export function programAt(world: World, host: string): ProcessSpec | null {
  const runner = runnerOf(world, host);
  return runner === undefined || isGone(runner) ? null : (programToCome(runner) ?? programOf(runner));
}

/** What the last command of this instant installs, which the machine has not handled yet. */
function programToCome({ heap }: Runner): ProcessSpec | null {
  let last: { readonly sequence: number; readonly program: ProcessSpec } | null = null;
  for (const { input, sequence } of heap.items) {
    if (input.type !== 'command' || input.command.type !== 'install') continue;
    if (last === null || sequence > last.sequence) last = { sequence, program: input.command.program };
  }
  return last?.program ?? null;
}

export interface CommandFor {
  readonly rank: MachineRank;
  readonly command: MachineCommand;
}

/** A client that takes over the machine of one that is gone: with whole cables and its own program. Nothing where the name is new. */
export function moveIn(world: World, addition: Addition): readonly CommandFor[] {
  const runner = runnerOf(world, addition.name);
  if (runner === undefined || !isGone(runner)) return [];
  const { rank } = runner.environment.spec;
  const cables: CommandFor[] = [];
  for (const other of world.runners) {
    const peer = other.environment.spec.rank;
    if (arrayGet(runner.state.links, peer)?.cut === true)
      cables.push({ rank, command: { type: 'setLink', to: peer, cut: false, settings: null } });
    if (arrayGet(other.state.links, rank)?.cut === true)
      cables.push({ rank: peer, command: { type: 'setLink', to: rank, cut: false, settings: null } });
  }
  return [
    ...cables,
    { rank, command: { type: 'install', program: processOfClient(world, addition) } },
    { rank, command: { type: 'start' } },
  ];
}
