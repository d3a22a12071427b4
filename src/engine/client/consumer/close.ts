import { msToUs } from '../../kernel/units.ts';
import { inFlightCount } from '../../network-client/network-client.ts';
import { changeApplication, commitOutcome, rewindTo } from './application.ts';
import type { ClientException } from './state/application-state.ts';
import type { Work } from './state/consumer-state.ts';
import { closeFetchSessions } from './fetcher.ts';
import { abandonCommit } from './group/commit-outcome.ts';
import { allConsumed } from './group/commits.ts';
import { memberTraceFields } from './group/coordinator-requests.ts';
import { isMember } from './state/group-member.ts';
import { exitEffect } from './state/poll-exception.ts';
import { leaveGroup } from './group/leave-group.ts';
import { releasePartitions, ownedPartitions } from './group/partitions.ts';

/** The value of ConsumerUtils.DEFAULT_CLOSE_TIMEOUT_MS. */
const CLOSE_TIMEOUT_MS = 30_000;

/**
 * Starts closing, normally on SIGTERM. The consumer rewinds unprocessed records, commits and leaves the group, so that other
 * members need not wait for its session to expire.
 */
export function beginClose(work: Work): void {
  const { nowUs } = work.scope.context;
  const { application, config } = work.state;
  if (application.status === 'closing') return;
  rewindTo(work, application.records.slice(application.next));
  const commits =
    isMember(work) &&
    config.isEmbedded !== true &&
    config.commit !== 'beforeProcessing' &&
    (config.commit !== undefined || work.state.group.settings.autoCommitIntervalMs !== null);
  if (isMember(work)) abandonCommit(work);
  changeApplication(work, {
    status: 'closing',
    commit: commits ? 'toSend' : 'committed',
    offsets: commits ? allConsumed(work) : [],
    sinceUs: nowUs,
    doneUs: nowUs,
    untilUs: nowUs + msToUs(Math.min(CLOSE_TIMEOUT_MS, work.state.settings.requestTimeoutMs)),
    exception: null,
  });
}

/** Ends the application after poll() has thrown. It closes the consumer, as try-with-resources does, and then fails. */
export function closeAfterException(work: Work, exception: ClientException): void {
  const member = isMember(work)
    ? memberTraceFields(work)
    : { client: work.state.config.clientId, group: '', memberId: '', generation: -1 };
  work.scope.effects.push({ type: 'trace', event: { type: 'ConsumerFailed', ...member, ...exception } });
  beginClose(work);
  changeApplication(work, { exception });
}

/**
 * Advances KafkaConsumer.close: it commits, sends LeaveGroup, closes the fetch sessions and exits, all within the close
 * timeout.
 */
export function advanceClose(work: Work): void {
  const { untilUs, exception } = work.state.application;
  const { scope } = work;
  if (untilUs > scope.context.nowUs && (!hasLeft(work) || !hasEndedSessions(work))) return;
  scope.effects.push(exitEffect(exception));
}

/** Commits and leaves the group, and returns whether that is complete (ConsumerCoordinator.close). */
function hasLeft(work: Work): boolean {
  if (!isMember(work)) return true;
  if (commitOutcome(work) === 'waits') return false;
  const { state, coordinator, settings } = work.state.group;
  // During a rebalance, other members may already own the partitions (onLeavePrepare).
  if (!settings.isManual) releasePartitions(work, ownedPartitions(work), state === 'STABLE' ? 'revoked' : 'lost');
  if (state !== 'UNJOINED') leaveGroup(work, 'the consumer is being closed');
  return coordinator.node === null || inFlightCount(work.state.net, coordinator.node.nodeId) === 0;
}

function hasEndedSessions(work: Work): boolean {
  if (!work.state.application.endsSessions) {
    changeApplication(work, { endsSessions: true });
    work.state.net = closeFetchSessions(work).client;
  }
  return work.state.sessions.size === 0;
}
