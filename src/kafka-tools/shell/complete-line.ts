import { configTable } from '../../engine/configs/config-tables.ts';
import type { View } from '../../projection/view.ts';
import { optionsOf, TOOL_NAMES, type OptionValue, type ToolName, subcommandsOf } from '../commands/option-tables.ts';
import { PROGRAM_NAMES } from './programs.ts';
import { toolNameOf } from '../commands/run-tool.ts';
import { isKcat } from './kcat.ts';
import { KCAT_FLAGS } from './kcat-options.ts';
import { machineNamesOf, nodeNamesOf } from './machine-names.ts';
import { SYSTEMCTL_VERBS } from './systemctl.ts';
import { releaseOfMode } from '../../engine/world/scenario-features.ts';
import { CONTROLLER_PORT } from '../../engine/metadata/hosts.ts';

type CompletionContext = Pick<
  View,
  'run' | 'topics' | 'groups' | 'brokers' | 'partitions' | 'quorum' | 'producers' | 'consumers' | 'externals'
>;

const SHELL = 'zookeeper-shell';
/** Options that may appear more than once in a command line. */
const REPEATABLE_OPTIONS: ReadonlySet<string> = new Set([
  'config',
  'topic',
  'group',
  'property',
  'reader-property',
  'formatter-property',
  'command-property',
  'feature',
]);

const FAULT_VERBS: ReadonlySet<string> = new Set([
  'kill',
  'stop',
  'start',
  'pause',
  'resume',
  'cut-link',
  'delay-link',
  'heal-link',
]);

/** Returns completions for the last word of a line: tools, unused options, topics, groups, brokers or configs. */
export function completeLine(line: string, view: CompletionContext): readonly string[] {
  const [, before = '', part = ''] = /^(.*[\s|])?(\S*)$/s.exec(line) ?? [];
  const args = candidatesFor(
    before
      .split(/[|;]|&&/)
      .at(-1)
      ?.replace(/^\s*(do\s+)?(time\s+)?/, '') ?? '',
    part,
    view,
  );
  return args.filter((word) => word.startsWith(part) && word !== part);
}

/** Returns the line with its last word completed, ready for the next word. */
export function applyCompletion(line: string, word: string): string {
  return `${line.replace(/[^\s|]*$/, '')}${word}${word.endsWith('=') ? '' : ' '}`;
}

/** Returns the line with its last word extended as far as all the completions agree. */
export function applyCommonPrefix(line: string, words: readonly string[]): string {
  let [prefix = ''] = words;
  while (!words.every((word) => word.startsWith(prefix))) prefix = prefix.slice(0, -1);
  return line.replace(/[^\s|]*$/, '') + prefix;
}

function candidatesFor(before: string, part: string, view: CompletionContext): readonly string[] {
  if (before.trim() === '') {
    const folder = /^.*\//.exec(part)?.[0] ?? '';
    return PROGRAM_NAMES.map((tool) => folder + tool);
  }
  // The line is incomplete, so it is not parsed. The program is the first known name after any prompt or wrapper.
  const words = before.trim().split(/\s+/);
  const at = words.findIndex((word) => word !== 'docker' && word !== 'ssh' && PROGRAM_NAMES.includes(toolNameOf(word)));
  const [tool, args] = [toolNameOf(words[at] ?? ''), words.slice(at + 1)];
  if (at < 0 && words.at(-1) === 'ssh') return nodeNamesOf(view);
  if (tool === 'systemctl')
    return args.length === 0 ? SYSTEMCTL_VERBS : ['kafka', ...(view.run.mode === 'kraft' ? [] : ['zookeeper'])];
  if (FAULT_VERBS.has(tool)) return machineNamesOf(view);
  if (isKcat(tool)) return args.at(-1) === '-t' ? valueCandidates('topic', [], view) : KCAT_FLAGS;
  if (tool === SHELL) return view.run.mode === 'kraft' ? [] : shellCandidates(args, view);
  const known = TOOL_NAMES.find((name) => name === tool);
  if (known === undefined) return [];
  const last = /--([\w-]+)\s+$/.exec(before)?.[1] ?? '';
  const options = optionsOf(known);
  const value = Object.hasOwn(options, last) ? options[last] : undefined;
  if (value !== undefined && value !== 'nothing' && value !== 'optionalText') return valueCandidates(value, args, view);
  const subcommands = subcommandsOf(known);
  return [...(subcommands.some((name) => args.includes(name)) ? [] : subcommands), ...unusedOptions(known, args)];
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
    case 'controller':
      return view.run.mode === 'kraft' ? view.quorum.servers.map(({ host }) => `${host}:${CONTROLLER_PORT}`) : [];
    case 'topicConfig':
      return configTable('topic', releaseOfMode(view.run.mode)).map((config) =>
        args.includes('--delete-config') ? config.name : `${config.name}=`,
      );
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
    case 'json':
    case 'properties':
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
