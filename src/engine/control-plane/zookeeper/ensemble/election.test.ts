import { describe, expect, test } from 'vitest';
import type { ZabState, ZabVote } from '../../../protocol/zookeeper-types.ts';
import { beats } from './election.ts';
import {
  ELECTION,
  feed,
  receive,
  messages,
  startedServer,
  type IsolatedServer,
} from './isolated-server.test-support.ts';

const vote = (leader: number, zxid = 0, peerEpoch = 0): ZabVote => ({ leader, zxid, peerEpoch });

function notify(
  lone: IsolatedServer,
  from: number,
  what: { readonly vote: ZabVote; readonly round?: number; readonly state?: ZabState },
): void {
  receive(lone, ELECTION, {
    kind: 'zabNotification',
    from,
    vote: what.vote,
    round: what.round ?? 1,
    state: what.state ?? 'looking',
  });
}

/** Returns a LOOKING server with open connections to its peers. */
function looking(): IsolatedServer {
  const lone = startedServer();
  for (const { connection } of lone.state.election.connections)
    feed(lone, { type: 'connected', owner: 'election', connection });
  return lone;
}

const ring = (lone: IsolatedServer, name: string): void => feed(lone, { type: 'timer', owner: 'zk', name });
const timers = (lone: IsolatedServer): Record<string, number> =>
  Object.fromEntries(
    lone.effects.flatMap((effect) => (effect.type === 'setTimer' ? [[effect.name, effect.atUs - lone.nowUs]] : [])),
  );

describe('votes and rounds', () => {
  test('orders votes by epoch, then zxid, then server id', () => {
    expect(beats(vote(1, 0, 2), vote(3, 9, 1))).toBe(true);
    expect(beats(vote(1, 9, 1), vote(3, 8, 1))).toBe(true);
    expect(beats(vote(2, 8, 1), vote(3, 8, 1))).toBe(false);
    expect(beats(vote(3, 8, 1), vote(3, 8, 1))).toBe(false);
  });

  test('votes for itself first, then adopts and broadcasts a better vote', () => {
    const lone = looking();
    expect(lone.state.election).toMatchObject({ round: 1, vote: vote(1) });
    notify(lone, 2, { vote: vote(2) });
    expect(lone.state.election.vote).toEqual(vote(2));
    expect(messages(lone, 'zabNotification').map((one) => one.vote.leader)).toEqual([2, 2]);
    notify(lone, 3, { vote: vote(1) });
    expect([lone.state.election.vote, messages(lone, 'zabNotification')]).toEqual([vote(2), []]);
  });

  test('restarts the count in a later round and notifies a peer in an earlier round', () => {
    const lone = looking();
    notify(lone, 2, { vote: vote(3) });
    notify(lone, 2, { vote: vote(0), round: 4 });
    expect(lone.state.election).toMatchObject({ round: 4, vote: vote(1), received: [{ from: 2 }] });
    notify(lone, 3, { vote: vote(3), round: 2 });
    expect(lone.state.election.vote).toEqual(vote(1));
    expect(messages(lone, 'zabNotification')).toMatchObject([{ round: 4, vote: vote(1) }]);
  });

  test('waits finalizeWait after reaching a quorum and restarts on a better vote', () => {
    const lone = looking();
    notify(lone, 2, { vote: vote(2) });
    expect(timers(lone)['finalize']).toBe(200_000);
    lone.nowUs += 100_000;
    notify(lone, 2, { vote: vote(2) });
    expect(timers(lone)['finalize']).toBe(200_000);
    notify(lone, 3, { vote: vote(3) });
    ring(lone, 'finalize');
    expect(lone.state).toMatchObject({ phase: 'following', following: { leader: 3 } });

    const alone = looking();
    notify(alone, 2, { vote: vote(2, 7) });
    notify(alone, 2, { vote: vote(3, 7) });
    expect(alone.state.election.vote).toEqual(vote(3, 7));
    notify(alone, 2, { vote: vote(1) });
    ring(alone, 'finalize');
    expect(alone.state.phase).toBe('looking');
  });

  test('resends its vote with exponential backoff, up to a minute', () => {
    const lone = looking();
    const pauses: number[] = [];
    for (let i = 0; i < 10; i++) {
      ring(lone, 'notify');
      expect(messages(lone, 'zabNotification').length).toBe(2);
      pauses.push((timers(lone)['notify'] ?? 0) / 1000);
    }
    expect(pauses).toEqual([400, 800, 1600, 3200, 6400, 12_800, 25_600, 51_200, 60_000, 60_000]);
  });
});

describe('an ensemble that has a leader', () => {
  test('is joined once a majority follows the leader and the leader confirms', () => {
    const lone = looking();
    notify(lone, 2, { vote: vote(2, 5, 3), round: 7, state: 'leading' });
    expect(lone.state.phase).toBe('looking');
    notify(lone, 3, { vote: vote(2, 5, 3), round: 7, state: 'following' });
    expect(lone.state).toMatchObject({ phase: 'following', following: { leader: 2 }, election: { round: 7 } });

    const unsure = looking();
    notify(unsure, 3, { vote: vote(2, 5, 3), round: 7, state: 'following' });
    notify(unsure, 2, { vote: vote(2, 5, 3), round: 7, state: 'following' });
    expect(unsure.state.phase).toBe('looking');
  });

  test("counts the joining server's own vote if it is in the same round", () => {
    const lone = looking();
    notify(lone, 2, { vote: vote(3) });
    notify(lone, 3, { vote: vote(3), state: 'leading' });
    expect(lone.state).toMatchObject({ phase: 'following', following: { leader: 3 } });
  });

  test('reports the current leader to a LOOKING server', () => {
    const lone = looking();
    notify(lone, 2, { vote: vote(3) });
    notify(lone, 3, { vote: vote(3), state: 'leading' });
    notify(lone, 2, { vote: vote(2), round: 2 });
    expect(messages(lone, 'zabNotification')).toMatchObject([{ state: 'following', vote: { leader: 3 } }]);
  });
});
