// @vitest-environment dom
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test } from 'vitest';
import { startPlayground } from '../../app/playground.ts';
import type { DisplayEvent, View } from '../../projection/view.ts';
import { fixtureSession } from '../../testing/fixtures/fixture-session.ts';
import { PageContext, StringsProvider, type PageTools } from '../context/playground-context.tsx';
import { loadStrings } from '../i18n/dictionary.ts';
import { Narrator } from './Narrator.tsx';

await loadStrings('en');

/** Renders the narrator on a paused run that has had no events since the user arrived. */
async function renderNarrator() {
  Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });
  const session = fixtureSession('failover', { nowMs: () => 0, everyFrame: () => () => undefined });
  const playground = startPlayground(session, { language: 'en', theme: 'dark' });
  const { store } = playground;
  const container = document.createElement('div');
  const root = createRoot(container);
  onTestFinished(() => act(() => root.unmount()));
  await act(async () =>
    root.render(
      <PageContext value={{ playground } as PageTools}>
        <StringsProvider>
          <Narrator />
        </StringsProvider>
      </PageContext>,
    ),
  );
  const change = (how: (view: View) => Partial<View>): void =>
    act(() => store.setState(({ view }) => ({ view: { ...view, ...how(view) } })));
  const happen = (host: string, event: DisplayEvent): void =>
    change(({ events, nowUs }) => ({ events: [...events, { id: 1000 + events.length, atUs: nowUs, host, event }] }));
  return { store, change, happen, text: () => container.querySelector('.narrator-line')?.textContent };
}

const STATUS = /^orders-0 is under-replicated: 2 of 3 replicas are in sync\./;

test('reports the current state instead of events from before the arrival', async () => {
  const { store, text } = await renderNarrator();
  expect(text()).toMatch(STATUS);
  act(() => store.setState({ arrivedUs: 0 }));
  expect(text()).not.toMatch(STATUS);
});

test('returns to the current state once an event is twenty seconds old', async () => {
  const { change, happen, text } = await renderNarrator();
  happen('b3', { type: 'ProcessExited', code: 1, reason: 'Out of memory' });
  expect(text()).toContain('Broker 3 stopped with an error');
  change(({ nowUs }) => ({ nowUs: nowUs + 20_000_001 }));
  expect(text()).toMatch(STATUS);
});

test("does not show a tool's output", async () => {
  const { happen, text } = await renderNarrator();
  happen('admin', {
    type: 'CommandDone',
    result: { kind: 'report' },
    client: 'admin',
    commandId: 1,
    text: 'Topic: orders\tPartitionCount: 3',
  });
  expect(text()).toMatch(STATUS);
});

test('shows the headline only in the default cluster, outside lessons, until the first fault', async () => {
  const { store, change, happen, text } = await renderNarrator();
  const isWelcome = (): boolean | undefined => text()?.startsWith('See how Apache Kafka works');
  const setLesson = (lesson: string | null): void =>
    act(() => store.setState(({ uiState }) => ({ uiState: { ...uiState, lesson } })));
  change(() => ({ events: [] }));
  expect(isWelcome()).toBe(false);
  change(({ run }) => ({ run: { ...run, scenario: 'default-cluster' } }));
  expect(isWelcome()).toBe(true);
  setLesson('the-cast');
  expect(isWelcome()).toBe(false);
  setLesson(null);
  happen('b3', { type: 'DiskSlowed', factor: 10 });
  expect(isWelcome()).toBe(false);
});
