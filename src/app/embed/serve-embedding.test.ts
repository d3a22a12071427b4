import { expect, test } from 'vitest';
import type { Playground } from '../playground.ts';
import { createPlaygroundStore } from '../store/playground-store.ts';
import { serveEmbedding } from './serve-embedding.ts';

function embedded(origin: string | null = null, state = {}) {
  const notifications: unknown[] = [];
  const done: unknown[] = [];
  const waiting: (() => void)[] = [];
  const parent = { postMessage: (message: unknown, target: string) => notifications.push([message, target]) };
  let hear: (event: MessageEvent) => void = () => undefined;
  const store = createPlaygroundStore({ language: 'en', theme: 'dark' });
  store.setState(state);
  const session = {
    play: () => done.push('play'),
    pause: () => done.push('pause'),
    reach: (atUs: number) => done.push(atUs),
    send: (command: { readonly type: string }) => {
      done.push(command);
      return Promise.resolve(
        command.type === 'killProcess' ? { ok: true, commandId: 3 } : { ok: false, reason: 'b9 does not exist' },
      );
    },
  };
  const window = {
    parent,
    addEventListener: (_: 'message', listener: typeof hear) => (hear = listener),
    setTimeout: (work: () => void) => waiting.push(work),
  };
  serveEmbedding({ store, session } as unknown as Playground, window, origin);
  return {
    notifications,
    done,
    store,
    tick: () => waiting.splice(0).forEach((work) => work()),
    say: (data: unknown, from: Partial<MessageEvent> = {}) =>
      hear({ source: parent, origin: 'https://slides.example', data, ...from } as unknown as MessageEvent),
  };
}

test('accepts messages only from the parent window and the configured origin', () => {
  const open = embedded();
  open.say({ highwater: 1, type: 'play' }, { source: null });
  expect(open.done).toEqual([]);
  open.say({ highwater: 1, type: 'play' });
  open.say({ highwater: 1, type: 'pause' });
  expect(open.done).toEqual(['play', 'pause']);
  const closed = embedded('https://lessons.example');
  closed.say({ highwater: 1, type: 'play' });
  expect(closed.done).toEqual([]);
  closed.say({ highwater: 1, type: 'seek', atUs: 5 }, { origin: 'https://lessons.example' });
  closed.say({ highwater: 1 }, { origin: 'https://lessons.example' });
  expect(closed.done).toEqual([5]);
  expect(closed.notifications).toEqual([[expect.objectContaining({ type: 'refused' }), 'https://lessons.example']]);
});

test('responds to commands, rejects invalid messages with a path, and ignores foreign ones', async () => {
  const { say, notifications, done } = embedded();
  say({ highwater: 1, type: 'command', id: 7, command: { type: 'killProcess', machine: 'b1' } });
  say({ highwater: 1, type: 'command', id: 8, command: { type: 'start', machine: 'b9' } });
  await Promise.resolve();
  expect(done).toHaveLength(2);
  say({ highwater: 1, type: 'command', id: 9, command: { type: 'explode' } });
  say({ highwater: 2, type: 'play' });
  say({ type: 'webpackOk' });
  say('hello');
  expect(done).toHaveLength(2);
  expect(notifications.map((one) => (one as unknown[])[0])).toEqual([
    { highwater: 1, type: 'answer', id: 7, ok: true },
    { highwater: 1, type: 'answer', id: 8, ok: false, reason: 'b9 does not exist' },
    {
      highwater: 1,
      type: 'refused',
      reason: expect.stringMatching(/^command\.type there is no command named "explode"/),
    },
    { highwater: 1, type: 'refused', reason: expect.stringMatching(/^highwater expected 1/) },
  ]);
});

test('sends ready once and coalesces state changes', () => {
  const { store, tick, notifications } = embedded();
  store.setState({ phase: 'loading' });
  tick();
  expect(notifications).toEqual([]);
  for (const phase of ['paused', 'playing', 'paused'] as const) store.setState({ phase });
  tick();
  store.setState({ phase: 'paused' });
  tick();
  expect(notifications).toEqual([
    [{ highwater: 1, type: 'ready', scenario: '' }, '*'],
    [{ highwater: 1, type: 'state', atUs: 0, playing: false, standing: 'live' }, '*'],
  ]);
});

test('announces a paused run that opened before the embedding was served', () => {
  const { tick, notifications } = embedded(null, { phase: 'paused' });
  tick();
  expect(notifications).toMatchObject([
    [{ type: 'ready' }, '*'],
    [{ type: 'state', playing: false }, '*'],
  ]);
});
