import { logName, logSizeBytes, type LogState } from '../../log/log-state.ts';
import { errorCode, type ErrorName } from '../../protocol/errors.ts';
import type { RequestBodies, ResponseBodies } from '../../protocol/generated/apis.ts';
import { isCordoned, prefixOfLog, resolveLogDirs } from '../contract/log-dirs.ts';
import { allLogs, rewriteCheckpoints } from '../logs/checkpoints.ts';
import { getPartition, notHostedError, partitionKey, putPartition, type BrokerState } from '../state/broker-state.ts';
import { moveLog } from '../../log/move-log.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { abortCleaning, checkpointCleaner } from '../logs/log-cleaner.ts';
import { withLog } from '../partition/partition.ts';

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
 * Moves replicas to other log dirs (ReplicaManager.alterReplicaLogDirs). `Simplified:` the files move at once, whereas
 * Kafka copies them to a future replica, and a replica that does not exist yet gets no preferred log dir.
 */
export function onAlterReplicaLogDirs(
  state: BrokerState,
  requestId: number,
  { dirs }: RequestBodies['AlterReplicaLogDirs'],
  scope: BrokerScope,
): BrokerState {
  let next = state;
  const results = dirs.flatMap(({ path, topics }) =>
    topics.map(({ name: topic, partitions }) => ({
      topicName: topic,
      partitions: partitions.map((partition) => {
        const outcome = moveReplica(next, { topic, partition, path }, scope);
        if (typeof outcome !== 'string') next = outcome;
        return { partitionIndex: partition, errorCode: typeof outcome === 'string' ? errorCode(outcome) : 0 };
      }),
    })),
  );
  if (next !== state) next = checkpointCleaner(rewriteCheckpoints(next, scope), next.cleaner.checkpoints, scope);
  scope.effects.push({ type: 'respond', requestId, api: 'AlterReplicaLogDirs', body: { throttleTimeMs: 0, results } });
  return next;
}

function moveReplica(
  state: BrokerState,
  { topic, partition, path }: { readonly topic: string; readonly partition: number; readonly path: string },
  scope: BrokerScope,
): BrokerState | ErrorName {
  if (state.logDirs.offline.some((one) => one.path === path)) return 'KAFKA_STORAGE_ERROR';
  const dir = state.logDirs.online.find((one) => one.path === path);
  if (dir === undefined) return 'LOG_DIR_NOT_FOUND';
  if (isCordoned(dir, state.config.texts)) return 'INVALID_REPLICA_ASSIGNMENT';
  const hosted = getPartition(state, partitionKey(topic, partition));
  if (hosted === null) {
    const error = notHostedError(state, topic, partition);
    return error === 'NOT_LEADER_OR_FOLLOWER' ? 'REPLICA_NOT_AVAILABLE' : error;
  }
  if (prefixOfLog(hosted.log) === dir.prefix) return state;
  const paused = abortCleaning(state, hosted.key, scope);
  const log = moveLog(hosted.log, dir.prefix, scope);
  scope.effects.push({ type: 'replicaMoved', topic, partition, dir });
  return putPartition(paused, withLog(hosted, log));
}
