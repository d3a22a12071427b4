import { copyPartition } from '../partition/partition.ts';
import { assignFields } from '../../kernel/mutable.ts';
import { mapGet, mapSet } from '../../kernel/persistent-map.ts';
import { US_PER_MS } from '../../kernel/units.ts';
import { logName, type LogState } from '../../log/log-state.ts';
import { deleteDueFiles, nextDeletionMs } from '../../log/delayed-deletion.ts';
import { copyBroker, getPartition, putPartition, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { LOG_MANAGER } from '../contract/owners.ts';

const TIMER_PREFIX = 'delete-files:';

/** Sets a timer for the log's next `.deleted` files (`file.delete.delay.ms`). */
export function scheduleFileDeletion(log: LogState, scope: BrokerScope): void {
  const dueMs = nextDeletionMs(log);
  if (dueMs === null) return;
  const waitUs = Math.max(0, dueMs - scope.context.nowMs) * US_PER_MS;
  scope.effects.push({
    type: 'setTimer',
    owner: LOG_MANAGER,
    name: TIMER_PREFIX + logName(log),
    atUs: scope.context.nowUs + waitUs,
  });
}

/** Returns the log key of a file deletion timer, or null for any other timer. */
export function keyOfDeletionTimer(name: string): string | null {
  return name.startsWith(TIMER_PREFIX) ? name.slice(TIMER_PREFIX.length) : null;
}

export function onDeletionTimer(state: BrokerState, key: string, scope: BrokerScope): BrokerState {
  const partition = getPartition(state, key);
  const log = partition?.log ?? mapGet(state.idleLogs, key);
  if (log === undefined) return state;
  const tidied = deleteDueFiles(log, scope);
  scheduleFileDeletion(tidied, scope);
  return partition === null
    ? assignFields(copyBroker(state), { idleLogs: mapSet(state.idleLogs, key, tidied) })
    : putPartition(state, assignFields(copyPartition(partition), { log: tidied }));
}
