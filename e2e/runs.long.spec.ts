import { readFile } from 'node:fs/promises';
import { expect, test, type Locator, type Page } from '@playwright/test';
import {
  brokerThatIs,
  button,
  chooseMenuItem,
  expectProgress,
  loadPage,
  openPaused,
  readPartitionState,
  runPaletteAction,
  setSpeed,
  sharedLink,
  waitUntilRunning,
} from './page-actions.ts';
import { failover, healthy } from './scenes.ts';

/** Tests that nothing a user made is lost: reloads, Recent runs, the browser's history and a power cut. */

const killedBroker = (page: Page): Locator => brokerThatIs(page, 3, 'dead');

async function openScenario(page: Page, title: string): Promise<void> {
  await runPaletteAction(page, `Scenarios ${title}`);
  await expect(page).toHaveTitle(new RegExp(title));
}

async function recentRuns(page: Page): Promise<Locator> {
  await runPaletteAction(page, 'Recent runs');
  return page.getByRole('dialog').getByRole('listitem');
}

test('a run that a scenario replaced stays in the history and in Recent runs', async ({ page }) => {
  await openPaused(page, healthy());
  await chooseMenuItem(page, 'Broker 3', /^Kill/);
  await expect(killedBroker(page)).toBeVisible();

  await test.step('the address shows the open scenario, so that Back and Forward work', async () => {
    await openScenario(page, 'Kill the leader');
    await expect(page).toHaveURL(/#\/1\/kill-the-leader/);
    await page.goBack();
    await expect(killedBroker(page)).toBeVisible();
    await page.goForward();
    await expect(page).toHaveTitle(/Kill the leader/);
  });

  await test.step('Recent runs reopens, renames, saves and deletes the run that a scenario replaced', async () => {
    let rows = await recentRuns(page);
    await expect(rows).toHaveText([/Kill the leader.*Open now/, /A first look.*1 action/]);

    await page.getByRole('button', { name: 'Rename: A first look' }).click();
    await page.getByRole('textbox', { name: 'Name of the run' }).fill('My experiment');
    await page.keyboard.press('Enter');
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Save as a file: My experiment' }).click();
    expect(JSON.parse(await readFile(await (await download).path(), 'utf8'))).toMatchObject({
      title: { en: 'My experiment' },
      commands: [{ command: { type: 'killProcess', machine: 'b3' } }],
    });

    await page.getByRole('button', { name: 'Open: My experiment' }).click();
    await expect(killedBroker(page)).toBeVisible();
    await expect(button(page, 'Play')).toBeVisible();
    rows = await recentRuns(page);
    await page.getByRole('button', { name: 'Delete: Kill the leader' }).click();
    await page.getByRole('button', { name: 'Delete permanently' }).click();
    await expect(rows).toHaveText([/My experiment.*Open now/]);
    await expect(page.getByText('in memory only')).toHaveCount(0);
  });
});

test('a reload keeps a playing run playing and issues no command', async ({ page }) => {
  await loadPage(page, '/');
  await waitUntilRunning(page);
  await page.reload();
  await waitUntilRunning(page);
  await expect(button(page, 'Pause')).toBeVisible();
  expect(await sharedLink(page)).toMatch(/#\/1\/default-cluster\?seed=\d+&mode=kraft&stage=replicas&lang=/);
  expect(new URL(page.url()).hash).toBe('');
  await expect(await recentRuns(page)).toHaveCount(1);
});

test(
  'after a power cut of the whole cluster, every machine boots in a new Worker',
  { tag: '@sweep-only' },
  async ({ page }) => {
    await openPaused(page, healthy());
    const machineCount = page.workers().filter((worker) => worker.url().includes('machine-worker')).length;
    let started = 0;
    page.on('worker', () => (started += 1));
    await runPaletteAction(page, 'Cut power to the whole cluster');
    await expect(brokerThatIs(page, 1, 'starting')).toBeVisible();
    await expect.poll(() => started).toBe(machineCount);
    await setSpeed(page, 10);
    await button(page, 'Play').click();
    await waitUntilRunning(page);
    await expect.poll(async () => (await readPartitionState(page)).isr).toMatch(/^\d \d \d$/);
    await expectProgress(page);
    await expect(page.locator('.banner')).toHaveCount(0);
  },
);

test('a reload while a link loads keeps the link', { tag: '@sweep-only' }, async ({ page }) => {
  const runWorker = /\/assets\/run-worker-/;
  await page.route(runWorker, (route) => route.fulfill({ contentType: 'text/javascript', body: '' }));
  await page.goto(`/?paused#/1/${failover()}`);
  await expect(page.locator('.loading')).toBeVisible();
  await page.unroute(runWorker);
  await page.reload();
  await expect(brokerThatIs(page, 1, 'dead')).toBeVisible();
});
