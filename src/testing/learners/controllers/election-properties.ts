import { check } from '../properties.ts';
import { numbersIn } from '../statements.ts';
import { all, textOf } from './drawn.ts';
import type { RaftOracle } from './raft-oracle.ts';

/** A won election must show its rejections for this long. */
const DETAILED_US = 4_000_000;

type RoundKind = 'preVote' | 'vote';

/** One attempt of a candidate to get a majority of pre-votes or of votes. */
interface Round {
  readonly candidateId: number;
  readonly kind: RoundKind;
  /** The epoch in its requests. */
  readonly epoch: number;
  readonly fromUs: number;
  readonly untilUs: number;
  /** Whether an earlier round had the same kind and epoch. */
  readonly isRepeated: boolean;
}

/** Compares the election's card with the Vote responses that have reached the candidates. */
export function checkElection(scene: Element, raft: RaftOracle): void {
  const card = scene.querySelector('.election');
  const stage = card?.getAttribute('data-stage');
  const text = textOf(card);
  if (card === null || typeof stage !== 'string')
    return check(nominees(raft).length === 0 || raft.hasQuorum(), 'an election in progress is drawn', text);
  const epoch = Number(/Election for epoch (\d+)/.exec(text)?.[1]);
  const ids = numbersIn(card.querySelector('.candidates')?.textContent ?? '');
  const role = stage === 'won' ? 'Leader' : stage === 'preVote' ? 'Prospective' : 'Candidate';
  // A pre-vote is for the epoch after the candidate's own.
  const ownEpoch = stage === 'preVote' ? epoch - 1 : epoch;
  const expected = (stage === 'won' ? [raft.leaderId ?? -1] : nominees(raft)).filter(
    (id) => raft.role(id)?.role === role && raft.role(id)?.epoch === ownEpoch,
  );
  check(ids.length > 0 && ids.join() === expected.join(), 'an election names its candidates', `${text} ${stage}`);
  const ballots = all(card, '[data-ballot]').map((cell) => cell.getAttribute('data-ballot') ?? '');
  for (const ballot of ballots) checkBallot(ballot, raft, epoch);
  const kind = stage === 'preVote' ? 'preVote' : 'vote';
  const [granted, voterCount, needed] = numbersIn(textOf(card.querySelector('.ballot-count')));
  const counts = ids.map(
    (id) => ballots.filter((one) => one.startsWith(`${kind} ${id} `) && one.endsWith(' granted')).length,
  );
  const voterCounts = ids.map((id) => votersAt(raft, id, stage === 'won' ? epoch : Infinity).length);
  const majority = Math.floor((voterCount ?? 0) / 2) + 1;
  check(
    granted === Math.max(...counts) &&
      voterCounts.includes(voterCount ?? -1) &&
      (needed ?? majority) === majority &&
      (stage !== 'won' || granted >= majority),
    'an election counts its votes',
    text,
  );
  if (stage === 'split') check(isSplit(raft, ids), 'a split vote cannot be won', text);
}

/** Returns the running controllers that ask for pre-votes or votes. */
function nominees(raft: RaftOracle): readonly number[] {
  return raft.controllerIds.filter(
    (id) => raft.isRunning(id) && ['Prospective', 'Candidate'].includes(raft.role(id)?.role ?? ''),
  );
}

/** Returns the voters that a controller knew before an epoch began. */
function votersAt(raft: RaftOracle, id: number, epoch: number): readonly number[] {
  return raft.votersIn(raft.log(id).filter((batch) => batch.epoch < epoch)).map((voter) => voter.id);
}

/** Returns a candidate's latest round of a kind for an epoch. */
export function roundOf(raft: RaftOracle, candidateId: number, kind: RoundKind, wantedEpoch: number): Round | null {
  const changes = raft.roleChanges.filter(({ nodeId }) => nodeId === candidateId);
  const [role, epoch] = kind === 'vote' ? ['Candidate', wantedEpoch] : ['Prospective', wantedEpoch - 1];
  const starts = changes.filter((change) => change.role === role && change.epoch === epoch);
  const start = starts.at(-1);
  if (start === undefined) return null;
  const untilUs = changes[changes.indexOf(start) + 1]?.atUs ?? Infinity;
  return { candidateId, kind, epoch, fromUs: start.atUs, untilUs, isRepeated: starts.length > 1 };
}

/** Returns the responses of a voter that reached the candidate during a round. */
function responsesIn(raft: RaftOracle, round: Round, voterId: number): readonly ('granted' | 'rejected' | 'error')[] {
  const [from, to] = [raft.hostOf(voterId), raft.hostOf(round.candidateId)];
  return raft.messages.flatMap((sent) => {
    const { message, request } = sent;
    if (sent.from !== from || sent.to !== to || message.kind !== 'response' || message.api !== 'Vote') return [];
    if (request?.message.kind !== 'request' || request.message.api !== 'Vote') return [];
    const [asked, answer] = [request.message.body.topics[0]?.partitions[0], message.body.topics[0]?.partitions[0]];
    const isOfRound =
      asked?.preVote === (round.kind === 'preVote') &&
      asked.replicaEpoch === round.epoch &&
      request.packet.sentUs >= round.fromUs;
    if (!isOfRound || !raft.isReceived(sent) || sent.receivedUs > round.untilUs) return [];
    return answer?.errorCode !== 0 ? 'error' : answer.voteGranted ? 'granted' : 'rejected';
  });
}

function checkBallot(drawn: string, raft: RaftOracle, epoch: number): void {
  const property = 'a ballot shows the response that has reached the candidate';
  const [kind, , , ballot] = drawn.split(' ');
  const [candidateId = -1, voterId = -1] = numbersIn(drawn);
  const round = roundOf(raft, candidateId, kind === 'vote' ? 'vote' : 'preVote', epoch);
  check(round !== null, property, `${drawn}, but there was no such round`);
  const responses = voterId === candidateId ? ['granted'] : responsesIn(raft, round, voterId);
  const detail = `${drawn} in epoch ${epoch}, but ${responses.join() || 'no response'}`;
  if (ballot === 'granted' || ballot === 'rejected') {
    const wasCast = raft
      .events('RaftVoteCast')
      .some(
        (vote) =>
          vote.nodeId === voterId &&
          vote.candidateId === candidateId &&
          vote.epoch === round.epoch &&
          vote.preVote === (kind === 'preVote') &&
          vote.granted === (ballot === 'granted'),
      );
    const hasArrived = responses.includes(ballot) || (ballot === 'rejected' && responses.includes('error'));
    return check(hasArrived && (wasCast || voterId === candidateId), property, detail);
  }
  // A candidate handles no response while it flushes, and ignores one to a request that it queued in an earlier round.
  const { role, backlog = [] } = raft.server(candidateId)?.raft ?? {};
  const isUncounted = role !== undefined && 'granted' in role && ![...role.granted, ...role.rejected].includes(voterId);
  const isBlocked = round.untilUs === Infinity && isUncounted && (backlog.length > 0 || round.isRepeated);
  // An old election shows only who granted a vote.
  const isOld = raft.role(candidateId)?.role === 'Leader' && raft.nowUs >= round.untilUs + DETAILED_US;
  check(
    isBlocked || responses.every((response) => response === 'error' || (isOld && response === 'rejected')),
    property,
    detail,
  );
  const isOpen = round.untilUs === Infinity && raft.isRunning(voterId);
  check(isOpen === (ballot === 'awaited'), 'a ballot is awaited only from a running voter', drawn);
}

/** Returns the number of votes that have reached a candidate, including its own. */
export function grantedCountIn(raft: RaftOracle, round: Round): number {
  return raft.controllerIds.filter((id) => id === round.candidateId || responsesIn(raft, round, id).includes('granted'))
    .length;
}

/** Returns whether none of several candidates can reach a majority, even with the votes that are still to be cast. */
export function isSplit(raft: RaftOracle, candidateIds: readonly number[]): boolean {
  const votes = raft.events('RaftVoteCast').filter(({ preVote, granted }) => granted && !preVote);
  return (
    candidateIds.length > 1 &&
    candidateIds.every((candidateId) => {
      const own = raft.role(candidateId);
      const voterIds = votersAt(raft, candidateId, Infinity);
      const possible = voterIds.filter((id) => {
        const vote = votes.findLast(({ nodeId, epoch }) => nodeId === id && epoch === own?.epoch);
        if (candidateIds.includes(id)) return id === candidateId;
        const round = roundOf(raft, candidateId, 'vote', own?.epoch ?? -1);
        const isRejected = round !== null && responsesIn(raft, round, id).includes('rejected');
        return vote === undefined ? raft.isRunning(id) && !isRejected : vote.candidateId === candidateId;
      });
      return own?.role === 'Candidate' && 2 * possible.length <= voterIds.length;
    })
  );
}
