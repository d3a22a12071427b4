import { copyPartition } from './partition/partition.ts';
import { assignFields } from '../kernel/mutable.ts';
import { mapSet, mapValues } from '../kernel/persistent-map.ts';
import type { SystemInput } from '../kernel/system.ts';
import { closeLog } from '../log/close.ts';
import { CLEAN_SHUTDOWN_FILE, LOCK_FILE } from '../log/file-names.ts';
import { logName } from '../log/log-state.ts';
import { writeCleanShutdownFile } from '../log/meta-properties.ts';
import type { WireMessage } from '../protocol/wire.ts';
import { copyBroker, putPartition, type BrokerState } from './state/broker-state.ts';
import type { BrokerScope } from './contract/contract.ts';
import { allFetchers } from './fetcher/fetcher-state.ts';
import { stopFetcher } from './fetcher/replica-fetcher.ts';
import { abortCleaning } from './logs/log-cleaner.ts';
import { checkpointHighWatermarks, writeLogStartOffsets, writeRecoveryPoints } from './logs/checkpoints.ts';
import { LOG_MANAGER } from './contract/owners.ts';
import type { BrokerEpoch } from '../kernel/units.ts';

const SHUTDOWN_FLUSH = 1;
const CLOSE_LOGS_FLUSH = 2;

/**
 * Shuts the broker down (ReplicaManager.shutdown, then LogManager.shutdown). It stops the fetchers, checkpoints high
 * watermarks, flushes and closes the logs, writes the recovery points, log start offsets and `.kafka_cleanshutdown`,
 * and releases the locks. `shutdownComplete` follows once the marker is durable.
 */
export function shutDown(state: BrokerState, brokerEpoch: BrokerEpoch, scope: BrokerScope): BrokerState {
  let next: BrokerState = assignFields(copyBroker(state), { shuttingDown: true, stopped: true, brokerEpoch });
  for (const fetcher of allFetchers(next)) next = stopFetcher(next, fetcher, scope);
  if (next.cleaner.ongoing !== null) next = abortCleaning(next, next.cleaner.ongoing.key, scope);
  next = checkpointHighWatermarks(next, scope);
  next = closeLogs(next, scope);
  // The marker makes the next start skip recovery, so it is written only once the logs are durable.
  flushLast(next, LOCK_FILE, CLOSE_LOGS_FLUSH, scope);
  return next;
}

function markCleanShutdown(state: BrokerState, scope: BrokerScope): void {
  writeRecoveryPoints(state, scope);
  writeLogStartOffsets(state, scope);
  for (const { prefix } of state.logDirs.online) {
    writeCleanShutdownFile(prefix, scope, state.brokerEpoch);
    scope.effects.push({ type: 'delete', path: prefix + LOCK_FILE });
  }
  flushLast(state, CLEAN_SHUTDOWN_FILE, SHUTDOWN_FLUSH, scope);
}

/** Flushes a file of the last log dir. The disk completes flushes in order, so all earlier ones are then complete too. */
function flushLast({ logDirs }: BrokerState, file: string, operation: number, scope: BrokerScope): void {
  const path = (logDirs.online.at(-1)?.prefix ?? '') + file;
  scope.effects.push({ type: 'flush', owner: LOG_MANAGER, operation, path });
}

function closeLogs(state: BrokerState, scope: BrokerScope): BrokerState {
  let next = state;
  for (const partition of mapValues(state.partitions))
    next = putPartition(next, assignFields(copyPartition(partition), { log: closeLog(partition.log, scope) }));
  for (const log of mapValues(state.idleLogs))
    next = assignFields(copyBroker(next), { idleLogs: mapSet(next.idleLogs, logName(log), closeLog(log, scope)) });
  return next;
}

/** Continues a clean shutdown if a completed flush is one of its two. */
export function onShutdownFlushed(
  state: BrokerState,
  done: Extract<SystemInput<WireMessage, never>, { type: 'diskDone' }>,
  scope: BrokerScope,
): void {
  if (done.owner !== LOG_MANAGER) return;
  if (done.operation === CLOSE_LOGS_FLUSH) markCleanShutdown(state, scope);
  if (done.operation === SHUTDOWN_FLUSH) scope.effects.push({ type: 'shutdownComplete' });
}
