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

const COMMON_OPTIONS = { 'bootstrap-server': 'server', 'command-config': 'text', help: 'nothing' } as const;
const CONTROLLER_OPTIONS = { 'bootstrap-controller': 'controller', ...COMMON_OPTIONS } as const;
/** Kafka 4's name for the option that configures a tool's client. The older names work as well, in both modes. */
const CLIENT_OPTIONS = { 'command-property': 'properties' } as const;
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
    'topics-with-overrides': 'nothing',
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
    export: 'nothing',
    'dry-run': 'nothing',
    execute: 'nothing',
    ...COMMON_OPTIONS,
  },
  'kafka-configs': {
    describe: 'nothing',
    alter: 'nothing',
    'entity-type': ['topics', 'brokers', 'groups', 'clients'],
    'entity-name': 'topic',
    'entity-default': 'nothing',
    topic: 'topic',
    broker: 'broker',
    group: 'group',
    'broker-defaults': 'nothing',
    client: 'text',
    'client-defaults': 'nothing',
    user: 'text',
    'user-defaults': 'nothing',
    ip: 'text',
    'ip-defaults': 'nothing',
    'add-config': 'topicConfig',
    'add-config-file': 'text',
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
    'path-to-json-file': 'json',
    'admin.config': 'text',
    ...COMMON_OPTIONS,
  },
  'kafka-get-offsets': {
    topic: 'topic',
    partitions: 'text',
    'topic-partitions': 'text',
    'exclude-internal-topics': 'nothing',
    time: ['latest', 'earliest'],
    'broker-list': 'server',
    ...COMMON_OPTIONS,
  },
  'kafka-delete-records': { 'offset-json-file': 'json', ...COMMON_OPTIONS },
  'kafka-metadata-quorum': {
    status: 'nothing',
    replication: 'nothing',
    'human-readable': 'nothing',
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
  'kafka-share-groups': {
    describe: 'nothing',
    list: 'nothing',
    delete: 'nothing',
    'reset-offsets': 'nothing',
    'delete-offsets': 'nothing',
    group: 'group',
    topic: 'topic',
    state: 'optionalText',
    'to-offset': 'number',
    'to-datetime': 'text',
    'all-groups': 'nothing',
    members: 'nothing',
    verbose: 'nothing',
    offsets: 'nothing',
    'all-topics': 'nothing',
    'to-earliest': 'nothing',
    'to-latest': 'nothing',
    'to-current': 'nothing',
    export: 'nothing',
    'dry-run': 'nothing',
    execute: 'nothing',
    ...COMMON_OPTIONS,
  },
  'kafka-console-share-consumer': {
    topic: 'topic',
    group: 'group',
    'max-messages': 'number',
    'timeout-ms': 'number',
    release: 'nothing',
    reject: 'nothing',
    property: FORMATTER_PROPERTIES,
    'formatter-property': FORMATTER_PROPERTIES,
    ...CLIENT_OPTIONS,
    'consumer-property': 'text',
    'consumer-config': 'text',
    formatter: 'text',
    'formatter-config': 'text',
    'key-deserializer': 'text',
    'value-deserializer': 'text',
    ...COMMON_OPTIONS,
  },
  'kafka-groups': { list: 'nothing', ...COMMON_OPTIONS },
  'kafka-log-dirs': { describe: 'nothing', 'broker-list': 'brokers', 'topic-list': 'topic', ...COMMON_OPTIONS },
  'kafka-dump-log': {
    files: 'text',
    'print-data-log': 'nothing',
    'deep-iteration': 'nothing',
    'offsets-decoder': 'nothing',
    'transaction-log-decoder': 'nothing',
    'share-group-state-decoder': 'nothing',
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
  'kafka-consumer-perf-test': {
    topic: 'topic',
    'num-records': 'number',
    messages: 'number',
    group: 'group',
    timeout: 'number',
    'from-latest': 'nothing',
    'fetch-size': 'number',
    'hide-header': 'nothing',
    'show-detailed-stats': 'nothing',
    'reporting-interval': 'number',
    threads: 'number',
    ...CLIENT_OPTIONS,
    'consumer.config': 'text',
    ...COMMON_OPTIONS,
    'broker-list': 'server',
  },
  'kafka-broker-api-versions': COMMON_OPTIONS,
  'kafka-transactions': {
    'transactional-id': 'text',
    topic: 'topic',
    partition: 'number',
    'broker-id': 'number',
    'max-transaction-timeout': 'number',
    ...COMMON_OPTIONS,
  },
} as const satisfies Readonly<Record<string, Readonly<Record<string, OptionValue>>>>;

export type ToolName = keyof typeof TOOL_OPTIONS;

/**
 * Common options of Kafka's tools that are not supported here. They get their own error, since calling them unknown
 * would be wrong.
 */
const UNSUPPORTED_OPTIONS: Readonly<Partial<Record<ToolName, readonly string[]>>> = {
  'kafka-topics': ['topic-id', 'delete-config'],
  'kafka-consumer-groups': ['delete-offsets', 'from-file', 'timeout'],
  'kafka-configs': ['zookeeper', 'broker-logger'],
  'kafka-reassign-partitions': ['replica-alter-log-dirs-throttle', 'timeout'],
  'kafka-metadata-quorum': ['unregister'],
  'kafka-features': ['metadata', 'node-id'],
  'kafka-cluster': ['config'],
  'kafka-share-groups': ['from-file', 'timeout'],
  'kafka-console-share-consumer': ['reject-message-on-error', 'enable-systest-events'],
  'kafka-groups': ['group-type', 'protocol', 'consumer', 'share', 'streams'],
  'kafka-consumer-perf-test': ['print-metrics', 'date-format', 'socket-buffer-size', 'num-fetch-threads', 'include'],
  'kafka-transactions': ['duration-filter', 'transactional-id-pattern', 'start-offset'],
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

export function isUnsupportedOption(tool: ToolName, name: string): boolean {
  return UNSUPPORTED_OPTIONS[tool]?.includes(name) === true;
}

/** The tools that take a subcommand before their options. */
const SUBCOMMANDS: Readonly<Partial<Record<ToolName, readonly string[]>>> = {
  'kafka-metadata-quorum': ['describe', 'add-controller', 'remove-controller'],
  'kafka-features': ['describe', 'upgrade', 'downgrade', 'disable', 'version-mapping', 'feature-dependencies'],
  'kafka-cluster': ['cluster-id', 'list-endpoints', 'unregister'],
  'kafka-transactions': ['list', 'describe', 'describe-producers', 'find-hanging'],
};

export function subcommandsOf(tool: ToolName): readonly string[] {
  return SUBCOMMANDS[tool] ?? [];
}

export const TOOL_NAMES = Object.keys(TOOL_OPTIONS) as readonly ToolName[];

export function optionsOf(tool: ToolName): Readonly<Record<string, OptionValue>> {
  return TOOL_OPTIONS[tool];
}
