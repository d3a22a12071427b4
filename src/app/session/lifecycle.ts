import { assign, setup } from 'xstate';
import type { SessionFailure, SessionStatus } from '../../runtime/api/session.ts';
import type { TimeMode } from '../../runtime/api/time.ts';

/**
 * The state machine of a session, which loads and then stays open until it fails. An open session is live (playing or
 * paused), showing history, replaying or branching.
 */
export const sessionLifecycle = setup({
  types: {
    context: {} as { readonly status: SessionStatus | null; readonly failure: SessionFailure | null },
    events: {} as
      | { readonly type: 'opened'; readonly status: SessionStatus }
      | { readonly type: 'status'; readonly status: SessionStatus }
      | { readonly type: 'time'; readonly mode: TimeMode }
      | { readonly type: 'failed'; readonly failure: SessionFailure }
      | { readonly type: 'reopen' },
  },
  guards: {
    playing: ({ context, event }) => ('status' in event ? event.status.playing : (context.status?.playing ?? false)),
    mode: ({ event }, mode: TimeMode) => event.type === 'time' && event.mode === mode,
  },
  actions: {
    keepStatus: assign(({ event }) =>
      event.type === 'opened' || event.type === 'status' ? { status: event.status, failure: null } : {},
    ),
    keepFailure: assign(({ event }) => (event.type === 'failed' ? { failure: event.failure } : {})),
    forget: assign({ status: null, failure: null }),
  },
}).createMachine({
  id: 'session',
  initial: 'loading',
  context: { status: null, failure: null },
  states: {
    loading: { on: { opened: { target: 'open', actions: 'keepStatus' } } },
    open: {
      initial: 'live',
      on: {
        status: { actions: 'keepStatus' },
        reopen: { target: 'loading', actions: 'forget' },
        time: [
          { guard: { type: 'mode', params: 'history' }, target: '.history' },
          { guard: { type: 'mode', params: 'replaying' }, target: '.replaying' },
          { guard: { type: 'mode', params: 'branching' }, target: '.branching' },
          { target: '.live' },
        ],
      },
      states: {
        live: {
          initial: 'unsettled',
          on: { status: { target: '.unsettled', actions: 'keepStatus' } },
          states: {
            unsettled: { always: [{ guard: 'playing', target: 'playing' }, { target: 'paused' }] },
            playing: {},
            paused: {},
          },
        },
        history: {},
        replaying: {},
        branching: {},
      },
    },
    failed: { on: { reopen: { target: 'loading', actions: 'forget' } } },
  },
  on: { failed: { target: '.failed', actions: 'keepFailure' } },
});

/** The flattened lifecycle state that the UI uses. */
export type Phase = 'loading' | 'playing' | 'paused' | 'history' | 'replaying' | 'branching' | 'failed';

interface Snapshot {
  matches(state: 'failed' | { open: 'history' | 'replaying' | 'branching' | { live: 'playing' | 'paused' } }): boolean;
}

export function phaseOf(snapshot: Snapshot): Phase {
  if (snapshot.matches('failed')) return 'failed';
  for (const phase of ['history', 'replaying', 'branching'] as const)
    if (snapshot.matches({ open: phase })) return phase;
  for (const phase of ['playing', 'paused'] as const) if (snapshot.matches({ open: { live: phase } })) return phase;
  return 'loading';
}
