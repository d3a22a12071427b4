import { gzipSync } from 'node:zlib';
import { expect } from '@playwright/test';
import { test } from './serve-page-fixture.ts';

/** The limit on everything that the page and its Workers fetch until the page responds, gzipped. */
const MAX_KB = 940;

test(`a first visit fetches at most ${MAX_KB} kB until the page responds`, async ({ page, servePage }) => {
  // The machines load but never start, so the page does not begin to preload its panels.
  const spoil = { 'machine-worker': 'self.postMessage = () => undefined' };
  const server = await servePage({ spoil, headers: { 'cache-control': 'max-age=600' } });
  // Korean has the larger strings.
  await page.goto(`${server.address}?lang=ko`);
  await expect(page.locator('.record').first()).toBeVisible();
  const paths = (): string[] => server.served.map(({ path }) => path);
  // The machines request these as the run opens, so they may arrive just before or just after the picture.
  for (const name of ['machine-worker', 'stills/']) await expect.poll(() => paths().join()).toContain(name);
  const bytes = server.served.reduce((sum, { body }) => sum + gzipSync(body).length, 0);
  process.stdout.write(`A first visit fetches ${Math.round(bytes / 1000)} kB gzipped.\n`);
  expect(bytes / 1000, paths().join('\n')).toBeLessThan(MAX_KB);
  expect(paths().filter((path) => /zookeeper|watched-panels|scenarios|stage-image/.test(path))).toEqual([]);
});
