// @vitest-environment dom
import { expect, test, vi } from 'vitest';
import { setUiState } from '../../app/store/playground-store.ts';
import type { MenuSubject } from '../../app/store/menus-and-dialogs.ts';
import { menuOf } from '../../app/store/menus-and-dialogs.ts';
import { openLink, type LivePage } from '../lessons/live-page.test-support.tsx';
import { withHardware } from '../stage/load/with-hardware.ts';
import { addGroup, addProducer } from './additions.ts';

const PRODUCER = { kind: 'machine', host: 'producer-1' } as const;

async function choose(page: LivePage, subject: MenuSubject, item: RegExp): Promise<void> {
  setUiState(page.playground.store, { menu: menuOf(subject, { x: 0, y: 0 }) });
  await page.click(item);
}

async function putUnderLoad(mode = 'kraft'): Promise<LivePage> {
  const page = await openLink(`#/1/default-cluster?mode=${mode}`);
  await choose(page, PRODUCER, /^Put it under load/);
  await page.until(() => expect(page.state.view.load?.points.length).toBeGreaterThan(10));
  return page;
}

test.each(['kraft', 'zookeeper'])(
  'Put it under load opens Cluster with %s, where additions suit the small machines',
  async (mode) => {
    const page = await putUnderLoad(mode);
    expect([page.state.view.run.mode, page.state.uiState.level]).toEqual([mode, 'cluster']);
    for (let i = 0; i < 2; i++) await choose(page, { kind: 'topic', topic: 'orders' }, /^Add a partition/);
    addProducer(page.playground);
    addGroup(page.playground);
    await page.until(() => {
      const { partitions, configs } = page.state.view;
      expect(partitions.filter(({ topic }) => topic === 'orders').map(({ replicas }) => replicas.join(''))).toEqual([
        '123',
        '231',
        '312',
      ]);
      expect(Object.fromEntries(configs.clients.map((one) => [one.name, one.configs]))).toMatchObject({
        'producer-2': { 'buffer.memory': '147456' },
        audit: { 'auto.offset.reset': 'earliest', 'max.partition.fetch.bytes': '16384' },
      });
    });
  },
);

test('a group’s quota is validated, applied to each of its client ids, and removed', async () => {
  const page = await putUnderLoad();
  const billing = { kind: 'group', group: 'billing' } as const;
  const quotas = () =>
    page.state.view.brokers[0]?.quotas?.map((one) => `${one.kind} ${one.clientId} ${one.bytesPerSecond}`);
  await choose(page, billing, /^Add a? ?consumer/);
  await page.until(() => expect(page.state.view.consumers).toHaveLength(2));
  await choose(page, billing, /^Quota…/);
  for (const text of ['', '0', '-5', '1.5', '1,5', 'fast', '99999999999999999999']) {
    await page.fill('consumer_byte_rate', text);
    await page.untilText('dialog [role=status]', 'Enter a whole number');
    expect(document.querySelector('dialog [type=submit]')).toHaveProperty('disabled', true);
  }
  await page.fill('consumer_byte_rate', '5,000');
  await page.click('Apply');
  await page.until(() =>
    expect([quotas(), page.state.uiState.dialog]).toEqual([['fetch billing 5000', 'fetch consumer-1 5000'], null]),
  );
  await choose(page, billing, /^Quota…/);
  await page.untilText('dialog [role=status]', 'The quota is now 5,000 bytes per second.');
  await page.click('Remove quota');
  await page.until(() => expect(quotas()).toBeUndefined());
});

test('other hardware replays the user’s actions, and Restart run keeps it', async () => {
  const page = await openLink('#/1/bottleneck-request-threads?mode=kraft');
  const { session } = page.playground;
  await session.send({ type: 'alterProducer', client: 'producer-1', configs: { 'linger.ms': '7' } });
  await page.until(() => expect(page.state.view.load?.changes).toHaveLength(1));
  page.playground.openRun(withHardware(await session.requestRun(), { requestMs: 10 }));
  const facts = () => [
    page.state.view.run.hardware?.requestMs,
    page.state.view.configs.clients[0]?.configs['linger.ms'],
  ];
  await page.until(() => expect(facts()).toEqual([10, '7']));
  vi.stubGlobal('confirm', () => true);
  await page.click('Restart run');
  await page.until(() => expect(facts()).toEqual([10, '1000']));
});

test('the Small machines menu changes the request threads at once, and replays the run for another limit', async () => {
  const page = await putUnderLoad();
  await page.click('Small machines', 'Request threads', '2');
  const threadCounts = () => page.state.view.load?.brokers.map(({ threadCount }) => threadCount);
  await page.until(() => expect(threadCounts()).toEqual([2, 2, 2]));
  await page.click('Small machines', 'Network, each way', '200 kB/s');
  await page.until(() =>
    expect([page.state.view.run.hardware?.networkBytesPerSecond, threadCounts()]).toEqual([200_000, [2, 2, 2]]),
  );
});
