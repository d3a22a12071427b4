// @vitest-environment dom
import { expect, test } from 'vitest';
import type { Command } from '../../../engine/world/command.ts';
import { smallConsumer } from '../../../scenario/format/small-machines.ts';
import { DiskPage } from '../disk/disk-page.test-support.ts';
import { ProducerPage } from '../producer/producer-page.test-support.ts';

const alter = (recordsPerSecond: number, configs: Record<string, string>): Command => ({
  type: 'alterProducer',
  client: 'producer-1',
  workload: { recordsPerSecond },
  configs,
});

test('Disk shows that a full page cache evicts old records, and that a replay reads them back', async () => {
  const disk = await DiskPage.open('kraft', 1366, 'underLoad');
  expect(disk.texts('.narrator button')).not.toContain('Use tiny segments');
  await disk.do(alter(25, { 'batch.size': '16384' }));
  await disk.wait(45_000);
  expect(disk.texts('.disk-band p')[0]).toBe('Full at 800 kB. Evicts the least recently used.');
  expect(disk.texts('.disk-batch:first-child .evicted')).toEqual(['not cached']);
  expect(disk.texts('.disk-stage [role=timer]').join()).not.toMatch(/Write-back in/);
  expect(disk.headline).toBe('The page cache is full, so old records are evicted from it.');
  await disk.do({ type: 'addConsumer', name: 'audit', config: smallConsumer('audit') });
  await disk.wait(15_000);
  expect(disk.headline).toBe('Broker 1 reads old records from its disk, because they are not cached.');
});

test.each([
  ['memory', alter(60, { 'batch.size': '16384' }), /^send\(\) keeps waiting for free buffer memory\. It waited \d+%/],
  [
    'compression',
    alter(400, { 'batch.size': '16384', 'compression.type': 'gzip', acks: '1', 'enable.idempotence': 'false' }),
    /^send\(\) is busy compressing/,
  ],
])('Producer says in every frame that send() is held up by %s', async (on, command, report) => {
  const producer = await ProducerPage.open('underLoad');
  await producer.do(command);
  await producer.wait(15_000);
  for (let frame = 0; frame < 8; frame++) {
    await producer.wait(110);
    expect(producer.narrator).toMatch(report);
    expect(producer.texts(`[data-delay=${on}] small`)).toEqual([expect.stringMatching(/^\d+% of the time$/)]);
  }
});
