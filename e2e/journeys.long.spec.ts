import { expect, test } from '@playwright/test';
import {
  chooseMenuItem,
  expectProgress,
  loadPage,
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

test('a shared link replays a failover in another profile and plays on', async ({ page, browser }) => {
  await openPlaying(page, healthy());
  await chooseMenuItem(page, 'Menu of Broker 1', /^Kill/);
  await expect.poll(() => readPartitionState(page)).toMatchObject({ leader: 2, epoch: 1, isr: '2 3' });
  await expectProgress(page);
  await pause(page);
  const link = await sharedLink(page);
  expect(link).toMatch(/mode=kraft.*killProcess\(b1\).*hash=/);
  const other = await browser.newPage();
  await loadPage(other, link);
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
