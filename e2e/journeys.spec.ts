import { expect, test, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { clippedTexts } from './clipped-texts.ts';
import {
  button,
  chooseMenuItem,
  expectAllInvariantsHold,
  expectProgress,
  openPanel,
  openPaused,
  openPlaying,
  pause,
  play,
  readPartitionState,
  seekWith,
  setSpeed,
  sharedLink,
  waitForMachines,
} from './page-actions.ts';
import { failover, healthy } from './scenes.ts';

/** The journeys through Detailed. */

async function run(page: Page, line: string): Promise<void> {
  await page.getByRole('region', { name: 'Terminal' }).getByRole('textbox').fill(line);
  await page.keyboard.press('Enter');
}

test('a shared link replays a failover in another profile and plays on', async ({ page, browser }) => {
  await openPlaying(page, healthy());
  await chooseMenuItem(page, 'Menu of Broker 1', /^Kill/);
  await expect.poll(() => readPartitionState(page)).toMatchObject({ leader: 2, epoch: 1, isr: '2 3' });
  await expectProgress(page);
  await pause(page);
  const link = await sharedLink(page);
  expect(link).toMatch(/mode=kraft.*killProcess\(b1\).*hash=/);
  const other = await browser.newPage();
  await other.goto(link);
  await waitForMachines(other);
  await expect.poll(() => readPartitionState(other)).toEqual(await readPartitionState(page));
  expect(await sharedLink(other)).toBe(link);
  await setSpeed(other, 10);
  await play(other);
  await expectProgress(other);
  await other.close();
});

test('Why? traces a failover back to the kill, and rewinding shows the old leader', async ({ page }) => {
  await openPaused(page, failover());
  const present = await readPartitionState(page);
  await page
    .getByRole('tabpanel')
    .getByRole('button', { name: /^Why\? Broker 1/ })
    .click();
  const cause = page.getByRole('region', { name: 'Why?' }).getByRole('listitem').last();
  await expect(cause).toContainText(/killed/);
  await cause.getByRole('button').first().click();
  await expect(page.getByRole('button', { name: /leader 1, epoch 0/ })).toBeVisible();
  await openPanel(page, 'Partition');
  await seekWith(page, 'Back to the previous event');
  await expect(page.getByRole('button', { name: /^Broker 1, running/ })).toBeVisible();
  await page.getByRole('button', { name: /^Back to the present/ }).click();
  await expect.poll(() => readPartitionState(page)).toEqual(present);
});

test('a command in the past starts a branch, which a reload resumes with the same trace hash', async ({ page }) => {
  await openPaused(page, healthy());
  await seekWith(page, 'Back to the previous event');
  await chooseMenuItem(page, 'Menu of Broker 3', /^Kill/);
  const killed = page.getByRole('button', { name: /^Broker 3, killed/ });
  await expect(killed).toBeVisible();
  await expect(button(page, '2 branches')).toBeEnabled();
  await pause(page);
  const timeAndHash = async () => /&t=.*&hash=\w+/.exec(await sharedLink(page))?.[0];
  const before = await timeAndHash();
  expect(before).toBeDefined();
  await page.reload();
  await waitForMachines(page);
  await expect(killed).toBeVisible();
  await expect(button(page, '2 branches')).toBeEnabled();
  expect(await timeAndHash()).toBe(before);
  await expect(page.locator('.banner')).toHaveCount(0);
});

test('the terminal creates a topic, and runs a producer and a consumer until Ctrl-C', async ({ page }) => {
  await openPaused(page, healthy());
  await setSpeed(page, 5);
  await page.getByRole('button', { name: 'Terminal' }).click();
  const terminal = page.getByRole('region', { name: 'Terminal' });
  const output = terminal.getByRole('log', { name: 'Output' });
  const command = terminal.getByRole('textbox', { name: 'Command', exact: true });
  await expect(command).toBeFocused();
  await page.keyboard.type('kafka-top');
  await page.keyboard.press('Tab');
  await page.keyboard.type('--create --topic news');
  await page.keyboard.press('Enter');
  await button(terminal, 'Play').click();
  await expect(output).toContainText('Created topic news.');
  await command.press('ArrowUp');
  await expect(command).toHaveValue('kafka-topics --create --topic news');
  await run(page, '$ bin/kafka-console-consumer.sh --topic news --from-beginning --bootstrap-server localhost:9092');
  await terminal.getByRole('button', { name: 'New session' }).click();
  await run(page, 'kafka-console-producer --topic news');
  await run(page, 'hello there');
  await expect(terminal.getByRole('tab', { name: /kafka-console-producer running · 1 record/ })).toBeVisible();
  await page.keyboard.press('Control+c');
  await run(page, 'kafka-dump-log --files news-0/00000000000000000000.log --print-data-log');
  await expect(output).toContainText('payload: hello there');
  await terminal.getByRole('tab', { name: /kafka-console-consumer running/ }).click();
  await expect(output).toContainText('hello there');
  await expect(page.locator('[data-host=console-consumer]')).toBeVisible();
  await pause(page);
  expect(await findings(page, '.terminal')).toEqual([]);
  await play(page);
  await terminal.getByRole('textbox').press('Control+c');
  await expect(output).toContainText('Processed a total of 1 messages');
  await page.keyboard.press('Escape');
  await expect(terminal).toBeHidden();
  await expect(page.getByRole('button', { name: 'Terminal' })).toBeFocused();
});

test('a standby replaces a killed controller, and the metadata log records it', async ({ page }) => {
  await openPaused(page, healthy());
  const active = page.getByRole('button', { name: /^c10\d, active$/ });
  const activeHost = async (): Promise<string> => ((await active.getAttribute('aria-label')) ?? '').slice(0, 4);
  const killed = await activeHost();
  await chooseMenuItem(page, `${killed}, active`, /^Kill/);
  await expect(page.getByRole('button', { name: `${killed}, killed` })).toBeVisible();
  await setSpeed(page, 5);
  await play(page);
  await expect(active).toBeVisible();
  const elected = (await activeHost()).slice(1);
  await openPanel(page, 'Metadata');
  await expect(page.locator('.metadata-record.committed', { hasText: `Controller ${elected} elected` })).toBeVisible();
  await pause(page);
  await page.getByRole('checkbox', { name: /^Hide NoOpRecords/ }).uncheck();
  await expect(page.locator('.metadata-record').getByText('NoOpRecord').first()).toBeAttached();
  await expectAllInvariantsHold(page);
});

test('Try to break it finds a lost record, suggests acks=all and plays the loss', async ({ page }) => {
  await openPaused(page, 'acks1-loses-data?mode=kraft');
  await page.getByRole('button', { name: 'Try to break it' }).click();
  const view = page.getByRole('main', { name: 'Try to break it' });
  await view.getByRole('button', { name: 'Start search' }).click();
  await expect(view.getByRole('button', { name: 'Retry with this fix' })).toBeVisible({ timeout: 120_000 });
  await expect(view.getByText('acks=all', { exact: true }).first()).toBeVisible();
  await expect(view.getByRole('list', { name: 'Steps of the counterexample' })).toBeVisible();
  await expect.poll(() => page.workers().filter((worker) => worker.url().includes('search-worker'))).toEqual([]);
  expect(await findings(page, '.break-it')).toEqual([]);
  expect(await clippedTexts(page)).toEqual([]);

  await page.setViewportSize({ width: 360, height: 640 });
  await expect(page.locator('.phone .break-it')).toBeVisible();
  expect(await clippedTexts(page)).toEqual([]);
  await view.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(page).toHaveTitle(/lost/);
  await expect(page.getByRole('button', { name: /^Broker 1/ }).first()).toBeVisible();
});
