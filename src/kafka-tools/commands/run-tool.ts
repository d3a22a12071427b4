import { kafkaConfigs } from './kafka-configs.ts';
import { kafkaConsumerGroups } from './kafka-consumer-groups.ts';
import { kafkaReassignPartitions } from './kafka-reassign-partitions.ts';
import { kafkaTopics } from './kafka-topics.ts';
import { kafkaConsoleProducer, kafkaGetOffsets, kafkaLeaderElection } from './other-tools.ts';
import {
  optionsOf,
  parseCommandLine,
  TOOL_NAMES,
  ToolOptions,
  UsageError,
  type CommandLine,
  type ToolName,
} from './tool-options.ts';
import { ToolError, type ToolRun, type ToolContext } from './tool.ts';

/**
 * Starts a command line such as `kafka-topics.sh --list`, or returns null for an unknown tool. The last argument is the
 * tool's standard input, unless the line pipes in its own.
 */
export function runTool(line: string, site: ToolContext, typed: string | null = null): ToolRun | null {
  const read = parseCommandLine(line);
  const command = { ...read, input: read.input ?? typed };
  const tool = TOOL_NAMES.find((name) => name === command.tool);
  return tool === undefined ? null : run(tool, command, site);
}

/** Runs a tool, and turns usage errors and uncaught tool errors into its output. */
function* run(tool: ToolName, { words: args, input }: CommandLine, site: ToolContext): ToolRun {
  if (args.length === 0 || args.includes('--help')) return usage(tool);
  try {
    return yield* start(new ToolOptions(tool, args), site, args, input);
  } catch (error) {
    if (error instanceof UsageError) return [error.message];
    if (error instanceof ToolError) return [error.text];
    throw error;
  }
}

function start(options: ToolOptions, site: ToolContext, args: readonly string[], input: string | null): ToolRun {
  switch (options.tool) {
    case 'kafka-topics':
      return kafkaTopics(options, site);
    case 'kafka-consumer-groups':
      return kafkaConsumerGroups(options, site);
    case 'kafka-configs':
      return kafkaConfigs(options, site, args.join(' '));
    case 'kafka-reassign-partitions':
      return kafkaReassignPartitions(options, site);
    case 'kafka-leader-election':
      return kafkaLeaderElection(options, site);
    case 'kafka-get-offsets':
      return kafkaGetOffsets(options, site);
    case 'kafka-console-producer':
      return kafkaConsoleProducer(options, site, input ?? '');
  }
}

/** Returns the `--help` output: each option and its argument. */
function usage(tool: ToolName): readonly string[] {
  return Object.entries(optionsOf(tool)).map(([name, value]) => {
    const taken = typeof value === 'string' ? value.replace('topicConfig', 'name=value') : value.join('|');
    if (value === 'optionalText') return `--${name} [text]`;
    return value === 'nothing' ? `--${name}` : `--${name} <${taken}>`;
  });
}
