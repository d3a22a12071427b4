import { expect } from '@playwright/test';
import { waitUntilRunning } from './page-actions.ts';
import { healthy } from './scenes.ts';
import { test } from './serve-page-fixture.ts';

/** Tests offline use after the first visit, and updates while a run is open. */

test.use({ serviceWorkers: 'allow' });

test('opens offline after one visit, from any folder, without requests to other origins', async ({
  page,
  context,
  servePage,
}) => {
  // Many static hosts redirect index.html or send this header, and either can defeat a cache.
  const server = await servePage({
    folder: '/some/deep%20folder/',
    redirectsIndex: true,
    headers: { vary: 'Origin' },
  });
  const elsewhere: string[] = [];
  context.on('request', (request) =>
    request.url().startsWith(server.address) || /^(blob|data):/.test(request.url())
      ? undefined
      : elsewhere.push(request.url()),
  );
  await page.goto(`${server.address}?level=detailed`);
  await waitUntilRunning(page);
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
  await expect.poll(() => page.evaluate(() => navigator.serviceWorker.controller !== null)).toBe(true);
  server.close();
  // The history Worker started before the service worker, and has not loaded the code of Why? yet.
  await page
    .getByRole('button', { name: /^Why\?/ })
    .first()
    .click();
  await expect(page.locator('.why-step').first()).toBeVisible();
  await page.goto(`${server.address}?level=detailed&lang=ko#/1/${healthy()}&panel=metadata`);
  await expect(page.getByRole('button', { name: /^브로커 1, / })).toBeVisible();
  // Lazy chunks are cached too.
  await expect(page.locator('.metadata-record').first()).toBeVisible();
  const manifest = await page.evaluate(
    async () => (await fetch('manifest.webmanifest')).json() as Promise<{ display: string; icons: { src: string }[] }>,
  );
  expect(manifest.display).toBe('standalone');
  for (const { src } of manifest.icons)
    expect(await page.evaluate(async (address) => (await fetch(address)).ok, src)).toBe(true);
  await test.step('Help, its search, its pictures and its figures', async () => {
    await page.goto(`${server.address}help/ko/`);
    await page.getByRole('searchbox').fill('리더 에포크');
    await page
      .getByRole('search')
      .getByRole('link', { name: /복제하는가 › 리더 에포크/ })
      .click();
    await expect(page.locator('figure img').last()).not.toHaveJSProperty('naturalWidth', 0);
    await page.getByRole('button', { name: '처음부터 재생' }).last().click();
    await expect(page.frameLocator('iframe').locator('.record').first()).toBeVisible();
    await page.goto(`${server.address}help/teach/first-lesson`);
    await expect(page.getByRole('img').last()).not.toHaveJSProperty('naturalWidth', 0);
  });
  expect(elsewhere).toEqual([]);
});

test('announces a new version while a run is open and keeps the run on the old one', async ({
  page,
  context,
  servePage,
}) => {
  const server = await servePage({ headers: { 'cache-control': 'max-age=600' } });
  await page.goto(`${server.address}?level=detailed`);
  await waitUntilRunning(page);
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
  await expect.poll(() => page.evaluate(() => navigator.serviceWorker.controller !== null)).toBe(true);
  const assets = server.served.map(({ path }) => path).filter((path) => path.startsWith('/assets/'));
  expect(
    assets.filter((path, i) => assets.indexOf(path) !== i),
    'assets that were downloaded twice',
  ).toEqual([]);
  const version = (): Promise<string> => page.evaluate(async () => (await caches.keys()).join());
  const first = await version();
  server.change('/sw.js', (code) => code.replace(/"[0-9a-f]{16}"/, '"0123456789abcdef"'));
  // A busy tab delays the update check, so open an idle one to trigger it.
  await (await context.newPage()).goto(`${server.address}?handout`);
  await expect(page.getByText(/A new version of Highwater is available/)).toBeVisible();
  // Both versions are cached, and the open page keeps using its own.
  expect(await version()).toContain(first);
  expect(await version()).toContain('0123456789abcdef');
  expect(await page.evaluate(async () => (await navigator.serviceWorker.getRegistration())?.waiting?.state)).toBe(
    'installed',
  );
});

test('has no installability errors in Chromium', async ({ page, context }) => {
  await page.goto('/');
  const chromium = await context.newCDPSession(page);
  const { installabilityErrors } = await chromium.send('Page.getInstallabilityErrors');
  // A test context is incognito, where nothing can be installed.
  expect(installabilityErrors.map(({ errorId }) => errorId)).toEqual(['in-incognito']);
});
