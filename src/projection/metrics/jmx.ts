import { joinedNames } from './joined-names.ts';
import { TIMED_REQUESTS } from './request-times.ts';
import type { QuotaKind } from '../../engine/metadata/client-quotas.ts';
import type { Release } from '../../engine/kernel/release.ts';
import { API_VERSIONS } from '../../engine/protocol/generated/apis.ts';
import type { ClusterMode } from '../../engine/world/scenario.ts';
import { parsePartitionName } from '../../engine/kernel/partition-name.ts';

export type MetricOwner = 'broker' | 'controller' | 'producer' | 'consumer';

export type MetricUnit = 'count' | 'perSecond' | 'bytesPerSecond' | 'bytes' | 'ms' | 'ratio';

/** One attribute of an MBean. `{client}` is a placeholder for the client.id. */
export interface Metric {
  /** The id used in series names. */
  readonly id: string;
  readonly owner: MetricOwner;
  readonly mbean: string;
  readonly attribute: string;
  readonly unit: MetricUnit;
  readonly from: MetricSource;
}

export type MetricSource =
  /** Read from engine state under the metric's id. */
  | { readonly kind: 'gauge' }
  | { readonly kind: 'rate'; readonly counter: string }
  | { readonly kind: 'average'; readonly sum: string; readonly counter: string }
  /** The share of the time that a counter of seconds leaves over. */
  | { readonly kind: 'idle'; readonly busySeconds: string }
  /** The largest value of a peak, if the counter has observations. */
  | { readonly kind: 'max'; readonly peak: string; readonly counter: string };

const gauge: MetricSource = { kind: 'gauge' };
const rate = (counter: string): MetricSource => ({ kind: 'rate', counter });
const average = (sum: string, counter: string): MetricSource => ({ kind: 'average', sum, counter });

function yammer(mbean: string, fields: Omit<Metric, 'owner' | 'mbean' | 'attribute' | 'id'>): Metric {
  const name = /name=([^,]+)/.exec(mbean)?.[1] ?? '';
  const tag = /(?:request|delayedOperation)=([^,]+)/.exec(mbean)?.[1];
  const attribute = fields.from.kind === 'gauge' ? 'Value' : fields.from.kind === 'average' ? 'Mean' : 'OneMinuteRate';
  return { id: tag === undefined ? name : `${name}.${tag}`, owner: 'broker', mbean, attribute, ...fields };
}

const topicMetric = (name: string): string => `kafka.server:type=BrokerTopicMetrics,name=${name}`;
const replicaManager = (name: string): string => `kafka.server:type=ReplicaManager,name=${name}`;
const requestMetric = (name: string, request: string): string =>
  `kafka.network:type=RequestMetrics,name=${name},request=${request}`;
/** Kafka tags request rates with the API version, and clients use the highest one. */
const requestRate = (request: 'Produce' | 'FetchConsumer' | 'FetchFollower', release: Release): string =>
  `${requestMetric('RequestsPerSec', request)},version=${API_VERSIONS[release][request === 'Produce' ? 'Produce' : 'Fetch']?.[1]}`;
/** The counter of each of a request's times. The total is the sum of the next four, and excludes the throttle time. */
const REQUEST_TIMES = {
  TotalTimeMs: 'totalMs',
  RequestQueueTimeMs: 'queueMs',
  LocalTimeMs: 'localMs',
  RemoteTimeMs: 'remoteMs',
  ResponseSendTimeMs: 'sendMs',
  ThrottleTimeMs: 'throttleMs',
};
const requestTimes = (request: string): readonly Metric[] =>
  Object.entries(REQUEST_TIMES).map(([name, sum]) =>
    yammer(requestMetric(name, request), { unit: 'ms', from: average(`${sum}.${request}`, `completed.${request}`) }),
  );
const purgatory = (operation: string): string =>
  `kafka.server:type=DelayedOperationPurgatory,name=PurgatorySize,delayedOperation=${operation}`;

const groupManager = (name: string): string => `kafka.coordinator.group:type=GroupMetadataManager,name=${name}`;

/** Defines a group coordinator metric. These use Kafka's own metrics library, like the clients, instead of Yammer. */
function groupCoordinator(attribute: string, counter: string): Metric {
  return {
    id: attribute,
    owner: 'broker',
    mbean: 'kafka.server:type=group-coordinator-metrics',
    attribute,
    unit: 'perSecond',
    from: rate(counter),
  };
}

const brokerMetrics = (release: Release): readonly Metric[] => [
  yammer(topicMetric('MessagesInPerSec'), { unit: 'perSecond', from: rate('messagesIn') }),
  yammer(topicMetric('BytesInPerSec'), { unit: 'bytesPerSecond', from: rate('bytesIn') }),
  yammer(topicMetric('BytesOutPerSec'), { unit: 'bytesPerSecond', from: rate('bytesOut') }),
  yammer(topicMetric('ReplicationBytesInPerSec'), { unit: 'bytesPerSecond', from: rate('replicationBytesIn') }),
  yammer(topicMetric('ReplicationBytesOutPerSec'), { unit: 'bytesPerSecond', from: rate('replicationBytesOut') }),
  yammer(requestRate('Produce', release), { unit: 'perSecond', from: rate('requests.Produce') }),
  yammer(requestRate('FetchConsumer', release), { unit: 'perSecond', from: rate('requests.FetchConsumer') }),
  yammer(requestRate('FetchFollower', release), { unit: 'perSecond', from: rate('requests.FetchFollower') }),
  ...TIMED_REQUESTS.flatMap(requestTimes),
  yammer('kafka.network:type=RequestChannel,name=RequestQueueSize', { unit: 'count', from: gauge }),
  yammer('kafka.server:type=KafkaRequestHandlerPool,name=RequestHandlerAvgIdlePercent', {
    unit: 'ratio',
    from: { kind: 'idle', busySeconds: 'handlersBusy' },
  }),
  yammer(purgatory('Produce'), { unit: 'count', from: gauge }),
  yammer(purgatory('Fetch'), { unit: 'count', from: gauge }),
  yammer(replicaManager('LeaderCount'), { unit: 'count', from: gauge }),
  yammer(replicaManager('PartitionCount'), { unit: 'count', from: gauge }),
  yammer(replicaManager('UnderReplicatedPartitions'), { unit: 'count', from: gauge }),
  yammer(replicaManager('UnderMinIsrPartitionCount'), { unit: 'count', from: gauge }),
  yammer(replicaManager('OfflineReplicaCount'), { unit: 'count', from: gauge }),
  yammer(replicaManager('IsrShrinksPerSec'), { unit: 'perSecond', from: rate('isrShrinks') }),
  yammer(replicaManager('IsrExpandsPerSec'), { unit: 'perSecond', from: rate('isrExpands') }),
  yammer('kafka.server:type=ReplicaFetcherManager,name=MaxLag,clientId=Replica', { unit: 'count', from: gauge }),
  yammer(topicMetric('FailedProduceRequestsPerSec'), { unit: 'perSecond', from: rate('failed.Produce') }),
  yammer(topicMetric('FailedFetchRequestsPerSec'), { unit: 'perSecond', from: rate('failed.Fetch') }),
  groupCoordinator('offset-commit-rate', 'offsetsCommitted'),
  groupCoordinator('group-completed-rebalance-rate', 'rebalancesCompleted'),
  groupCoordinator('offset-expiration-rate', 'offsetsExpired'),
  groupCoordinator('offset-deletion-rate', 'offsetsDeleted'),
  yammer(groupManager('NumGroups'), { unit: 'count', from: gauge }),
  yammer(groupManager('NumGroupsPreparingRebalance'), { unit: 'count', from: gauge }),
  yammer(groupManager('NumGroupsCompletingRebalance'), { unit: 'count', from: gauge }),
  yammer(groupManager('NumGroupsStable'), { unit: 'count', from: gauge }),
  yammer(groupManager('NumGroupsEmpty'), { unit: 'count', from: gauge }),
  yammer(groupManager('NumOffsets'), { unit: 'count', from: gauge }),
];

const controllerGauge = (name: string): Metric =>
  yammer(`kafka.controller:type=KafkaController,name=${name}`, { unit: 'count', from: gauge });
const electionRate = (name: string, counter: string): Metric =>
  yammer(`kafka.controller:type=ControllerStats,name=${name}`, { unit: 'perSecond', from: rate(counter) });
const serverGauge = (type: string, attribute: string): Metric => ({
  id: attribute,
  owner: 'broker',
  mbean: `kafka.server:type=${type}`,
  attribute,
  unit: 'count',
  from: gauge,
});

/** With ZooKeeper, these belong to the brokers, one of which is the controller. */
const ZOOKEEPER_CONTROLLER: readonly Metric[] = [
  ...['ActiveControllerCount', 'OfflinePartitionsCount'].map(controllerGauge),
  yammer('kafka.controller:type=ControllerEventManager,name=EventQueueSize', { unit: 'count', from: gauge }),
  electionRate('UncleanLeaderElectionsPerSec', 'uncleanElections'),
];

const QUORUM_CONTROLLER = [
  ...[
    'ActiveControllerCount',
    'OfflinePartitionsCount',
    'ActiveBrokerCount',
    'FencedBrokerCount',
    'LastAppliedRecordOffset',
  ].map(controllerGauge),
  electionRate('UncleanLeaderElectionsPerSec', 'uncleanElections'),
  electionRate('ElectionFromEligibleLeaderReplicasPerSec', 'eligibleElections'),
  ...['current-leader', 'current-epoch', 'high-watermark', 'log-end-offset'].map((name) =>
    serverGauge('raft-metrics', name),
  ),
].map((metric): Metric => ({ ...metric, owner: 'controller' }));

function client(
  owner: 'producer' | 'consumer',
  type: string,
): (attribute: string, unit: MetricUnit, from: MetricSource) => Metric {
  return (attribute, unit, from) => ({
    id: attribute,
    owner,
    mbean: `kafka.${owner}:type=${type},client-id={client}`,
    attribute,
    unit,
    from,
  });
}

/** Like the average, this covers the responses of all APIs (NetworkClient.handleCompletedReceives). */
const maxThrottleTime = (api: string): MetricSource => ({
  kind: 'max',
  peak: `maxThrottleMs.${api}`,
  counter: 'answers',
});

const producer = client('producer', 'producer-metrics');
const PRODUCER: readonly Metric[] = [
  producer('record-send-rate', 'perSecond', rate('recordsSent')),
  producer('request-rate', 'perSecond', rate('requests')),
  producer('request-latency-avg', 'ms', average('latencyMs.Produce', 'answers.Produce')),
  producer('record-queue-time-avg', 'ms', average('queueMs', 'batchesSent')),
  producer('records-per-request-avg', 'count', average('recordsSent', 'requests.Produce')),
  producer('batch-size-avg', 'bytes', average('batchBytes', 'batchesSent')),
  producer('compression-rate-avg', 'ratio', gauge),
  producer('outgoing-byte-rate', 'bytesPerSecond', rate('bytesSent')),
  producer('requests-in-flight', 'count', gauge),
  producer('buffer-available-bytes', 'bytes', gauge),
  producer('waiting-threads', 'count', gauge),
  producer('bufferpool-wait-ratio', 'ratio', rate('bufferWaitSeconds')),
  producer('produce-throttle-time-avg', 'ms', average('throttleMs.Produce', 'answers')),
  producer('produce-throttle-time-max', 'ms', maxThrottleTime('Produce')),
  producer('record-retry-rate', 'perSecond', rate('retries')),
  producer('record-error-rate', 'perSecond', rate('errors')),
];

const fetchManager = client('consumer', 'consumer-fetch-manager-metrics');
const coordinator = client('consumer', 'consumer-coordinator-metrics');
const CONSUMER: readonly Metric[] = [
  fetchManager('records-consumed-rate', 'perSecond', rate('consumed')),
  fetchManager('bytes-consumed-rate', 'bytesPerSecond', rate('bytesFetched')),
  fetchManager('records-lag-max', 'count', gauge),
  fetchManager('fetch-rate', 'perSecond', rate('requests.Fetch')),
  fetchManager('fetch-latency-avg', 'ms', average('latencyMs.Fetch', 'answers.Fetch')),
  fetchManager('fetch-throttle-time-avg', 'ms', average('throttleMs.Fetch', 'answers')),
  fetchManager('fetch-throttle-time-max', 'ms', maxThrottleTime('Fetch')),
  coordinator('assigned-partitions', 'count', gauge),
  coordinator('commit-rate', 'perSecond', rate('requests.OffsetCommit')),
  coordinator('heartbeat-rate', 'perSecond', rate('requests.Heartbeat')),
  coordinator('join-rate', 'perSecond', rate('requests.JoinGroup')),
  coordinator('sync-rate', 'perSecond', rate('requests.SyncGroup')),
];

/** All metrics of each mode, in display order. */
export const METRICS: Readonly<Record<ClusterMode, Readonly<Record<MetricOwner, readonly Metric[]>>>> = {
  zookeeper: {
    broker: [...brokerMetrics('3.9'), ...ZOOKEEPER_CONTROLLER],
    controller: [],
    producer: PRODUCER,
    consumer: CONSUMER,
  },
  kraft: {
    broker: [...brokerMetrics('4.4'), serverGauge('broker-metadata-metrics', 'last-applied-record-offset')],
    controller: QUORUM_CONTROLLER,
    producer: PRODUCER,
    consumer: CONSUMER,
  },
};

/** Returns a consumer's per-partition metrics. */
export function partitionMetrics(partition: string): readonly Metric[] {
  const name = parsePartitionName(partition);
  const mbean = `kafka.consumer:type=consumer-fetch-manager-metrics,client-id={client},topic=${name.topic},partition=${name.partition}`;
  return (['records-lag', 'records-lead'] as const).map((attribute) => ({
    id: `${attribute} ${partition}`,
    owner: 'consumer',
    mbean,
    attribute,
    unit: 'count',
    from: gauge,
  }));
}

const QUOTA_TYPES: Readonly<Record<QuotaKind, string>> = { produce: 'Produce', fetch: 'Fetch' };

/** Returns the id of a broker's metric or counter for one client id, such as `byte-rate.Produce producer-1`. */
export function quotaMetricId(name: string, kind: QuotaKind, clientId: string): string {
  return `${name}.${QUOTA_TYPES[kind]} ${clientId}`;
}

/** Returns a broker's metrics for one client id. As in Kafka, the throttle time is the average of the throttled requests. */
export function quotaMetrics(kind: QuotaKind, clientId: string): readonly Metric[] {
  const idOf = (name: string): string => quotaMetricId(name, kind, clientId);
  const metric = (attribute: string, unit: MetricUnit, from: MetricSource): Metric => ({
    id: idOf(attribute),
    owner: 'broker',
    mbean: `kafka.server:type=${QUOTA_TYPES[kind]},client-id=${clientId}`,
    attribute,
    unit,
    from,
  });
  return [
    metric('byte-rate', 'bytesPerSecond', gauge),
    metric('throttle-time', 'ms', average(idOf('throttleMs'), idOf('throttled'))),
  ];
}

/** Returns the series name of a machine's metric. */
export const seriesOf = joinedNames((host, id) => `${host} ${id}`);

/** The offsets that are sampled from a partition's leader. */
export type OffsetSeries = 'logEnd' | 'highWatermark' | 'lastStable';

export function offsetSeries(partition: string, what: OffsetSeries): string {
  return seriesOf(partition, what);
}

export const positionSeries = joinedNames((partition, consumer) => `${partition} position ${consumer}`);

/** Returns the series name of a consumer's `records-lag` for one partition. */
export const lagSeries = joinedNames((partition, consumer) => seriesOf(consumer, `records-lag ${partition}`));

/** Returns the series name of `records-lead`, the distance from the log start offset. */
export const leadSeries = joinedNames((partition, consumer) => seriesOf(consumer, `records-lead ${partition}`));

export const committedSeries = joinedNames((partition, group) => `${partition} committed ${group}`);
