import { run, type Client, type CommandLine } from './client.ts';

const TOOLS = 'org.apache.kafka.tools';
export const JVM_OPTIONS = [
  '-XX:TieredStopAtLevel=1',
  '-XX:+UseSerialGC',
  '-Dorg.slf4j.simpleLogger.defaultLogLevel=warn',
];

export interface JavaTools extends Client {
  describeTopic(topic: string): Promise<string>;
  describeGroup(group: string): Promise<string>;
  listGroups(): Promise<string>;
  /** Runs a class of `org.apache.kafka.tools`. */
  runTool(name: string, ...args: string[]): Promise<string>;
}

/** Drives the classes behind Kafka's `bin/kafka-*.sh` scripts. */
export function javaTools(classPath: string, bootstrap: string): JavaTools {
  const java: CommandLine = ['java', ...JVM_OPTIONS, '-cp', classPath];
  const tool = (main: string, ...args: string[]): CommandLine => [
    ...java,
    main,
    '--bootstrap-server',
    bootstrap,
    ...args,
  ];
  const topics = (...args: string[]): Promise<string> => run(tool(`${TOOLS}.TopicCommand`, ...args));
  const groups = (...args: string[]): Promise<string> =>
    run(tool(`${TOOLS}.consumer.group.ConsumerGroupCommand`, ...args));
  return {
    name: 'java',
    hasConsumerProtocol: true,
    describeBrokers: () => run(tool(`${TOOLS}.BrokerApiVersionsCommand`)),
    async administer(topic) {
      await topics('--create', '--topic', topic, '--partitions', '2', '--replication-factor', '3');
      await topics('--alter', '--topic', topic, '--partitions', '3');
      await run(tool(`${TOOLS}.ConfigCommand`, '--alter', '--topic', topic, '--add-config', 'retention.ms=123456789'));
    },
    // The console producer's defaults give up after three retries.
    producer: (topic, codec) => [
      ...tool(`${TOOLS}.ConsoleProducer`, '--topic', topic, '--compression-codec', codec),
      '--timeout',
      '20',
      '--message-send-max-retries',
      '1000',
    ],
    consumer: ({ topic, count, group, consumerProtocol = false }) => [
      ...tool(
        `${TOOLS}.consumer.ConsoleConsumer`,
        '--topic',
        topic,
        '--from-beginning',
        '--max-messages',
        String(count),
      ),
      '--isolation-level',
      'read_committed',
      '--command-property',
      `group.protocol=${consumerProtocol ? 'consumer' : 'classic'}`,
      ...(group === undefined ? [] : ['--group', group]),
    ],
    async copy({ topic, count, group }, target) {
      await run([
        ...java,
        `${TOOLS}.TransactionalMessageCopier`,
        '--broker-list',
        bootstrap,
        '--transactional-id',
        group,
        '--input-topic',
        topic,
        '--input-partition',
        '0',
        '--output-topic',
        target,
        '--consumer-group',
        group,
        '--max-messages',
        String(count),
        '--transaction-size',
        '10',
        '--enable-random-aborts',
      ]);
    },
    describeTopic: (topic) => topics('--describe', '--topic', topic),
    describeGroup: (group) => groups('--describe', '--group', group),
    runTool: (name, ...args) => run(tool(`${TOOLS}.${name}`, ...args)),
    listGroups: () => groups('--list', '--type'),
  };
}
