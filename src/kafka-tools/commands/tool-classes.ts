import type { ToolName } from './option-tables.ts';

/** The Java class that each of Kafka's scripts starts. Its package depends on the release. */
export const TOOL_CLASSES: Readonly<Record<ToolName | 'zookeeper-shell', string>> = {
  'kafka-topics': 'TopicCommand',
  'kafka-consumer-groups': 'ConsumerGroupCommand',
  'kafka-configs': 'ConfigCommand',
  'kafka-reassign-partitions': 'ReassignPartitionsCommand',
  'kafka-leader-election': 'LeaderElectionCommand',
  'kafka-get-offsets': 'GetOffsetShell',
  'kafka-delete-records': 'DeleteRecordsCommand',
  'kafka-metadata-quorum': 'MetadataQuorumCommand',
  'kafka-features': 'FeatureCommand',
  'kafka-cluster': 'ClusterTool',
  'kafka-share-groups': 'ShareGroupCommand',
  'kafka-console-share-consumer': 'ConsoleShareConsumer',
  'kafka-groups': 'GroupsCommand',
  'kafka-log-dirs': 'LogDirsCommand',
  'kafka-dump-log': 'DumpLogSegments',
  'kafka-console-producer': 'ConsoleProducer',
  'kafka-console-consumer': 'ConsoleConsumer',
  'kafka-producer-perf-test': 'ProducerPerformance',
  'kafka-consumer-perf-test': 'ConsumerPerformance',
  'kafka-broker-api-versions': 'BrokerApiVersionsCommand',
  'kafka-transactions': 'TransactionsCommand',
  'zookeeper-shell': 'ZooKeeperMain',
};
