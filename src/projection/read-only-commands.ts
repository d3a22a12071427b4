import type { Command } from '../engine/world/command.ts';

const READ_ONLY_TYPES = [
  'listTopics',
  'listOffsets',
  'listPartitionReassignments',
  'describeTopics',
  'describeConsumerGroup',
  'describeShareGroup',
  'describeConfigs',
  'describeCluster',
  'describeMetadataQuorum',
  'describeFeatures',
  'describeClientQuotas',
  'listApiVersions',
  'listTransactions',
  'listGroups',
  'listShareGroups',
  'describeLogDirs',
  'describeMetadata',
  'describeTransaction',
  'describeProducers',
] as const satisfies readonly Command['type'][];

export type ReadOnlyType = (typeof READ_ONLY_TYPES)[number];

/** The commands that change nothing. Undo skips them, and they are no detour in a lesson. */
export const READ_ONLY_COMMANDS: ReadonlySet<Command['type']> = new Set(READ_ONLY_TYPES);

export function changesNothing(command: Command): boolean {
  return READ_ONLY_COMMANDS.has(command.type) || ('validateOnly' in command && command.validateOnly);
}
