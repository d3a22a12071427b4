import { wordsOf } from './words-of.ts';

/** What an option takes: nothing, a text or nothing, a number, a text of some kind (which tells how to complete it), or one of a few words. */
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

const EVERYWHERE = { 'bootstrap-server': 'server', help: 'nothing' } as const;

/** The options of each tool that do something here, in the order in which they are offered. */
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
    ...EVERYWHERE,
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
    ...EVERYWHERE,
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
    ...EVERYWHERE,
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
    ...EVERYWHERE,
  },
  'kafka-leader-election': {
    'election-type': ['preferred', 'unclean'],
    topic: 'topic',
    partition: 'number',
    'all-topic-partitions': 'nothing',
    ...EVERYWHERE,
  },
  'kafka-get-offsets': { topic: 'topic', partitions: 'text', time: ['latest', 'earliest'], ...EVERYWHERE },
  'kafka-console-producer': { topic: 'topic', property: ['parse.key=true', 'key.separator=:'], ...EVERYWHERE },
} as const satisfies Readonly<Record<string, Readonly<Record<string, OptionValue>>>>;

export type ToolName = keyof typeof TOOL_OPTIONS;

/** Options of Kafka's tools that operators reach for and that do nothing here: to call them unknown would not be true. */
const LEFT_OUT: Readonly<Record<ToolName, readonly string[]>> = {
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

/** Every tool has these (CommandDefaultOptions). */
const LEFT_OUT_EVERYWHERE = ['version'];

export const TOOL_NAMES = Object.keys(TOOL_OPTIONS) as readonly ToolName[];

export function optionsOf(tool: ToolName): Readonly<Record<string, OptionValue>> {
  return TOOL_OPTIONS[tool];
}

/** Words that make no sense to a tool: it prints the message and does nothing (CommandLineUtils, jopt-simple). */
export class UsageError extends Error {}

/** A rate may be any of Java's longs, for it is handed on as a text; other numbers are reckoned with. */
function isNumberFor(name: string, text: string): boolean {
  if (name !== 'throttle') return /^[+-]?\d{1,15}$/.test(text);
  return /^[+-]?\d+$/.test(text) && BigInt.asIntN(64, BigInt(text)) === BigInt(text);
}

/** Options of a command line: `--topic shop --if-exists`; one that stands twice has several values. */
export class ToolOptions {
  readonly tool: ToolName;
  private readonly values = new Map<string, string[]>();

  /** Throws `UsageError` for what the tool does not know. Words that belong to no option are passed over, as Kafka's tools do. */
  constructor(tool: ToolName, words: readonly string[]) {
    this.tool = tool;
    const known = optionsOf(tool);
    for (let i = 0; i < words.length; i++) {
      const [, name = '', given] = /^--([^=]*)(?:=(.*))?$/s.exec(words[i] ?? '') ?? [];
      if (name === '') continue;
      const value = Object.hasOwn(known, name) ? known[name] : undefined;
      if ([...LEFT_OUT[tool], ...LEFT_OUT_EVERYWHERE].includes(name))
        throw new UsageError(`Kafka's tool has --${name}, but Highwater's has not; --help lists what it has.`);
      if (value === undefined) throw new UsageError(`${name} is not a recognized option`);
      const list = this.values.get(name) ?? [];
      this.values.set(name, list);
      if (value === 'nothing') continue;
      if (value === 'optionalText' && given === undefined && (words[i + 1] ?? '-').startsWith('-')) continue;
      const text = given ?? words[++i];
      if (text === undefined || (given === undefined && text.startsWith('--')))
        throw new UsageError(`Option ${name} requires an argument`);
      if (value === 'number' && !isNumberFor(name, text))
        throw new UsageError(`Cannot parse argument '${text}' of option ${name}`);
      list.push(text);
    }
  }

  has(name: string): boolean {
    return this.values.has(name);
  }

  /** In the order in which they were typed. */
  names(): readonly string[] {
    return [...this.values.keys()];
  }

  all(name: string): readonly string[] {
    return this.values.get(name) ?? [];
  }

  /** `UsageError` when it was given twice. */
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

  /** The one of these that was given; `UsageError` for none and for several. `listed` is how the tool names its actions then. */
  action<Action extends string>(actions: readonly Action[], listed: string): Action {
    const [action, another] = actions.filter((name) => this.has(name));
    if (action !== undefined && another === undefined) return action;
    throw new UsageError(`Command must include exactly one action: ${listed}`);
  }

  /** `UsageError` when the option was given together with one of the others (CommandLineUtils.checkInvalidArgs). */
  forbid(name: string, others: readonly string[]): void {
    const other = others.find((one) => this.has(one));
    if (this.has(name) && other !== undefined)
      throw new UsageError(`Option "[${name}]" can't be used with option "[${other}]"`);
  }

  /** `UsageError` unless all of these were given. */
  require(...names: readonly string[]): void {
    for (const name of names) if (!this.has(name)) throw new UsageError(`Missing required argument "[${name}]"`);
  }
}

/** A command line taken apart. */
export interface CommandLine {
  /** As it was typed, without folder and ending: `kafka-topics`. */
  readonly tool: string;
  readonly words: readonly string[];
  /** What `echo` gives the tool to read; null: nothing. */
  readonly input: string | null;
}

/** `bin/kafka-topics.sh --list`, or `echo hello | kafka-console-producer --topic orders`. */
export function readCommandLine(line: string): CommandLine {
  const [, echoed, rest] = /^\s*echo\s+((?:'[^']*'|"[^"]*"|[^|'"])*)\|(.*)$/s.exec(line) ?? [];
  const [typed = '', ...words] = wordsOf(rest ?? line);
  return {
    tool: typed.replace(/^.*\//, '').replace(/\.sh$/, ''),
    words,
    input: echoed === undefined ? null : wordsOf(echoed).join(' '),
  };
}
