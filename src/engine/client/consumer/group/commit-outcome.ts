import { isRetriable, type ErrorName } from '../../../protocol/errors.ts';
import { memberFacts, retryUs, traceMember } from './ask-coordinator.ts';
import { changeMember, type Commit, type MemberWork } from '../state/group-member.ts';

/** `thrown`: the exception that the application gets, where it has a name of its own. The positions were not committed. Whoever has the partitions next reads from the last commit that was. */
export function failCommit(work: MemberWork, commit: Commit, error: ErrorName, thrown: string = error): void {
  traceMember(work, { type: 'CommitFailed', ...memberFacts(work), error: thrown });
  endCommit(work, commit, error);
}

/** Tells whoever waits for it. */
export function endCommit(work: MemberWork, { by }: Commit, error: ErrorName | null): void {
  const { step, settings, nextAutoCommitUs, next } = work.state.group;
  const isToRetry =
    error !== null && (by === 'rebalance' && next !== null ? isToRetryBeforeRevocation(error) : isRetriable(error));
  switch (by) {
    case 'interval':
      if (isToRetry && settings.autoCommitIntervalMs !== null)
        changeMember(work, { nextAutoCommitUs: Math.min(nextAutoCommitUs, retryUs(work, 0)) });
      return;
    case 'rebalance':
      if (step.type !== 'committing') return;
      // Tried again as long as the rebalance may wait; what cannot be committed is given up all the same.
      changeMember(work, {
        step: { ...step, state: isToRetry ? 'toSend' : 'done' },
        notBeforeUs: isToRetry ? retryUs(work, 0) : 0,
      });
      return;
    case 'application': {
      const { application } = work.state;
      if (isToRetry) work.state.application = { ...application, commit: 'toSend', doneUs: retryUs(work, 0) };
      else work.state.application = { ...application, commit: error === null ? 'committed' : 'refused' };
      return;
    }
  }
}

/** CommitRequestManager.autoCommitSyncBeforeRevocationWithRetries: the member's epoch may have gone on meanwhile, and a topic that was deleted must not hold it up. */
function isToRetryBeforeRevocation(error: ErrorName): boolean {
  return error === 'STALE_MEMBER_EPOCH' || (isRetriable(error) && error !== 'UNKNOWN_TOPIC_OR_PARTITION');
}
