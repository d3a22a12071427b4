import {
  type RaftState,
  type RaftInput,
  type RaftScope,
  type RaftWork,
  copyRaft,
  leaderRoleOf,
  updateLeaderRole,
  type ReplicaKey,
  NO_NODE,
  isRaftVoter,
  otherVoters,
  RAFT,
} from './raft-state.ts';
import { type Offset, msToUs, type InstantUs, type LeaderEpoch } from '../../../kernel/units.ts';
import type { MetadataRecord } from '../records/metadata-record.ts';
import { appendVoterChange, advanceMetadataHighWatermark, pollRaftLeader, onRaftFetch } from './leader.ts';
import { voterSetRecords } from './snapshot-files.ts';
import { onFlushDone } from '../../../log/flush.ts';
import {
  pollNominee,
  pollResigned,
  onVoteRequest,
  onBeginQuorumEpoch,
  onEndQuorumEpoch,
  onVoteResponse,
} from './election.ts';
import { pollFetcher, onMetadataFetchFailed, onMetadataFetched, onSnapshotPartFetched } from './follower.ts';
import { unreachable, assert, required } from '../../../kernel/assert.ts';
import { onNetworkInput } from '../../../network-client/network-client.ts';
import type { RequestFrame, ResponseFrame } from '../../../protocol/wire.ts';
import { onFetchSnapshot, onDescribeQuorum, onVoterChange } from './leader-requests.ts';
import { adoptLeaderAndEpoch } from './transitions.ts';
import { mapSet } from '../../../kernel/persistent-map.ts';
import type { Mutable } from '../../../kernel/mutable.ts';
import { isHandledBy } from '../../../protocol/api-handlers.ts';

const POLL_TIMER = 'poll';

/** Handles one input, and then does whatever the role has due (KafkaRaftClient.poll). */
export function stepRaft(state: RaftState, input: RaftInput, scope: RaftScope): RaftState {
  const work: RaftWork = { raft: copyRaft(state), scope };
  const { raft } = work;
  if (input.type === 'diskDone') onRaftFlushed(work, input);
  // After a pause, the overdue timeout comes before the messages that arrived meanwhile.
  else if (raft.flushCount > 0 || raft.timerUs < scope.context.nowUs) raft.backlog = [...raft.backlog, input];
  else onRaftInput(work, input);
  return runUntilBlocked(work);
}

/** Returns the offset that the leader will give to the next record. */
export function nextAppendOffset(raft: RaftState): Offset {
  return raft.log.logEndOffset + leaderRoleOf(raft).accumulated.length;
}

/** Adds records to the leader's next batch, which is written after `controller.quorum.append.linger.ms`. */
export function scheduleAppend(state: RaftState, records: readonly MetadataRecord[], scope: RaftScope): RaftState {
  const raft = copyRaft(state);
  const { accumulated, drainUs } = leaderRoleOf(raft);
  updateLeaderRole(raft, {
    accumulated: [...accumulated, ...records],
    drainUs: Math.min(drainUs, scope.context.nowUs + msToUs(raft.config.appendLingerMs)),
  });
  return runUntilBlocked({ raft, scope });
}

/** Makes a static quorum dynamic, by writing its voters to the log. */
export function upgradeKRaftVersion(state: RaftState, voters: readonly ReplicaKey[], scope: RaftScope): RaftState {
  const work: RaftWork = { raft: copyRaft(state), scope };
  appendVoterChange(work, voterSetRecords(state.config, voters));
  return work.raft;
}

/** Returns whether a graceful shutdown is complete. A voter stays until the others have a leader, to give them its vote. */
export function isRaftStopped(raft: RaftState): boolean {
  const hasRemoteLeader = raft.leaderId !== NO_NODE && raft.leaderId !== raft.config.local.id;
  return (
    raft.shuttingDown &&
    raft.flushCount === 0 &&
    (hasRemoteLeader || !isRaftVoter(raft) || otherVoters(raft).length === 0)
  );
}

function onRaftFlushed(work: RaftWork, done: Extract<RaftInput, { type: 'diskDone' }>): void {
  const { raft, scope } = work;
  if (done.owner !== RAFT) {
    raft.log = onFlushDone(raft.log, done.operation, done.error, scope);
    return;
  }
  raft.flushCount -= 1;
  if (raft.flushCount > 0) return;
  scope.effects.push(...raft.heldResponses);
  raft.heldResponses = [];
  if (raft.role.name === 'Leader') advanceMetadataHighWatermark(work);
}

function runUntilBlocked(work: RaftWork): RaftState {
  const { raft, scope } = work;
  while (raft.flushCount === 0) {
    const nextUs = pollRole(work);
    if (nextUs <= scope.context.nowUs || raft.flushCount > 0) continue;
    if (nextUs < raft.timerUs) {
      raft.timerUs = nextUs;
      scope.effects.push({ type: 'setTimer', owner: RAFT, name: POLL_TIMER, atUs: nextUs });
    }
    const [waiting] = raft.backlog;
    if (waiting === undefined) break;
    raft.backlog = raft.backlog.slice(1);
    onRaftInput(work, waiting);
  }
  return raft;
}

/** Does the role's due work, and returns when more is due. That is the current time after a change of role. */
function pollRole(work: RaftWork): InstantUs {
  const { role } = work.raft;
  switch (role.name) {
    case 'Leader':
      return pollRaftLeader(work);
    case 'Prospective':
    case 'Candidate':
      return pollNominee(work, role);
    case 'Resigned':
      return pollResigned(work, role);
    case 'Follower':
    case 'Unattached':
      return pollFetcher(work);
    default:
      return unreachable(role);
  }
}

function onRaftInput(work: RaftWork, input: RaftInput): void {
  const { raft } = work;
  if (input.type === 'request') return onRaftRequest(work, input.requestId, input.frame);
  if (input.type === 'shutdown') raft.shuttingDown = true;
  else if (input.type === 'timer' && input.name === POLL_TIMER) raft.timerUs = Infinity;
  else {
    const { client, events } = onNetworkInput(raft.client, input, work.scope);
    raft.client = client;
    for (const event of events)
      if ((event.type === 'response' || event.type === 'failed') && event.tag === String(raft.generation)) {
        if (raft.role.name === 'Unattached')
          raft.role = {
            name: 'Unattached',
            ...(event.type === 'failed' && event.reason === 'timeout' ? { silentId: event.nodeId } : {}),
          };
        onRaftResult(work, event.nodeId, event.type === 'response' ? event.frame : null);
      }
  }
}

function onRaftRequest(work: RaftWork, requestId: number, frame: RequestFrame): void {
  assert(frame.api === 'Fetch' || isHandledBy(frame, 'raft'), 'a request for the Raft client');
  switch (frame.api) {
    case 'Fetch':
      return onRaftFetch(work, requestId, frame.body);
    case 'Vote':
      return onVoteRequest(work, requestId, frame.body);
    case 'BeginQuorumEpoch':
      return onBeginQuorumEpoch(work, requestId, frame.body);
    case 'EndQuorumEpoch':
      return onEndQuorumEpoch(work, requestId, frame.body);
    case 'FetchSnapshot':
      return onFetchSnapshot(work, requestId, frame.body);
    case 'DescribeQuorum':
      return onDescribeQuorum(work, requestId, frame.body);
    case 'AddRaftVoter':
    case 'RemoveRaftVoter':
      return onVoterChange(work, requestId, frame);
    default:
      return unreachable(frame);
  }
}

/** Handles the response to a request of the current role, or its failure if `frame` is null. */
function onRaftResult(work: RaftWork, nodeId: number, frame: ResponseFrame | null): void {
  const { raft } = work;
  const { epoch, generation } = raft;
  const result = frame === null ? null : resultOf(work, nodeId, frame);
  if (result !== null) adoptLeaderAndEpoch(work, result.leader);
  const succeeded = result !== null && result.errorCode === 0 && result.leader.leaderEpoch === epoch;
  if (raft.generation === generation) {
    const backoffUs = succeeded ? 0 : Math.max(1, msToUs(raft.config.retryBackoffMs));
    raft.busyUntilUs = mapSet(raft.busyUntilUs, String(nodeId), work.scope.context.nowUs + backoffUs);
    if (!succeeded) onMetadataFetchFailed(work, nodeId);
  }
  if (succeeded) result.apply();
}

interface RaftResult {
  readonly errorCode: number;
  readonly leader: { readonly leaderId: number; readonly leaderEpoch: LeaderEpoch };
  /** Applies a successful response of the current epoch. */
  readonly apply: () => void;
}

function resultOf(work: RaftWork, nodeId: number, { api, body }: ResponseFrame): RaftResult {
  const only = <T>(topics: readonly { readonly partitions: readonly T[] }[]): T =>
    required(topics[0]?.partitions[0], 'a partition in a Raft response');
  switch (api) {
    case 'Fetch': {
      // A top-level error names no partition and no leader (KafkaRaftClient.handleTopLevelError).
      if (body.errorCode !== 0)
        return { errorCode: body.errorCode, leader: { leaderId: -1, leaderEpoch: -1 }, apply: () => undefined };
      const partition = only(body.responses);
      return {
        errorCode: partition.errorCode,
        leader: partition.currentLeader,
        apply: () => onMetadataFetched(work, partition),
      };
    }
    case 'FetchSnapshot': {
      const partition = only(body.topics);
      return {
        errorCode: partition.errorCode,
        leader: partition.currentLeader,
        apply: () => onSnapshotPartFetched(work, partition),
      };
    }
    case 'Vote': {
      const partition = only(body.topics);
      return {
        errorCode: partition.errorCode,
        leader: partition,
        apply: () => onVoteResponse(work, nodeId, partition),
      };
    }
    default: {
      assert(api === 'BeginQuorumEpoch' || api === 'EndQuorumEpoch', `a response for the Raft client, got ${api}`);
      const partition = only(body.topics);
      return { errorCode: partition.errorCode, leader: partition, apply: () => onEpochAcknowledged(work.raft, nodeId) };
    }
  }
}

function onEpochAcknowledged(raft: Mutable<RaftState>, nodeId: number): void {
  if (raft.role.name === 'Resigned')
    raft.role = { ...raft.role, unacknowledged: raft.role.unacknowledged.filter((id) => id !== nodeId) };
}
