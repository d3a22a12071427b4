import { readFile } from 'node:fs/promises';
import { expect, test, type Locator, type Page } from '@playwright/test';
import {
  chooseMenuItem,
  openPaused,
  playhead,
  runPaletteAction,
  setSpeed,
  sharedLink,
  waitForMachines,
  waitUntilRunning,
} from './page-actions.ts';

/** Tests that nothing a user made is lost: reloads, Recent runs, the browser's history and a power cut. */

const playButton = (page: Page): Locator => page.getByRole('button', { name: 'Play', exact: true });
const pauseButton = (page: Page): Locator => page.getByRole('button', { name: 'Pause', exact: true });
const killedBroker = (page: Page): Locator => page.getByRole('button', { name: /^Broker 3, killed/ });

async function openAndKillBroker(page: Page): Promise<void> {
  await openPaused(page, 'first-look?t=24s');
  await chooseMenuItem(page, 'Menu of Broker 3', /^Kill/);
  await expect(killedBroker(page)).toBeVisible();
}

async function openScenario(page: Page, title: string): Promise<void> {
  await runPaletteAction(page, 'Scenarios');
  await page.getByRole('dialog').getByRole('button', { name: title }).click();
  await expect(page).toHaveTitle(new RegExp(title));
}

async function recentRuns(page: Page): Promise<Locator> {
  await runPaletteAction(page, 'Recent runs');
  return page.getByRole('dialog').getByRole('listitem');
}

test(
  'a reload resumes a paused run at the same time, with the same trace hash',
  { tag: '@journey' },
  async ({ page }) => {
    await openAndKillBroker(page);
    await playButton(page).click();
    await page.waitForTimeout(700);
    await pauseButton(page).click();
    await expect(playButton(page)).toBeVisible();
    const state = async () => /&t=.*&hash=\w+/.exec(await sharedLink(page))?.[0];
    const before = await state();
    expect(before).not.toContain('t=24s');
    await page.reload();
    await waitForMachines(page);
    await expect(playButton(page)).toBeVisible();
    await expect(killedBroker(page)).toBeVisible();
    expect(await state()).toBe(before);
    await expect(page.locator('.banner')).toHaveCount(0);
  },
);

test('a reload keeps a playing run playing and issues no command', async ({ page }) => {
  await page.goto('/');
  await waitUntilRunning(page);
  await page.reload();
  await waitUntilRunning(page);
  await expect(pauseButton(page)).toBeVisible();
  expect(await sharedLink(page)).toMatch(/#\/1\/default-cluster\?seed=\d+&lang=/);
  expect(new URL(page.url()).hash).toBe('');
  await expect(await recentRuns(page)).toHaveCount(1);
});

test('a reload returns to the past time that was displayed', async ({ page }) => {
  await openPaused(page, 'kill-the-leader?t=50s');
  const head = await playhead(page).innerText();
  await runPaletteAction(page, 'previous event');
  await expect(playhead(page)).not.toHaveText(head);
  const past = await playhead(page).innerText();
  await page.reload();
  await expect(playhead(page)).toHaveText(past);
});

test('after a power cut of the whole cluster, every machine boots in a new Worker', async ({ page }) => {
  await openPaused(page, 'first-look?t=24s');
  const machineCount = page.workers().filter((worker) => worker.url().includes('machine-worker')).length;
  let started = 0;
  page.on('worker', () => (started += 1));
  await runPaletteAction(page, 'Cut power to the whole cluster');
  await expect(page.getByRole('button', { name: /^Broker 1, starting/ })).toBeVisible();
  await expect.poll(() => started).toBe(machineCount);
  await setSpeed(page, 10);
  await playButton(page).click();
  await waitUntilRunning(page);
  await expect(page.locator('.banner')).toHaveCount(0);
});

test(
  'Recent runs reopens, renames, saves and deletes the run that a scenario replaced',
  { tag: '@journey' },
  async ({ page }) => {
    await openAndKillBroker(page);
    await openScenario(page, 'Kill the leader');
    let rows = await recentRuns(page);
    await expect(rows).toHaveText([/Kill the leader.*Open now/, /A first look.*1 action/]);

    await page.getByRole('button', { name: 'Rename: A first look' }).click();
    await page.getByRole('textbox', { name: 'Name of the run' }).fill('My experiment');
    await page.keyboard.press('Enter');
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Save as a file: My experiment' }).click();
    expect(JSON.parse(await readFile(await (await download).path(), 'utf8'))).toMatchObject({
      title: { en: 'My experiment' },
      commands: [{ atMs: 24_000, command: { type: 'killProcess', machine: 'b3' } }],
    });

    await page.getByRole('button', { name: 'Open: My experiment' }).click();
    await expect(killedBroker(page)).toBeVisible();
    await expect(playButton(page)).toBeVisible();
    rows = await recentRuns(page);
    await page.getByRole('button', { name: 'Delete: Kill the leader' }).click();
    await page.getByRole('button', { name: 'Delete permanently' }).click();
    await expect(rows).toHaveText([/My experiment.*Open now/]);
    await expect(page.getByText('in memory only')).toHaveCount(0);
  },
);

test('the address shows the open scenario, so that Back, Forward and a bookmark work', async ({ page, browser }) => {
  await openAndKillBroker(page);
  await openScenario(page, 'Kill the leader');
  await expect(page).toHaveURL(/#\/1\/kill-the-leader/);
  const bookmark = page.url();
  await page.goBack();
  await expect(killedBroker(page)).toBeVisible();
  await page.goForward();
  await expect(page).toHaveTitle(/Kill the leader/);
  await expect(await recentRuns(page)).toHaveCount(2);

  await page.goto('/');
  await expect(page).toHaveURL(/#\/1\/kill-the-leader/);

  const other = await browser.newPage();
  await other.goto(bookmark);
  await expect(other).toHaveTitle(/Kill the leader/);
  await other.close();
});

test('a reload while a link loads keeps the link', async ({ page }) => {
  const runWorker = /\/assets\/run-worker-/;
  await page.route(runWorker, (route) => route.fulfill({ contentType: 'text/javascript', body: '' }));
  await page.goto('/?paused#/1/first-look?do=23s:killProcess(b3)&t=24s');
  await expect(page.getByText('Starting the cluster…')).toBeVisible();
  await page.unroute(runWorker);
  await page.reload();
  await expect(killedBroker(page)).toBeVisible();
});

test('a lesson has its own address, and after leaving it a reload resumes the run without it', async ({ page }) => {
  const lesson = page.getByRole('complementary', { name: 'Lesson', exact: true });
  await openPaused(page, 'lesson/high-watermark');
  await openScenario(page, 'Kill the leader');
  await expect(lesson).toBeHidden();
  await page.goBack();
  await expect(lesson).toBeVisible();
  await waitForMachines(page);
  const title = await page.title();
  await page.getByRole('button', { name: 'Leave the lesson' }).click();
  await page.reload();
  await waitForMachines(page);
  await expect(page).toHaveTitle(title);
  await expect(lesson).toBeHidden();
});
