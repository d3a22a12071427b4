import { votersOf, type NomineeRole } from '../../../engine/control-plane/kraft/raft/raft-state.ts';
import { decodeMetadataBatch } from '../../../engine/control-plane/kraft/records/metadata-batch.ts';
import type { InstantUs } from '../../../engine/kernel/units.ts';
import { batchesBetween } from '../../../engine/log/read.ts';
import type { KRaftServerState } from '../../../engine/process/kraft/kraft-state.ts';
import {
  majorityOf,
  WON_US,
  type Ballot,
  type CandidateView,
  type ElectionView,
  type RaftNodeView,
} from '../../quorum/raft-view.ts';
import type { RaftHistory } from './raft-history.ts';

/** The result of an election stays for this long, although a controller that missed it may still ask for pre-votes. */
const RESULT_US = 10_000_000;

export interface ElectionInput {
  /** The controllers whose processes run, and are not paused. */
  readonly running: readonly KRaftServerState[];
  /** All controllers. A vote can still arrive from one that was paused or killed after it had voted. */
  readonly nodes: readonly Pick<RaftNodeView, 'id' | 'epoch' | 'votedFor'>[];
  readonly leader: KRaftServerState | null;
  readonly history: RaftHistory;
  readonly nowUs: InstantUs;
}

type Nominee = KRaftServerState & { readonly raft: { readonly role: NomineeRole } };

/** Returns the round for the highest epoch that is in progress, or else the election that the leader won. */
export function projectElection(input: ElectionInput): ElectionView | null {
  const { running, leader, history, nowUs } = input;
  const nominees = running.filter((server): server is Nominee => 'granted' in server.raft.role);
  const epoch = Math.max(...nominees.map(wantedEpochOf));
  const wonUs = leader === null ? undefined : history.candidacies.get(leader.config.host)?.sinceUs.Leader;
  const isFresh = wonUs !== undefined && nowUs < wonUs + RESULT_US && running.some((server) => server === leader);
  const won =
    leader !== null && (epoch <= leader.raft.epoch || isFresh) ? wonElection(leader, wonUs ?? 0, input) : null;
  if (won !== null) return won;
  const all = nominees.filter((server) => wantedEpochOf(server) === epoch);
  const candidates = all.filter(({ raft }) => raft.role.name === 'Candidate');
  return roundInProgress(candidates.length > 0 ? candidates : all, input);
}

function wantedEpochOf({ raft }: Nominee): number {
  return raft.role.name === 'Prospective' ? raft.epoch + 1 : raft.epoch;
}

function roundInProgress(nominees: readonly Nominee[], input: ElectionInput): ElectionView | null {
  const [first] = nominees;
  if (first === undefined) return null;
  const { name } = first.raft.role;
  const voterIds = votersOf(first.raft).map(({ id }) => id);
  const isSplit = name === 'Candidate' && nominees.length > 1 && nominees.every((one) => hasLost(one, input));
  const timesUs = nominees.flatMap(({ config }) => input.history.candidacies.get(config.host)?.sinceUs[name] ?? []);
  const candidates = nominees.map((server): CandidateView => {
    const { granted, rejected } = server.raft.role;
    const ballots = voterIds.map((id): Ballot => {
      if (granted.includes(id)) return 'granted';
      if (rejected.includes(id)) return 'rejected';
      return input.running.some(({ config }) => config.nodeId === id) ? 'awaited' : 'silent';
    });
    const id = server.config.nodeId;
    return name === 'Prospective'
      ? { id, preVotes: ballots, votes: null }
      : { id, preVotes: endedRound(server, voterIds, 'preVote', input), votes: ballots };
  });
  return {
    epoch: wantedEpochOf(first),
    stage: name === 'Prospective' ? 'preVote' : isSplit ? 'split' : 'vote',
    sinceUs: timesUs.length === 0 ? 0 : Math.min(...timesUs),
    voterIds,
    candidates,
  };
}

/** Returns whether a candidate has been rejected, and the running voters that have yet to answer are too few. */
function hasLost({ raft, config: own }: Nominee, { running, nodes }: ElectionInput): boolean {
  const voters = votersOf(raft);
  const possible = voters.filter(
    ({ id }) =>
      raft.role.granted.includes(id) ||
      nodes.some((node) => node.id === id && node.epoch === raft.epoch && node.votedFor === own.nodeId) ||
      (!raft.role.rejected.includes(id) && running.some(({ config }) => config.nodeId === id)),
  );
  return raft.role.rejected.length > 0 && possible.length < majorityOf(voters.length);
}

/** The first record of an epoch names the voters, and those whose votes the leader had when it won. */
function wonElection(leader: KRaftServerState, sinceUs: InstantUs, input: ElectionInput): ElectionView | null {
  const { log, role, epoch } = leader.raft;
  const offset = role.name === 'Leader' ? role.epochStartOffset : -1;
  const [batch] = offset < log.logStartOffset ? [] : batchesBetween(log, offset, log.logEndOffset).slice(0, 1);
  const record = batch === undefined ? undefined : decodeMetadataBatch(batch).records[0];
  if (record?.type !== 'LeaderChangeMessage') return null;
  const voterIds = record.data.voters.map(({ voterId }) => voterId);
  const isRecent = input.nowUs < sinceUs + WON_US;
  const responses = isRecent ? endedRound(leader, voterIds, 'vote', input) : null;
  const votes = voterIds.map((id, i): Ballot => {
    if (record.data.grantingVoters.some(({ voterId }) => voterId === id)) return 'granted';
    return responses?.[i] === 'rejected' ? 'rejected' : 'silent';
  });
  const preVotes = isRecent ? endedRound(leader, voterIds, 'preVote', input) : null;
  const candidate = { id: leader.config.nodeId, preVotes, votes };
  return { epoch, stage: 'won', sinceUs, voterIds, candidates: [candidate] };
}

/** Returns the responses that reached a server before it won a round, or null if that was before the story. */
function endedRound(
  { config, raft }: KRaftServerState,
  voterIds: readonly number[],
  round: 'preVote' | 'vote',
  { history }: ElectionInput,
): readonly Ballot[] | null {
  const candidacy = history.candidacies.get(config.host);
  const { Prospective, Candidate, Leader } = candidacy?.sinceUs ?? {};
  const [fromUs, endUs] = round === 'preVote' ? [Prospective, Candidate] : [Candidate, Leader];
  if (candidacy === undefined || fromUs === undefined || endUs === undefined) return null;
  // A request of an earlier round can wait for its connection until this one has begun.
  const responses = candidacy.responses.filter(
    ({ isPreVote, epoch, askedUs, arrivesUs }) =>
      isPreVote === (round === 'preVote') &&
      epoch === (isPreVote ? raft.epoch - 1 : raft.epoch) &&
      fromUs <= askedUs &&
      arrivesUs <= endUs,
  );
  return voterIds.map((id): Ballot => {
    if (id === config.nodeId) return 'granted';
    const host = config.controllers.find(({ nodeId }) => nodeId === id)?.host;
    const response = responses.findLast(({ voter }) => voter === host);
    return response === undefined ? 'silent' : response.isGranted ? 'granted' : 'rejected';
  });
}
