import { expect, test, type Page } from '@playwright/test';
import { build } from 'vite';
import { loadPage, openPaused, sharedLink, waitForMachines } from './page-actions.ts';
import { failover } from './scenes.ts';
import type * as StoragePage from './storage-page.ts';

/** Tests storage in a real browser: the contract suite, closing the page during writes, and two tabs. */

declare const highwaterStorage: typeof StoragePage;

let script = '';

test.beforeAll(async () => {
  const built = await build({
    configFile: false,
    logLevel: 'silent',
    build: {
      write: false,
      minify: false,
      lib: { entry: 'e2e/storage-page.ts', formats: ['iife'], name: 'highwaterStorage' },
    },
  });
  for (const output of Array.isArray(built) ? built : [built]) {
    if (!('output' in output)) continue;
    for (const chunk of output.output) if (chunk.type === 'chunk') script += chunk.code;
  }
  expect(script).toContain('highwaterStorage');
});

async function open(page: Page): Promise<void> {
  await page.route('**/storage-page', (route) =>
    route.fulfill({ contentType: 'text/html', body: '<!doctype html><title>Storage</title>' }),
  );
  await page.goto('/storage-page');
  await page.addScriptTag({ content: script });
}

test('passes the device store contract with IndexedDB', async ({ page }) => {
  await open(page);
  const report = await page.evaluate(() => highwaterStorage.runDiskCases());
  expect(report.failures).toEqual([]);
  expect(report.count).toBeGreaterThan(8);
});

test('leaves only complete batches when a page closes during writes, and resumes from them', async ({ context }) => {
  let before = 0;
  for (let round = 0; round < 4; round++) {
    const page = await context.newPage();
    await open(page);
    await page.evaluate(() => highwaterStorage.writeForever('torn'));
    // Vary the delay, so that each round stops at a different point.
    await page.waitForTimeout(60 + round * 90);
    if (round % 2 === 0) await page.close();
    else await open(page);
    const next = round % 2 === 0 ? await context.newPage() : page;
    if (round % 2 === 0) await open(next);
    const found = await next.evaluate(() => highwaterStorage.inspect('torn'));
    expect(found.wrong).toBeNull();
    expect(found.batches).toBeGreaterThan(before);
    before = found.batches;
    await next.close();
  }
});

test('denies a second tab the run store until the first is gone', async ({ context }) => {
  const [first, second] = [await context.newPage(), await context.newPage()];
  await open(first);
  await open(second);
  expect(await first.evaluate(() => highwaterStorage.takeRuns())).toBe('opened');
  expect(await second.evaluate(() => highwaterStorage.takeRuns())).toBe('otherTab');
  await first.reload();
  await open(first);
  expect(await first.evaluate(() => highwaterStorage.takeRuns())).toBe('opened');
  await first.close();
  expect(await second.evaluate(() => highwaterStorage.takeRuns())).toBe('opened');
});

test('reports a disk that an older tab blocks instead of waiting, and opens it once that tab is gone', async ({
  context,
}) => {
  const [old, page] = [await context.newPage(), await context.newPage()];
  await open(old);
  await open(page);
  await old.evaluate(
    () =>
      new Promise<void>((resolve) => {
        const request = indexedDB.open('older', 1);
        request.onsuccess = () => resolve();
      }),
  );
  expect(await page.evaluate(() => highwaterStorage.inspect('older'))).toEqual({
    batches: -1,
    wrong: expect.stringContaining('Another tab holds an older version'),
  });
  await old.close();
  await expect.poll(() => page.evaluate(() => highwaterStorage.inspect('older'))).toEqual({ batches: 0, wrong: null });
});

test('resumes a run unchanged after the browser deleted one of its disks', { tag: '@sweep-only' }, async ({ page }) => {
  await openPaused(page, failover());
  const before = await sharedLink(page);
  await open(page);
  const deleted = await page.evaluate(async () => {
    const names = (await indexedDB.databases()).flatMap(({ name }) => (name?.endsWith('b2') === true ? [name] : []));
    for (const name of names)
      await new Promise((resolve, reject) => {
        const request = indexedDB.deleteDatabase(name);
        request.onsuccess = resolve;
        request.onerror = reject;
      });
    return names.length;
  });
  expect(deleted).toBe(1);
  await loadPage(page, '/');
  await waitForMachines(page);
  expect(await sharedLink(page)).toBe(before);
  await expect(page.locator('.banner')).toHaveCount(0);
});
