import { describe, expect, test } from 'vitest';
import { createActor } from 'xstate';
import { getShortestPaths } from 'xstate/graph';
import type { SessionFailure, SessionStatus } from '../../runtime/api/session.ts';
import { phaseOf, sessionLifecycle } from './lifecycle.ts';

const STATUS: SessionStatus = {
  playing: false,
  speed: 1,
  reachedSpeed: null,
  host: 'fixture',
  storage: 'memory',
  storageReason: null,
  scenarios: [],
};
const FAILURE: SessionFailure = { kind: 'assertion', where: 'b1', message: 'expected', atUs: 5, replayLink: null };

function started(): ReturnType<typeof createActor<typeof sessionLifecycle>> {
  return createActor(sessionLifecycle).start();
}

describe('the life of a session', () => {
  test('it loads, then lives as the session says', () => {
    const actor = started();
    expect(actor.getSnapshot().matches('loading')).toBe(true);
    actor.send({ type: 'opened', status: { ...STATUS, playing: true } });
    expect(actor.getSnapshot().matches({ open: { live: 'playing' } })).toBe(true);
    actor.send({ type: 'status', status: STATUS });
    expect(actor.getSnapshot().matches({ open: { live: 'paused' } })).toBe(true);
  });

  test('news of a session that has not opened changes nothing', () => {
    const actor = started();
    actor.send({ type: 'status', status: { ...STATUS, playing: true } });
    expect(actor.getSnapshot().matches('loading')).toBe(true);
  });

  test('a failure ends it from anywhere and is kept; it may be opened again', () => {
    const actor = started();
    actor.send({ type: 'opened', status: STATUS });
    actor.send({ type: 'failed', failure: FAILURE });
    expect(actor.getSnapshot().matches('failed')).toBe(true);
    expect(actor.getSnapshot().context.failure).toEqual(FAILURE);
    actor.send({ type: 'reopen' });
    expect(actor.getSnapshot().matches('loading')).toBe(true);
    expect(actor.getSnapshot().context.failure).toBeNull();
  });

  test('it fails while loading, too', () => {
    const actor = started();
    actor.send({ type: 'failed', failure: FAILURE });
    expect(actor.getSnapshot().matches('failed')).toBe(true);
  });

  test('from the past it comes back to what the session does then', () => {
    const actor = started();
    actor.send({ type: 'time', standing: 'history' });
    expect(phaseOf(actor.getSnapshot())).toBe('loading');
    actor.send({ type: 'opened', status: { ...STATUS, playing: true } });
    const seen = (['history', 'replaying', 'history', 'branching', 'live'] as const).map((standing) => {
      actor.send({ type: 'time', standing });
      if (standing === 'history') actor.send({ type: 'status', status: STATUS });
      return phaseOf(actor.getSnapshot());
    });
    expect(seen).toEqual(['history', 'replaying', 'history', 'branching', 'paused']);
  });

  test('every path through it: each state can be reached, a failure ends it from there, and another run may be opened', () => {
    const events = [
      { type: 'opened', status: STATUS },
      { type: 'status', status: { ...STATUS, playing: true } },
      ...(['live', 'history', 'replaying', 'branching'] as const).map(
        (standing) => ({ type: 'time', standing }) as const,
      ),
      { type: 'failed', failure: FAILURE },
      { type: 'reopen' },
    ] as const;
    const paths = getShortestPaths(sessionLifecycle, { events: [...events] });
    const reached = new Set(paths.map(({ state }) => phaseOf(state)));
    expect(reached).toEqual(new Set(['loading', 'playing', 'paused', 'history', 'replaying', 'branching', 'failed']));
    for (const { steps } of paths) {
      const actor = started();
      // The first step is the beginning itself.
      for (const { event } of steps.slice(1)) actor.send(event);
      actor.send({ type: 'failed', failure: FAILURE });
      expect(phaseOf(actor.getSnapshot())).toBe('failed');
      actor.send({ type: 'reopen' });
      expect(phaseOf(actor.getSnapshot())).toBe('loading');
    }
  });
});
