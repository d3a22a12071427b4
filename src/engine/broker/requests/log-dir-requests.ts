import { logName, logSizeBytes, type LogState } from '../../log/log-state.ts';
import { errorCode, type ErrorName } from '../../protocol/errors.ts';
import type { RequestBodies, ResponseBodies } from '../../protocol/generated/apis.ts';
import { isCordoned, prefixOfLog, resolveLogDirs } from '../contract/log-dirs.ts';
import { allLogs } from '../logs/checkpoints.ts';
import { getPartition, notHostedError, partitionKey, type BrokerState } from '../state/broker-state.ts';

type DescribedTopic = ResponseBodies['DescribeLogDirs']['results'][number]['topics'][number];

const UNKNOWN_VOLUME_BYTES = -1;

/**
 * Returns each log dir with the sizes of the requested logs (ReplicaManager.describeLogDirs). `Simplified:` the size and
 * free space of a volume are reported as unknown.
 */
export function describeLogDirs(
  state: BrokerState,
  { topics }: RequestBodies['DescribeLogDirs'],
): ResponseBodies['DescribeLogDirs'] {
  const requested = new Set(
    topics?.flatMap(({ topic, partitions }) => partitions.map((index) => partitionKey(topic, index))),
  );
  const logs = allLogs(state).filter((log) => topics === null || requested.has(logName(log)));
  const results = resolveLogDirs(state.config.texts).map((dir) => ({
    errorCode: state.logDirs.offline.some(({ path }) => path === dir.path) ? errorCode('KAFKA_STORAGE_ERROR') : 0,
    logDir: dir.path,
    topics: describeLogs(logs.filter((log) => prefixOfLog(log) === dir.prefix)),
    totalBytes: UNKNOWN_VOLUME_BYTES,
    usableBytes: UNKNOWN_VOLUME_BYTES,
    isCordoned: isCordoned(dir, state.config.texts),
  }));
  return { throttleTimeMs: 0, errorCode: 0, results };
}

function describeLogs(logs: readonly LogState[]): readonly DescribedTopic[] {
  return [...new Set(logs.map(({ topic }) => topic))].map((name) => ({
    name,
    partitions: logs
      .filter(({ topic }) => topic === name)
      .map((log) => ({
        partitionIndex: log.partition,
        partitionSize: logSizeBytes(log),
        offsetLag: 0,
        isFutureKey: false,
      })),
  }));
}

/**
 * Checks the requested log dir of each replica (ReplicaManager.alterReplicaLogDirs). `Simplified:` a replica cannot move to
 * another log dir, so such a request gets POLICY_VIOLATION.
 */
export function alterReplicaLogDirs(
  state: BrokerState,
  { dirs }: RequestBodies['AlterReplicaLogDirs'],
): ResponseBodies['AlterReplicaLogDirs'] {
  const results = dirs.flatMap(({ path, topics }) =>
    topics.map(({ name, partitions }) => ({
      topicName: name,
      partitions: partitions.map((index) => ({
        partitionIndex: index,
        errorCode: errorCode(moveError(state, { topic: name, index, path })),
      })),
    })),
  );
  return { throttleTimeMs: 0, results };
}

function moveError(
  state: BrokerState,
  { topic, index, path }: { readonly topic: string; readonly index: number; readonly path: string },
): ErrorName {
  if (state.logDirs.offline.some((dir) => dir.path === path)) return 'KAFKA_STORAGE_ERROR';
  const target = state.logDirs.online.find((dir) => dir.path === path);
  if (target === undefined) return 'LOG_DIR_NOT_FOUND';
  const partition = getPartition(state, partitionKey(topic, index));
  if (partition !== null) return prefixOfLog(partition.log) === target.prefix ? 'NONE' : 'POLICY_VIOLATION';
  const error = notHostedError(state, topic, index);
  return error === 'NOT_LEADER_OR_FOLLOWER' ? 'REPLICA_NOT_AVAILABLE' : error;
}
