import { assignFields } from '../../../kernel/mutable.ts';
import { mapValues } from '../../../kernel/persistent-map.ts';
import { msToUs } from '../../../kernel/units.ts';
import type { ErrorName } from '../../../protocol/errors.ts';
import type { CoordinatorLossCause } from '../../trace.ts';
import { markCoordinatorUnknown } from '../state/coordinator-lookup.ts';
import { copyConsumed } from '../state/consumer-state.ts';
import { putPartition } from '../state/put-partition.ts';
import { memberTraceFields, retryUs, traceCoordinatorLost, traceMember } from './coordinator-requests.ts';
import { failCommit } from './commit-outcome.ts';
import { changeMember, transitionMemberTo, NO_GENERATION, type MemberWork } from '../state/group-member.ts';

/** Makes the next poll() rejoin the group (AbstractCoordinator.requestRejoin). */
export function requestRejoin(work: MemberWork, reason: string): void {
  changeMember(work, { rejoinReason: reason });
}

export type MemberIdPolicy = 'keepMemberId' | 'forgetMemberId';

/**
 * Resets the generation and requests a rejoin (AbstractCoordinator.resetStateAndRejoin). The next poll() reports any
 * owned partitions as lost, because other members may own them by now.
 */
export function resetGeneration(work: MemberWork, reason: string, memberId: MemberIdPolicy): void {
  const { generation } = work.state.group;
  transitionMemberTo(work, 'UNJOINED');
  changeMember(work, {
    generation: memberId === 'forgetMemberId' ? NO_GENERATION : { ...NO_GENERATION, memberId: generation.memberId },
    rejoinReason: reason,
    step: { type: 'idle' },
  });
}

/** Handles an error that means that the member or its generation is no longer valid. */
export function onGenerationLost(work: MemberWork, error: ErrorName, api: string): void {
  const reason = `encountered ${error} from ${api} response`;
  traceMember(work, { type: 'GenerationLost', ...memberTraceFields(work), error });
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
export function loseCoordinator(
  work: MemberWork,
  error: ErrorName,
  cause: CoordinatorLossCause = 'errorResponse',
): void {
  const { coordinator, commits, step, next } = work.state.group;
  if (coordinator.node === null) return;
  traceCoordinatorLost(work, error, cause);
  changeMember(work, {
    coordinator: markCoordinatorUnknown(work, coordinator),
    commits: [],
    next: next === null ? null : { ...next, isHeartbeatInFlight: false, reportedFields: 'all' },
  });
  if (step.type === 'joining' || step.type === 'answered' || step.type === 'syncing')
    retryRebalance(work, error, 'afterBackoff');
  for (const commit of commits) failCommit(work, commit, error);
  for (const part of mapValues(work.state.partitions))
    if (part.status === 'askingCommitted')
      putPartition(work, assignFields(copyConsumed(part), { status: 'needsCommitted', notBeforeUs: retryUs(work, 0) }));
}
