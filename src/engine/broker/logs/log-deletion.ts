import { assignFields } from '../../kernel/mutable.ts';
import { msToUs } from '../../kernel/units.ts';
import { markLogDeleted } from '../../log/close.ts';
import type { LogState } from '../../log/log-state.ts';
import { copyBroker, type BrokerState, type LogToDelete } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { LOG_MANAGER } from '../contract/owners.ts';

/** The name of the KafkaScheduler task that removes deleted logs. */
export const DELETE_LOGS = 'kafka-delete-logs';

/** Renames the log's directory now and schedules its removal (LogManager.asyncDelete). */
export function deleteLogLater(state: BrokerState, log: LogState, scope: BrokerScope): BrokerState {
  return addLogsToDelete(state, [markLogDeleted(log, scope)], scope);
}

/**
 * Schedules directories for removal. Those found at startup wait for the full delay again
 * (LogManager.addLogToBeDeleted).
 */
export function addLogsToDelete(state: BrokerState, dirs: readonly string[], scope: BrokerScope): BrokerState {
  if (dirs.length === 0) return state;
  const dueMs = scope.context.nowMs + state.config.logSegmentDeleteDelayMs;
  return waitForNext(
    assignFields(copyBroker(state), { logsToDelete: [...state.logsToDelete, ...dirs.map((dir) => ({ dir, dueMs }))] }),
    scope,
  );
}

/** Removes the directories whose delay has passed (LogManager.deleteLogs). */
export function deleteDueLogs(state: BrokerState, scope: BrokerScope): BrokerState {
  const isDue = ({ dueMs }: LogToDelete): boolean => dueMs <= scope.context.nowMs;
  for (const { dir } of state.logsToDelete.filter(isDue)) scope.effects.push({ type: 'delete', path: dir });
  return waitForNext(
    assignFields(copyBroker(state), { logsToDelete: state.logsToDelete.filter((log) => !isDue(log)) }),
    scope,
  );
}

function waitForNext(state: BrokerState, scope: BrokerScope): BrokerState {
  const [next] = state.logsToDelete;
  if (next !== undefined) {
    const waitMs = Math.max(0, next.dueMs - scope.context.nowMs);
    scope.effects.push({
      type: 'setTimer',
      owner: LOG_MANAGER,
      name: DELETE_LOGS,
      atUs: scope.context.nowUs + msToUs(waitMs),
    });
  }
  return state;
}
