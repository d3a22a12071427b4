import { expect, test } from 'vitest';
import { showLevel } from '../../app/store/levels.ts';
import { createPlaygroundStore, setUiState } from '../../app/store/playground-store.ts';
import { keepLevelInHistory } from './level-history.ts';

/** Opens a page in a tab that has these history entries. */
function openPage(entries: unknown[] = [{ runId: 7 }]) {
  const history = {
    get state() {
      return entries.at(-1);
    },
    pushState: (entry: unknown) => void entries.push(entry),
    replaceState: (entry: unknown) => void entries.splice(-1, 1, entry),
  };
  const window = Object.assign(new EventTarget(), { history });
  const store = createPlaygroundStore({ language: 'en', theme: 'dark' });
  keepLevelInHistory(store, window as unknown as Window);
  store.setState({ phase: 'paused' });
  const back = (): void => {
    entries.pop();
    window.dispatchEvent(new Event('popstate'));
  };
  return { store, entries, back, shown: () => store.getState().uiState };
}

test('Back returns through the levels that the user chose, and each entry keeps its run', () => {
  const { store, entries, back, shown } = openPage();
  showLevel(store, { level: 'replicas', showsDetails: true });
  showLevel(store, { level: 'cluster' });
  showLevel(store, { level: 'partitions' });
  expect(entries).toMatchObject([{ runId: 7 }, { runId: 7 }, { runId: 7 }]);
  back();
  expect(shown().level).toBe('cluster');
  back();
  expect(shown()).toMatchObject({ level: 'replicas', showsDetails: true });
  expect(entries).toHaveLength(1);
});

test('a reload keeps the level and its topic filter', () => {
  const { store, entries } = openPage();
  showLevel(store, { level: 'cluster', topicFilter: 'orders' });
  expect(openPage(entries).shown()).toMatchObject({ level: 'cluster', topicFilter: 'orders' });
});

test('the levels of a lesson add no entries', () => {
  const { store, entries } = openPage();
  setUiState(store, { lesson: 'new-broker', level: 'cluster' });
  expect(entries).toMatchObject([{ shown: { level: 'cluster' } }]);
});

test('an entry with an unknown level opens Replicas', () => {
  expect(openPage([{ shown: { level: 'rack' } }]).shown().level).toBe('replicas');
});
