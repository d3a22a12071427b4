// @vitest-environment dom
import { afterEach, describe, expect, test } from 'vitest';
import { showLevel } from '../../../app/store/levels.ts';
import { showChecks, showTab } from '../../../app/store/panels.ts';
import { changePreferences } from '../../../app/store/playground-store.ts';
import { inspect, inspectConfig, select } from '../../../app/store/selection.ts';
import type { Command } from '../../../engine/world/command.ts';
import type { ClusterMode } from '../../../engine/world/scenario.ts';
import { INSPECTOR_TABS, type InspectorTab, type Selected } from '../../../scenario/links/view-state.ts';
import { Page } from '../../app/Page.tsx';
import { overviewEn } from '../../i18n/overview-en.ts';
import { InspectorPage } from './inspector-page.test-support.tsx';

let page: InspectorPage;
afterEach(() => page.close());

const machine = (host: string): Selected => ({ kind: 'machine', host });
const PARTITION: Selected = { kind: 'partition', key: 'orders-0' };
const TOPIC: Selected = { kind: 'topic', topic: 'orders' };
const GROUP: Selected = { kind: 'group', group: 'billing' };
const LINK: Selected = { kind: 'link', a: 'b1', b: 'b2' };

async function show(selected: Selected | null, tab: InspectorTab = 'overview'): Promise<void> {
  inspect(page.store, selected, tab);
  await page.settle();
}

async function pressEscape(): Promise<void> {
  document.activeElement?.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', bubbles: true }));
  await page.settle();
}

function leaderOfOrders(): number {
  return page.store.getState().view.partitions.find(({ key }) => key === 'orders-0')?.leader ?? -1;
}

/** A thing, and a text in its Overview, its Configs and its Metrics. */
type Contents = readonly [Selected | null, string, string, string];

const CONTENTS: readonly Contents[] = [
  [null, 'Invariants', 'Configs ofall brokers', 'UnderReplicatedPartitions'],
  [PARTITION, 'Its own view', 'Configs oftopic orders', 'orders-0'],
  [TOPIC, 'orders-2', 'Configs oftopic orders', 'orders-2'],
  [GROUP, 'consumer-2', 'max.poll.records', 'records-lag-max'],
  [machine('b2'), 'in page cache only', 'Configs ofbroker 2', 'UnderReplicatedPartitions'],
  [machine('producer-1'), 'Distinct keys', 'linger.ms', 'record-'],
  [machine('consumer-2'), 'Group billing', 'Configs ofconsumer-2', 'records-lag-max'],
  [LINK, 'b2 → b1connected', overviewEn.noConfigs, 'UnderReplicatedPartitions'],
  [{ kind: 'quorum' }, 'Why this controller?', 'Configs ofall brokers', 'JMX'],
];

describe.each<ClusterMode>(['kraft', 'zookeeper'])('in %s mode', (mode) => {
  test.each(CONTENTS)('every tab of %j has contents', async (subject, overview, configs, metrics) => {
    page = new InspectorPage('group', mode);
    await page.play(3000, { type: 'cutLink', from: 'b1', to: 'b2' });
    await page.play(3000, { type: 'healLink', from: 'b1', to: 'b2' });
    for (const [tab, text] of Object.entries({ overview, configs, metrics })) {
      await show(subject, tab as InspectorTab);
      expect(page.body).toContain(text);
    }
    for (const [tab, selector] of Object.entries({ events: '.events li', logs: '.log-line', flow: '.flow-drawing' })) {
      await show(subject, tab as InspectorTab);
      expect(page.all(selector), tab).not.toEqual([]);
    }
  });

  test('an isolated leader is marked as stale once another is elected', async () => {
    page = new InspectorPage('default', mode);
    await show(PARTITION);
    const old = leaderOfOrders();
    const { brokers, quorum } = page.store.getState().view;
    const peers = [...brokers, ...quorum.servers].filter(({ host }) => host !== `b${old}`);
    await page.play(20_000, ...peers.map(({ host }): Command => ({ type: 'cutLink', from: `b${old}`, to: host })));
    expect(page.rows.map(([, role = '']) => role).toSorted()).toEqual(['Follower', 'Leader', 'Leader (stale)']);
    expect(page.texts('.overview-note')).toEqual([
      `Broker ${old} has stale metadata. It still acts as the leader in leader epoch 0, but cannot commit new records.`,
    ]);
  });

  test('a killed leader stays selected, and its partition is unavailable', async () => {
    page = new InspectorPage('default', mode);
    await page.settle();
    const leader = leaderOfOrders();
    await show(machine(`b${leader}`));
    await page.play(500, { type: 'killProcess', machine: `b${leader}` });
    expect([page.heading, page.texts('.pairs > div')[0]]).toEqual([`Broker ${leader}`, 'processkilled']);
    await page.click('orders-0');
    expect(page.rows[leader - 1]?.[1]).toBe('Down (killed)');
    expect(page.body).toContain('This partition is unavailable.');
  });

  test.each([PARTITION, TOPIC])('a deleted %j keeps only its events and log lines', async (subject) => {
    page = new InspectorPage('default', mode);
    await show(subject);
    await page.play(0, { type: 'removeClient', client: 'producer-1' }, { type: 'removeClient', client: 'consumer-1' });
    await page.play(15_000, { type: 'deleteTopic', topic: 'orders' });
    for (const tab of INSPECTOR_TABS) {
      await show(subject, tab);
      expect(page.body.includes(overviewEn.absent), tab).toBe(tab !== 'events' && tab !== 'logs');
    }
    await show(subject);
    await page.click(overviewEn.showCluster);
    expect(page.heading).toBe('Whole cluster');
  });

  test('a broker that is rewound away is absent until its time comes again', async () => {
    page = new InspectorPage('default', mode);
    await page.play(2000);
    await page.play(8000, { type: 'addBroker', brokerId: 4 });
    await show(machine('b4'));
    await page.play(-9000);
    expect(page.body).toContain(overviewEn.absent);
    await page.play(9000);
    expect([page.heading, page.texts('.pairs > div')[0]]).toEqual(['Broker 4', 'processrunning']);
  });

  test('a closed Inspector and its folded sections watch nothing', async () => {
    page = new InspectorPage('group', mode);
    await show(PARTITION);
    expect([...page.session.watching]).toEqual([]);
    await show({ kind: 'quorum' });
    expect([...page.session.watching]).toEqual([mode === 'kraft' ? 'watchMetadataLog' : 'watchZnodes']);
    await show(GROUP, 'flow');
    expect([...page.session.watching]).toEqual(['watchFlow']);
    await show(machine('producer-1'));
    await page.click(overviewEn.close);
    expect([...page.session.watching]).toEqual([]);
  });
});

test('without a selection, it shows the subject of the level', async () => {
  page = new InspectorPage('group', 'kraft');
  showTab(page.store, 'overview');
  const headings: unknown[] = [];
  for (const level of ['replicas', 'partitions', 'cluster'] as const) {
    showLevel(page.store, { level });
    await page.settle();
    headings.push(page.heading);
  }
  expect(headings).toEqual(['Partition orders-0', 'Topic orders', 'Whole cluster']);
});

test('it follows the selection in the open tab, also through a change of level', async () => {
  page = new InspectorPage('group', 'kraft');
  await show(null, 'configs');
  select(page.store, machine('b3'));
  showLevel(page.store, { level: 'partitions' });
  await page.settle();
  expect(page.body).toContain('Configs ofbroker 3');
});

test('every choice in the heading’s menu shows the thing that it names', async () => {
  page = new InspectorPage('processor', 'kraft');
  await show(null);
  const choices = page.all('.subject-picker option:not([hidden])').slice(0, 20) as HTMLOptionElement[];
  expect(choices.length).toBeGreaterThan(15);
  for (const { value, textContent } of choices) {
    const menu = page.all('.subject-picker select')[0] as HTMLSelectElement;
    menu.value = value;
    menu.dispatchEvent(new Event('change', { bubbles: true }));
    await page.settle();
    expect(page.heading).toContain(textContent);
    expect(page.body).not.toContain(overviewEn.absent);
  }
});

test('Escape closes it, and the focus returns to the button that opened it', async () => {
  page = new InspectorPage('default', 'kraft');
  await page.settle();
  await page.click('Inspector');
  expect(document.activeElement?.getAttribute('aria-label')).toBe('Inspector');
  await pressEscape();
  expect([page.all('.side'), document.activeElement]).toEqual([[], page.button('Inspector')]);
});

test('a config that is asked for is ready to edit, and Escape closes only its form', async () => {
  page = new InspectorPage('default', 'kraft');
  await page.settle();
  inspectConfig(page.store, TOPIC, 'retention.ms');
  await page.settle();
  expect(page.texts('.config h4')[0]).toBe('retention.ms');
  expect(document.activeElement?.getAttribute('aria-label')).toBe('New value of retention.ms');
  await pressEscape();
  expect([page.all('.config-form'), page.heading]).toEqual([[], 'Topic orders']);
});

test('the checks open for the whole cluster, and leave the selection alone', async () => {
  page = new InspectorPage('default', 'kraft');
  select(page.store, PARTITION);
  showChecks(page.store);
  await page.settle();
  expect(page.all('.invariants .holds').length).toBeGreaterThan(10);
  expect(page.texts('.invariants li')).toContainEqual(
    expect.stringMatching(/one leader in each leader epoch.*holds|holds.*one leader in each leader epoch/),
  );
  expect(page.store.getState().uiState.selected).toBe(PARTITION);
});

test('a partition explains its high watermark in place', async () => {
  page = new InspectorPage('default', 'kraft');
  await show(PARTITION);
  await page.click('Why is the high watermark here?');
  expect([page.all('.fold .why-step').length > 0, page.heading]).toEqual([true, 'Partition orders-0']);
});

test('a link names the direction in which it is cut', async () => {
  page = new InspectorPage('default', 'kraft');
  await show({ kind: 'link', a: 'b2', b: 'b1' });
  await page.play(100, { type: 'cutLink', from: 'b2', to: 'b1', oneWay: true });
  expect(page.texts('.pairs > div').slice(0, 2)).toEqual(['b2 → b1cut', 'b1 → b2connected']);
});

test('Events lists only the selection’s, and a click on one keeps the selection', async () => {
  page = new InspectorPage('default', 'kraft');
  await page.play(1000, { type: 'killProcess', machine: 'b3' }, { type: 'pauseProcess', machine: 'b2' });
  await show(machine('b3'), 'events');
  expect(page.body).toMatch(/Broker 3 was killed/);
  expect(page.body).not.toMatch(/Broker 2 \w+ paused/);
  await show(null, 'events');
  expect(page.body).toMatch(/Broker 2 \w+ paused/);
  page.all('.event-moment')[0]?.click();
  await page.settle();
  expect(page.heading).toBe('Whole cluster');
});

test('a consumer’s chart is labelled with that consumer’s own number', async () => {
  page = new InspectorPage('group', 'kraft');
  await page.play(5000);
  await show(machine('consumer-2'), 'metrics');
  expect([page.body.includes('C2'), page.body.includes('C1')]).toEqual([true, false]);
});

test('a broker’s metrics include those of each client id once there is a quota', async () => {
  page = new InspectorPage('default', 'kraft');
  await show(null, 'metrics');
  expect(page.body).not.toContain('kafka.server:type=Produce');
  await page.play(8000, { type: 'alterClientQuotas', producerByteRate: 1000 });
  await page.click('kafka.server:type=Produce');
  expect(page.texts('.metric b').slice(-2)).toEqual([
    'byte-rate,client-id=producer-1',
    'throttle-time,client-id=producer-1',
  ]);
  expect(page.body).toContain('average delay of this client.id’s throttled requests');
});

test('the expanded flow keeps its subject while a message is inspected, and leads back to the stage', async () => {
  page = new InspectorPage('group', 'kraft', <Page />);
  await show(machine('b2'), 'flow');
  await page.click('Expand');
  const messages = page.store.getState().flow?.messages ?? [];
  expect(new Set(messages.map(({ from, to }) => from === 'b2' || to === 'b2'))).toEqual(new Set([true]));
  await show({ kind: 'message', id: messages[0]?.id ?? -1 });
  expect(page.texts('.subject-picker h2')).toEqual(['Broker 2', 'Network message']);
  expect(page.all('.side .empty')).toEqual([]);
  await page.click(overviewEn.backToStage);
  expect([page.all('.flow').length, page.all('[data-drawing]').length]).toEqual([0, 1]);
});

test('its heading and tabs are in Korean', async () => {
  page = new InspectorPage('default', 'kraft');
  changePreferences(page.store, { language: 'ko' });
  await show(PARTITION);
  expect(page.texts('.side :is(h2, [role=tab])')).toEqual([
    '파티션 orders-0',
    '개요',
    '설정',
    '메트릭',
    '이벤트',
    '흐름',
  ]);
});
