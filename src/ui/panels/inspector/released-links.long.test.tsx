// @vitest-environment dom
import { afterEach, describe, expect, test } from 'vitest';
import { applySharedUiState, toSharedUiState } from '../../../app/sharing/shared-ui-state.ts';
import { setUiState } from '../../../app/store/playground-store.ts';
import { showLevel } from '../../../app/store/levels.ts';
import { inspect } from '../../../app/store/selection.ts';
import type { ClusterMode } from '../../../engine/world/scenario.ts';
import { decodeLink } from '../../../scenario/links/link.ts';
import { writeUiState } from '../../../scenario/links/readable-ui-state.ts';
import type { SharedUiState } from '../../../scenario/links/shared-run.ts';
import { INSPECTOR_TABS, PANEL_TABS, type Selected } from '../../../scenario/links/view-state.ts';
import { EmbedPage } from '../../app/EmbedPage.tsx';
import { Page } from '../../app/Page.tsx';
import { LeftDock } from '../frame/LeftDock.tsx';
import { Inspector } from '../frame/Inspector.tsx';
import { persistPanelSizes } from '../frame/persist-panel-sizes.ts';
import { InspectorPage } from './inspector-page.test-support.tsx';

let page: InspectorPage;
afterEach(() => page.close());

function lookOf(fields: string): SharedUiState {
  const decoded = decodeLink(`#/1/first-look?${fields}`);
  if (!decoded.ok) throw new Error(decoded.reason);
  return decoded.run.look;
}

async function open(mode: ClusterMode, look: SharedUiState, views = <Page />): Promise<void> {
  page = new InspectorPage('group', mode, views);
  applySharedUiState(page.store, look);
  await page.settle();
}

/** The fields of a released link, the heading and the tab that it opens, and an element of its old panel. */
type Home = readonly [fields: string, heading: string, tab: string, selector: string];

const IN_BOTH_MODES: readonly Home[] = [
  ['panel=lens', 'Partition orders-0', 'Overview', '.controllers-view'],
  ['panel=lens&focus=orders-2&select=b1', 'Partition orders-2', 'Overview', '.controllers-view'],
  ['panel=clients', 'producer-1', 'Overview', '.own-lines'],
  ['panel=clients&select=b1', 'producer-1', 'Overview', '.own-lines'],
  ['panel=clients&select=consumer-2', 'Group billing', 'Overview', '.group-facts'],
  ['panel=clients&client=group:billing', 'Group billing', 'Overview', '.group-facts'],
  ['panel=clients&client=producer:producer-1&select=consumer-1', 'producer-1', 'Overview', '.own-lines'],
  ['panel=clients&client=consumer:consumer-2', 'consumer-2', 'Overview', '.pairs'],
  ['panel=metrics&select=b1', 'Whole cluster', 'Metrics', '.metric svg'],
  ['panel=details', 'Whole cluster', 'Overview', '.under-way'],
  ['panel=details&select=b2', 'Broker 2', 'Overview', '.grid.replicas'],
  ['panel=details&select=consumer-1', 'consumer-1', 'Overview', '.pairs'],
  ['panel=details&select=b1,b2', 'Network link b1 – b2', 'Overview', '.pairs'],
  ['panel=details&select=message:5', 'Network message', 'Overview', '.empty'],
  ['panel=events&select=b1', 'Whole cluster', 'Events', '.events li'],
  ['panel=configs', 'Whole cluster', 'Configs', '.config'],
  ['panel=flow&focus=orders-1', 'Partition orders-1', 'Flow', '.flow-list [role=option]'],
  ['panel=states&select=consumer-1', 'consumer-1', 'Overview', '.state-change'],
  ['panel=states', 'Partition orders-0', 'Overview', '.state-change'],
  ['panel=code', 'consumer-1', 'Overview', '.listing-panel'],
  ['panel=code&select=consumer-2', 'consumer-2', 'Overview', '.listing-panel'],
  ['panel=logs', 'Whole cluster', 'Events', '.log-line'],
];

const HOMES: Readonly<Record<ClusterMode, readonly Home[]>> = {
  kraft: [
    ...IN_BOTH_MODES,
    ['panel=metadata', 'Controllers', 'Overview', '.metadata-record'],
    ['panel=znodes', 'Controllers', 'Overview', '.metadata-record'],
    ['panel=znodes&znode=zk2:/controller', 'Controllers', 'Overview', '.metadata-record'],
    ['panel=controller', 'Controllers', 'Overview', '.metadata-record'],
  ],
  zookeeper: [
    ...IN_BOTH_MODES,
    ['panel=metadata', 'ZooKeeper', 'Overview', '[role=treeitem]'],
    ['panel=znodes', 'ZooKeeper', 'Overview', '[role=treeitem]'],
    ['panel=znodes&znode=zk2:/controller', 'zk2', 'Overview', '[role=treeitem]'],
    ['panel=controller', 'ZooKeeper', 'Overview', '.controller-now'],
  ],
};

describe.each(['kraft', 'zookeeper'] as const)('a released link in %s mode', (mode) => {
  test.each(HOMES[mode])('with %s opens %s at %s', async (fields, heading, tab, selector) => {
    await open(mode, lookOf(fields));
    expect([page.heading, ...page.texts('.side [role=tab][aria-selected=true]')]).toEqual([heading, tab]);
    expect(page.all(`.side ${selector}`)).not.toEqual([]);
  });

  test.each([
    ['view=stage&select=b1', '[data-drawing]'],
    ['view=flow', '.main .flow-list [role=option]'],
    ['view=flow&panel=flow', '.main .flow-list [role=option]'],
    ['file=b2:orders-0/00000000000000000000.log', '.lower .file-reader'],
  ])('with %s leaves the Inspector closed', async (fields, selector) => {
    await open(mode, lookOf(fields));
    expect([page.all('.side').length, page.all(selector).length > 0]).toEqual([0, true]);
  });

  test('with a question shows the explanation in the Inspector’s place, and the panel once it is closed', async () => {
    await open(mode, lookOf('panel=events&why=leader:orders-0'));
    expect([page.all('.side .why-panel').length, page.heading]).toEqual([1, undefined]);
    await page.click('Close the explanation');
    expect(page.heading).toBe('Whole cluster');
  });

  test('keeps the flow’s filters, and ignores a selected machine in the expanded flow', async () => {
    const flow = { hidden: ['b3'], without: [], separatesServers: false, allPartitions: true, zoom: 2, unfolded: [] };
    await open(mode, { view: 'flow', flow, selected: { kind: 'machine', host: 'b1' } });
    const { focus, messages = [] } = page.store.getState().flow ?? {};
    expect(focus).toBeNull();
    expect(messages.flatMap(({ from, to }) => [from, to])).not.toContain('b3');
    expect(messages.some(({ from, to }) => from !== 'b1' && to !== 'b1')).toBe(true);
  });

  test('is covered for every panel', async () => {
    await open(mode, {}, <Inspector />);
    expect(new Set(HOMES[mode].map(([fields]) => lookOf(fields).panel))).toEqual(new Set(PANEL_TABS));
  });
});

test('a link to a znode opens it on the server that it names', async () => {
  await open('zookeeper', lookOf('panel=znodes&znode=zk2:/controller'));
  expect(page.store.getState().znodes?.head.host).toBe('zk2');
  expect(page.texts('[role=treeitem][aria-selected=true]')).toEqual([expect.stringMatching(/^controller/)]);
});

test.each([
  ['view=flow&panel=details', 1],
  ['panel=events', 0],
])('an embed of a link with %s has no Inspector', async (fields, flowCount) => {
  await open('kraft', lookOf(fields), <EmbedPage controls="minimal" />);
  expect([page.all('.side').length, page.all('.flow').length]).toEqual([0, flowCount]);
});

test('a lesson’s panel covers the lesson, and offers the way back to it', async () => {
  const views = (
    <>
      <LeftDock label="Lesson">text</LeftDock>
      <Inspector />
    </>
  );
  await open('kraft', { panel: 'clients' }, views);
  setUiState(page.store, { lesson: 'batches' });
  await page.settle();
  expect(page.heading).toBe('producer-1');
  await page.click('Back to the lesson');
  expect(page.all('.side')).toEqual([]);
});

test('a link without a panel closes the Inspector', async () => {
  await open('kraft', { panel: 'events' }, <Inspector />);
  applySharedUiState(page.store, {});
  await page.settle();
  expect(page.all('.side')).toEqual([]);
});

test.each([
  ['{"places":{"lens":"below","files":"full"},"width":400,"height":null}', '400px'],
  ['{"places":7,"width":"wide"}', ''],
  ['[', ''],
])('the stored docking %s leaves only the width', async (stored, width) => {
  localStorage.setItem('highwater.panels', stored);
  await open('kraft', { panel: 'lens' }, <Inspector />);
  persistPanelSizes(page.store)();
  await page.settle();
  expect([page.heading, page.all('.side')[0]?.style.width]).toEqual(['Partition orders-0', width]);
});

describe('a new link', () => {
  async function reopen(): Promise<string> {
    const fields = writeUiState(toSharedUiState(page.store.getState()))?.join('&') ?? '';
    page.close();
    await open('zookeeper', lookOf(fields), <Inspector />);
    return fields;
  }

  test.each<readonly [Selected | null, string]>([
    [null, ''],
    [{ kind: 'partition', key: 'orders-1' }, 'select=partition:orders-1&'],
    [{ kind: 'topic', topic: 'orders' }, 'select=topic:orders&'],
    [{ kind: 'group', group: 'billing' }, 'select=group:billing&'],
    [{ kind: 'quorum' }, 'select=quorum:all&'],
    [{ kind: 'machine', host: 'b2' }, 'select=b2&'],
    [{ kind: 'link', a: 'b1', b: 'b3' }, 'select=b1,b3&'],
  ])('reproduces every tab of %j', async (selected, field) => {
    await open('zookeeper', {}, <Inspector />);
    for (const tab of INSPECTOR_TABS) {
      inspect(page.store, selected, tab);
      await page.settle();
      const { heading } = page;
      expect(await reopen()).toContain(`${field}inspector=${tab}`);
      expect([page.heading, page.all('.tab-panel')[0]?.dataset['tab']]).toEqual([heading, tab]);
    }
  });

  test('names the subject that the Inspector took from the level', async () => {
    await open('zookeeper', {}, <Inspector />);
    showLevel(page.store, { level: 'partitions' });
    setUiState(page.store, { inspector: 'overview' });
    expect(await reopen()).toContain('select=topic:orders');
  });
});
