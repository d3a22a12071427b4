// @vitest-environment dom
import { expect, test, vi } from 'vitest';
import { fixtureSession } from '../../testing/fixtures/fixture-session.ts';
import { startPlayground } from '../playground.ts';
import { terminalOf } from './terminal.ts';

test('prints an unexpected error, returns to the prompt and remembers the joined lines', async () => {
  const fixture = fixtureSession('failover', { nowMs: () => 0, everyFrame: () => () => undefined });
  const session = { ...fixture, send: () => Promise.reject(new Error('no run')) };
  const { store } = terminalOf(startPlayground(session, { language: 'en', theme: 'dark' }));
  for (const line of ['kafka-topics --create \\', '--topic t', 'echo next'])
    store.getState().sessions[0]?.shell.type(line);
  await vi.waitFor(() => {
    const printed = store.getState().sessions[0]?.lines.filter(({ kind }) => kind !== 'typed');
    expect(printed?.map(({ text }) => text)).toEqual(['Error: no run', 'next']);
  });
  expect(store.getState().history).toEqual(['kafka-topics --create --topic t', 'echo next']);
});
