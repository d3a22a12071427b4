// @vitest-environment dom
import { describe, expect, test } from 'vitest';
import type { Command } from '../../../engine/world/command.ts';
import { pressKeys } from '../../../testing/learners/grid-actions.ts';
import { en } from '../../i18n/en.ts';
import { diskEn } from '../../i18n/disk-en.ts';
import { DiskPage } from './disk-page.test-support.ts';

const b1 = { machine: 'b1' } as const;
const fetch = (offset: number): Command => ({ type: 'fetchRecords', broker: 1, topic: 'orders', partition: 0, offset });
const configure = (set: Record<string, string>): Command => ({ type: 'alterConfig', topic: 'orders', set });
const CACHED = '[data-place=cache]:not(.hole)';
const STORED = '[data-place=disk]:not(.hole)';

async function untilDirty(disk: DiskPage): Promise<void> {
  await disk.until(({ dirty }) => dirty !== null && dirty.end - dirty.from >= 4);
}

describe.each(['kraft', 'zookeeper'] as const)('in %s mode', (mode) => {
  test('a batch is appended to the page cache, written back on time, and flushed when its segment rolls', async () => {
    const disk = await DiskPage.open(mode);
    await disk.until(
      ({ changes, dirty }) =>
        changes.append !== undefined && changes.write === undefined && dirty !== null && dirty.end - dirty.from < 5,
    );
    expect(disk.texts('.disk-request')).toEqual(['Produce']);
    expect(disk.texts(CACHED).length).toBeGreaterThan(disk.texts(STORED).length);
    const seconds = Number(/in (\d) s/.exec(disk.texts('[role=timer]').join())?.[1]);
    await disk.wait(seconds * 1000 - 1000);
    expect(disk.texts('.disk-label')).not.toContain('Write-back');
    await disk.wait(1000 + 700);
    expect(disk.texts('.disk-label')).toContain('Write-back');
    expect(disk.headline).toBe('The operating system wrote dirty pages to the disk.');

    await disk.click('Use tiny segments');
    await disk.until(({ segments, changes }) => segments.length === 3 && changes.write?.by === 'flush');
    expect(disk.headline).toMatch(/^The log rolled to a new segment at offset \d+\.$/);
    expect(disk.texts('.disk-label')).toContain('Flush (fsync)');
    expect(disk.texts('.disk-segment')[1]).toMatch(/Closed · 4\d\d B/);
  });

  test('a kill keeps the page cache, which is still written back', async () => {
    const disk = await DiskPage.open(mode);
    await untilDirty(disk);
    const cached = disk.texts(CACHED);
    await disk.click('Kill broker 1');
    expect(disk.headline).toBe('Broker 1 was killed. Its files lost nothing.');
    expect(disk.texts('.narrator p').join()).toContain('orders-0 is unavailable.');
    expect(disk.texts(CACHED)).toEqual(cached);
    expect(disk.texts('.disk-request')).toEqual([]);
    await disk.wait(9000);
    expect(disk.texts(STORED)).toEqual(disk.texts(CACHED));
  });

  test('a power cut tears a batch, recovery cuts it off, the checkpoint is read, and an old offset waits for the disk', async () => {
    const disk = await DiskPage.withTinySegments(mode);
    await untilDirty(disk);
    await disk.do({ type: 'powerOff', ...b1, tornPages: true });
    await disk.wait(12_000);
    expect(disk.headline).toMatch(/^The power cut took offsets? \d+/);
    expect(disk.texts(CACHED)).toEqual([]);
    expect(disk.texts('.disk-label')).toContain('Never reached the disk');
    expect(disk.texts('.batch-tile.damaged')).toEqual([expect.stringMatching(/^\d+torn$/)]);
    const saved = disk.texts('.checkpoint .offset dt')[0]?.split(' ')[2];

    await disk.click('Restart broker 1');
    await disk.until(({ changes }) => changes.recovery !== undefined, 200);
    expect(disk.texts('.disk-label')).toEqual(
      expect.arrayContaining(['Read and checked by recovery', 'Truncated by recovery']),
    );
    expect(disk.texts('.batch-tile.checked')).not.toEqual([]);
    await disk.until(({ changes }) => changes.restore !== undefined);
    expect(disk.texts('.checkpoint.read > p')[0]).toBe(`The broker read ${saved} here as it started`);
    expect(disk.texts('.log-mark.restored')).toEqual([expect.stringMatching(/^Starts with high watermark \d+$/)]);

    await disk.wait(10_000);
    expect(disk.texts('.disk-segment')[0]).toContain('Not read since the machine started');
    await disk.do(fetch(3));
    await disk.until(({ changes }) => changes.lookup?.offset === 3, 600);
    expect(disk.headline).toMatch(/^A Fetch from offset 3 waited \d+ ms for the disk\.$/);
    expect(disk.texts('.disk-label')).toContain('Read from disk');
    await disk.do(fetch(4));
    await disk.until(({ changes }) => changes.lookup?.offset === 4);
    expect(disk.headline).toBe('A Fetch from offset 4 was served from the page cache.');
  });
});

test('the three steps of a lookup light up in turn, and follow the index', async () => {
  const disk = await DiskPage.withTinySegments();
  await disk.do(fetch(33));
  const { session } = disk.page;
  while (session.peek().stageStory?.disk?.changes.lookup === undefined) session.advance(20);
  const lit = [];
  for (const ms of [0, 160, 160]) {
    await disk.wait(ms);
    lit.push(disk.texts('.step-number').sort().join());
  }
  expect(lit).toEqual(['1', '1,2', '1,2,3']);
  expect(disk.texts('.segment-name.found')).toEqual([expect.stringMatching(/^0+(29|3[0-3])\.log$/)]);
  expect(disk.texts('.index-entry.found')).toEqual([expect.stringContaining('≤ 33')]);
  expect(disk.texts('.batch-tile.found')).toEqual(['33', '33']);
  expect(disk.texts('.disk-request')[0]).toMatch(/^Fetch offset 3333/);
});

test('a Fetch beyond the log is refused, and draws no lookup', async () => {
  const disk = await DiskPage.open();
  await disk.do(fetch(9999));
  await disk.wait(3500);
  expect(disk.texts('.narrator').join()).toMatch(/OffsetOutOfRange|not within the range/);
  expect(disk.texts('.step-number')).toEqual([]);
});

test('retention counts down, strikes a whole segment out for two seconds, and moves the log start', async () => {
  const disk = await DiskPage.withTinySegments();
  await disk.do(configure({ 'retention.ms': '40000' }));
  await disk.wait(3000);
  expect(disk.texts('.segment-head p')[0]).toMatch(/· expires in \d+ s$/);
  await disk.until(({ changes }) => changes.removal !== undefined);
  expect(disk.texts('.disk-segment.removed')).toEqual(['00000000000000000000.logDeleted: older than retention.ms']);
  expect(disk.texts('.log-mark.start')).toEqual([expect.stringMatching(/^Log start offset \d+$/)]);
  expect(disk.headline).toBe('Retention deleted the oldest segment whole.');
  await disk.wait(2000);
  expect(disk.texts('.batch-tile.struck')).toEqual([]);
});

test('compaction strikes out the records that have a later one, and then shows the smaller segments', async () => {
  const disk = await DiskPage.withTinySegments();
  await disk.do(configure({ 'cleanup.policy': 'compact' }));
  await disk.until(({ changes }) => changes.removal !== undefined, 1000);
  expect(disk.headline).toBe('The cleaner keeps only each key’s latest record.');
  const [, key] = /^(\w+) has a later record$/.exec(disk.texts('.disk-label.on-card').join()) ?? [];
  expect(disk.texts('.batch-tile.struck').join()).toContain(key);
  expect(disk.texts('.batch-tile.committed').join()).toContain(key);
  await disk.until(({ changes }) => changes.removal?.isStruck === false);
  expect(disk.texts('.segment-head p')).toContainEqual(expect.stringMatching(/^Compacted · \d+ B to \d+ B$/));
  expect(disk.texts('.batch-tile.struck')).toEqual([]);
});

test('a returning leader’s diverged batches are struck out, and its epoch checkpoint gets a line', async () => {
  const disk = await DiskPage.open();
  const links = (type: 'cutLink' | 'healLink'): Command[] => ['b2', 'b3'].map((to) => ({ type, from: 'b1', to }));
  await disk.do(...links('cutLink'));
  await disk.wait(3000);
  await disk.do({ type: 'killProcess', ...b1 });
  await disk.wait(14_000);
  await disk.do(...links('healLink'), { type: 'start', ...b1 });
  await disk.until(({ changes }) => changes.removal?.cause === 'truncation');
  const [, offset] = /^Broker 1 truncated its log to offset (\d+)\.$/.exec(disk.headline) ?? [];
  expect(disk.texts('.batch-tile.struck')[0]).toBe(offset);
  expect(disk.texts('.disk-label')).toContain('Truncated to follow the leader');
  await disk.wait(1200);
  expect(disk.texts('.checkpoint.rewritten .epoch dt')).toEqual(['0 0', `1 ${offset}`]);
});

test('a corrupt batch is red and says so, also when its records are open', async () => {
  const disk = await DiskPage.withTinySegments();
  await disk.do({ type: 'corruptPage', ...b1, path: 'orders-0/00000000000000000000.log', page: 0, byte: 240 });
  await disk.wait(10_000);
  expect(disk.texts('.batch-tile.damaged')).toContainEqual(expect.stringMatching(/^\d+corrupt$/));
  disk.element('.disk-batch:has(.damaged)').click();
  await disk.draw();
  expect(disk.texts('.batch-records > p').join()).toContain('Its checksum does not match.');
});

test('the keyboard opens a batch into its records, and from there its bytes', async () => {
  const disk = await DiskPage.open();
  const headers = [{ key: 'trace', value: '<b>7</b>' }];
  await disk.do({ type: 'alterProducer', client: 'producer-1', workload: { recordsPerSecond: 0 } });
  await disk.wait(3000);
  const send = (value: string | null): Command => ({
    type: 'produce',
    client: 'producer-1',
    topic: 'orders',
    partition: 0,
    key: '서울',
    value,
    headers,
  });
  await disk.do(send('<i>tea</i>'), send('cake'));
  await disk.wait(3000);
  await pressKeys(disk.element('.disk-list:has(.disk-batch)'), 'Home', 'End', 'Enter');
  await disk.draw();
  const { fields } = en.stage.messages;
  expect(disk.texts('.batch-records th')).toEqual([
    'Offset',
    fields.key,
    fields.value,
    'Size',
    fields.timestamp,
    fields.headers,
  ]);
  expect(disk.texts('.batch-records td:is(:nth-child(2), :nth-child(3), :nth-child(6))')).toEqual([
    '서울',
    '<i>tea</i>',
    'trace=<b>7</b>',
    '서울',
    'cake',
    'trace=<b>7</b>',
  ]);
  const position = Number(/at byte ([\d,]+)/.exec(disk.texts('.batch-records > p').join())?.[1]?.replace(',', ''));
  await disk.click('Show its bytes');
  expect(disk.page.playground.store.getState().uiState.files).toMatchObject({
    host: 'b1',
    path: 'orders-0/00000000000000000000.log',
    from: position,
  });
  await disk.click('Previous batch');
  expect(disk.texts('.batch-records tbody tr')).toHaveLength(1);
});

test('a phone shows one segment, and its counts lead to all the others', async () => {
  const disk = await DiskPage.withTinySegments('kraft', 390);
  const count = 1 + Number(disk.texts('.hidden-segments b')[0]);
  const seen = new Set(disk.texts('.segment-name'));
  for (let i = 1; i < count; i++) {
    disk.element('.hidden-segments').click();
    await disk.draw();
    expect(disk.texts('.segment-name')).toHaveLength(1);
    seen.add(disk.texts('.segment-name').join());
  }
  expect(count).toBeGreaterThan(4);
  expect(seen.size).toBe(count);
});

test('a follower that cannot append an old, large segment says why it stays out of the ISR', async () => {
  const disk = await DiskPage.withTinySegments();
  await disk.do({ type: 'replaceDisk', machine: 'b2' });
  await disk.wait(10_000);
  await disk.do({ type: 'start', machine: 'b2' });
  await disk.wait(40_000);
  for (let second = 0; second < 6; second++) {
    await disk.wait(1000);
    expect(disk.texts('.narrator p').join()).toContain('Broker 2 could not append what it fetched');
  }
});

test('on a phone, a chosen segment is shown during a lookup, until the user acts again', async () => {
  const disk = await DiskPage.withTinySegments('kraft', 390);
  const shownAfterFetch = async () => {
    await disk.do(fetch(33));
    await disk.wait(3500);
    return disk.texts('.segment-name');
  };
  const found = await shownAfterFetch();
  disk.element('.hidden-segments').click();
  await disk.draw();
  expect(disk.texts('.segment-name')).not.toEqual(found);
  expect(await shownAfterFetch()).toEqual(found);
});

test('an open batch closes when it leaves the log, so that its offset selects no other batch', async () => {
  const disk = await DiskPage.withTinySegments();
  await pressKeys(disk.element('.disk-list:has(.disk-batch)'), 'Home', 'Enter');
  await disk.draw();
  const { store } = disk.page.playground;
  expect(store.getState().uiState.openBatch).not.toBeNull();
  await disk.do(configure({ 'retention.ms': '1000' }));
  await disk.until(({ changes }) => changes.removal !== undefined, 3000);
  expect(store.getState().uiState.openBatch).toBeNull();
});

test('with tiny segments, the batches that fill during an outage are still accepted', async () => {
  const disk = await DiskPage.withTinySegments();
  const brokers = ['b1', 'b2', 'b3'];
  await disk.do(...brokers.map((machine): Command => ({ type: 'killProcess', machine })));
  await disk.wait(15_000);
  await disk.do(...brokers.map((machine): Command => ({ type: 'start', machine })));
  await disk.wait(45_000);
  const [producer] = disk.page.playground.store.getState().view.producers;
  expect(producer).toMatchObject({ failedCount: 0 });
  expect(producer?.acknowledgedCount).toBeGreaterThan(90);
});

test('a follower that fell behind the leader’s log start is said to discard its log, not to truncate it', async () => {
  const disk = await DiskPage.withTinySegments();
  const links = (type: 'cutLink' | 'healLink'): Command[] => ['b2', 'b3'].map((to) => ({ type, from: 'b1', to }));
  await disk.do({ type: 'stopProcess', ...b1 });
  await disk.wait(15_000);
  await disk.do(...links('cutLink'), { type: 'start', ...b1 });
  await disk.wait(15_000);
  await disk.do({ type: 'deleteRecords', topic: 'orders', partition: 0, beforeOffset: 60 });
  await disk.wait(3000);
  await disk.do(...links('healLink'));
  await disk.until(({ changes }) => changes.removal !== undefined);
  expect(disk.headline).toBe('Broker 1 discarded its whole log.');
  expect(disk.texts('.disk-label')).not.toContain('Truncated to follow the leader');
});

test('a flipped bit in a batch’s length leaves the batches after the next index entry readable', async () => {
  const disk = await DiskPage.withTinySegments();
  const { baseOffset = 0 } = disk.page.session.peek().stageStory?.disk?.segments.at(-2) ?? {};
  const path = `orders-0/${String(baseOffset).padStart(20, '0')}.log`;
  await disk.do({ type: 'corruptPage', ...b1, path, page: 0, byte: 9 });
  const segments = disk.page.session.peek().stageStory?.disk?.segments;
  const damages = segments?.find((one) => one.baseOffset === baseOffset)?.tiles.map(({ damage }) => damage);
  expect([damages?.[0], damages?.at(-1)]).toEqual(['corrupt', null]);
});

test('a kill promises no write-back to a failed disk', async () => {
  const disk = await DiskPage.open();
  await untilDirty(disk);
  await disk.do({ type: 'failDisk', ...b1 }, { type: 'killProcess', ...b1 });
  expect(disk.headline).toContain('Broker 1 was killed.');
  expect(disk.texts('.narrator').join()).not.toContain('still writes it back');
});

test('a false size fails the comparison with the files', async ({ onTestFinished }) => {
  const { size } = diskEn.segments;
  onTestFinished(() => void (diskEn.segments.size = size));
  diskEn.segments.size = (bytes, limit) => size(bytes + 1, limit);
  await expect(DiskPage.open()).rejects.toMatchObject({ property: 'a segment has the size of its file' });
});
