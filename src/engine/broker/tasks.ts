import { copyPartition, type Partition } from './partition/partition.ts';
import { assignFields } from '../kernel/mutable.ts';
import { mapKeys } from '../kernel/persistent-map.ts';
import { MAX_LONG, msToUs } from '../kernel/units.ts';
import { flushLog } from '../log/flush.ts';
import { copyLog, type LogState } from '../log/log-state.ts';
import { removeExpiredProducers } from '../log/producer-store.ts';
import { copyBroker, getPartition, putPartition, type BrokerState } from './state/broker-state.ts';
import type { BrokerScope } from './contract/contract.ts';
import { checkpointHighWatermarks, writeLogStartOffsets, writeRecoveryPoints } from './logs/checkpoints.ts';
import { keyOfDeletionTimer, onDeletionTimer } from './logs/file-deletion.ts';
import { startLogCleaner } from './logs/log-cleaner.ts';
import { DELETE_LOGS, deleteDueLogs } from './logs/log-deletion.ts';
import { applyRetention } from './logs/apply-retention.ts';
import { LOG_MANAGER, REPLICA_MANAGER } from './contract/owners.ts';
import { shrinkIsrs } from './replication/isr.ts';

/** The names of the KafkaScheduler tasks. */
export const ISR_EXPIRATION = 'isr-expiration';
const ISR_CHANGE_PROPAGATION = 'isr-change-propagation';
const ISR_PROPAGATION_CHECK_MS = 2500;
const HIGH_WATERMARK_CHECKPOINT = 'highwatermark-checkpoint';
const RECOVERY_POINT_CHECKPOINT = 'kafka-recovery-point-checkpoint';
const LOG_START_OFFSET_CHECKPOINT = 'kafka-log-start-offset-checkpoint';
const LOG_RETENTION = 'kafka-log-retention';
const LOG_FLUSHER = 'kafka-log-flusher';
/** This task covers all logs, whereas Kafka has one per log. */
const PRODUCER_EXPIRATION = 'PeriodicProducerExpirationCheck';

function schedule(
  task: { readonly owner: string; readonly name: string; readonly waitMs: number },
  scope: BrokerScope,
): void {
  if (task.waitMs >= MAX_LONG) return;
  scope.effects.push({
    type: 'setTimer',
    owner: task.owner,
    name: task.name,
    atUs: scope.context.nowUs + msToUs(task.waitMs),
  });
}

/**
 * Schedules the periodic tasks (LogManager.startup, ReplicaManager.startup). High watermark checkpointing starts after
 * the first LeaderAndIsr.
 */
export function startTasks(state: BrokerState, scope: BrokerScope): void {
  const { config } = state;
  const first = (name: string): void =>
    schedule({ owner: LOG_MANAGER, name, waitMs: config.logInitialTaskDelayMs }, scope);
  first(LOG_RETENTION);
  if (config.logFlushSchedulerIntervalMs < MAX_LONG) first(LOG_FLUSHER);
  first(RECOVERY_POINT_CHECKPOINT);
  first(LOG_START_OFFSET_CHECKPOINT);
  schedule(
    { owner: LOG_MANAGER, name: PRODUCER_EXPIRATION, waitMs: config.producerIdExpirationCheckIntervalMs },
    scope,
  );
  startLogCleaner(state, scope);
  schedule({ owner: REPLICA_MANAGER, name: ISR_EXPIRATION, waitMs: isrExpirationMs(state) }, scope);
  if (state.features.isrWriter === 'leader')
    schedule({ owner: REPLICA_MANAGER, name: ISR_CHANGE_PROPAGATION, waitMs: ISR_PROPAGATION_CHECK_MS }, scope);
}

export function isrExpirationMs(state: BrokerState): number {
  return Math.floor(state.config.replicaLagTimeMaxMs / 2);
}

/**
 * Starts high watermark checkpointing after the first LeaderAndIsr, when all replicas exist. It runs immediately and
 * then at every interval.
 */
export function startHighWatermarkCheckpoint(state: BrokerState, scope: BrokerScope): BrokerState {
  if (state.highWatermarkCheckpointStarted) return state;
  return runHighWatermarkCheckpoint(assignFields(copyBroker(state), { highWatermarkCheckpointStarted: true }), scope);
}

function runHighWatermarkCheckpoint(state: BrokerState, scope: BrokerScope): BrokerState {
  repeat(
    {
      owner: REPLICA_MANAGER,
      name: HIGH_WATERMARK_CHECKPOINT,
      waitMs: state.config.replicaHighWatermarkCheckpointIntervalMs,
    },
    scope,
  );
  return checkpointHighWatermarks(state, scope);
}

/** Schedules a task's next run. As in KafkaScheduler, a task without a positive period runs only once. */
function repeat(
  task: { readonly owner: string; readonly name: string; readonly waitMs: number },
  scope: BrokerScope,
): void {
  if (task.waitMs > 0) schedule(task, scope);
}

export function onReplicaManagerTimer(state: BrokerState, name: string, scope: BrokerScope): BrokerState {
  switch (name) {
    case ISR_EXPIRATION:
      repeat({ owner: REPLICA_MANAGER, name, waitMs: isrExpirationMs(state) }, scope);
      return shrinkIsrs(state, scope);
    case ISR_CHANGE_PROPAGATION:
      repeat({ owner: REPLICA_MANAGER, name, waitMs: ISR_PROPAGATION_CHECK_MS }, scope);
      scope.effects.push({ type: 'propagateIsrChanges' });
      return state;
    case HIGH_WATERMARK_CHECKPOINT:
      return runHighWatermarkCheckpoint(state, scope);
    default:
      return state;
  }
}

export function onLogManagerTimer(state: BrokerState, name: string, scope: BrokerScope): BrokerState {
  const { config } = state;
  const again = (waitMs: number): void => repeat({ owner: LOG_MANAGER, name, waitMs }, scope);
  switch (name) {
    case RECOVERY_POINT_CHECKPOINT:
      again(config.logFlushOffsetCheckpointIntervalMs);
      writeRecoveryPoints(state, scope);
      return state;
    case LOG_START_OFFSET_CHECKPOINT:
      again(config.logFlushStartOffsetCheckpointIntervalMs);
      writeLogStartOffsets(state, scope);
      return state;
    case LOG_RETENTION:
      again(config.logRetentionCheckIntervalMs);
      // LogManager.cleanupLogs leaves compacted logs to the cleaner.
      return updateHostedLogs(state, (partition) =>
        partition.log.config.compact ? partition.log : applyRetention(partition, state.identity.brokerId, scope),
      );
    case LOG_FLUSHER:
      again(config.logFlushSchedulerIntervalMs);
      return updateHostedLogs(state, ({ log }) =>
        scope.context.nowMs - log.lastFlushedMs >= log.config.flushMs ? flushLog(log, scope, 'scheduler') : log,
      );
    case PRODUCER_EXPIRATION:
      again(config.producerIdExpirationCheckIntervalMs);
      return updateHostedLogs(state, ({ log }) => {
        const producers = removeExpiredProducers(log.producers, scope.context.nowMs, log.config.producerIdExpirationMs);
        return producers === log.producers ? log : assignFields(copyLog(log), { producers });
      });
    case DELETE_LOGS:
      return deleteDueLogs(state, scope);
    default: {
      const dir = keyOfDeletionTimer(name);
      return dir === null ? state : onDeletionTimer(state, dir, scope);
    }
  }
}

function updateHostedLogs(state: BrokerState, update: (partition: Partition) => LogState): BrokerState {
  let next = state;
  for (const key of mapKeys(state.partitions)) {
    const partition = getPartition(next, key);
    if (partition === null) continue;
    const log = update(partition);
    if (log !== partition.log) next = putPartition(next, assignFields(copyPartition(partition), { log }));
  }
  return next;
}
