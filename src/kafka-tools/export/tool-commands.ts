import type { DynamicConfigs, RealTopic } from './real-cluster.ts';
import type { ConsumerSpec, ProducerSpec } from '../../engine/world/command-fields.ts';
import type { Release } from '../../engine/kernel/release.ts';

/** An invocation of one of Kafka's command-line tools. */
export interface ToolCommand {
  /** The shell pipeline that feeds the tool, usually empty. */
  readonly before: string;
  /** The script's name in Kafka's `bin` directory. */
  readonly tool: string;
  readonly words: readonly string[];
  /** How the tool's behaviour differs from the simulated client's. */
  readonly notes: readonly string[];
}

/** The options that Kafka 4 has renamed. */
const OPTIONS = {
  '3.9': {
    producer: '--producer-property',
    consumer: '--consumer-property',
    reader: '--property',
    perfTest: '--producer-props',
  },
  '4.4': {
    producer: '--command-property',
    consumer: '--command-property',
    reader: '--reader-property',
    perfTest: '--command-property',
  },
} as const;

export function topicCommand({ topic, configs, assignment }: RealTopic, bootstrap: string): ToolCommand {
  const replicas = assignment.map((brokers) => brokers.join(':')).join(',');
  const settings = Object.entries(configs).flatMap(([name, value]) => ['--config', `${name}=${value}`]);
  const args = [
    '--bootstrap-server',
    bootstrap,
    '--create',
    '--if-not-exists',
    '--topic',
    topic,
    '--replica-assignment',
    replicas,
    ...settings,
  ];
  return { before: '', tool: 'kafka-topics.sh', words: args, notes: [] };
}

/** Builds the kafka-configs.sh command. Values that contain commas are enclosed in brackets. */
export function configsCommand({ broker, configs }: DynamicConfigs, bootstrap: string): ToolCommand {
  const entity = broker === 'default' ? ['--entity-default'] : ['--entity-name', String(broker)];
  const settings = Object.entries(configs).map(([name, value]) =>
    value.includes(',') ? `${name}=[${value}]` : `${name}=${value}`,
  );
  const args = [
    '--bootstrap-server',
    bootstrap,
    '--alter',
    '--entity-type',
    'brokers',
    ...entity,
    '--add-config',
    settings.sort().join(','),
  ];
  return { before: '', tool: 'kafka-configs.sh', words: args, notes: [] };
}

/** The highest rate, in records per second, that a shell loop can produce. */
const MAX_SHELL_LOOP_RATE = 20;

/**
 * Builds the command for a producer. Keyed records come from a shell loop, while high-rate and transactional producers
 * use Kafka's performance test tool.
 */
export function producerCommand(config: ProducerSpec, bootstrap: string, release: Release): ToolCommand {
  const options = OPTIONS[release];
  const { topic, recordsPerSecond, keyCount, valueBytes, configs } = config;
  const { 'transactional.id': transactionalId, ...others } = withoutBootstrap(configs);
  const usesPerfTest = transactionalId !== undefined || recordsPerSecond > MAX_SHELL_LOOP_RATE;
  const omitted = omissionNotes(config, [
    'recordCount',
    'arrivals',
    'keys',
    'keySkew',
    'maxValueBytes',
    'valueLabel',
    ...(usesPerfTest ? [] : (['randomPadding'] as const)),
    'jsonPadding',
    'repeatable',
    'lines',
    'transaction',
  ]);

  if (usesPerfTest) {
    const transactions =
      transactionalId === undefined ? [] : ['--transactional-id', transactionalId, '--transaction-duration-ms', '1000'];
    return {
      before: '',
      tool: 'kafka-producer-perf-test.sh',
      words: ['--topic', topic, '--num-records', '1000000000', '--record-size', String(Math.max(1, valueBytes))].concat(
        ['--throughput', String(Math.max(1, Math.round(recordsPerSecond)))],
        transactions,
        [options.perfTest, `bootstrap.servers=${bootstrap}`],
        Object.entries(others).map(([name, value]) => `${name}=${value}`),
      ),
      notes: [
        ...(keyCount > 0 ? [`this tool sends no keys; the simulated producer uses ${keyCount}`] : []),
        ...(Number.isInteger(recordsPerSecond) && recordsPerSecond > 0
          ? []
          : [`this tool needs a positive integer rate; the simulated recordsPerSecond is ${recordsPerSecond}`]),
        ...omitted,
      ],
    };
  }
  const properties = Object.entries(others).flatMap(([name, value]) => [options.producer, `${name}=${value}`]);
  const keyed = keyCount > 0 ? [options.reader, 'parse.key=true', options.reader, 'key.separator=:'] : [];
  const byHand = recordsPerSecond === 0;
  return {
    before: byHand
      ? 'tail -f /dev/null | '
      : `${loop({ key: keyCount > 0 ? keyCount : null, valueBytes, everySeconds: 1 / recordsPerSecond })} | `,
    tool: 'kafka-console-producer.sh',
    words: ['--bootstrap-server', bootstrap, '--topic', topic, ...keyed, ...properties],
    notes: [
      ...(byHand ? ['sends only manually: run docker compose exec, then kafka-console-producer.sh'] : []),
      ...omitted,
    ],
  };
}

function loop({
  key,
  valueBytes,
  everySeconds,
}: {
  readonly key: number | null;
  readonly valueBytes: number;
  readonly everySeconds: number;
}): string {
  const format = `${key === null ? '' : 'key-%d:'}%0${Math.max(1, valueBytes)}d\\n`;
  const values = key === null ? '$i' : `$((i % ${key})) $i`;
  return `i=0; while :; do i=$((i + 1)); printf '${format}' ${values}; sleep ${Number(everySeconds.toFixed(6))}; done`;
}

export function consumerCommand(config: ConsumerSpec, bootstrap: string, release: Release): ToolCommand {
  const { topic, moreTopics = [], group, partitions, configs, processingMs, commit } = config;
  const properties = Object.entries(withoutBootstrap(configs)).flatMap(([name, value]) => [
    OPTIONS[release].consumer,
    `${name}=${value}`,
  ]);
  const one = group === undefined && partitions?.length === 1 ? partitions[0] : undefined;
  const what =
    one !== undefined
      ? [
          '--topic',
          topic,
          '--partition',
          String(one),
          '--offset',
          configs['auto.offset.reset'] === 'earliest' ? 'earliest' : 'latest',
        ]
      : moreTopics.length === 0
        ? ['--topic', topic]
        : ['--include', [topic, ...moreTopics].map((name) => name.replaceAll(/[\\^$.|?*+()[\]{}]/g, '\\$&')).join('|')];
  return {
    before: '',
    tool: 'kafka-console-consumer.sh',
    words: [
      '--bootstrap-server',
      bootstrap,
      ...what,
      ...(group === undefined ? [] : ['--group', group]),
      ...properties,
    ],
    notes: [
      ...(group === undefined && one === undefined
        ? ['this tool joins its own group; the simulated consumer assigns its own partitions']
        : []),
      ...(processingMs === undefined || processingMs === 0
        ? []
        : [`this tool has no processing time; the simulated consumer takes ${processingMs} ms per record`]),
      ...(commit === undefined
        ? []
        : ['this tool commits every auto.commit.interval.ms; the simulated consumer commits explicitly']),
      ...omissionNotes(config, ['failEvery', 'poisonValue', one === undefined ? 'partitions' : 'moreTopics']),
    ],
  };
}

/** Returns a note for each of these settings that a client has, and for its own `bootstrap.servers`. */
function omissionNotes<Spec extends ProducerSpec | ConsumerSpec>(
  spec: Spec,
  names: readonly (keyof Spec & string)[],
): readonly string[] {
  return [
    ...names
      .filter((name) => Boolean(spec[name]))
      .map((name) => `omitted, because this tool has no such setting: ${name}`),
    ...('bootstrap.servers' in spec.configs ? ['omitted, because the containers set it: bootstrap.servers'] : []),
  ];
}

function withoutBootstrap(configs: ProducerSpec['configs']): ProducerSpec['configs'] {
  return Object.fromEntries(Object.entries(configs).filter(([name]) => name !== 'bootstrap.servers'));
}
