import type { ConsumerConfig } from '../client/consumer/state/consumer-state.ts';
import type { MachineCommand } from '../machine/contract.ts';
import { alteredConfigs, validateAlteredConfigs } from './altered-configs.ts';
import { programAt } from './client-machines.ts';
import type { ConsumerCommand } from './command.ts';
import type { World } from './world-state.ts';
import { scenarioFeatures } from './scenario-features.ts';

type AlterConsumer = Extract<ConsumerCommand, { type: 'alterConsumer' }>;

/** Returns the reason why the altered consumer would not start, or null. */
export function validateConsumerAlteration(world: World, command: AlterConsumer): string | null {
  const altered = alteredConsumer(world, command);
  if (altered === null) return `There is no consumer named ${command.client}.`;
  return validateAlteredConfigs(
    'consumer',
    altered.configs,
    world.profile.consumerConfigs,
    scenarioFeatures(world.scenario).release,
  );
}

/** Returns the machine commands that install the altered consumer and restart it if it is running. */
export function consumerAlteration(world: World, command: AlterConsumer): readonly MachineCommand[] {
  const config = alteredConsumer(world, command);
  return config === null ? [] : [{ type: 'install', program: { kind: 'consumer', config } }, { type: 'restart' }];
}

function alteredConsumer(
  world: World,
  { client, configs: changes = {}, processingMs, failEvery, commit }: AlterConsumer,
): ConsumerConfig | null {
  const program = programAt(world, client);
  if (program?.kind !== 'consumer') return null;
  const { commit: committed, failEvery: failedEvery = 0, ...before } = program.config;
  // Manual commits disable auto-commit, and switching back to `auto` restores it.
  const committing = commit === undefined ? {} : { 'enable.auto.commit': commit === 'auto' ? null : 'false' };
  const configs = alteredConfigs(before.configs, { ...committing, ...changes }, world.profile.consumerConfigs);
  const commits = commit ?? committed;
  const failsEvery = failEvery ?? failedEvery;
  return {
    ...before,
    configs,
    ...(processingMs === undefined ? {} : { processingMs }),
    ...(failsEvery === 0 ? {} : { failEvery: failsEvery }),
    ...(commits === undefined || commits === 'auto' || commits === 'never' ? {} : { commit: commits }),
  };
}
