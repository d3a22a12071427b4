import type { Command } from '../engine/world/command.ts';
import { runnerOf, type World } from '../engine/world/world-state.ts';
import { isLinkCut } from './members.ts';
import type { Dice } from './operator.ts';
import { brokerHost } from '../engine/metadata/hosts.ts';

/** Producers in the midst of trouble: killed, stopped and paused with records under way, and cut off from brokers, also so that only the answers get lost. */
export const PAYER = 'payer';

function producersOf(world: World): readonly string[] {
  return (world.scenario.cluster.producers ?? []).map(({ name }) => name);
}

/** The next thing that happens to a producer, to the transactional one as often as to the others together; null when it makes no sense now. */
export function nextProducerTrouble(world: World, dice: Dice): Command | null {
  const producers = producersOf(world);
  const chosen = producers.includes(PAYER) ? [...producers, PAYER] : producers;
  const machine = chosen[dice.below(chosen.length)] as string;
  const status = runnerOf(world, machine)?.state.process.status;
  const broker = brokerHost(1 + dice.below(3));
  if (status === 'paused') return { type: 'resumeProcess', machine };
  if (status !== 'running') return { type: 'start', machine };
  switch (dice.below(8)) {
    case 0:
    case 1:
      return { type: 'killProcess', machine };
    case 2:
      return { type: 'stopProcess', machine };
    case 3:
      return { type: 'pauseProcess', machine };
    default:
      return isLinkCut(world, machine, broker)
        ? { type: 'healLink', from: broker, to: machine }
        : { type: 'cutLink', from: broker, to: machine, oneWay: dice.below(2) === 0 };
  }
}

/** Every producer runs and reaches every broker. One that was fenced is killed, to be started anew the next time, as applications are. */
export function healProducers(world: World): Command[] {
  const commands: Command[] = [];
  for (const machine of producersOf(world)) {
    for (const { environment } of world.runners)
      if (isLinkCut(world, machine, environment.spec.host))
        commands.push({ type: 'healLink', from: environment.spec.host, to: machine });
    const status = runnerOf(world, machine)?.state.process.status;
    if (status === 'paused') commands.push({ type: 'resumeProcess', machine });
    else if (status === 'running' && transactionStateOf(world, machine) === 'FATAL_ERROR')
      commands.push({ type: 'killProcess', machine });
    else if (status !== 'running' && status !== 'starting') commands.push({ type: 'start', machine });
  }
  return commands;
}

/** close() waits for the records that are under way. */
export function isProducerClosing(world: World): boolean {
  return producersOf(world).some((machine) => {
    const process = runnerOf(world, machine)?.state.process.state;
    return process?.kind === 'producer' && process.state.successor === 'nobody';
  });
}

export function transactionStateOf(world: World, machine: string): string | undefined {
  const process = runnerOf(world, machine)?.state.process.state;
  return process?.kind === 'producer' ? process.state.transactionManager?.state : undefined;
}
