import { splitWords } from './split-words.ts';

/**
 * The argument of an option: none, optional text, a number, a kind of text (which determines completion), or one of a
 * list of values.
 */
export type OptionValue =
  | 'nothing'
  | 'optionalText'
  | 'number'
  | 'text'
  | 'topic'
  | 'group'
  | 'broker'
  | 'topicConfig'
  | 'plan'
  | 'topicsJson'
  | 'brokers'
  | 'server'
  | readonly string[];

const COMMON_OPTIONS = { 'bootstrap-server': 'server', help: 'nothing' } as const;

/** The supported options of each tool, in the order in which completion offers them. */
export const TOOL_OPTIONS = {
  'kafka-topics': {
    create: 'nothing',
    describe: 'nothing',
    alter: 'nothing',
    delete: 'nothing',
    list: 'nothing',
    topic: 'topic',
    partitions: 'number',
    'replication-factor': 'number',
    'replica-assignment': 'text',
    config: 'topicConfig',
    'if-exists': 'nothing',
    'if-not-exists': 'nothing',
    'exclude-internal': 'nothing',
    'under-replicated-partitions': 'nothing',
    'unavailable-partitions': 'nothing',
    'under-min-isr-partitions': 'nothing',
    'at-min-isr-partitions': 'nothing',
    ...COMMON_OPTIONS,
  },
  'kafka-consumer-groups': {
    describe: 'nothing',
    list: 'nothing',
    'reset-offsets': 'nothing',
    group: 'group',
    'all-groups': 'nothing',
    members: 'nothing',
    verbose: 'nothing',
    offsets: 'nothing',
    state: 'optionalText',
    topic: 'topic',
    'all-topics': 'nothing',
    'to-earliest': 'nothing',
    'to-latest': 'nothing',
    'to-current': 'nothing',
    'to-offset': 'number',
    'shift-by': 'number',
    'dry-run': 'nothing',
    execute: 'nothing',
    ...COMMON_OPTIONS,
  },
  'kafka-configs': {
    describe: 'nothing',
    alter: 'nothing',
    'entity-type': ['topics', 'brokers'],
    'entity-name': 'topic',
    'entity-default': 'nothing',
    topic: 'topic',
    broker: 'broker',
    'broker-defaults': 'nothing',
    'add-config': 'topicConfig',
    'delete-config': 'topicConfig',
    all: 'nothing',
    ...COMMON_OPTIONS,
  },
  'kafka-reassign-partitions': {
    generate: 'nothing',
    execute: 'nothing',
    verify: 'nothing',
    cancel: 'nothing',
    list: 'nothing',
    'reassignment-json-file': 'plan',
    'topics-to-move-json-file': 'topicsJson',
    'broker-list': 'brokers',
    'disable-rack-aware': 'nothing',
    additional: 'nothing',
    throttle: 'number',
    'preserve-throttles': 'nothing',
    ...COMMON_OPTIONS,
  },
  'kafka-leader-election': {
    'election-type': ['preferred', 'unclean'],
    topic: 'topic',
    partition: 'number',
    'all-topic-partitions': 'nothing',
    ...COMMON_OPTIONS,
  },
  'kafka-get-offsets': { topic: 'topic', partitions: 'text', time: ['latest', 'earliest'], ...COMMON_OPTIONS },
  'kafka-console-producer': { topic: 'topic', property: ['parse.key=true', 'key.separator=:'], ...COMMON_OPTIONS },
} as const satisfies Readonly<Record<string, Readonly<Record<string, OptionValue>>>>;

export type ToolName = keyof typeof TOOL_OPTIONS;

/**
 * Common options of Kafka's tools that are not supported here. They get their own error, since calling them unknown
 * would be wrong.
 */
const UNSUPPORTED_OPTIONS: Readonly<Record<ToolName, readonly string[]>> = {
  'kafka-topics': ['topic-id', 'topics-with-overrides', 'delete-config', 'command-config'],
  'kafka-consumer-groups': [
    'delete',
    'delete-offsets',
    'to-datetime',
    'by-duration',
    'from-file',
    'export',
    'type',
    'timeout',
    'command-config',
  ],
  'kafka-configs': ['add-config-file', 'zookeeper', 'client', 'user', 'ip', 'broker-logger', 'command-config'],
  'kafka-reassign-partitions': ['replica-alter-log-dirs-throttle', 'timeout', 'command-config'],
  'kafka-leader-election': ['path-to-json-file', 'admin.config'],
  'kafka-get-offsets': ['topic-partitions', 'exclude-internal-topics', 'broker-list', 'command-config'],
  'kafka-console-producer': [
    'producer-property',
    'producer.config',
    'request-required-acks',
    'compression-codec',
    'sync',
    'broker-list',
    'batch-size',
    'max-partition-memory-bytes',
    'max-memory-bytes',
    'timeout',
    'max-block-ms',
    'message-send-max-retries',
    'retry-backoff-ms',
    'request-timeout-ms',
    'metadata-expiry-ms',
    'socket-buffer-size',
    'line-reader',
    'reader-config',
  ],
};

/** Unsupported options that every Kafka tool has (CommandDefaultOptions). */
const UNSUPPORTED_COMMON_OPTIONS = ['version'];

export const TOOL_NAMES = Object.keys(TOOL_OPTIONS) as readonly ToolName[];

export function optionsOf(tool: ToolName): Readonly<Record<string, OptionValue>> {
  return TOOL_OPTIONS[tool];
}

/** Invalid arguments. The tool prints the message and does nothing else (CommandLineUtils, jopt-simple). */
export class UsageError extends Error {}

/**
 * Validates a numeric argument. A throttle may be any Java long because it is passed on as a string. Other numbers are
 * used in arithmetic and must be smaller.
 */
function isNumberFor(name: string, text: string): boolean {
  if (name !== 'throttle') return /^[+-]?\d{1,15}$/.test(text);
  return /^[+-]?\d+$/.test(text) && BigInt.asIntN(64, BigInt(text)) === BigInt(text);
}

/** The parsed options of a command line, such as `--topic shop --if-exists`. A repeated option has several values. */
export class ToolOptions {
  readonly tool: ToolName;
  private readonly values = new Map<string, string[]>();

  /** Throws `UsageError` for an unknown option. Positional arguments are ignored, as in Kafka's tools. */
  constructor(tool: ToolName, args: readonly string[]) {
    this.tool = tool;
    const known = optionsOf(tool);
    for (let i = 0; i < args.length; i++) {
      const [, name = '', inlineValue] = /^--([^=]*)(?:=(.*))?$/s.exec(args[i] ?? '') ?? [];
      if (name === '') continue;
      const value = Object.hasOwn(known, name) ? known[name] : undefined;
      if ([...UNSUPPORTED_OPTIONS[tool], ...UNSUPPORTED_COMMON_OPTIONS].includes(name))
        throw new UsageError(`Highwater does not support --${name}. Use --help to list the supported options.`);
      if (value === undefined) throw new UsageError(`${name} is not a recognized option`);
      const list = this.values.get(name) ?? [];
      this.values.set(name, list);
      if (value === 'nothing') continue;
      if (value === 'optionalText' && inlineValue === undefined && (args[i + 1] ?? '-').startsWith('-')) continue;
      const text = inlineValue ?? args[++i];
      if (text === undefined || (inlineValue === undefined && text.startsWith('--')))
        throw new UsageError(`Option ${name} requires an argument`);
      if (value === 'number' && !isNumberFor(name, text))
        throw new UsageError(`Cannot parse argument '${text}' of option ${name}`);
      list.push(text);
    }
  }

  has(name: string): boolean {
    return this.values.has(name);
  }

  /** Returns the option names in the order they were typed. */
  names(): readonly string[] {
    return [...this.values.keys()];
  }

  all(name: string): readonly string[] {
    return this.values.get(name) ?? [];
  }

  /** Returns an option's only value, or null. Throws `UsageError` if the option is repeated. */
  one(name: string): string | null {
    const [value = null, another] = this.all(name);
    if (another !== undefined)
      throw new UsageError(`Found multiple arguments for option ${name}, but you asked for only one`);
    return value;
  }

  number(name: string): number | null {
    const text = this.one(name);
    return text === null ? null : Number(text);
  }

  /**
   * Returns the one action that was specified. Throws `UsageError` for none or several, with `listed` as the list of
   * actions in the message.
   */
  action<Action extends string>(actions: readonly Action[], listed: string): Action {
    const [action, another] = actions.filter((name) => this.has(name));
    if (action !== undefined && another === undefined) return action;
    throw new UsageError(`Command must include exactly one action: ${listed}`);
  }

  /** Throws `UsageError` if the option is combined with one of the others (CommandLineUtils.checkInvalidArgs). */
  forbid(name: string, others: readonly string[]): void {
    const other = others.find((one) => this.has(one));
    if (this.has(name) && other !== undefined)
      throw new UsageError(`Option "[${name}]" can't be used with option "[${other}]"`);
  }

  /** Throws `UsageError` unless all of these options are present. */
  require(...names: readonly string[]): void {
    for (const name of names) if (!this.has(name)) throw new UsageError(`Missing required argument "[${name}]"`);
  }
}

/** A parsed command line. */
export interface CommandLine {
  /** The tool name without directory or extension, such as `kafka-topics`. */
  readonly tool: string;
  readonly words: readonly string[];
  /** The text piped in with `echo`, or null. */
  readonly input: string | null;
}

/** Parses a line such as `bin/kafka-topics.sh --list` or `echo hello | kafka-console-producer --topic orders`. */
export function parseCommandLine(line: string): CommandLine {
  const [, echoed, rest] = /^\s*echo\s+((?:'[^']*'|"[^"]*"|[^|'"])*)\|(.*)$/s.exec(line) ?? [];
  const [typed = '', ...args] = splitWords(rest ?? line);
  return {
    tool: typed.replace(/^.*\//, '').replace(/\.sh$/, ''),
    words: args,
    input: echoed === undefined ? null : splitWords(echoed).join(' '),
  };
}
