import { partitionName } from '../narration/format.ts';
import {
  debug,
  error,
  exceptionClass,
  exceptionLine,
  info,
  KAFKA,
  warn,
  type LoggingProcess,
  type LogTable,
} from './log-entry.ts';
import type { LogMessage } from './log-view.ts';
import { isUnexpected } from '../unexpected-errors.ts';
import { doubleText } from '../../engine/configs/config-def.ts';
import { isDeletedDir, PARTITION_METADATA, parseLogDirName } from '../../engine/log/file-names.ts';

interface OnReplica {
  readonly brokerId: number;
  readonly topic: string;
  readonly partition: number;
}

const LIFECYCLE = `${KAFKA}.server.BrokerLifecycleManager`;
const DISK_ERRORS = { EIO: 'Input/output error', ENOSPC: 'No space left on device' } as const;
const RETENTION_LIMITS = { 'retention.bytes': 'size', 'retention.ms': 'time' } as const;
/** The rejections of an ISR change that show that the leader's metadata is stale, with Kafka's reason for each. */
const STALE_LEADER_REASONS: Readonly<Record<string, string>> = {
  UNKNOWN_TOPIC_OR_PARTITION: "since the controller doesn't know about this topic or partition",
  UNKNOWN_TOPIC_ID: "since the controller doesn't know about this topic",
  FENCED_LEADER_EPOCH: 'since the leader epoch is old',
  INVALID_UPDATE_VERSION: 'because the partition epoch is invalid',
  INVALID_REQUEST: 'because the request is invalid',
};

/** Returns the logger of a storage class. Kafka 4 has moved them to another package. */
function storage({ isKafka4 }: LoggingProcess, name: string): string {
  return `${isKafka4 ? `${KAFKA}.storage.internals.log` : 'kafka.log'}.${name}`;
}

function ofLog(process: LoggingProcess, name: string, event: OnReplica, text: string): LogMessage {
  return info(storage(process, name), `[${name} partition=${partitionName(event)}] ${text}`);
}

function ofPartition(event: OnReplica, text: string, atLevel = info): LogMessage {
  return atLevel('kafka.cluster.Partition', `[Partition ${partitionName(event)} broker=${event.brokerId}] ${text}`);
}

function isrUpdated(
  event: OnReplica & { readonly isr: readonly number[]; readonly partitionEpoch: number },
): LogMessage {
  return ofPartition(event, `ISR updated to ${event.isr.join(',')} and version updated to ${event.partitionEpoch}`);
}

/** Returns the line of Partition.handleAlterPartitionError, or that of Kafka 2.6 for a leader that writes its own ISR. */
function isrChangeRefused(event: OnReplica & { readonly error: string }, { program }: LoggingProcess): LogMessage {
  if (program.kind === 'kafka' && program.config.features.isrWriter === 'leader')
    return ofPartition(event, 'Cached zkVersion not equal to that in zookeeper, skip updating ISR');
  if (event.error === 'INELIGIBLE_REPLICA' || event.error === 'OPERATION_NOT_ATTEMPTED')
    return ofPartition(
      event,
      `Failed to alter partition since the controller rejected the request with ${event.error}.`,
    );
  if (event.error === 'NEW_LEADER_ELECTED')
    return ofPartition(event, 'This replica got removed from the replica set while completing a reassignment.', debug);
  const reason = STALE_LEADER_REASONS[event.error];
  return reason === undefined
    ? ofPartition(event, `Failed to update ISR due to unexpected ${event.error}. Retrying.`, warn)
    : ofPartition(event, `Failed to alter partition ${reason}.`, debug);
}

/**
 * Returns the message with which Kafka takes a log dir offline. The trace has the path of the failed file but not the
 * operation, so any failure in a partition's segments is reported as an append.
 */
function failedFileMessage(dir: string, path: string): string {
  const prefix = `${dir.replace(/^\/+/, '')}/`;
  const file = (path.startsWith(prefix) ? path.slice(prefix.length) : path).replace(/\.tmp$/, '');
  if (file.endsWith('-checkpoint')) return `Error while writing to checkpoint file ${dir}/${file}`;
  if (file.endsWith(PARTITION_METADATA)) return `Error while writing partition metadata file ${dir}/${file}`;
  const [folder = ''] = file.split('/');
  if (isDeletedDir(folder)) return `Error while deleting dir for ${folder.replace(/\.[^.]+$/, '')} in dir ${dir}`;
  return parseLogDirName(folder) === null
    ? `Failed to create or validate data directory ${dir}`
    : `Error while appending records to ${folder} in dir ${dir}`;
}

/** Lists changed configs. The trace has already hidden their secret values. */
function configUpdated(
  { isKafka4 }: LoggingProcess,
  owner: 'broker' | 'topic',
  entity: string | number,
  changes: readonly string[],
): LogMessage {
  const listed = changes.map((change) => {
    const [name = '', value] = change.replace(/^-/, '').split(/=(.*)/s);
    return `${name} -> ${value ?? '(default)'}`;
  });
  const kind = owner === 'broker' ? 'node' : owner;
  const subject = entity === '<default>' ? 'cluster configuration' : `${kind} ${entity} with new configuration`;
  return isKafka4
    ? info('kafka.server.metadata.DynamicConfigPublisher', `Updating ${subject} : ${listed.join(',')}`)
    : info(
        'kafka.server.ZkConfigManager',
        `Processing override for entityPath: ${owner}s/${entity} with config: ${listed.join(',')}`,
      );
}

/** Returns the last line of a server that fails. After a failed log dir, it halts without throwing an exception. */
export function fatalExit(reason: string, process: LoggingProcess): LogMessage {
  if (!reason.startsWith('Shutdown broker because'))
    return error('kafka.Kafka$', 'Exiting Kafka due to fatal exception', reason);
  return error(
    reason.includes('metadata log dir') ? 'kafka.server.ReplicaManager' : storage(process, 'LogManager'),
    reason,
  );
}

/** What a broker logs about its process, its replicas and its files. */
export const BROKER_LOG: LogTable = {
  BrokerStarting: ({ cleanShutdownFound, logCount }, process) =>
    info(
      storage(process, 'LogManager'),
      logCount === 0
        ? 'No logs found to be loaded'
        : cleanShutdownFound
          ? `Skipping recovery of ${logCount} logs since clean shutdown file was found`
          : `Recovering ${logCount} logs since no clean shutdown file was found`,
    ),
  BrokerRegistered: ({ brokerId, brokerEpoch }, { isKafka4 }) =>
    isKafka4
      ? info(LIFECYCLE, `Successfully registered broker ${brokerId} with broker epoch ${brokerEpoch}`)
      : info('kafka.zk.KafkaZkClient', `Registered broker ${brokerId} at path /brokers/ids/${brokerId}`),
  ZooKeeperSessionLost: ({ state }) =>
    state === 'expired'
      ? info('kafka.zookeeper.ZooKeeperClient', '[ZooKeeperClient Kafka server] Session expired.')
      : warn('org.apache.zookeeper.ClientCnxn', 'Closing socket connection. Attempting reconnect'),
  ZooKeeperSessionBack: () => info('org.apache.zookeeper.ClientCnxn', 'Session establishment complete'),
  ControlledShutdownStarted: (_, { isKafka4 }) =>
    isKafka4
      ? info(LIFECYCLE, 'Beginning controlled shutdown.')
      : info('kafka.server.KafkaServer', 'Starting controlled shutdown'),
  BrokerStopped: (_, { isKafka4 }) =>
    info(`kafka.server.${isKafka4 ? 'BrokerServer' : 'KafkaServer'}`, 'shut down completed'),
  LogDirFailed: ({ dir, error: code, reason }, process) => [
    error(
      `${KAFKA}.storage.internals.log.LogDirFailureChannel`,
      code === 'IOException' ? `Error while loading log dir ${dir}` : failedFileMessage(dir, reason),
      `java.io.IOException: ${code === 'IOException' ? reason : DISK_ERRORS[code]}`,
    ),
    warn(storage(process, 'LogManager'), `Stopping serving logs in dir ${dir}`),
  ],
  LogRecovered: (event, process) =>
    event.segments.map((baseOffset) =>
      ofLog(process, 'LogLoader', event, `Recovering unflushed segment ${baseOffset}.`),
    ),
  BecameLeader: (event) =>
    info(
      'state.change.logger',
      `[Broker id=${event.brokerId}] Leader ${partitionName(event)} starts at leader epoch ${event.leaderEpoch} from offset ${event.logEndOffset} with high watermark ${event.highWatermark}, ISR [${event.isr.join(',')}]`,
    ),
  BecameFollower: (event) =>
    info(
      'state.change.logger',
      `[Broker id=${event.brokerId}] Follower ${partitionName(event)} starts at leader epoch ${event.leaderEpoch} from offset ${event.logEndOffset}. Current leader is ${event.leader}.`,
    ),
  ReplicaStopped: (event, process) =>
    event.deleted
      ? info(storage(process, 'LogManager'), `Log for partition ${partitionName(event)} is scheduled for deletion`)
      : [],
  SegmentRolled: (event, process) =>
    ofLog(process, 'LocalLog', event, `Rolled new log segment at offset ${event.baseOffset}`),
  SegmentsDeleted: ({ reason, baseOffsets, ...event }, process) =>
    (reason === 'logStartOffset'
      ? [`Deleting segments due to log start offset ${event.logStartOffset} breach: ${baseOffsets.join(',')}`]
      : baseOffsets.map(
          (offset) => `Deleting segment ${offset} due to log retention ${RETENTION_LIMITS[reason]} breach`,
        )
    ).map((text) => ofLog(process, 'UnifiedLog', event, text)),
  LogStartOffsetIncremented: (event, process) =>
    ofLog(process, 'UnifiedLog', event, `Incremented log start offset to ${event.logStartOffset}`),
  LogCleaningStarted: (event, process) =>
    info(
      storage(process, process.isKafka4 ? 'Cleaner' : 'LogCleaner'),
      `Beginning cleaning of log ${partitionName(event)}`,
    ),
  LogTruncated: (event, process) => ofLog(process, 'UnifiedLog', event, `Truncating to offset ${event.to}`),
  IsrChangeRequested: ({ change, isr, replicas, ...replica }) =>
    change === 'shrink'
      ? ofPartition(
          replica,
          `Shrinking ISR from ${[...isr, ...replicas].join(',')} to ${isr.join(',')}. Out of sync replicas: ${replicas.map((id) => `(brokerId: ${id})`).join(' ')}.`,
        )
      : [],
  IsrChangeRefused: isrChangeRefused,
  IsrShrunk: isrUpdated,
  IsrExpanded: isrUpdated,
  ReplicaFetchFailed: ({ brokerId, leader, peer, port, wasConnected }) =>
    warn(
      'kafka.server.ReplicaFetcherThread',
      `[ReplicaFetcher replicaId=${brokerId}, leaderId=${leader}] Error in response for fetch request`,
      wasConnected
        ? `java.io.IOException: Connection to ${leader} was disconnected before the response was read`
        : `java.io.IOException: Connection to ${peer}:${port} (id: ${leader}) failed.`,
    ),
  RequestRefused: (event) =>
    isUnexpected(event)
      ? (event.error === 'INVALID_PRODUCER_EPOCH' ? info : error)(
          'kafka.server.ReplicaManager',
          `[ReplicaManager broker=${event.brokerId}] Error processing ${event.api === 'Produce' ? 'append' : 'fetch'} operation on partition ${partitionName(event)}`,
          exceptionLine(event),
        )
      : debug(
          'kafka.server.KafkaApis',
          `[KafkaApi-${event.brokerId}] ${event.api} request from client ${event.from} on partition ${partitionName(event)} failed due to ${event.error}`,
        ),
  ProduceConnectionClosed: (event) =>
    info(
      'kafka.server.KafkaApis',
      `[KafkaApi-${event.brokerId}] Closing connection due to error during produce request from client id ${event.from} with ack=0`,
      `Topic and partition to exceptions: ${partitionName(event)} -> ${exceptionClass(event.error)}`,
    ),
  ControlRequestRefused: (event) =>
    warn(
      'state.change.logger',
      `[Broker id=${event.brokerId}] Ignoring ${event.api} request from controller ${event.controllerId}: ${event.error}`,
    ),
  BrokerConfigChanged: ({ brokerId, forAll, changes }, process) =>
    configUpdated(process, 'broker', forAll ? '<default>' : brokerId, changes),
  ClientQuotaChanged: ({ clientId, kind, quotaBytesPerSecond: quota }, { isKafka4 }) => {
    const subject = `${kind.toUpperCase()} quota for ${clientId === null ? 'default client-id' : `client-id ${clientId}`}`;
    return info(
      isKafka4 ? 'org.apache.kafka.server.quota.ClientQuotaManager' : 'kafka.server.ClientQuotaManager',
      quota === null ? `Removing ${subject}` : `Changing ${subject} to ${doubleText(quota)}`,
    );
  },
  TopicConfigChanged: ({ topic, changes }, process) => configUpdated(process, 'topic', topic, changes),
};
