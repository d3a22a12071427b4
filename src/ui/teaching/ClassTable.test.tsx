// @vitest-environment dom
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test } from 'vitest';
import { startPlayground } from '../../app/playground.ts';
import { ownLesson } from '../../lessons/own-lesson.test-support.ts';
import { assumeSolved, handInLink, resultAt } from '../../lessons/results/tables.test-support.ts';
import { fixtureSession } from '../../testing/fixtures/fixture-session.ts';
import { PageContext, StringsProvider, type PageTools } from '../context/playground-context.tsx';
import { loadPanelStrings, loadStrings } from '../i18n/dictionary.ts';
import { ClassTable } from './ClassTable.tsx';

await loadStrings('en');
await loadPanelStrings();

test('a long table draws its last rows on request, and counts them in the totals at once', async () => {
  Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });
  const session = fixtureSession('failover', { nowMs: () => 0, everyFrame: () => () => undefined });
  const playground = startPlayground(session, { language: 'en', theme: 'dark' });
  const link = handInLink('', '', resultAt(ownLesson, { firstAnswers: [0] }));
  const results = assumeSolved(Array.from({ length: 301 }, () => link));
  const container = document.createElement('div');
  const root = createRoot(container);
  onTestFinished(() => act(() => root.unmount()));
  await act(async () =>
    root.render(
      <PageContext value={{ playground } as PageTools}>
        <StringsProvider>
          <ClassTable assignment={ownLesson} results={results} />
        </StringsProvider>
      </PageContext>,
    ),
  );
  const showAll = () =>
    [...container.querySelectorAll('button')].find(({ textContent }) => textContent === 'Show all 301 rows');
  expect(container.querySelectorAll('tbody tr')).toHaveLength(300);
  expect(container.querySelector('.results-summary')?.textContent).toContain('0 of 301 (first answer: 301 of 301)');
  act(() => showAll()?.click());
  expect([container.querySelectorAll('tbody tr').length, showAll()]).toEqual([301, undefined]);
});
