import { compareStrings } from '../../kernel/order.ts';
import { assignFields } from '../../kernel/mutable.ts';
import { mapDelete, mapValues } from '../../kernel/persistent-map.ts';
import { logName, type LogState } from '../../log/log-state.ts';
import { copyBroker, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { removeFromFetchers } from '../fetcher/replica-fetcher.ts';
import { removeFailedDirFromCleaner } from '../logs/log-cleaner.ts';
import { prefixOfLog, withoutDir, type LogDir } from '../contract/log-dirs.ts';

/** Returns the keys of the hosted replicas in a log dir, and of its logs that no LeaderAndIsr request has named yet. */
export function logsInDir(
  state: BrokerState,
  dir: LogDir,
): { readonly hosted: readonly string[]; readonly idle: readonly string[] } {
  const isHere = (log: LogState): boolean => prefixOfLog(log) === dir.prefix;
  return {
    hosted: mapValues(state.partitions).flatMap(({ key, log }) => (isHere(log) ? [key] : [])),
    idle: mapValues(state.idleLogs).flatMap((log) => (isHere(log) ? [logName(log)] : [])),
  };
}

/**
 * Handles a failed log dir without writing to any disk (ReplicaManager.handleLogDirFailure and its LogManager
 * counterpart). It marks the replicas offline, stops fetching them, drops their logs and checkpoints and notifies the
 * controller through a znode. Delayed operations on those replicas wait until they time out.
 */
export function takeLogDirOffline(state: BrokerState, dir: LogDir, scope: BrokerScope): BrokerState {
  const { hosted, idle } = logsInDir(state, dir);
  let next = removeFromFetchers(state, hosted);
  let { partitions, idleLogs, logsById } = next;
  for (const log of [...mapValues(partitions).map((partition) => partition.log), ...mapValues(idleLogs)])
    if (prefixOfLog(log) === dir.prefix) logsById = mapDelete(logsById, String(log.logId));
  for (const key of hosted) partitions = mapDelete(partitions, key);
  for (const key of idle) idleLogs = mapDelete(idleLogs, key);
  const offlinePartitions = [...state.offlinePartitions, ...hosted].sort(compareStrings);
  const logsToDelete = state.logsToDelete.filter((log) => !log.dir.startsWith(dir.prefix));
  next = assignFields(copyBroker(next), {
    partitions,
    idleLogs,
    logsById,
    logsToDelete,
    offlinePartitions,
    logDirs: withoutDir(state.logDirs, dir),
  });
  next = removeFailedDirFromCleaner(next, [...hosted, ...idle], scope);
  scope.effects.push({ type: 'logDirFailed' });
  return next;
}

/** Marks a replica offline because its log may be in a failed log dir (ReplicaManager.markPartitionOffline). */
export function markOffline(state: BrokerState, key: string): BrokerState {
  return assignFields(copyBroker(state), { offlinePartitions: [...state.offlinePartitions, key].sort(compareStrings) });
}
