import { expect, test } from '@playwright/test';
import { startPageServer } from './page-server.ts';
import { waitUntilRunning } from './page-actions.ts';

/** Tests offline use after the first visit, and updates while a run is open. */

test.use({ serviceWorkers: 'allow' });

test(
  'opens offline after one visit, from any folder, without requests to other origins',
  { tag: '@journey' },
  async ({ page, context }) => {
    const server = await startPageServer({ folder: '/lessons/kafka/' });
    const elsewhere: string[] = [];
    context.on('request', (request) =>
      request.url().startsWith(server.address) || /^(blob|data):/.test(request.url())
        ? undefined
        : elsewhere.push(request.url()),
    );
    await page.goto(`${server.address}?level=detailed&mode=zookeeper`);
    await waitUntilRunning(page);
    await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
    server.close();
    await page.goto(`${server.address}?level=detailed&mode=zookeeper&lang=ko#/1/kill-the-leader?t=25s&panel=znodes`);
    await expect(page.getByRole('button', { name: /^브로커 1, / })).toBeVisible({ timeout: 60_000 });
    // Lazy chunks are cached too.
    await expect(page.getByRole('treeitem').first()).toBeVisible();
    const manifest = await page.evaluate(
      async () =>
        (await fetch('manifest.webmanifest')).json() as Promise<{ display: string; icons: { src: string }[] }>,
    );
    expect(manifest.display).toBe('standalone');
    for (const { src } of manifest.icons)
      expect(await page.evaluate(async (address) => (await fetch(address)).ok, src)).toBe(true);
    expect(elsewhere).toEqual([]);
  },
);

test('announces a new version while a run is open and keeps the run on the old one', async ({ page, context }) => {
  const server = await startPageServer({});
  try {
    await page.goto(`${server.address}?level=detailed&mode=zookeeper`);
    await waitUntilRunning(page);
    await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
    await expect.poll(() => page.evaluate(() => navigator.serviceWorker.controller !== null)).toBe(true);
    const version = (): Promise<string> => page.evaluate(async () => (await caches.keys()).join());
    const first = await version();
    server.change('/sw.js', (code) => code.replace(/"[0-9a-f]{16}"/, '"0123456789abcdef"'));
    // A busy tab delays the update check, so open an idle one to trigger it.
    await (await context.newPage()).goto(`${server.address}?handout`);
    await expect(page.getByText(/A new version of Highwater is available/)).toBeVisible({ timeout: 60_000 });
    // Both versions are cached, and the open page keeps using its own.
    expect(await version()).toContain(first);
    expect(await version()).toContain('0123456789abcdef');
    expect(await page.evaluate(async () => (await navigator.serviceWorker.getRegistration())?.waiting?.state)).toBe(
      'installed',
    );
  } finally {
    await page.goto('about:blank');
    server.close();
  }
});

test('has no installability errors in Chromium', async ({ page, context }) => {
  await page.goto('/');
  const chromium = await context.newCDPSession(page);
  const { installabilityErrors } = await chromium.send('Page.getInstallabilityErrors');
  // A test context is incognito, where nothing can be installed.
  expect(installabilityErrors.map(({ errorId }) => errorId)).toEqual(['in-incognito']);
});

for (const [behaviour, options] of [
  ['redirects index.html to its folder', { redirectsIndex: true }],
  ['sends Vary: Origin', { headers: { vary: 'Origin' } }],
] as const) {
  test(`the second visit works offline on a host that ${behaviour}`, async ({ page }) => {
    const server = await startPageServer(options);
    await page.goto(`${server.address}?level=detailed&mode=zookeeper`);
    await waitUntilRunning(page);
    await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
    server.close();
    await page.goto(`${server.address}?level=detailed&mode=zookeeper&lang=en`);
    await expect(page.getByRole('button', { name: /^Broker 1, / })).toBeVisible();
  });
}
