import { assignFields } from '../../kernel/mutable.ts';
import type { Offset } from '../../kernel/units.ts';
import type { EpochEnd } from '../../log/epoch-cache.ts';
import { endOffsetForEpoch, latestLeaderEpoch } from '../../log/log-state.ts';
import { truncateFully, truncateTo } from '../../log/truncate.ts';
import { putPartition, requirePartition, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { writeRecoveryPoints } from '../logs/checkpoints.ts';
import { scheduleFileDeletion } from '../logs/file-deletion.ts';
import { abortCleaning, truncateCleanerCheckpoint } from '../logs/log-cleaner.ts';
import { copyPartition, replicaTraceFields, type Partition } from '../partition/partition.ts';
import type { FetcherPartition } from '../state/replica-fetcher-state.ts';

export type TruncationReason = 'divergingEpoch' | 'highWatermark' | 'outOfRange';

/**
 * A truncation target (OffsetTruncationState). If it is not complete, the epochs are compared again after truncating.
 */
export interface Truncation {
  readonly to: Offset;
  readonly isComplete: boolean;
}

/**
 * Returns the truncation offset for a diverging epoch: the minimum of the leader's end offset, the follower's end
 * offset for that epoch and its log end offset. If the follower only has an earlier epoch, it truncates to the end of
 * that epoch and compares again (AbstractFetcherThread.getOffsetTruncationState, KIP-279).
 */
export function truncationOf(partition: Partition, fetchState: FetcherPartition, diverging: EpochEnd): Truncation {
  const { log } = partition;
  const cut = (to: Offset, isComplete = true): Truncation => ({ to: Math.min(to, log.logEndOffset), isComplete });
  if (diverging.endOffset < 0) return { to: fetchState.fetchOffset, isComplete: true };
  if (diverging.leaderEpoch < 0) return cut(diverging.endOffset);
  const own = endOffsetForEpoch(log, diverging.leaderEpoch);
  if (own.endOffset < 0) return cut(diverging.endOffset);
  if (own.leaderEpoch !== diverging.leaderEpoch) return cut(own.endOffset, false);
  return cut(Math.min(own.endOffset, diverging.endOffset));
}

/** Truncates the log and checkpoints the recovery points, which may have decreased (LogManager.truncateTo). */
export function truncateReplica(
  state: BrokerState,
  key: string,
  cut: { readonly to: Offset; readonly reason: TruncationReason },
  scope: BrokerScope,
): BrokerState {
  const partition = requirePartition(state, key);
  // The cleaner works below the active segment only.
  const stopped = cut.to < partition.log.active.baseOffset ? abortCleaning(state, key, scope) : state;
  const { log, truncated } = truncateTo(partition.log, cut.to, scope);
  const next = putPartition(stopped, assignFields(copyPartition(partition), { log }));
  if (!truncated) return next;
  traceTruncation(state, partition, cut, scope);
  return finishTruncation(truncateCleanerCheckpoint(next, key, cut.to, scope), key, scope);
}

/** Discards the entire log and restarts it at the leader's log start offset. */
export function restartReplica(state: BrokerState, key: string, startAt: Offset, scope: BrokerScope): BrokerState {
  const partition = requirePartition(state, key);
  const stopped = abortCleaning(state, key, scope);
  const next = putPartition(
    stopped,
    assignFields(copyPartition(partition), { log: truncateFully(partition.log, { startAt }, scope) }),
  );
  traceTruncation(state, partition, { to: startAt, reason: 'outOfRange' }, scope);
  return finishTruncation(truncateCleanerCheckpoint(next, key, startAt, scope), key, scope);
}

function finishTruncation(state: BrokerState, key: string, scope: BrokerScope): BrokerState {
  scheduleFileDeletion(requirePartition(state, key).log, scope);
  writeRecoveryPoints(state, scope);
  return state;
}

function traceTruncation(
  state: BrokerState,
  partition: Partition,
  cut: { readonly to: Offset; readonly reason: TruncationReason },
  scope: BrokerScope,
): void {
  const { leaderEpoch, log } = partition;
  scope.effects.push({
    type: 'trace',
    event: {
      type: 'LogTruncated',
      ...replicaTraceFields(partition, state.identity.brokerId),
      from: log.logEndOffset,
      to: cut.to,
      leaderEpoch,
      reason: cut.reason,
    },
  });
}

/** Returns a fetch state that resumes at `fetchOffset` with the log's current latest epoch. */
export function fetchingFrom(state: BrokerState, fetchState: FetcherPartition, fetchOffset: Offset): FetcherPartition {
  return {
    ...fetchState,
    fetchOffset,
    state: 'fetching',
    lastFetchedEpoch: latestLeaderEpoch(requirePartition(state, fetchState.key).log),
  };
}
