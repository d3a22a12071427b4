// @vitest-environment dom
import { expect, test } from 'vitest';
import { openLink, namesOf } from '../../lessons/live-page.test-support.tsx';

const segments = () => namesOf('[role=treeitem]').filter((text) => /^0+\.log/.test(text));

test('Files opens on the replica’s folder, and shows a corrupted batch and its recovery', async () => {
  const page = await openLink('?paused#/1/first-look?mode=kraft&t=30s');
  await page.click('Broker 1', /^Show its files/);
  await page.until(() => expect(namesOf('[role=treeitem][aria-selected=true]').join()).toMatch(/\.log.*page cache/));
  expect(namesOf('.file-tree [aria-expanded=true]')).toEqual([expect.stringMatching(/^orders-0,/)]);
  await page.click('Broker 1', 'Disk faults', /^Power off mid-write/);
  await page.until(() => expect(namesOf('[role=treeitem]').join()).not.toContain('page cache'));
  await page.clickOn('.hex-cells [data-at="70"]');
  await page.click('Corrupt byte 70');
  await page.untilText('[role=alert]', 'CORRUPT_MESSAGE');
  await page.click('Restart broker 1', 'Play');
  await page.untilTexts('[role=alert]', []);
});

test('Files marks the files of a failed disk, and shows a replaced disk filling again', async () => {
  const page = await openLink('#/1/first-look?mode=kraft&t=30s');
  await page.click('Broker 2', 'Disk faults', /^Fail the disk/, 'Broker 2', /^Show its files/);
  await page.until(() => expect(segments()).toContainEqual(expect.stringContaining('EIO')));
  await page.click(/^Close Files/, 'Broker 2', /^Power off/, 'Broker 2', 'Disk faults', /^Replace the disk/);
  await page.click('Broker 2', /^Show its files/);
  await page.untilText('.files-sum', '0 files');
  await page.click('Restart broker 2');
  await page.until(() => expect(segments()).not.toEqual([]));
});
