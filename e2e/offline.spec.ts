import { expect, test } from '@playwright/test';
import { startPageServer } from './page-server.ts';
import { runs } from './reader.ts';

/** The page after its first visit, without a network; and what a newer version does to a run that is open. */

test.use({ serviceWorkers: 'allow' });

test(
  'after one visit the page opens without its host, from any folder, and asks nobody else',
  { tag: '@journey' },
  async ({ page, context }) => {
    const server = await startPageServer({ folder: '/lessons/kafka/' });
    const elsewhere: string[] = [];
    context.on('request', (request) =>
      request.url().startsWith(server.address) || /^(blob|data):/.test(request.url())
        ? undefined
        : elsewhere.push(request.url()),
    );
    await page.goto(server.address);
    await runs(page);
    await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
    server.close();
    await page.goto(`${server.address}?lang=ko#/1/kill-the-leader?t=25s&panel=znodes`);
    await expect(page.getByRole('button', { name: /^브로커 1, / })).toBeVisible({ timeout: 60_000 });
    // Parts that come after the first picture have been kept too.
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

test('a newer version is fetched while a run is open, says so, and leaves the run on its own version', async ({
  page,
  context,
}) => {
  const server = await startPageServer({});
  try {
    await page.goto(server.address);
    await runs(page);
    await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
    await expect.poll(() => page.evaluate(() => navigator.serviceWorker.controller !== null)).toBe(true);
    const version = (): Promise<string> => page.evaluate(async () => (await caches.keys()).join());
    const first = await version();
    server.change('/sw.js', (code) => code.replace(/"[0-9a-f]{16}"/, '"0123456789abcdef"'));
    // A browser that is busy with a run looks for newer versions when a quieter tab is opened.
    await (await context.newPage()).goto(`${server.address}?handout`);
    await expect(page.getByText(/A newer Highwater is here/)).toBeVisible({ timeout: 60_000 });
    // Both are kept: the open page goes on with the one that it began with.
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

test('Chromium finds nothing against installing the page', async ({ page, context }) => {
  await page.goto('/');
  const chromium = await context.newCDPSession(page);
  const { installabilityErrors } = await chromium.send('Page.getInstallabilityErrors');
  // A test's context is a private window, in which nothing is installed.
  expect(installabilityErrors.map(({ errorId }) => errorId)).toEqual(['in-incognito']);
});
