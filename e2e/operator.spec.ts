import { expect, test, type Page } from '@playwright/test';
import {
  runPaletteAction,
  chooseMenuItem,
  expectAllInvariantsHold,
  readPartitionState,
  openPaused,
  openPage,
  setSpeed,
} from './page-actions.ts';

/** Tests operator actions through the UI: growing the cluster, losing the ZooKeeper quorum, and network faults. */

async function isrSize(page: Page): Promise<number> {
  return (await readPartitionState(page)).isr.split(' ').filter((id) => id !== '').length;
}

test('adds a broker, a topic, a producer and a consumer to a running cluster', async ({ page }) => {
  test.setTimeout(180_000);
  await openPage(page, '/#/1/first-look');
  await setSpeed(page, 5);
  // However a dialog is closed, focus returns to its opener.
  const opener = page.getByRole('button', { name: 'Add a broker' });
  const button = (name: string) => () => page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
  for (const leave of [button('Close'), button('Cancel'), () => page.mouse.click(4, 4), button('Add')]) {
    await opener.click();
    await expect(page.getByRole('dialog')).toBeVisible();
    await leave();
    await expect(opener).toBeFocused();
  }
  await expect(page.getByRole('button', { name: /^Broker 4, running/ })).toBeVisible({ timeout: 60_000 });

  await page.getByRole('button', { name: 'Add a topic' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Name', { exact: true }).fill('payments');
  await dialog.getByLabel('Replication factor').fill('5');
  // Retry, because a running broker still has to register and be noticed by the controller.
  await expect(async () => {
    await dialog.getByRole('button', { name: 'Create' }).click();
    await expect(dialog.getByText('InvalidReplicationFactorException')).toBeVisible({ timeout: 15_000 });
    await expect(dialog.getByText('Replication factor: 5 larger than available brokers: 4.')).toBeVisible({
      timeout: 1000,
    });
  }).toPass({ timeout: 90_000 });
  await dialog.getByLabel('Replication factor').fill('4');
  await dialog.getByRole('button', { name: 'Create' }).click();
  await expect(dialog).toBeHidden({ timeout: 60_000 });

  await page.getByRole('button', { name: 'Add a producer' }).click();
  await dialog.getByRole('combobox', { name: 'Topic' }).selectOption('payments');
  await dialog.getByRole('button', { name: 'Add', exact: true }).click();
  await page.getByRole('button', { name: 'Add a consumer' }).click();
  await dialog.getByRole('combobox', { name: 'Topic' }).selectOption('payments');
  await dialog.getByRole('button', { name: 'Add', exact: true }).click();
  await expect(page.getByRole('button', { name: 'consumer consumer-2' })).toBeVisible();
  await page
    .getByRole('button', { name: /^payments-0: .*Press to select it/ })
    .first()
    .click();
  await expect.poll(async () => (await readPartitionState(page)).highWatermark, { timeout: 90_000 }).toBeGreaterThan(2);
  await expect(page.getByRole('tabpanel').getByRole('button', { name: 'Why? Broker 4, in ISR' })).toBeVisible();
});

test('elects no leader without a ZooKeeper quorum, and elects one when it returns', async ({ page }) => {
  test.setTimeout(180_000);
  await openPage(page, '/#/1/first-look');
  await setSpeed(page, 5);
  for (const server of ['zk1', 'zk2']) {
    await page.getByRole('button', { name: new RegExp(`^${server},`) }).click();
    await page.getByRole('menuitem', { name: /^Kill/ }).click();
    await expect(page.getByRole('button', { name: new RegExp(`^${server}, killed`) })).toBeVisible();
  }
  await chooseMenuItem(page, 'Menu of Broker 1', /^Kill/);
  await setSpeed(page, 10);
  await expect(
    page
      .locator('svg text')
      .filter({ hasText: /no majority|no quorum/i })
      .first(),
  ).toBeVisible({ timeout: 60_000 });
  // With a quorum, the 6 s session timeout and the election would be over by then.
  const shownMs = async (): Promise<number> =>
    Number(await page.getByRole('slider', { name: 'Displayed time' }).getAttribute('aria-valuenow'));
  await expect.poll(shownMs, { timeout: 60_000 }).toBeGreaterThan((await shownMs()) + 15_000);
  await expect(page.getByRole('button', { name: /^Broker [23], running\. Follower \(leader: broker 1\)/ })).toHaveCount(
    2,
  );
  await page.getByRole('button', { name: /^zk1,/ }).click();
  await page.getByRole('menuitem', { name: /^Restart/ }).click();
  await expect.poll(async () => (await readPartitionState(page)).leader, { timeout: 90_000 }).toBe(2);
  await expectAllInvariantsHold(page);
});

test('removes a follower with cut links from the ISR, and adds it back when they are healed', async ({ page }) => {
  test.setTimeout(180_000);
  await openPage(page, '/#/1/first-look');
  await setSpeed(page, 5);
  const link = page.getByRole('button', { name: /^Network link Broker 1 – Broker 3/ });
  await link.press('Enter');
  await page.getByRole('menuitem', { name: /^Cut/ }).press('Enter');
  await expect(link).toHaveAccessibleName(/: cut/);
  await expect.poll(() => isrSize(page), { timeout: 90_000 }).toBe(2);
  const shrunk = await readPartitionState(page);
  await expect
    .poll(async () => (await readPartitionState(page)).highWatermark, { timeout: 60_000 })
    .toBeGreaterThan(shrunk.highWatermark);
  await chooseMenuItem(page, 'Menu of Broker 3', /^Restore all links/);
  await expect(link).toHaveAccessibleName(/: connected/);
  await expect.poll(() => isrSize(page), { timeout: 90_000 }).toBe(3);
});

test('slows down and restores one link or all links of a machine', { tag: '@journey' }, async ({ page }) => {
  await openPaused(page, 'first-look?t=24s');
  const slow = page.locator('.stage [data-host^=b]').filter({ hasText: 'slow link' });
  await page.getByRole('button', { name: /^Network link Broker 1 – Broker 3/ }).press('Enter');
  await page.getByRole('menuitem', { name: /^Add network delay/ }).click();
  await expect(slow).toHaveCount(2);
  await runPaletteAction(page, 'b1 b3 remove network delay');
  await expect(slow).toHaveCount(0);
  await chooseMenuItem(page, 'Menu of Broker 2', /^Network/, /^Add delay to all links/);
  await expect(slow).toHaveCount(3);
  await chooseMenuItem(page, 'Menu of Broker 2', /^Remove all delays/);
  await expect(slow).toHaveCount(0);
});
