import { CONFIG_TABLES } from '../../engine/configs/config-tables.ts';
import type { View } from '../../projection/view.ts';
import { optionsOf, parseCommandLine, TOOL_NAMES, type OptionValue, type ToolName } from './tool-options.ts';

type CompletionContext = Pick<View, 'topics' | 'groups' | 'brokers' | 'partitions' | 'quorum'>;

const SHELL = 'zookeeper-shell';
/** Options that may appear more than once in a command line. */
const REPEATABLE_OPTIONS: ReadonlySet<string> = new Set(['config', 'topic', 'group', 'property']);

/** The tools that a command line can start with. */
export const LINE_TOOLS: readonly string[] = [...TOOL_NAMES, SHELL];

/** Returns true if the text is a command line rather than the name of an action. */
export function isCommandLine(text: string): boolean {
  return /^\s*(\S*\/)?(kafka-|zookeeper-shell)/.test(text) || /^\s*echo\s/.test(text);
}

/** Returns completions for the last word of a line: tools, unused options, topics, groups, brokers or configs. */
export function completeLine(line: string, view: CompletionContext): readonly string[] {
  const [, before = '', part = ''] = /^(.*[\s|])?(\S*)$/s.exec(line) ?? [];
  const args = candidatesFor(before.slice(before.lastIndexOf('|') + 1), part, view);
  return args.filter((word) => word.startsWith(part) && word !== part);
}

/** Returns the line with its last word completed, ready for the next word. */
export function applyCompletion(line: string, word: string): string {
  return `${line.replace(/[^\s|]*$/, '')}${word}${word.endsWith('=') ? '' : ' '}`;
}

function candidatesFor(before: string, part: string, view: CompletionContext): readonly string[] {
  if (before.trim() === '') {
    const folder = /^.*\//.exec(part)?.[0] ?? '';
    return LINE_TOOLS.map((tool) => folder + tool);
  }
  const { tool, words: args } = parseCommandLine(before);
  if (tool === SHELL) return shellCandidates(args, view);
  const known = TOOL_NAMES.find((name) => name === tool);
  if (known === undefined) return [];
  const last = /--([\w-]+)\s+$/.exec(before)?.[1] ?? '';
  const options = optionsOf(known);
  const value = Object.hasOwn(options, last) ? options[last] : undefined;
  if (value !== undefined && value !== 'nothing' && value !== 'optionalText') return valueCandidates(value, args, view);
  return unusedOptions(known, args);
}

function unusedOptions(tool: ToolName, args: readonly string[]): readonly string[] {
  return Object.keys(optionsOf(tool))
    .filter((name) => REPEATABLE_OPTIONS.has(name) || !args.includes(`--${name}`))
    .map((name) => `--${name}`);
}

function valueCandidates(value: OptionValue, args: readonly string[], view: CompletionContext): readonly string[] {
  const brokers = view.brokers.map((broker) => String(broker.brokerId));
  switch (value) {
    case 'topic':
      return args.includes('brokers') ? brokers : view.topics.map((row) => row.topic);
    case 'group':
      return view.groups.map((group) => group.groupId);
    case 'broker':
      return brokers;
    case 'brokers':
      return [brokers.join(',')];
    case 'topicsJson':
      return view.topics
        .filter(({ topic }) => !topic.startsWith('__'))
        .map(({ topic }) => `'${JSON.stringify({ version: 1, topics: [{ topic }] })}'`);
    case 'server':
      return view.brokers.map((broker) => `${broker.host}:9092`);
    case 'topicConfig':
      return CONFIG_TABLES.topic.map((config) => (args.includes('--delete-config') ? config.name : `${config.name}=`));
    case 'plan':
      return view.partitions
        .filter((row) => !row.topic.startsWith('__'))
        .map(
          ({ topic, partition, replicas }) =>
            `'${JSON.stringify({ version: 1, partitions: [{ topic, partition, replicas }] })}'`,
        );
    case 'nothing':
    case 'optionalText':
    case 'number':
    case 'text':
      return [];
    default:
      return value;
  }
}

function shellCandidates(args: readonly string[], { quorum: ensemble, topics }: CompletionContext): readonly string[] {
  if (args.length === 0) return ensemble.servers.map((server) => `${server.host}:2181`);
  if (args.length === 1) return ['get', 'ls', 'stat'];
  return [
    '/controller',
    '/controller_epoch',
    '/brokers/ids',
    '/brokers/topics',
    ...topics.map(({ topic }) => `/brokers/topics/${topic}/partitions/0/state`),
  ];
}
