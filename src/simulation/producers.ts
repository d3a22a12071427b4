import type { Command } from '../engine/world/command.ts';
import { runnerOf, type World } from '../engine/world/world-state.ts';
import { isLinkCut } from './members.ts';
import { brokerHost } from '../engine/metadata/hosts.ts';
import type { Prng } from './prng.ts';

/** The name of the transactional producer. */
export const TRANSACTIONAL_PRODUCER = 'payer';

function producersOf(world: World): readonly string[] {
  return (world.scenario.cluster.producers ?? []).map(({ name }) => name);
}

/**
 * Returns the next random producer fault, or null if it does not apply now. The transactional producer is chosen as
 * often as the others together.
 */
export function nextProducerFault(world: World, prng: Prng): Command | null {
  const producers = producersOf(world);
  const chosen = producers.includes(TRANSACTIONAL_PRODUCER) ? [...producers, TRANSACTIONAL_PRODUCER] : producers;
  const machine = chosen[prng.below(chosen.length)] as string;
  const status = runnerOf(world, machine)?.state.process.status;
  const broker = brokerHost(1 + prng.below(world.scenario.cluster.brokers.length));
  if (status === 'paused') return { type: 'resumeProcess', machine };
  if (status !== 'running') return { type: 'start', machine };
  switch (prng.below(8)) {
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
        : { type: 'cutLink', from: broker, to: machine, oneWay: prng.below(2) === 0 };
  }
}

/**
 * Returns the commands that restart and reconnect all producers. A fenced one is killed so that the next pass restarts
 * it, as an application would.
 */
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

export function transactionStateOf(world: World, machine: string): string | undefined {
  const process = runnerOf(world, machine)?.state.process.state;
  return process?.kind === 'producer' ? process.state.transactionManager?.state : undefined;
}

/**
 * Returns the transactional producer's host if it waits for an epoch bump that it never requested, and otherwise null.
 * As in Kafka 3.9, that happens when a batch expires during an abort, and only a restart helps.
 */
export function stuckProducer(world: World): string | null {
  const process = runnerOf(world, TRANSACTIONAL_PRODUCER)?.state.process.state;
  const manager = process?.kind === 'producer' ? process.state.transactionManager : null;
  if (manager?.state !== 'INITIALIZING' || manager.transactionVersion >= 2 || manager.producerId < 0) return null;
  return manager.pending.length === 0 && manager.inFlight === null ? TRANSACTIONAL_PRODUCER : null;
}
