import { expect, type Locator, type Page } from '@playwright/test';
import { button, pause, runPaletteAction, waitUntilRunning } from './page-actions.ts';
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
  await page.goto(server.address);
  await waitUntilRunning(page);
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
  await expect.poll(() => page.evaluate(() => navigator.serviceWorker.controller !== null)).toBe(true);
  server.close();
  // The first screen has no Why? button.
  await button(page, 'Kill the leader').click();
  // The history Worker started before the service worker, and has not loaded the code of Why? yet.
  await page
    .getByRole('button', { name: /^Why\?/ })
    .first()
    .click();
  await expect(page.locator('.why-step').first()).toBeVisible();
  await page.goto(`${server.address}?lang=ko#/1/${healthy()}&panel=metadata`);
  await expect(page.getByRole('region', { name: '브로커 1', exact: true })).toBeVisible();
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
    await expect(page.frameLocator('iframe').locator('.simple-broker, .replica-cell').first()).toBeVisible();
    await page.goto(`${server.address}help/teach/first-lesson`);
    await expect(page.getByRole('img').last()).not.toHaveJSProperty('naturalWidth', 0);
  });
  expect(elsewhere).toEqual([]);
});

test(
  'announces a new version, keeps the open run on the old one, and offers it for an unreadable link',
  { tag: '@sweep-only' },
  async ({ page, context, servePage }) => {
    const server = await servePage({ headers: { 'cache-control': 'max-age=600' } });
    await page.goto(server.address);
    await waitUntilRunning(page);
    await pause(page);
    await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
    await expect.poll(() => page.evaluate(() => navigator.serviceWorker.controller !== null)).toBe(true);
    const assets = server.served.map(({ path }) => path).filter((path) => path.startsWith('/assets/'));
    expect(
      assets.filter((path, i) => assets.indexOf(path) !== i),
      'assets that were downloaded twice',
    ).toEqual([]);
    const version = (): Promise<string> => page.evaluate(async () => (await caches.keys()).join());
    const first = await version();
    const oldAsset = assets.find((path) => /ScriptPanel-.*js$/.test(path))?.slice(1) ?? '';
    server.change('/sw.js', (code) =>
      code.replace(/"[0-9a-f]{16}"/, '"0123456789abcdef"').replace(`"${oldAsset}",`, ''),
    );
    server.change('/index.html', (html) => html.replace('<head>', '<head><meta name="edition">'));
    server.change(`/${oldAsset}`, () => 'gone');
    // A busy tab delays the update check, so open an idle one to trigger it.
    await (await context.newPage()).goto(`${server.address}?handout`);
    await expect(page.getByText(/A new version of Highwater is available/)).toBeVisible();
    // Both versions are cached, and the open page keeps using its own.
    expect(await version()).toContain(first);
    expect(await version()).toContain('0123456789abcdef');
    expect(await page.evaluate(async () => (await navigator.serviceWorker.getRegistration())?.waiting?.state)).toBe(
      'installed',
    );
    const offer = (scope: Page | Locator): Locator => button(scope, 'Update and reload');
    await test.step('a dropped file of an unknown kind', async () => {
      const dataTransfer = await page.evaluateHandle(() => {
        const dropped = new DataTransfer();
        dropped.items.add(new File(['of a later version'], 'term.future'));
        return dropped;
      });
      await page.dispatchEvent('body', 'drop', { dataTransfer });
      await expect(offer(page.locator('.banner', { hasText: 'term.future' }))).toBeVisible();
    });
    const learner = await context.newPage();
    const address = `${server.address}#/1/from-the-future`;
    await test.step('the offer reloads the link with the new version', async () => {
      await learner.goto(address);
      await waitUntilRunning(learner);
      // Requests in flight would make Chromium put off `skipWaiting`.
      const loading = page.evaluate(async () => {
        while (!('isDone' in window)) await fetch('icon.svg');
      });
      await Promise.all([learner.waitForEvent('load'), offer(learner.getByRole('alert')).click()]);
      await expect(learner.getByRole('alert')).toContainText('This link cannot be opened');
      await page.evaluate(() => void Object.assign(window, { isDone: true }));
      await loading;
      expect(learner.url()).toBe(address);
      await expect(learner.locator('meta[name=edition]')).toHaveCount(1);
      await waitUntilRunning(learner);
      await expect(offer(learner)).toHaveCount(0);
      await learner.close();
    });
    await test.step('the old tab still gets an asset that the host and the new version no longer have', async () => {
      expect(await page.evaluate(async (file) => (await fetch(file, { cache: 'no-store' })).text(), oldAsset)).not.toBe(
        'gone',
      );
    });
    await test.step('the old tab offers the update too, and keeps the pasted link', async () => {
      await runPaletteAction(page, 'Open a file or link');
      await page.getByRole('dialog').getByRole('textbox').fill(address);
      await expect(offer(page.getByRole('dialog'))).toBeVisible();
      await Promise.all([page.waitForEvent('load'), offer(page.getByRole('dialog')).click()]);
      await expect(page.getByRole('dialog').getByRole('textbox')).toHaveValue(address);
      await expect(page.locator('meta[name=edition]')).toHaveCount(1);
    });
    await test.step('an error looks for an update, which nothing has found yet', async () => {
      await waitUntilRunning(page);
      await page.getByRole('dialog').getByRole('textbox').fill('');
      await expect(page.getByRole('dialog').getByRole('alert')).toHaveCount(0);
      server.change('/sw.js', (code) => code.replace(/"[0-9a-f]{16}"/, '"fedcba9876543210"'));
      await page.getByRole('dialog').getByRole('textbox').fill(address);
      await expect(offer(page.getByRole('dialog'))).toBeVisible();
    });
  },
);

test('has no installability errors in Chromium', async ({ page, context }) => {
  await page.goto('/');
  const chromium = await context.newCDPSession(page);
  const { installabilityErrors } = await chromium.send('Page.getInstallabilityErrors');
  // A test context is incognito, where nothing can be installed.
  expect(installabilityErrors.map(({ errorId }) => errorId)).toEqual(['in-incognito']);
});
