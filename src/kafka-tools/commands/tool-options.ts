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
  | 'properties'
  | 'json'
  | 'plan'
  | 'topicsJson'
  | 'brokers'
  | 'server'
  | 'controller'
  | readonly string[];

const COMMON_OPTIONS = { 'bootstrap-server': 'server', help: 'nothing' } as const;
const CONTROLLER_OPTIONS = { 'bootstrap-controller': 'controller', ...COMMON_OPTIONS } as const;
/** Kafka 4's names for the options that configure a tool's client. The older names work as well, in both modes. */
const CLIENT_OPTIONS = { 'command-property': 'properties', 'command-config': 'text' } as const;
const READER_PROPERTIES = ['parse.key=true', 'key.separator=:', 'parse.headers=true', 'null.marker=NULL'] as const;
const FORMATTER_PROPERTIES = [
  'print.key=true',
  'print.partition=true',
  'print.offset=true',
  'print.timestamp=true',
  'print.headers=true',
  'key.separator=:',
] as const;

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
    delete: 'nothing',
    'reset-offsets': 'nothing',
    group: 'group',
    'all-groups': 'nothing',
    members: 'nothing',
    verbose: 'nothing',
    offsets: 'nothing',
    state: 'optionalText',
    type: 'optionalText',
    topic: 'topic',
    'all-topics': 'nothing',
    'to-earliest': 'nothing',
    'to-latest': 'nothing',
    'to-current': 'nothing',
    'to-offset': 'number',
    'shift-by': 'number',
    'to-datetime': 'text',
    'by-duration': 'text',
    'dry-run': 'nothing',
    execute: 'nothing',
    ...COMMON_OPTIONS,
  },
  'kafka-configs': {
    describe: 'nothing',
    alter: 'nothing',
    'entity-type': ['topics', 'brokers', 'groups'],
    'entity-name': 'topic',
    'entity-default': 'nothing',
    topic: 'topic',
    broker: 'broker',
    group: 'group',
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
  'kafka-get-offsets': {
    topic: 'topic',
    partitions: 'text',
    time: ['latest', 'earliest'],
    'broker-list': 'server',
    ...COMMON_OPTIONS,
  },
  'kafka-delete-records': { 'offset-json-file': 'json', ...COMMON_OPTIONS },
  'kafka-metadata-quorum': {
    status: 'nothing',
    replication: 'nothing',
    'human-readable': 'nothing',
    'command-config': 'text',
    'controller-id': 'number',
    'controller-directory-id': 'text',
    'dry-run': 'nothing',
    ...CONTROLLER_OPTIONS,
  },
  'kafka-features': {
    feature: 'text',
    'release-version': 'text',
    unsafe: 'nothing',
    'dry-run': 'nothing',
    ...CONTROLLER_OPTIONS,
  },
  'kafka-cluster': { id: 'number', 'include-fenced-brokers': 'nothing', ...CONTROLLER_OPTIONS },
  'kafka-groups': { list: 'nothing', ...COMMON_OPTIONS },
  'kafka-log-dirs': { describe: 'nothing', 'broker-list': 'brokers', 'topic-list': 'topic', ...COMMON_OPTIONS },
  'kafka-dump-log': {
    files: 'text',
    'print-data-log': 'nothing',
    'deep-iteration': 'nothing',
    'offsets-decoder': 'nothing',
    'transaction-log-decoder': 'nothing',
    'cluster-metadata-decoder': 'nothing',
    'skip-record-metadata': 'nothing',
    'verify-index-only': 'nothing',
    'index-sanity-check': 'nothing',
    'max-bytes': 'number',
    'max-message-size': 'number',
    'key-decoder-class': 'text',
    'value-decoder-class': 'text',
    help: 'nothing',
  },
  'kafka-console-producer': {
    topic: 'topic',
    property: READER_PROPERTIES,
    'reader-property': READER_PROPERTIES,
    ...CLIENT_OPTIONS,
    'producer-property': 'text',
    'producer.config': 'text',
    'reader-config': 'text',
    'request-required-acks': ['all', '1', '0'],
    'compression-codec': 'optionalText',
    sync: 'nothing',
    'batch-size': 'number',
    'max-partition-memory-bytes': 'number',
    'max-memory-bytes': 'number',
    timeout: 'number',
    'max-block-ms': 'number',
    'message-send-max-retries': 'number',
    'retry-backoff-ms': 'number',
    'request-timeout-ms': 'number',
    'metadata-expiry-ms': 'number',
    ...COMMON_OPTIONS,
    'broker-list': 'server',
  },
  'kafka-console-consumer': {
    topic: 'topic',
    'from-beginning': 'nothing',
    group: 'group',
    partition: 'number',
    offset: ['earliest', 'latest'],
    'max-messages': 'number',
    'timeout-ms': 'number',
    property: FORMATTER_PROPERTIES,
    'formatter-property': FORMATTER_PROPERTIES,
    ...CLIENT_OPTIONS,
    'isolation-level': ['read_committed', 'read_uncommitted'],
    include: 'text',
    whitelist: 'text',
    'consumer-property': 'text',
    'consumer.config': 'text',
    formatter: 'text',
    'formatter-config': 'text',
    'key-deserializer': 'text',
    'value-deserializer': 'text',
    ...COMMON_OPTIONS,
  },
  'kafka-producer-perf-test': {
    topic: 'topic',
    'num-records': 'number',
    'record-size': 'number',
    throughput: 'number',
    ...CLIENT_OPTIONS,
    'producer-props': 'properties',
    'producer.config': 'text',
    ...COMMON_OPTIONS,
  },
} as const satisfies Readonly<Record<string, Readonly<Record<string, OptionValue>>>>;

export type ToolName = keyof typeof TOOL_OPTIONS;

/**
 * Common options of Kafka's tools that are not supported here. They get their own error, since calling them unknown
 * would be wrong.
 */
const UNSUPPORTED_OPTIONS: Readonly<Record<ToolName, readonly string[]>> = {
  'kafka-topics': ['topic-id', 'topics-with-overrides', 'delete-config', 'command-config'],
  'kafka-consumer-groups': ['delete-offsets', 'from-file', 'export', 'timeout', 'command-config'],
  'kafka-configs': ['add-config-file', 'zookeeper', 'client', 'user', 'ip', 'broker-logger', 'command-config'],
  'kafka-reassign-partitions': ['replica-alter-log-dirs-throttle', 'timeout', 'command-config'],
  'kafka-leader-election': ['path-to-json-file', 'admin.config'],
  'kafka-get-offsets': ['topic-partitions', 'exclude-internal-topics', 'command-config'],
  'kafka-delete-records': ['command-config'],
  'kafka-metadata-quorum': ['unregister'],
  'kafka-features': ['metadata', 'node-id', 'command-config'],
  'kafka-cluster': ['config', 'command-config'],
  'kafka-groups': ['group-type', 'protocol', 'consumer', 'share', 'streams', 'command-config'],
  'kafka-log-dirs': ['command-config'],
  'kafka-dump-log': ['remote-log-metadata-decoder'],
  'kafka-console-producer': ['socket-buffer-size', 'line-reader'],
  'kafka-console-consumer': ['skip-message-on-error', 'enable-systest-events'],
  'kafka-producer-perf-test': [
    'payload-file',
    'payload-delimiter',
    'payload-monotonic',
    'print-metrics',
    'transactional-id',
    'transaction-duration-ms',
    'warmup-records',
    'reporting-interval',
    'record-key-range',
    'key-distribution',
    'random-seed',
  ],
};

/** Unsupported options that every Kafka tool has (CommandDefaultOptions). */
const UNSUPPORTED_COMMON_OPTIONS = ['version'];

export function isUnsupportedOption(tool: ToolName, name: string): boolean {
  return UNSUPPORTED_OPTIONS[tool].includes(name) || UNSUPPORTED_COMMON_OPTIONS.includes(name);
}

/** The tools that take a subcommand before their options. */
const SUBCOMMANDS: Readonly<Partial<Record<ToolName, readonly string[]>>> = {
  'kafka-metadata-quorum': ['describe', 'add-controller', 'remove-controller'],
  'kafka-features': ['describe', 'upgrade', 'downgrade', 'disable', 'version-mapping', 'feature-dependencies'],
  'kafka-cluster': ['cluster-id', 'list-endpoints', 'unregister'],
};

export function subcommandsOf(tool: ToolName): readonly string[] {
  return SUBCOMMANDS[tool] ?? [];
}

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
  readonly args: readonly string[];
  /** The arguments that belong to no option. */
  readonly positionals: string[] = [];
  /** The subcommand, or an empty string for a tool that has none. */
  readonly subcommand: string;
  private readonly values = new Map<string, string[]>();

  /** Throws `UsageError` for an unknown option. */
  constructor(tool: ToolName, args: readonly string[]) {
    this.args = args;
    const known = optionsOf(tool);
    for (let i = 0; i < args.length; i++) {
      const [, name = '', inlineValue] = /^--([^=]*)(?:=(.*))?$/s.exec(args[i] ?? '') ?? [];
      if (name === '') {
        this.positionals.push(args[i] ?? '');
        continue;
      }
      const value = Object.hasOwn(known, name) ? known[name] : undefined;
      if (isUnsupportedOption(tool, name))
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
      while (value === 'properties' && /^[^-].*=/.test(args[i + 1] ?? '')) list.push(args[++i] ?? '');
    }
    const subcommands = subcommandsOf(tool);
    this.subcommand = subcommands.length === 0 ? '' : (this.positionals.shift() ?? '');
    if (subcommands.length > 0 && !subcommands.includes(this.subcommand))
      throw new UsageError(`${tool} needs one of these subcommands: ${subcommands.join(', ')}`);
  }

  /** Replaces the name of each JSON file with its content. An argument that is JSON itself stays. */
  resolveFiles(read: (path: string) => string): void {
    for (const [name, texts] of this.values)
      if (name.endsWith('-json-file'))
        this.values.set(
          name,
          texts.map((text) => (text.trimStart().startsWith('{') ? text : read(text))),
        );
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
