import { assignFields } from '../../kernel/mutable.ts';
import { mapFrom, mapValues } from '../../kernel/persistent-map.ts';
import { writeOffsetCheckpoint, type PartitionOffset } from '../../log/checkpoint-files.ts';
import { highWatermarkEntry, logStartEntry, recoveryPointEntry } from '../../log/close.ts';
import {
  LOG_START_OFFSET_CHECKPOINT,
  RECOVERY_POINT_CHECKPOINT,
  REPLICATION_OFFSET_CHECKPOINT,
} from '../../log/file-names.ts';
import { logName, type LogState } from '../../log/log-state.ts';
import { copyBroker, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { prefixOfLog } from '../contract/log-dirs.ts';

/** Returns all of the broker's logs, including those without a hosted replica. */
export function allLogs(state: BrokerState): readonly LogState[] {
  return [...mapValues(state.partitions).map((partition) => partition.log), ...mapValues(state.idleLogs)];
}

/**
 * Writes every hosted replica's high watermark to `replication-offset-checkpoint`
 * (ReplicaManager.checkpointHighWatermarks).
 */
export function checkpointHighWatermarks(state: BrokerState, scope: BrokerScope): BrokerState {
  const logs = mapValues(state.partitions).map((partition) => partition.log);
  writeCheckpoints(state, { name: REPLICATION_OFFSET_CHECKPOINT, logs, entryOf: highWatermarkEntry }, scope);
  scope.effects.push({
    type: 'trace',
    event: { type: 'HighWatermarksCheckpointed', brokerId: state.identity.brokerId },
  });
  return assignFields(copyBroker(state), {
    checkpointedHighWatermarks: mapFrom(logs.map((log) => [logName(log), log.highWatermark] as const)),
  });
}

/** Writes `recovery-point-offset-checkpoint` for all logs, including those at offset 0. */
export function writeRecoveryPoints(state: BrokerState, scope: BrokerScope): void {
  writeCheckpoints(
    state,
    { name: RECOVERY_POINT_CHECKPOINT, logs: allLogs(state), entryOf: recoveryPointEntry },
    scope,
  );
}

/** Writes `log-start-offset-checkpoint` for the logs that start after their first segment's base offset. */
export function writeLogStartOffsets(state: BrokerState, scope: BrokerScope): void {
  writeCheckpoints(state, { name: LOG_START_OFFSET_CHECKPOINT, logs: allLogs(state), entryOf: logStartEntry }, scope);
}

/** Rewrites the checkpoint files after logs were deleted or moved. */
export function rewriteCheckpoints(state: BrokerState, scope: BrokerScope): BrokerState {
  writeRecoveryPoints(state, scope);
  writeLogStartOffsets(state, scope);
  return state.highWatermarkCheckpointStarted ? checkpointHighWatermarks(state, scope) : state;
}

interface Checkpoint {
  readonly name: string;
  readonly logs: readonly LogState[];
  readonly entryOf: (log: LogState) => PartitionOffset | null;
}

/** Writes a checkpoint file in each online log dir for the logs stored there. */
export function writeCheckpoints(
  state: BrokerState,
  { name, logs, entryOf }: Checkpoint,
  scope: Pick<BrokerScope, 'effects'>,
): void {
  for (const { prefix } of state.logDirs.online) {
    const here = logs.filter((log) => prefixOfLog(log) === prefix);
    const entries = here.map(entryOf).filter((entry): entry is PartitionOffset => entry !== null);
    writeOffsetCheckpoint(prefix + name, entries, scope);
  }
}
