import type { GroupMember } from '../client/consumer/state/group-member.ts';
import type { ProducerConfig } from '../client/producer/producer-state.ts';
import type { GroupMetadata } from '../client/producer/transaction-manager.ts';
import type { MachineCommand } from '../machine/contract.ts';
import { alteredConfigs, validateAlteredConfigs } from './altered-configs.ts';
import { programAt, restartWith } from './client-machines.ts';
import type { Command, ProducerCommand } from './command.ts';
import { runnerOf, type World } from './world-state.ts';
import { scenarioFeatures } from './scenario-features.ts';
import { consumerInProcess, startErrorOf } from '../machine/process-kinds.ts';
import { withStartError } from './validate-config.ts';

type AlterProducer = Extract<ProducerCommand, { type: 'alterProducer' }>;

/** Returns the reason why a producer command is invalid now, or null if it is valid. */
export function checkProducerCommand(
  world: World,
  command: ProducerCommand | Extract<Command, { type: 'produce' }>,
): string | null {
  const config = producerOf(world, command.client);
  if (config === null) return `There is no producer named ${command.client}.`;
  if (
    command.type === 'sendOffsetsToTransaction' &&
    command.consumer !== undefined &&
    memberOf(world, command.consumer)?.settings.groupId !== command.group
  )
    return `There is no running consumer named ${command.consumer} in group ${command.group}.`;
  return null;
}

function memberOf(world: World, host: string): GroupMember | null {
  const process = runnerOf(world, host)?.state.process.state;
  return consumerInProcess(process)?.group ?? null;
}

/** Returns the named consumer's KafkaConsumer.groupMetadata. */
function groupMetadata(
  world: World,
  { group: groupId, consumer }: Extract<ProducerCommand, { type: 'sendOffsetsToTransaction' }>,
): GroupMetadata {
  const member = consumer === undefined ? null : memberOf(world, consumer);
  if (member === null) return { groupId, generationId: -1, memberId: '', groupInstanceId: null };
  return {
    groupId,
    generationId: member.generation.id,
    memberId: member.generation.memberId,
    groupInstanceId: member.settings.instanceId,
  };
}

/** Returns the config that a producer runs or would run on its next start. */
function producerOf(world: World, host: string): ProducerConfig | null {
  const program = programAt(world, host);
  return program?.kind === 'producer' ? program.config : null;
}

/** Returns the producer's config with the command's changes applied. */
function alteredProducer(world: World, command: AlterProducer): ProducerConfig | null {
  const config = producerOf(world, command.client);
  if (config === null) return null;
  const configs = alteredConfigs(config.configs, command.configs ?? {}, world.profile.producerConfigs);
  return { ...config, configs, workload: { ...config.workload, ...command.workload } };
}

/** Translates a producer command into machine commands. An altered config also applies to later starts. */
export function producerInputs(world: World, command: ProducerCommand, commandId: number): readonly MachineCommand[] {
  if (command.type === 'sendOffsetsToTransaction') {
    const { type, offsets } = command;
    return [{ type: 'client', command: { type, group: groupMetadata(world, command), offsets, commandId } }];
  }
  if (command.type !== 'alterProducer') return [{ type: 'client', command: { type: command.type, commandId } }];
  const config = alteredProducer(world, command);
  if (config === null) return [];
  const { release } = scenarioFeatures(world.scenario);
  const error = validateAlteredConfigs('producer', config.configs, world.profile.producerConfigs, release);
  const program = withStartError({ kind: 'producer', config }, error);
  // A producer that cannot be created ends its process, so it cannot be replaced within one.
  if (error !== null || startErrorOf(programAt(world, command.client)) !== null)
    return restartWith(world, command.client, program);
  return [
    { type: 'install', program },
    {
      type: 'client',
      command: {
        type: 'alterProducer',
        config,
        commandId,
        ...(command.workload?.lines === undefined ? {} : { fromFirstLine: true }),
      },
    },
  ];
}
