import type { MetricOwner, MetricUnit } from '../../projection/metrics/jmx.ts';

const OWNERS: Readonly<Record<MetricOwner, string>> = {
  broker: 'Brokers',
  controller: 'Controllers',
  producer: 'Producers',
  consumer: 'Consumers',
};
const NO_OWNER: Readonly<Record<MetricOwner, string>> = {
  broker: 'There are no brokers.',
  controller: 'There are no controllers.',
  producer: 'There are no producers.',
  consumer: 'There are no consumers.',
};
const UNITS: Readonly<Record<MetricUnit, string>> = {
  count: '',
  perSecond: 'per second',
  bytesPerSecond: 'bytes/s',
  bytes: 'bytes',
  ms: 'ms',
  ratio: '',
};

/** The description of each metric, by its series id, or else by its MBean's name or its attribute. */
const MEANINGS: Readonly<Record<string, string>> = {
  MessagesInPerSec: 'records appended as leader',
  BytesInPerSec: 'bytes appended as leader',
  BytesOutPerSec: 'bytes fetched by consumers',
  ReplicationBytesInPerSec: 'bytes fetched from leaders',
  ReplicationBytesOutPerSec: 'bytes fetched by followers',
  'TotalTimeMs.Produce': 'time from request to response; with acks=all, mostly the wait for the ISR',
  'TotalTimeMs.FetchConsumer': 'high when there is nothing to read: the broker waits for fetch.min.bytes',
  'TotalTimeMs.FetchFollower': 'followers wait for new records at the leader',
  RequestQueueTimeMs: 'wait in the request queue for one of the num.io.threads',
  LocalTimeMs: 'time on a request thread, including its waits for the disk',
  'RemoteTimeMs.Produce': 'with acks=all, the wait for the followers in the ISR',
  RemoteTimeMs: 'wait for new records, until there are enough bytes or the maximum wait is over',
  ResponseSendTimeMs: 'time to send the response; high when the network is the bottleneck',
  ThrottleTimeMs: 'delay that a quota imposes on the client; not part of TotalTimeMs',
  'ThrottleTimeMs.FetchFollower': 'always 0: client quotas do not apply to followers',
  RequestQueueSize: 'requests waiting for a request thread; at most queued.max.requests',
  RequestHandlerAvgIdlePercent: 'share of the time that the request threads are idle, from 0 to 1',
  'byte-rate': 'this client.id’s traffic on each broker, as its quota measures it; only while the cluster has quotas',
  'throttle-time': 'average delay of this client.id’s throttled requests',
  'PurgatorySize.Produce': 'acks=all requests waiting for the ISR',
  'PurgatorySize.Fetch': 'Fetch requests waiting for records',
  UnderReplicatedPartitions: 'partitions on this leader with a replica out of the ISR; the first metric to alert on',
  UnderMinIsrPartitionCount: 'partitions that reject acks=all writes',
  OfflineReplicaCount: 'replicas whose log dir has failed',
  MaxLag: 'largest follower lag, in records',
  ActiveControllerCount: 'should add up to 1 across the cluster',
  ActiveBrokerCount: 'registered brokers that are not fenced',
  FencedBrokerCount: 'registered brokers that are fenced',
  LastAppliedRecordOffset: 'the last metadata record that this controller has replayed',
  'last-applied-record-offset': 'the last metadata record that this broker has replayed',
  'current-leader': 'the node id of the active controller, or -1 if none is known',
  'current-epoch': 'rises with each election of a controller',
  'high-watermark': 'the end of the committed part of the metadata log',
  'log-end-offset': 'the end of this controller’s metadata log',
  OfflinePartitionsCount: 'partitions without a leader',
  'record-queue-time-avg': 'how long a batch waits in the accumulator',
  'request-latency-avg': 'time from request to response',
  'compression-rate-avg': 'compressed size divided by original size',
  'batch-size-avg': 'bytes per batch, after compression',
  'buffer-available-bytes': 'unused buffer.memory',
  'waiting-threads': 'threads blocked in send()',
  'bufferpool-wait-ratio': 'share of the time that send() waits for buffer.memory, from 0 to 1',
  'produce-throttle-time-avg': 'average delay that a quota imposes, per response',
  'produce-throttle-time-max': 'longest delay that a quota has imposed',
  'fetch-throttle-time-avg': 'average delay that a quota imposes, per response',
  'fetch-throttle-time-max': 'longest delay that a quota has imposed',
  'records-lag-max': 'largest lag of any partition, in records',
  'fetch-latency-avg': 'high when there is nothing to read',
  'records-lag': 'records in this partition not read yet',
  'records-lead': 'distance from the log start offset; at 0, retention deletes records before they are read',
  'offset-commit-rate': 'offset commits handled by this coordinator',
  'group-completed-rebalance-rate': 'completed rebalances',
  NumGroups: 'groups managed by this coordinator',
  NumOffsets: 'committed offsets stored by this coordinator',
};

/** English strings for the Metrics panel. */
export const metricsEn = {
  offsetsOf: (key: string) => `${key}: offsets over time`,
  offsets: 'offsets',
  committed: 'commit',
  keyMetrics: 'Key metrics',
  whose: 'Metrics for',
  owners: OWNERS,
  noOwner: NO_OWNER,
  firstOf: (shown: number, all: number) => `Showing the first ${shown} of ${all}.`,
  units: UNITS,
  meanings: MEANINGS,
  noValue: 'no value',
  /** Describes the time window of rates and averages, here and in JMX. */
  windows: {
    broker:
      'These are Kafka’s JMX metric names. Rates and averages cover the last 4 s, so changes show quickly; JMX averages over about a minute (OneMinuteRate).',
    client:
      'These are Kafka’s JMX metric names. Rates and averages cover the last 4 s, so changes show quickly; JMX uses metrics.num.samples windows of metrics.sample.window.ms (2 of 30 s).',
  },
};
