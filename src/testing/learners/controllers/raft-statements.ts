import { serversOf } from '../../../engine/world/cluster-image.ts';
import { numbersIn, type Statement } from '../statements.ts';
import { grantedCountIn, isSplit, roundOf } from './election-properties.ts';
import { recordsOf, type RaftOracle } from './raft-oracle.ts';
import { isTitleOf } from './record-titles.ts';

export interface ShownController {
  readonly raft: RaftOracle;
  readonly id: number;
}

function hasRole(name: string): Statement<ShownController>[1] {
  return ({ raft, id }) => raft.role(id)?.role === name;
}

/** The role and the status on a controller's card. */
export const ROLE_STATEMENTS: readonly Statement<ShownController>[] = [
  [/^\|Active\|/g, ({ raft, id }) => raft.leaderId === id],
  [/^\|Stale active\|/g, ({ raft, id }) => raft.role(id)?.role === 'Leader' && raft.leaderId !== id],
  [/^\|Standby\|/g, ({ raft, id }) => raft.role(id)?.role === 'Follower' && raft.hasVote(id)],
  [/^\|Prospective\|/g, hasRole('Prospective')],
  [/^\|Candidate\|/g, hasRole('Candidate')],
  [/^\|Unattached\|/g, hasRole('Unattached')],
  [/^\|Resigned\|/g, hasRole('Resigned')],
  [/^\|Observer\|/g, ({ raft, id }) => raft.role(id) !== undefined && !raft.hasVote(id)],
  [/^\|Starting\|/g, ({ raft, id }) => raft.role(id) === undefined && !raft.oracle.isDown(id)],
  [/^\|Down\|/g, ({ raft, id }) => raft.oracle.isDown(id)],
  [
    /^\|Voted for (\d+)\|/g,
    ({ raft, id }, candidate) =>
      raft
        .events('RaftVoteCast')
        .some(
          ({ nodeId, candidateId, epoch, preVote, granted }) =>
            nodeId === id && candidateId === +candidate && epoch === raft.role(id)?.epoch && granted && !preVote,
        ),
  ],
  [
    /\|epoch (\d+)/g,
    ({ raft, id }, epoch) =>
      raft.role(id) === undefined
        ? // A power cut can lose the latest epoch, and a new disk has none.
          +epoch === 0 || raft.roleChanges.some((change) => change.nodeId === id && change.epoch === +epoch)
        : raft.role(id)?.epoch === +epoch,
  ],
  [/also a broker/g, ({ raft, id }) => serversOf(raft.oracle.world).some(({ brokerId }) => brokerId === id)],
  [
    /was active in epoch (\d+)/g,
    ({ raft, id }, epoch) =>
      raft.roleChanges.some((change) => change.nodeId === id && change.role === 'Leader' && change.epoch === +epoch),
  ],
  [
    /Fetch timeout: (\d+) s|(\d+) s left/g,
    ({ raft, id }, long, short) =>
      !raft.fetchesFrom(id, raft.role(id)?.leaderId ?? id) &&
      // A voter that waits for a flush acts on its timeout only afterwards.
      Math.max(0, Math.ceil(((raft.server(id)?.raft.deadlineUs ?? NaN) - raft.nowUs) / 1e6)) === Number(long ?? short),
  ],
  [/\|paused\|/g, ({ raft, id }) => raft.oracle.status(id) === 'paused'],
  [/\|empty disk\|/g, ({ raft, id }) => raft.log(id).length === 0],
  [/new disk|its old disk is the voter/g, ({ raft, id }) => hasLostVote(raft, id)],
  [/\|still a voter\|/g, ({ raft, id }) => raft.hasVote(id)],
  [/\|no vote\|/g, ({ raft, id }) => !raft.hasVote(id)],
  [
    /HW (\d+|\?) · LEO (\d+)/g,
    ({ raft, id }, highWatermark, end) =>
      +end === raft.log(id).length && (highWatermark === '?' ? 0 : +highWatermark) === raft.replayedEnd(id),
  ],
];

function hasLostVote(raft: RaftOracle, id: number): boolean {
  return raft.voters.some((voter) => voter.id === id) && !raft.hasVote(id);
}

function isMajority(raft: RaftOracle, needed = '', count = ''): boolean {
  return +needed === raft.majority && +count === raft.voterCount;
}

/** Returns the voters that do not count towards the leader's majority now. */
function missingVoters(raft: RaftOracle): readonly number[] {
  return raft.voters.map(({ id }) => id).filter((id) => !raft.members().includes(raft.hostOf(id)));
}

/** Returns the first offset of the newest batch with a record of this title, or -1. */
function offsetOfTitle(raft: RaftOracle, title = ''): number {
  return raft.newestLog.findLastIndex((batch, at) => at === batch.baseOffset && isTitleOf(title, { raft, ...batch }));
}

function allAre(raft: RaftOracle, ids = '', role: string): boolean {
  return numbersIn(ids).every((id) => raft.isRunning(id) && raft.role(id)?.role === role);
}

const IDS = String.raw`((?:\d|, | and )+)`;

function pattern(source: string): RegExp {
  return new RegExp(source, 'g');
}

/** The narrator's sentences and the stage's notes on Controllers with KRaft. */
export const RAFT_STATEMENTS: readonly Statement<RaftOracle>[] = [
  [
    /Controller (\d+) is active, and the others fetch/g,
    (raft, id) => raft.leaderId === +id && raft.hasQuorum() && missingVoters(raft).length === 0,
  ],
  [/which is any (\d+) of the (\d+) voters/g, isMajority],
  [/\((\d+) of (\d+)\) has every record below it/g, isMajority],
  [/will be committed once (\d+) of (\d+) controllers/g, isMajority],
  [/which needs (\d+) of (\d+) controllers/g, isMajority],
  [
    /Too many voters have lost their disks/g,
    (raft) => raft.voters.filter(({ id }) => raft.hasVote(id)).length < raft.majority,
  ],
  [/With fewer than three voters/g, (raft) => raft.voterCount < 3],
  [/the only voter/g, (raft) => raft.voterCount === 1],
  [/Controller (\d+) is the only voter/g, (raft, id) => raft.hasVote(+id) && raft.leaderId === +id && raft.hasQuorum()],
  [
    /(\d+) of (\d+) controllers are still a majority/g,
    (raft, have, count) => raft.hasQuorum() && raft.members().length === +have && raft.voterCount === +count,
  ],
  [
    pattern(`(?:Records are committed without|nothing waits for) controllers? ${IDS}`),
    (raft, ids) => raft.hasQuorum() && numbersIn(ids).join() === missingVoters(raft).join(),
  ],
  [
    /the slowest controller delays nothing/g,
    (raft) => raft.voterCount > raft.majority && missingVoters(raft).length === 0,
  ],
  [
    /Controller (\d+) fetches the metadata log, but has no vote/g,
    (raft, id) => !raft.hasVote(+id) && raft.fetchesFrom(+id, raft.leaderId ?? +id),
  ],
  [/Controller (\d+) has a new disk, so it has no vote/g, (raft, id) => hasLostVote(raft, +id)],
  [
    /Broker (\d+) has replayed the metadata log through offset (\d+)/g,
    (raft, id, offset) => raft.replayedEnd(+id) === +offset + 1,
  ],
  [/“([^”]*)” will be committed/g, (raft, title) => offsetOfTitle(raft, title) >= raft.committed.length],
  [
    /“([^”]*)” is committed, because a majority has it\.( ?Every running broker)?/g,
    (raft, title, isEverywhere) => {
      const offset = offsetOfTitle(raft, title);
      const brokerIds = serversOf(raft.oracle.world).flatMap(({ brokerId }) => brokerId ?? []);
      const haveIt = brokerIds.every((id) => !raft.isRunning(id) || raft.replayedEnd(id) > offset);
      return (
        offset >= 0 &&
        raft.isOnMajority(offset) &&
        raft.isCommitted(raft.newestLog, offset) &&
        (haveIt || !isEverywhere)
      );
    },
  ],
  [
    /The standbys cannot fetch from controller (\d+)/g,
    (raft, leader) => {
      const standbys = raft.controllerIds.filter((id) => raft.hasVote(id) && raft.role(id)?.role === 'Follower');
      const own = standbys.filter((id) => raft.role(id)?.leaderId === +leader);
      return own.length > 0 && !own.some((id) => raft.fetchesFrom(id, +leader));
    },
  ],
  [/No controller is active/g, (raft) => raft.leaderId === null],
  [pattern(`Controllers? ${IDS} asks? for pre-votes`), (raft, ids) => allAre(raft, ids, 'Prospective')],
  [/but controller (\d+) stays active/g, (raft, id) => raft.leaderId === +id && raft.hasQuorum()],
  [
    pattern(String.raw`Controllers? ${IDS} asks? for votes in epoch (\d+)`),
    (raft, ids, epoch) =>
      allAre(raft, ids, 'Candidate') && numbersIn(ids).every((id) => raft.role(id)?.epoch === +epoch),
  ],
  [
    pattern(String.raw`The vote in epoch (\d+) is split between controllers ${IDS}`),
    (raft, epoch, ids) =>
      isSplit(raft, numbersIn(ids)) && numbersIn(ids).every((id) => raft.role(id)?.epoch === +epoch),
  ],
  [
    /Controller (\d+) won epoch (\d+) with (\d+) of (\d+) votes/g,
    (raft, id, epoch, votes, count) => {
      const round = roundOf(raft, +id, 'vote', +epoch);
      const voters = raft.votersIn(raft.log(+id).filter((batch) => batch.epoch < +epoch));
      return (
        raft.leaderId === +id && round !== null && grantedCountIn(raft, round) === +votes && voters.length === +count
      );
    },
  ],
  [
    /There is no quorum|No quorum:\|it cannot rise|Too few controllers can reach each other/g,
    (raft) => !raft.hasQuorum() && !raft.canElect(),
  ],
  [/No metadata can change until a controller is elected/g, (raft) => !raft.hasQuorum() && raft.canElect()],
  [/New topics, leaders and ISRs/g, (raft) => !raft.hasQuorum()],
  [
    /The winner already has the log, and only commits the start/g,
    (raft) => raft.leaderId !== null && raft.committed.at(-1)?.epoch !== raft.lastElection?.epoch,
  ],
  [
    /The quorum tolerates (\d+) failure|One more failure would stop/g,
    (raft, count = '0') => raft.members().length - raft.majority === +count,
  ],
  [
    /The log of controller (\d+) diverges at offset (\d+)/g,
    (raft, id, offset) => raft.divergenceOf(raft.log(+id)) === +offset,
  ],
  [
    /The log of controller (\d+) diverges at offset (\d+)\. ?A later epoch has other records there/g,
    (raft, id, offset) => (raft.newestLog[+offset]?.epoch ?? 0) > (raft.log(+id)[+offset]?.epoch ?? 0),
  ],
  [
    /Controller (\d+) truncated (\d+) records? of its metadata log\.[^]*?from offset (\d+) on/g,
    (raft, id, count, offset) => {
      const last = raft.events('MetadataLogTruncated').findLast(({ nodeId }) => nodeId === +id);
      return last?.to === +offset && last.from - last.to === +count;
    },
  ],
  [
    /(\d+) fetched a snapshot in place of the records below offset (\d+)/g,
    (raft, id, offset) =>
      raft.events('MetadataSnapshotFetched').findLast(({ nodeId }) => nodeId === +id)?.endOffset === +offset,
  ],
  [
    /\|(?:Record (\d+) )?needs (\d+) more\|/g,
    (raft, offset, count) => {
      const role = raft.server(raft.leaderId ?? raft.controllerIds[0] ?? -1)?.raft.role;
      const end = recordsOf(raft.newestLog).findLastIndex(({ type }) => type !== 'NoOpRecord') + 1;
      const others = role?.name === 'Leader' ? role.replicas.filter(({ endOffset }) => endOffset >= end) : [];
      const holders = [raft.leaderId ?? -1, ...others.map(({ id }) => id)].filter((id) => raft.hasVote(id));
      return (
        Number(offset ?? end - 1) === end - 1 &&
        end > raft.committed.length &&
        raft.majority - holders.length === +count
      );
    },
  ],
  [
    /(?:forwarded by|waits at) broker (\d+)/g,
    (raft, id) => (raft.server(+id)?.brokerServer?.forwarding.queue.length ?? 0) > 0,
  ],
];
