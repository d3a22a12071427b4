import { expect, test, type Locator, type Page } from '@playwright/test';
import { chooseMenuItem, readPartitionState, openPage, openPanel, openPaused, setSpeed } from './page-actions.ts';

/** Tests the ZooKeeper and Controller panels and admin operations through the UI. */

async function choosePartitionAction(page: Page, action: RegExp): Promise<void> {
  await page.getByRole('button', { name: 'Menu of orders-0' }).click();
  await page.getByRole('menuitem', { name: action }).click();
}

test(
  "shows a broker's ephemeral znode vanish with its session, and the next controller",
  { tag: '@journey' },
  async ({ page }) => {
    test.setTimeout(120_000);
    await openPage(page, '/#/1/first-look');
    await openPanel(page, 'Znodes');
    const registration = page.getByRole('treeitem', { name: /^1 ephemeral/ });
    await registration.click();
    const panel = page.getByRole('tabpanel');
    await expect(panel.getByText(/Broker 1, session 0x[0-9a-f]{16}/)).toBeVisible();
    await chooseMenuItem(page, 'Menu of Broker 1', /^Kill/);
    await setSpeed(page, 5);
    await expect(registration).toBeHidden({ timeout: 60_000 });
    await expect(panel.getByText('/brokers/ids/1 does not exist.')).toBeVisible();
    await expect(panel.getByText(/session expired/).first()).toBeVisible();
    await openPanel(page, 'Controller');
    await expect(panel.getByText('controller epoch 2')).toBeVisible({ timeout: 30_000 });
  },
);

test('reassigns replicas from the partition menu and shows the new epochs and leader', async ({ page }) => {
  test.setTimeout(120_000);
  await openPage(page, '/#/1/first-look');
  await setSpeed(page, 5);
  await choosePartitionAction(page, /^Reassign replicas/);
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('checkbox', { name: /Broker 1/ }).click();
  await expect(dialog.getByText(/Broker 1 is removed once the others are in sync/)).toBeVisible();
  await dialog.getByRole('button', { name: 'Reassign', exact: true }).click();
  await expect(dialog).toBeHidden({ timeout: 60_000 });
  await expect
    .poll(async () => await readPartitionState(page), { timeout: 60_000 })
    .toMatchObject({ leader: 2, isr: '2 3' });
  await expect(page.getByRole('tabpanel').getByText(/broker 1 is removed and deletes its log/)).toBeVisible();
});

test('shows that a topic deletion waits for a dead broker, and completes it when the broker returns', async ({
  page,
}) => {
  test.setTimeout(180_000);
  await openPage(page, '/#/1/first-look');
  await setSpeed(page, 5);
  await chooseMenuItem(page, 'Menu of Broker 3', /^Kill/);
  await expect.poll(async () => (await readPartitionState(page)).isr, { timeout: 60_000 }).toBe('1 2');
  await choosePartitionAction(page, /^Delete the topic/);
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByText(/Broker 3 is down and hosts replicas of this topic/)).toBeVisible();
  await dialog.getByRole('button', { name: 'Delete', exact: true }).click();
  await expect(page.getByText(/The deletion is waiting for broker 3/)).toBeVisible({ timeout: 60_000 });
  await page.getByRole('button', { name: 'Restart Broker 3' }).click();
  await expect(page.getByText('There is no topic yet. Create one.')).toBeVisible({ timeout: 90_000 });
});

test('cancels a reassignment that waits for a paused broker and restores the replicas', async ({ page }) => {
  test.setTimeout(180_000);
  await openPage(page, '/#/1/first-look');
  await setSpeed(page, 5);
  await page.getByRole('button', { name: 'Add a broker' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Add', exact: true }).click();
  await choosePartitionAction(page, /^Reassign replicas/);
  const pick = (id: number): Locator => dialog.getByRole('checkbox', { name: new RegExp(`Broker ${id}`) });
  await expect(pick(4)).toHaveAccessibleName(/Broker 4(?!.*down)/, { timeout: 60_000 });
  await page.keyboard.press('Escape');
  // The run stays paused until the reassignment is requested, so the broker's session does not expire first.
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await setSpeed(page, 2);
  await chooseMenuItem(page, 'Menu of Broker 4', /^Pause/);
  await choosePartitionAction(page, /^Reassign replicas/);
  await pick(3).click();
  await pick(4).click();
  await dialog.getByRole('button', { name: 'Reassign', exact: true }).click();
  await dialog.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(dialog).toBeHidden({ timeout: 60_000 });
  const panel = page.getByRole('tabpanel');
  await expect(panel.getByText('waiting for all target replicas to join the ISR')).toBeVisible({ timeout: 60_000 });
  await choosePartitionAction(page, /^Cancel reassignment/);
  await expect(panel.getByText('Reassignment cancelled')).toBeVisible({ timeout: 60_000 });
  await expect(panel.getByText('waiting for all target replicas to join the ISR')).toBeHidden({ timeout: 60_000 });
  await page.getByRole('button', { name: 'Menu of orders-0' }).click();
  await expect(page.getByRole('menuitem', { name: /^Reassign replicas/ })).toBeVisible();
  await expect(page.getByRole('menuitem', { name: /^Cancel reassignment/ })).toBeHidden();
  await expect.poll(async () => await readPartitionState(page)).toMatchObject({ leader: 1, isr: '1 2 3' });
});

test('lists a killed broker under Replicas but not in the ISR, and draws the replicas only on request', async ({
  page,
}) => {
  await openPaused(page, 'kill-the-leader?t=40s');
  const panel = page.getByRole('tabpanel', { name: 'Partition' });
  await expect(panel.locator('.facts div', { hasText: 'Replicas' }).getByRole('button')).toHaveText(['1', '2', '3']);
  await expect(panel.locator('.isr-members')).toHaveText('ISR: 2, 3');
  const drawing = panel.getByRole('img', { name: /^orders-0: broker 1 HW/ });
  await expect(drawing).toBeHidden();
  await panel.getByRole('button', { name: 'Compare the replicas by offset' }).click();
  await expect(drawing).toBeVisible();
  await panel.getByRole('button', { name: /^Why is the high watermark here/ }).click();
  await expect(page.getByText(/^Why is the high watermark of orders-0 at/)).toBeVisible();
});
