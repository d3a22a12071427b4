import { gzipSync } from 'node:zlib';
import { expect, type Locator, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import {
  brokerThatIs,
  button,
  chooseMenuItem,
  expectProgress,
  lessonPanel,
  loadPage,
  openWithDelayedScript,
  play,
  runPaletteAction,
  waitForMachines,
  waitUntilRunning,
} from './page-actions.ts';
import { lightenPage } from './lighter-page.ts';
import { healthy } from './scenes.ts';
import { test } from './serve-page-fixture.ts';
import type { PageServer } from './page-server.ts';

/** The loading screen of `index.html`, and Retry after a failed download. */

const ASSETS = /\/assets\//;
const CACHING = { headers: { 'cache-control': 'max-age=600' } };
const MAX_STILL_KB = 50;

const screen = (page: Page): Locator => page.locator('#loading-screen');
const notice = (page: Page): Locator => page.locator('#retry-notice');

/** Fails the downloads of these files, and returns a function that ends the outage and presses Retry. */
async function failDownloads(page: Page, server: PageServer, files: RegExp): Promise<() => Promise<void>> {
  await lightenPage(page);
  server.withhold(files);
  return async () => {
    await expect(notice(page).getByText('Part of Highwater failed to load')).toBeVisible();
    server.withhold(null);
    await button(notice(page), 'Retry').click();
  };
}

test(`a first visit shows the headline, the article and a still from ${MAX_STILL_KB} kB, until the cluster is drawn`, async ({
  page,
  servePage,
}) => {
  const server = await servePage({});
  const release = Promise.withResolvers<void>();
  await page.route(ASSETS, (route) => release.promise.then(() => route.continue()));
  await page.goto(`${server.address}?lang=ko&theme=dark`, { waitUntil: 'commit' });
  await expect(screen(page).locator('img')).toBeVisible();
  await expect(screen(page).locator('img')).toHaveAttribute('src', /wide-ko-dark/);
  await expect(page.getByRole('status')).toHaveText(/불러오는 중/, { useInnerText: true });
  const bytes = server.served.reduce((sum, { body }) => sum + gzipSync(body).length, 0);
  process.stdout.write(`The loading screen with its still has ${Math.round(bytes / 1000)} kB gzipped.\n`);
  expect(bytes / 1000).toBeLessThan(MAX_STILL_KB);
  expect(await findings(page, 'html')).toEqual([]);
  const headline = await page.getByRole('heading', { level: 1 }).innerText();
  const link = page.getByRole('link');
  const article = await page.request.get(new URL((await link.getAttribute('href')) ?? '', page.url()).href);
  expect(await article.text()).toContain(`${await link.innerText()}</h1>`);

  release.resolve();
  await waitUntilRunning(page);
  await expect(screen(page)).toHaveCount(0);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(headline);
});

test('a link, an embed and a resumed run show only a loading message', async ({ page }) => {
  await loadPage(page, '/');
  await waitForMachines(page);
  const other = await (await page.context().browser()?.newContext())?.newPage();
  for (const [one = page, address] of [
    [page, '/'],
    [other, '/?embed'],
    [other, `/#/1/${healthy()}`],
  ] as const) {
    await one.goto('about:blank');
    const release = await openWithDelayedScript(one, /assets\/mount-/, address);
    await expect(screen(one)).toHaveText('Loading Highwater…', { useInnerText: true });
    await expect(screen(one).locator('img')).not.toHaveAttribute('src');
    release();
    await expect(screen(one)).toHaveCount(0);
  }
  await other?.context().close();
});

for (const [part, files, tag] of [
  ['the first script', /assets\/shared\.page-/, '@sweep'],
  ['the engine', /assets\/shared\.kraft-/, '@sweep'],
  ['the styles', /assets\/page-styles-/, '@sweep-only'],
  ['the strings', /assets\/en-/, '@sweep-only'],
  ['the UI', /assets\/shared\.ui-/, '@sweep-only'],
  ['the link decoder', /assets\/shared\.link-/, '@sweep-only'],
  ['the run Worker', /assets\/run-worker-/, '@sweep-only'],
  ['the machines’ Worker', /assets\/machine-worker-/, '@sweep-only'],
  ['a machine’s program', /assets\/kraft-/, '@sweep-only'],
] as const)
  test(`a link opens after Retry if ${part} failed to load`, { tag }, async ({ page, servePage }) => {
    const server = await servePage(CACHING);
    const retry = await failDownloads(page, server, files);
    await page.goto(`${server.address}?lang=en#/1/default-cluster?mode=kraft&do=34s:killProcess(b2)&t=36s`);
    await retry();
    await waitUntilRunning(page);
    await expect(brokerThatIs(page, 2, 'dead')).toBeVisible();
    await expect(page.locator('.top')).toHaveCSS('display', 'flex');
    await expect(notice(page)).toBeHidden();
  });

test('an embed, whose run is not stored, keeps it through a failed download in a Worker', async ({
  page,
  servePage,
}) => {
  const server = await servePage(CACHING);
  const retry = await failDownloads(page, server, /assets\/zookeeper-/);
  await page.goto(
    `${server.address}?embed&lang=en#/1/default-cluster?mode=zookeeper&stage=replicas&do=34s:killProcess(b2)&t=36s`,
  );
  await retry();
  await expect(brokerThatIs(page, 2, 'dead')).toBeVisible();
});

test('a dialog, and a Worker below it, load after Retry without a reload', async ({ page, servePage }) => {
  const server = await servePage(CACHING);
  await loadPage(page, `${server.address}?paused#/1/${healthy()}`);
  await waitForMachines(page);
  await chooseMenuItem(page, 'Broker 2', /^Kill/);
  await page.evaluate('window.isSamePage = true');

  const retryDialog = await failDownloads(page, server, /assets\/CourseMap-/);
  await button(page, 'Course').click();
  await test.step('the run plays on meanwhile, and a second failure also offers a reload', async () => {
    await expect(button(notice(page), 'Reload the page')).toBeHidden();
    await button(notice(page), 'Retry').click();
    await expect(button(notice(page), 'Reload the page')).toBeVisible();
    await play(page);
    expect(await findings(page, '#retry-notice')).toEqual([]);
    await button(notice(page), 'Later').click();
    await expect(notice(page).getByRole('button')).toHaveText([/Retry/]);
    await button(notice(page), 'Retry').click();
  });
  await retryDialog();
  await expect(brokerThatIs(page, 2, 'dead')).toBeAttached();

  const retryWorker = await failDownloads(page, server, /assets\/lesson-service-/);
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Start/ })
    .first()
    .click();
  await retryWorker();
  await expect(lessonPanel(page)).toBeVisible();
  expect(await page.evaluate('window.isSamePage')).toBe(true);
});

test('a panel and another language load after Retry', { tag: '@sweep-only' }, async ({ page, servePage }) => {
  const server = await servePage(CACHING);
  const retryPanel = await failDownloads(page, server, /assets\/watched-panels-/);
  await page.goto(`${server.address}?lang=en#/1/${healthy()}&panel=flow`);
  await retryPanel();
  await expect(page.locator('.flow')).toBeVisible();
  await expectProgress(page);
  const retryStrings = await failDownloads(page, server, /assets\/ko-/);
  await runPaletteAction(page, '한국어');
  await retryStrings();
  await expect(page.locator('html')).toHaveAttribute('lang', 'ko');
});

test('the search of Help works after Retry', async ({ page, servePage }) => {
  const server = await servePage(CACHING);
  await page.goto(`${server.address}help/index.html`);
  server.withhold(/learn\/stage/);
  await page.getByRole('searchbox').fill('high watermark');
  await expect(button(page, 'Retry')).toBeVisible();
  server.withhold(null);
  await button(page, 'Retry').click();
  await expect(page.locator('.results a').first()).toBeVisible();
});
