import type { MetricOwner, MetricUnit } from '../../projection/metrics/jmx.ts';

const OWNERS: Readonly<Record<MetricOwner, string>> = {
  broker: 'Brokers',
  producer: 'Producers',
  consumer: 'Consumers',
};
const NOBODY: Readonly<Record<MetricOwner, string>> = {
  broker: 'There is no broker.',
  producer: 'There is no producer.',
  consumer: 'There is no consumer.',
};
const UNITS: Readonly<Record<MetricUnit, string>> = {
  count: '',
  perSecond: 'a second',
  bytesPerSecond: 'bytes a second',
  bytes: 'bytes',
  ms: 'ms',
  ratio: '',
};

/** The description of each metric, by series id. */
const MEANINGS: Readonly<Record<string, string>> = {
  MessagesInPerSec: 'records that it appends as leader',
  BytesInPerSec: 'and their bytes',
  BytesOutPerSec: 'bytes that consumers fetch',
  ReplicationBytesInPerSec: 'bytes that it copies from leaders',
  ReplicationBytesOutPerSec: 'bytes that followers copy from it',
  'TotalTimeMs.Produce': 'from the request’s arrival to its answer; with acks=all that is the wait for the ISR',
  'TotalTimeMs.FetchConsumer': 'long when there is nothing to read: the broker waits for fetch.min.bytes',
  'TotalTimeMs.FetchFollower': 'followers wait for new records at the leader',
  'PurgatorySize.Produce': 'acks=all requests that wait for the ISR',
  'PurgatorySize.Fetch': 'fetches that wait for records',
  UnderReplicatedPartitions: 'it leads them, and a replica is out of the ISR: the first alarm to look at',
  UnderMinIsrPartitionCount: 'writes with acks=all are refused here',
  OfflineReplicaCount: 'replicas whose log dir has failed',
  MaxLag: 'records that it lacks as a follower, at worst',
  ActiveControllerCount: 'one over the whole cluster',
  OfflinePartitionsCount: 'partitions without a leader',
  'record-queue-time-avg': 'how long a batch waits in the accumulator',
  'request-latency-avg': 'from sending to the answer',
  'compression-rate-avg': 'bytes after compression, of those before',
  'batch-size-avg': 'as it was sent, compressed',
  'buffer-available-bytes': 'what is left of buffer.memory',
  'waiting-threads': 'send() blocks',
  'records-lag-max': 'records behind, in the worst partition',
  'fetch-latency-avg': 'long when there is nothing to read',
  'records-lag': 'records of this partition that it has yet to read',
  'records-lead': 'how far it is from the log’s start: at 0 retention takes what it has not read',
  'offset-commit-rate': 'offsets of groups that it coordinates',
  'group-completed-rebalance-rate': 'rebalances that ended with an assignment',
  NumGroups: 'groups that it coordinates',
  NumOffsets: 'committed offsets that it keeps',
};

/** English strings for the Metrics panel. */
export const metricsEn = {
  offsetsOf: (key: string) => `${key}: who stands where`,
  offsets: 'offsets',
  committed: 'commit',
  whose: 'Whose metrics',
  owners: OWNERS,
  nobody: NOBODY,
  firstOf: (shown: number, all: number) => `The first ${shown} of ${all} are drawn.`,
  units: UNITS,
  meanings: MEANINGS,
  noValue: 'no value',
  /** Describes the time window of rates and averages, here and in JMX. */
  windows: {
    broker:
      'Names are JMX’s. Rates and averages are over the last 4 s, so that a change shows at once; JMX weighs about a minute (OneMinuteRate).',
    client:
      'Names are JMX’s. Rates and averages are over the last 4 s, so that a change shows at once; JMX takes metrics.num.samples windows of metrics.sample.window.ms (2 of 30 s).',
  },
};
