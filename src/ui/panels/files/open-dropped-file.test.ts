// @vitest-environment dom
import { expect, test } from 'vitest';
import { startPlayground } from '../../../app/playground.ts';
import { fixtureSession } from '../../../testing/fixtures/fixture-session.ts';
import { sidePanelOf } from '../../../app/store/panels.ts';
import { setUiState } from '../../../app/store/playground-store.ts';
import { en } from '../../i18n/en.ts';
import { openDroppedFile } from './open-dropped-file.ts';

test('opens lessons and scenarios in their dialogs, even if they are invalid', async () => {
  const playground = startPlayground(
    fixtureSession('failover', { nowMs: () => 0, everyFrame: () => () => undefined }),
    { language: 'en', theme: 'dark' },
  );
  const given = (name: string, text: string): Promise<void> => {
    const bytes = new TextEncoder().encode(text);
    return openDroppedFile(
      { name, size: bytes.length, arrayBuffer: () => Promise.resolve(bytes.buffer) },
      playground,
      en,
    );
  };
  await given('my-lesson.json', '{ "prediction": {}, "task": {} }');
  expect(playground.store.getState().uiState).toMatchObject({
    dialog: 'writeLesson',
    given: '{ "prediction": {}, "task": {} }',
  });
  await given('my-scenario.json', '{ "cluster": {} }');
  expect(playground.store.getState().uiState.dialog).toBe('open');
});

test('shows a dropped file in the Inspector’s place in a short viewport', async () => {
  const playground = startPlayground(
    fixtureSession('failover', { nowMs: () => 0, everyFrame: () => () => undefined }),
    { language: 'en', theme: 'dark' },
  );
  setUiState(playground.store, { isShortViewport: true, inspector: 'overview' });
  const log = { name: '00000000000000000000.log', size: 0, arrayBuffer: () => Promise.resolve(new ArrayBuffer(0)) };
  await openDroppedFile(log, playground, en);
  expect(playground.store.getState().uiState).toMatchObject({
    files: { dropped: { name: log.name } },
  });
  expect(sidePanelOf(playground.store.getState())).toBe('files');
});
