import type { ConsumerConfig } from '../client/consumer/state/consumer-state.ts';
import type { ConfigError } from '../configs/broker-conflicts.ts';
import type { MachineCommand } from '../machine/contract.ts';
import { alteredConfigs, validateAlteredConfigs } from './altered-configs.ts';
import { programAt, restartWith } from './client-machines.ts';
import type { ConsumerCommand } from './command.ts';
import type { World } from './world-state.ts';
import { scenarioFeatures } from './scenario-features.ts';
import { consumerOfProgram, type ClientProgram } from '../machine/process-kinds.ts';
import type { ProcessorSpec } from '../client/processor/processor-state.ts';
import { consumerName, withStartError } from './validate-config.ts';

type AlterConsumer = Extract<ConsumerCommand, { type: 'alterConsumer' }>;

/** Returns the reason why the consumer cannot be altered in this way, or null. */
export function validateConsumerAlteration(world: World, command: AlterConsumer): string | null {
  const altered = alteredConsumer(world, command);
  if (altered === null) return `There is no consumer named ${command.client}.`;
  if (altered.isEmbedded === true && changesLoop(altered))
    return `${command.client} is a processor: it processes every record, and commits after its writes.`;
  return null;
}

function changesLoop({ commit, failEvery, configs }: ConsumerConfig): boolean {
  return commit !== 'afterProcessing' || failEvery !== undefined || configs['enable.auto.commit'] !== 'false';
}

/** Returns the machine commands that install the altered consumer and restart it if it is running. */
export function consumerAlteration(world: World, command: AlterConsumer): readonly MachineCommand[] {
  const config = alteredConsumer(world, command);
  if (config === null) return [];
  const before = programAt(world, command.client);
  const program: ClientProgram =
    before?.kind === 'processor'
      ? { ...before, config: { ...before.config, consumer: config, spec: alteredSpec(before.config.spec, command) } }
      : before?.kind === 'shareConsumer'
        ? { ...before, config: { ...config, group: before.config.group } }
        : { kind: 'consumer', config };
  return restartWith(world, command.client, withStartError(program, validateAlteredProgram(world, program, config)));
}

/** Returns the error that stops the altered consumer from starting, or else that of a processor's producer. */
function validateAlteredProgram(world: World, program: ClientProgram, config: ConsumerConfig): ConfigError | null {
  const { consumerConfigs, producerConfigs } = world.profile;
  const { release } = scenarioFeatures(world.scenario);
  const name = program.kind === 'shareConsumer' ? program.kind : consumerName(config);
  const error = validateAlteredConfigs(name, config.configs, consumerConfigs, release);
  if (error !== null || program.kind !== 'processor') return error;
  return validateAlteredConfigs('producer', program.config.producer.configs, producerConfigs, release);
}

function alteredSpec(spec: ProcessorSpec, { configs = {}, processingMs }: AlterConsumer): ProcessorSpec {
  const consumerConfigs = alteredConfigs(spec.consumerConfigs ?? {}, configs, {});
  return { ...spec, consumerConfigs, ...(processingMs === undefined ? {} : { processingMs }) };
}

function alteredConsumer(
  world: World,
  { client, configs: changes = {}, processingMs, failEvery, commit }: AlterConsumer,
): ConsumerConfig | null {
  const program = programAt(world, client);
  const config: ConsumerConfig | null = program?.kind === 'shareConsumer' ? program.config : consumerOfProgram(program);
  if (config === null) return null;
  const { commit: committed, failEvery: failedEvery = 0, ...before } = config;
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

/** Returns the reason why a command for consumers does not apply to a share consumer, or null. */
export function shareConsumerObstacle(command: ConsumerCommand): string | null {
  if (command.type === 'seek') return `${command.client} is a share consumer, so it has no position to move.`;
  if (command.type !== 'alterConsumer')
    return command.partitions === undefined
      ? null
      : `${command.client} is a share consumer, so it cannot pause single partitions.`;
  if (command.commit !== undefined)
    return `${command.client} is a share consumer: it acknowledges records and commits no offsets.`;
  return null;
}
