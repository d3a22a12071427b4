import { isRetriable, type ErrorName } from '../../../protocol/errors.ts';
import { memberTraceFields, retryUs, traceMember } from './coordinator-requests.ts';
import { changeMember, type Commit, type MemberWork } from '../state/group-member.ts';

/**
 * Traces and ends a failed commit, so the next owner reads from the last successful one. `thrown` is the exception name
 * that the application sees.
 */
export function failCommit(work: MemberWork, commit: Commit, error: ErrorName, thrown: string = error): void {
  traceMember(work, { type: 'CommitFailed', ...memberTraceFields(work), error: thrown });
  endCommit(work, commit, error);
}

/** Stops waiting for the application's commit in flight, so that its response cannot end a later one. */
export function abandonCommit(work: MemberWork): void {
  const commits = work.state.group.commits.map((commit): Commit =>
    commit.by === 'application' ? { ...commit, by: 'abandoned' } : commit,
  );
  changeMember(work, { commits });
}

/** Ends a commitSync() that has exceeded `default.api.timeout.ms`. */
export function timeOutCommit(work: MemberWork): void {
  abandonCommit(work);
  traceMember(work, { type: 'CommitFailed', ...memberTraceFields(work), error: 'TimeoutException' });
}

/** Reports a commit's result to the operation that waits for it. */
export function endCommit(work: MemberWork, { by }: Commit, error: ErrorName | null): void {
  const { step, settings, nextAutoCommitUs, next } = work.state.group;
  const shouldRetry =
    error !== null && (by === 'rebalance' && next !== null ? shouldRetryBeforeRevocation(error) : isRetriable(error));
  switch (by) {
    case 'abandoned':
      return;
    case 'interval':
      if (shouldRetry && settings.autoCommitIntervalMs !== null)
        changeMember(work, { nextAutoCommitUs: Math.min(nextAutoCommitUs, retryUs(work, 0)) });
      return;
    case 'rebalance':
      if (step.type !== 'committing') return;
      // Retry until the rebalance timeout. The partitions are revoked even if the commit fails.
      changeMember(work, {
        step: { ...step, state: shouldRetry ? 'toSend' : 'done' },
        notBeforeUs: shouldRetry ? retryUs(work, 0) : 0,
      });
      return;
    case 'application': {
      const { application } = work.state;
      if (shouldRetry) work.state.application = { ...application, commit: 'toSend', doneUs: retryUs(work, 0) };
      else work.state.application = { ...application, commit: error === null ? 'committed' : 'refused' };
      return;
    }
  }
}

/**
 * Returns whether to retry the commit before a revocation
 * (CommitRequestManager.autoCommitSyncBeforeRevocationWithRetries). A stale member epoch is retried, but a deleted
 * topic must not block the revocation.
 */
function shouldRetryBeforeRevocation(error: ErrorName): boolean {
  return error === 'STALE_MEMBER_EPOCH' || (isRetriable(error) && error !== 'UNKNOWN_TOPIC_OR_PARTITION');
}
