// @vitest-environment dom
import { expect, test } from 'vitest';
import { EMPTY_VIEW } from '../../projection/view.ts';
import { FIXTURE_NOW_US, fixtureView } from '../../testing/fixtures/fixture-view.ts';
import { readPreferences } from '../../ui/app/preferences.ts';
import { applySharedUiState, toSharedUiState } from '../sharing/shared-ui-state.ts';
import { followDetailedSetting, showLevel } from './levels.ts';
import { createPlaygroundStore, resetView, setUiState } from './playground-store.ts';

const TOPIC = fixtureView('failover', FIXTURE_NOW_US).topics[0] ?? expect.unreachable();

/** Opens a run whose topics have these partition counts. Its internal topic has 50. */
function pageWith(search: string) {
  const store = createPlaygroundStore(readPreferences(`?lang=en&theme=dark&${search}`));
  followDetailedSetting(store);
  const open = (counts: number[], { look = {}, declared = 0, limits = {} } = {}) => {
    resetView(store);
    applySharedUiState(store, look);
    const topics = [
      { ...TOPIC, internal: true, partitionCount: 50 },
      ...counts.map((partitionCount) => ({ ...TOPIC, internal: false, partitionCount })),
    ];
    const run = { ...EMPTY_VIEW.run, scenario: 'own', initialPartitionCount: declared, ...limits };
    store.setState({ view: { ...EMPTY_VIEW, run, topics } });
    const { level, showsDetails } = store.getState().uiState;
    return showsDetails ? `${level} with Details` : level;
  };
  return { store, open };
}

test.each(['level=detailed', 'embed', 'embed=minimal'])('?%s opens the level that shows most of the run', (search) => {
  const { open } = pageWith(search);
  expect([open([1]), open([3]), open([1, 1]), open([])]).toEqual([
    'replicas with Details',
    'cluster',
    'cluster',
    'cluster',
  ]);
  expect(open([1], { limits: { hardware: {} } })).toBe('cluster');
  expect(open([], { declared: 1 })).toBe('replicas with Details');
});

test.each(['', 'level=simple', 'embed&level=simple', 'embed&pace=auto'])(
  '?%s opens Replicas, unless the run has hardware',
  (search) => {
    expect(pageWith(search).open([3])).toBe('replicas');
    expect(pageWith(search).open([3], { limits: { hardware: {} } })).toBe('cluster');
  },
);

test('a link that names a level keeps it, whatever the settings ask for', () => {
  const { open } = pageWith('level=detailed');
  expect(open([1], { look: { stage: 'partitions' } })).toBe('partitions');
  expect(open([3], { look: { stage: 'replicas' } })).toBe('replicas');
});

test('the setting of an earlier release ends when the user chooses a level', () => {
  const { store, open } = pageWith('level=detailed');
  open([3]);
  showLevel(store, { level: 'partitions' });
  expect(open([3])).toBe('replicas');
});

test('a link carries the level, its subject and Details', () => {
  const [sender, recipient] = [pageWith(''), pageWith('level=detailed')];
  const shown = { level: 'cluster', topicFilter: 'orders', chosenPartition: 'orders-2', showsDetails: true } as const;
  setUiState(sender.store, shown);
  recipient.open([1], { look: toSharedUiState(sender.store.getState()) });
  expect(recipient.store.getState().uiState).toMatchObject(shown);
});
