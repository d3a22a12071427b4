// @vitest-environment dom
import { afterEach, expect, test } from 'vitest';
import { inspect } from '../../../app/store/selection.ts';
import type { InspectorTab, Selected } from '../../../scenario/links/view-state.ts';
import { InspectorPage } from './inspector-page.test-support.tsx';

let page: InspectorPage;
afterEach(() => page.close());

const PRODUCER: Selected = { kind: 'machine', host: 'producer-1' };
const view = () => page.store.getState().view;

async function show(selected: Selected | null, tab: InspectorTab = 'overview'): Promise<void> {
  page = new InspectorPage('group', 'kraft');
  inspect(page.store, selected, tab);
  await page.play(3000);
}

function figure(list: string, name: string): number {
  const row = page.all(`${list} div`).find((one) => one.querySelector('dt')?.textContent.startsWith(name));
  return Number(row?.querySelector('dd')?.textContent);
}

test('a record that is sent from a producer’s Overview is followed to its consumer', async () => {
  await show(PRODUCER);
  await page.fill('Message', 'follow me');
  await page.fill('Partition', '1');
  await page.click('Send');
  for (let i = 0; i < 5; i++) await page.play(4000);
  expect(page.body).toMatch(/“follow me” → orders-1 @ \d+.*read by consumer-\d/);
});

test('a producer’s settings apply even if another client is selected immediately', async () => {
  await show(PRODUCER);
  page.setValue('Distinct keys', '2');
  page.setValue('Records', '4');
  inspect(page.store, { kind: 'machine', host: 'consumer-1' }, 'overview');
  await page.settle();
  await page.play(3000);
  inspect(page.store, PRODUCER, 'overview');
  await page.play(1000);
  expect(page.store.getState().clients?.workload).toMatchObject({ keyCount: 2, recordsPerSecond: 5 });
});

test('a group’s Overview changes its assignor and pauses a member', async () => {
  await show({ kind: 'group', group: 'billing' });
  await page.click('roundrobin');
  for (let i = 0; i < 5; i++) await page.play(5000);
  expect(page.button('roundrobin').getAttribute('aria-pressed')).toBe('true');
  await page.click('Pause consumer-2');
  await page.play(1000);
  expect(page.texts('[aria-label=Members] li').filter((text) => text.includes('paused'))).toEqual([
    expect.stringContaining('consumer-2'),
  ]);
  const lag = figure('.facts', 'Lag');
  await page.play(10_000);
  expect(figure('.facts', 'Lag')).toBeGreaterThan(lag + 3);
});

test('a group’s Overview counts the records that are processed again after a member is killed', async () => {
  await show({ kind: 'group', group: 'billing' });
  await page.play(3500);
  expect(figure('.delivery', 'repeated')).toBe(0);
  await page.play(0, { type: 'killProcess', machine: 'consumer-1' });
  for (let i = 0; i < 6; i++) await page.play(10_000);
  expect(figure('.delivery', 'repeated')).toBeGreaterThan(0);
});

test('Logs has the lines that name the selection, and its search narrows them', async () => {
  page = new InspectorPage('default', 'kraft');
  inspect(page.store, { kind: 'partition', key: 'orders-1' }, 'logs');
  await page.play(10_000, { type: 'createPartitions', topic: 'orders', totalCount: 12 });
  const named = () => new Set(page.body.match(/orders-\d+/g));
  const count = page.all('.log-line').length;
  expect(named()).toEqual(new Set(['orders-1']));
  await page.fill('Find', 'follower');
  expect(new Set(page.texts('.log-line').map((line) => /follower/i.test(line)))).toEqual(new Set([true]));
  expect(page.all('.log-line').length).toBeLessThan(count);
  inspect(page.store, { kind: 'topic', topic: 'orders' }, 'logs');
  await page.settle();
  expect([page.field('Find').value, named().size]).toEqual(['', 12]);
});

test('Events can be searched, and offers a reset if nothing matches', async () => {
  await show(null, 'events');
  const all = page.texts('.events li');
  await page.fill('Search', 'as the leader');
  const found = page.texts('.events li');
  expect(found.length).toBeGreaterThan(0);
  expect(found.filter((text) => !text.includes('lead'))).toEqual([]);
  await page.fill('Search', 'no such word');
  page.all('.empty button')[0]?.click();
  await page.settle();
  expect(page.texts('.events li')).toEqual(all);
});

test('the metadata log records the election that follows a killed controller', async () => {
  await show({ kind: 'quorum' });
  const active = () => view().quorum.servers.find(({ role, process }) => role === 'leading' && process === 'running');
  await page.play(30_000, { type: 'killProcess', machine: active()?.host ?? '' });
  expect(page.texts('.metadata-record.committed').join()).toContain(`Controller ${active()?.serverId} elected`);
  expect(page.texts('.metadata-record').join()).not.toContain('NoOpRecord');
  page.field('Hide NoOpRecords').click();
  await page.settle();
  expect(page.texts('.metadata-record').join()).toContain('NoOpRecord');
});
