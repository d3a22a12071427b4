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

describe('session lifecycle', () => {
  test("starts loading and then follows the session's status", () => {
    const actor = started();
    expect(actor.getSnapshot().matches('loading')).toBe(true);
    actor.send({ type: 'opened', status: { ...STATUS, playing: true } });
    expect(actor.getSnapshot().matches({ open: { live: 'playing' } })).toBe(true);
    actor.send({ type: 'status', status: STATUS });
    expect(actor.getSnapshot().matches({ open: { live: 'paused' } })).toBe(true);
  });

  test('ignores status updates before the session opens', () => {
    const actor = started();
    actor.send({ type: 'status', status: { ...STATUS, playing: true } });
    expect(actor.getSnapshot().matches('loading')).toBe(true);
  });

  test('records a failure and can be reopened', () => {
    const actor = started();
    actor.send({ type: 'opened', status: STATUS });
    actor.send({ type: 'failed', failure: FAILURE });
    expect(actor.getSnapshot().matches('failed')).toBe(true);
    expect(actor.getSnapshot().context.failure).toEqual(FAILURE);
    actor.send({ type: 'reopen' });
    expect(actor.getSnapshot().matches('loading')).toBe(true);
    expect(actor.getSnapshot().context.failure).toBeNull();
  });

  test('can fail while loading', () => {
    const actor = started();
    actor.send({ type: 'failed', failure: FAILURE });
    expect(actor.getSnapshot().matches('failed')).toBe(true);
  });

  test("returns from history to the session's current playback state", () => {
    const actor = started();
    actor.send({ type: 'time', mode: 'history' });
    expect(phaseOf(actor.getSnapshot())).toBe('loading');
    actor.send({ type: 'opened', status: { ...STATUS, playing: true } });
    const seen = (['history', 'replaying', 'history', 'branching', 'live'] as const).map((mode) => {
      actor.send({ type: 'time', mode });
      if (mode === 'history') actor.send({ type: 'status', status: STATUS });
      return phaseOf(actor.getSnapshot());
    });
    expect(seen).toEqual(['history', 'replaying', 'history', 'branching', 'paused']);
  });

  test('reaches every state, and can fail and reopen from each', () => {
    const events = [
      { type: 'opened', status: STATUS },
      { type: 'status', status: { ...STATUS, playing: true } },
      ...(['live', 'history', 'replaying', 'branching'] as const).map((mode) => ({ type: 'time', mode }) as const),
      { type: 'failed', failure: FAILURE },
      { type: 'reopen' },
    ] as const;
    const paths = getShortestPaths(sessionLifecycle, { events: [...events] });
    const reached = new Set(paths.map(({ state }) => phaseOf(state)));
    expect(reached).toEqual(new Set(['loading', 'playing', 'paused', 'history', 'replaying', 'branching', 'failed']));
    for (const { steps } of paths) {
      const actor = started();
      // The first step is the initial state.
      for (const { event } of steps.slice(1)) actor.send(event);
      actor.send({ type: 'failed', failure: FAILURE });
      expect(phaseOf(actor.getSnapshot())).toBe('failed');
      actor.send({ type: 'reopen' });
      expect(phaseOf(actor.getSnapshot())).toBe('loading');
    }
  });
});
