import type { Timer } from './control-plane.ts';
import type { Point, Replay } from './replay.ts';
import { ChangeMatcher, type Change } from './changes.ts';
import { type TimelineLine, targetId, numberField, stringField, isCrash } from './timeline.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import { serversOf } from '../../engine/world/cluster-image.ts';
import { BadInput, firstDifference } from '../checker.ts';
import { latestBefore, withinRange, TOLERANCE_MS } from './timing.ts';

interface RoleChange {
  readonly ms: number;
  readonly nodeId: number;
  readonly role: string;
  readonly epoch: number;
}

const LEADER = "the quorum's leader";
/** An election starts one fetch timeout after the last fetch, and a fetch waits for up to 500 ms. */
const MIN_FAILOVER_MS = 1400;
const MAX_ELECTION_MS = 3800;
/** A split vote costs up to two election timeouts. */
const SPLIT_VOTE_MS = 2000;

/** Returns our machine for a recorded node name. A controller plays the part of whichever it has traded places with. */
export function nodeHost(replay: Replay, name: string): string {
  const id = Number(name.slice(1));
  return name.startsWith('c') ? controllerHostOf(replay, id) : brokerHost(id);
}

/** Returns the machine of our controller that plays the part of a recorded one. */
export function controllerHostOf(replay: Replay, recordedId: number): string {
  const host = serversOf(replay.cluster.world).find(
    ({ quorumId }) => quorumId === replay.controllerFor(recordedId),
  )?.host;
  if (host === undefined) throw new BadInput(`the cluster has no controller ${recordedId}`);
  return host;
}

/** Follows the roles of our controllers. Who wins an election, and in which epoch, is chance, so both are mapped. */
export class QuorumWatcher {
  private readonly replay: Replay;
  private readonly matcher: ChangeMatcher<Change & RoleChange>;
  private readonly roles: RoleChange[] = [];
  /** The epochs of the leaders so far. */
  private readonly terms: { readonly line: TimelineLine; readonly recorded: number; readonly ours: number }[] = [];
  /** The `raft` lines that are compared at the end, each with the controller that played its target then. */
  private readonly roleLines = new Map<TimelineLine, number>();
  private hasBegun = false;

  constructor(replay: Replay) {
    this.replay = replay;
    this.matcher = new ChangeMatcher(replay);
    const controllers = serversOf(replay.cluster.world).map(({ quorumId }) => quorumId);
    replay.cluster.addObserver({
      trace: ({ event }) => {
        if (event.type !== 'RaftRoleChanged' || !controllers.includes(event.nodeId)) return;
        const change = { ms: replay.cluster.nowMs, nodeId: event.nodeId, role: event.role, epoch: event.epoch };
        this.roles.push(change);
        if (this.hasBegun) this.note(change);
      },
    });
  }

  /** Marks the start of the recording, at which the current leader is the first. */
  begin(): void {
    this.hasBegun = true;
    const leader = this.roles.findLast(({ role }) => role === 'Leader');
    if (leader !== undefined) this.note({ ...leader, ms: this.replay.cluster.nowMs });
  }

  private note(change: RoleChange): void {
    if (change.role === 'Leader') this.matcher.add({ ...change, key: LEADER, value: 'a new leader' });
    if (change.role === 'Resigned')
      this.matcher.add({ ...change, key: `controller ${change.nodeId}`, value: `resigned in epoch ${change.epoch}` });
  }

  /** Returns our epoch for a recorded one. */
  epochFor(recorded: number): number {
    const term = this.terms.findLast((one) => one.recorded <= recorded);
    return term === undefined ? recorded : term.ours + recorded - term.recorded;
  }

  /** Waits for the election of the leader that a line names, unless an earlier line has announced it. */
  expectLeader(line: TimelineLine, leaderId: number, epoch: number): void {
    const { replay } = this;
    if (this.terms.at(-1)?.recorded === epoch) {
      const ours = this.roles.find((one) => one.role === 'Leader' && one.epoch === this.epochFor(epoch));
      return replay.check(line, firstDifference([['leader', replay.controllerFor(leaderId), ours?.nodeId]]));
    }
    const ours = this.matcher.expect({ line, ms: line.ms, key: LEADER, value: 'a new leader' });
    if (ours === undefined) return;
    this.terms.push({ line, recorded: epoch, ours: ours.epoch });
    replay.adoptWinner(line, { recorded: leaderId, ours: ours.nodeId });
  }

  expectRole(line: TimelineLine): void {
    const nodeId = this.replay.controllerFor(targetId(line));
    if (line.fields['state'] !== 'Resigned') return void this.roleLines.set(line, nodeId);
    const value = `resigned in epoch ${this.epochFor(numberField(line, 'epoch'))}`;
    this.matcher.expect({ line, ms: line.ms, key: `controller ${nodeId}`, value });
  }

  timerOf(point: Point): Timer | null {
    const index = this.terms.findIndex(({ line }) => line === point.line);
    const term = this.terms[index];
    if (term === undefined) return null;
    const cause = latestBefore(
      this.replay,
      point,
      (line) => (line.event === 'signal' || line.event === 'start') && !stringField(line, 'target').startsWith('b'),
    );
    const previous = this.terms[index - 1] ?? { recorded: 0, ours: 0 };
    const splitVotes = Math.max(0, term.ours - previous.ours - (term.recorded - previous.recorded));
    return withinRange(
      cause,
      cause !== undefined && isCrash(cause.line) ? MIN_FAILOVER_MS : 0,
      MAX_ELECTION_MS + splitVotes * SPLIT_VOTE_MS,
    );
  }

  finish(): void {
    this.matcher.checkUnrecorded(({ key }) => key !== LEADER);
    for (const [line, nodeId] of this.roleLines) this.replay.check(line, this.compareRole(line, nodeId));
  }

  /**
   * A leader or follower must have had its role in the same epoch. Which controller passes through the states of an
   * election is chance, so any may have had such a state, between the same two signals or starts.
   */
  private compareRole(line: TimelineLine, nodeId: number): string | null {
    const role = stringField(line, 'state');
    if (role === 'Leader' || role === 'Follower') {
      const epoch = this.epochFor(numberField(line, 'epoch'));
      const hadRole = this.roles.some((one) => one.nodeId === nodeId && one.role === role && one.epoch === epoch);
      return hadRole ? null : `controller ${nodeId} was never ${role} in epoch ${epoch}`;
    }
    const faults = this.replay.points.filter((point) => point.line.event === 'signal' || point.line.event === 'start');
    const fromMs = (faults.findLast(({ recordedMs }) => recordedMs <= line.ms)?.playedMs ?? 0) - TOLERANCE_MS;
    const toMs = (faults.find(({ recordedMs }) => recordedMs > line.ms)?.playedMs ?? Infinity) + TOLERANCE_MS;
    const hadRole = this.roles.some((one, i) => {
      const endMs = this.roles.slice(i + 1).find((next) => next.nodeId === one.nodeId)?.ms ?? Infinity;
      return one.role === role && one.ms <= toMs && endMs >= fromMs;
    });
    return hadRole ? null : `no controller was ${role} at about that time`;
  }
}
