// @vitest-environment dom
import { act } from 'react';
import { expect, onTestFinished, test } from 'vitest';
import { startPlayground, type Playground } from '../../app/playground.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { pageHost } from '../../app/terminal/page-host.ts';
import { fixtureSession } from '../../testing/fixtures/fixture-session.ts';
import { preloadChunks } from './lazy-chunks.ts';
import { mountPage } from './mount.tsx';

await preloadChunks();

function settle(work: () => unknown): Promise<void> {
  return act(async () => {
    await work();
  });
}

async function show(): Promise<Playground> {
  Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });
  Object.defineProperty(HTMLElement.prototype, 'clientWidth', { configurable: true, get: () => 1120 });
  Object.defineProperty(HTMLElement.prototype, 'clientHeight', { configurable: true, get: () => 712 });
  const session = fixtureSession('failover', { nowMs: () => 0, everyFrame: () => () => undefined });
  const playground = startPlayground(session, { language: 'en', theme: 'dark', level: 'simple' });
  const container = document.body.appendChild(document.createElement('div'));
  await settle(() => {
    const unmount = mountPage(container, playground);
    onTestFinished(() => {
      act(unmount);
      container.remove();
    });
  });
  return playground;
}

const texts = (selector: string): string[] => Array.from(document.querySelectorAll(selector), (one) => one.textContent);
const click = (selector: string): Promise<void> => settle(() => document.querySelector<HTMLElement>(selector)?.click());

test('a server’s mark is on the strip, whose pill opens Controllers', async () => {
  const { store } = await show();
  await settle(() => setUiState(store, { marks: [{ number: 0, target: { kind: 'machine', host: 'zk2' } }] }));
  expect(texts('.controller-strip .stage-mark')).toEqual(['•']);
  await click('.control-pill');
  await click('[role=menuitem]');
  expect(store.getState().uiState.level).toBe('controllers');
});

test('the timeline keeps early events in view', async () => {
  const { store } = await show();
  await settle(() => store.setState(({ view }) => ({ view: { ...view, nowUs: view.nowUs + 200_000_000 } })));
  expect(texts('.timeline').join()).toContain('killed');
});

test('the menu starts with the appearance, and leaves out the tools for engineers', async () => {
  await show();
  await click('.more-menu');
  expect(texts('[role=menuitem]').slice(0, 3)).toContain('한국어');
  expect(texts('[role=menuitem]').join()).not.toMatch(/codecs|invariants|none yet/);
});

test('the stage follows a topic that is created in the terminal', async () => {
  const playground = await show();
  await settle(() =>
    pageHost(playground).issue({ type: 'createTopic', topic: 'news', partitionCount: 1, replicationFactor: 1 }),
  );
  expect(playground.store.getState().uiState.chosenPartition).toBe('news-0');
});
