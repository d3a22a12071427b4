import { changed } from '../../../kernel/mutable.ts';
import { mapValues } from '../../../kernel/persistent-map.ts';
import { msToUs } from '../../../kernel/units.ts';
import type { ErrorName } from '../../../protocol/errors.ts';
import { forgetCoordinator } from '../state/coordinator-lookup.ts';
import { copyConsumed } from '../state/consumer-state.ts';
import { putPartition } from '../state/put-partition.ts';
import { memberFacts, retryUs, traceMember } from './ask-coordinator.ts';
import { failCommit } from './commit-outcome.ts';
import { changeMember, enter, NO_GENERATION, type MemberWork } from '../state/group-member.ts';

/** Makes the next poll() rejoin the group (AbstractCoordinator.requestRejoin). */
export function requestRejoin(work: MemberWork, reason: string): void {
  changeMember(work, { rejoinReason: reason });
}

export type MemberIdAfterwards = 'keepMemberId' | 'forgetMemberId';

/**
 * Resets the generation and requests a rejoin (AbstractCoordinator.resetStateAndRejoin). The next poll() reports any
 * owned partitions as lost, because other members may own them by now.
 */
export function resetGeneration(work: MemberWork, reason: string, memberId: MemberIdAfterwards): void {
  const { generation } = work.state.group;
  enter(work, 'UNJOINED');
  changeMember(work, {
    generation: memberId === 'forgetMemberId' ? NO_GENERATION : { ...NO_GENERATION, memberId: generation.memberId },
    rejoinReason: reason,
    step: { type: 'idle' },
  });
}

/** Handles an error that means that the member or its generation is no longer valid. */
export function onExpelled(work: MemberWork, error: ErrorName, api: string): void {
  const reason = `encountered ${error} from ${api} response`;
  traceMember(work, { type: 'GenerationLost', ...memberFacts(work), error });
  resetGeneration(work, reason, error === 'ILLEGAL_GENERATION' ? 'keepMemberId' : 'forgetMemberId');
}

/** Retries a failed rebalance step immediately or after a backoff, without repeating the preparation. */
export function retryRebalance(work: MemberWork, error: ErrorName, wait: 'atOnce' | 'afterBackoff'): void {
  const { step, rejoinReason } = work.state.group;
  changeMember(work, {
    // A member that was removed from the group starts over.
    step: step.type === 'idle' ? step : { type: 'prepared' },
    rejoinReason:
      error === 'MEMBER_ID_REQUIRED' || step.type === 'idle' ? rejoinReason : `rebalance failed due to ${error}`,
    notBeforeUs: wait === 'atOnce' ? 0 : work.scope.context.nowUs + msToUs(work.state.settings.retryBackoffMs),
  });
}

/** Fails all requests in flight to a moved or unreachable coordinator and starts rediscovery. */
export function loseCoordinator(work: MemberWork, error: ErrorName): void {
  const { coordinator, commits, step, next } = work.state.group;
  if (coordinator.node === null) return;
  changeMember(work, {
    coordinator: forgetCoordinator(work, coordinator),
    commits: [],
    next: next === null ? null : { ...next, isAsking: false, tells: 'all' },
  });
  if (step.type === 'joining' || step.type === 'answered' || step.type === 'syncing')
    retryRebalance(work, error, 'afterBackoff');
  for (const commit of commits) failCommit(work, commit, error);
  for (const part of mapValues(work.state.partitions))
    if (part.status === 'askingCommitted')
      putPartition(work, changed(copyConsumed(part), { status: 'needsCommitted', notBeforeUs: retryUs(work, 0) }));
}
