import { expect, test, type Locator, type Page } from '@playwright/test';
import { choose, lens, openPage, openPanel, setSpeed } from './reader.ts';

/** ZooKeeper, the controller and what an operator asks of them, by the page alone. */

async function ask(page: Page, action: RegExp): Promise<void> {
  await page.getByRole('button', { name: 'Menu of orders-0' }).click();
  await page.getByRole('menuitem', { name: action }).click();
}

test(
  'the Znodes panel shows a broker’s ephemeral vanish with its session, and the controller panel who is the next one',
  { tag: '@journey' },
  async ({ page }) => {
    test.setTimeout(120_000);
    await openPage(page);
    await openPanel(page, 'Znodes');
    const registration = page.getByRole('treeitem', { name: /^1 ephemeral/ });
    await registration.click();
    const panel = page.getByRole('tabpanel');
    await expect(panel.getByText(/Broker 1, session 0x[0-9a-f]{16}/)).toBeVisible();
    await choose(page, 'Menu of Broker 1', /^Kill/);
    await setSpeed(page, 5);
    await expect(registration).toBeHidden({ timeout: 60_000 });
    await expect(panel.getByText('/brokers/ids/1 does not exist.')).toBeVisible();
    await expect(panel.getByText(/session expired/).first()).toBeVisible();
    await openPanel(page, 'Controller');
    await expect(panel.getByText('controller epoch 2')).toBeVisible({ timeout: 30_000 });
  },
);

test('replicas are moved from the menu of a partition: the lens tells the epochs it takes, and another leads', async ({
  page,
}) => {
  test.setTimeout(120_000);
  await openPage(page);
  await setSpeed(page, 5);
  await ask(page, /^Move its replicas/);
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('checkbox', { name: /Broker 1/ }).click();
  await expect(dialog.getByText(/Broker 1 leaves when the others are in sync/)).toBeVisible();
  await dialog.getByRole('button', { name: 'Move', exact: true }).click();
  await expect(dialog).toBeHidden({ timeout: 60_000 });
  await expect.poll(async () => await lens(page), { timeout: 60_000 }).toMatchObject({ leader: 2, isr: '2 3' });
  await expect(page.getByRole('tabpanel').getByText(/broker 1 is out, and deletes its log/)).toBeVisible();
});

test('a topic with replicas on a dead broker waits to be deleted, says for whom, and is gone when that one is back', async ({
  page,
}) => {
  test.setTimeout(180_000);
  await openPage(page);
  await setSpeed(page, 5);
  await choose(page, 'Menu of Broker 3', /^Kill/);
  await expect.poll(async () => (await lens(page)).isr, { timeout: 60_000 }).toBe('1 2');
  await ask(page, /^Delete the topic/);
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByText(/Broker 3 is down and has replicas of it/)).toBeVisible();
  await dialog.getByRole('button', { name: 'Delete', exact: true }).click();
  await expect(page.getByText(/It waits for broker 3/)).toBeVisible({ timeout: 60_000 });
  await page.getByRole('button', { name: 'Start Broker 3' }).click();
  await expect(page.getByText('There is no topic yet. Create one.')).toBeVisible({ timeout: 90_000 });
});

test('a move that waits for a frozen broker is taken back: the replicas are those that they were', async ({ page }) => {
  test.setTimeout(180_000);
  await openPage(page);
  await setSpeed(page, 5);
  await page.getByRole('button', { name: 'Add a broker' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Add', exact: true }).click();
  await ask(page, /^Move its replicas/);
  const pick = (id: number): Locator => dialog.getByRole('checkbox', { name: new RegExp(`Broker ${id}`) });
  await expect(pick(4)).toHaveAccessibleName(/Broker 4(?!.*down)/, { timeout: 60_000 });
  await page.keyboard.press('Escape');
  // No time passes from here until the move is asked for, so ZooKeeper does not miss the broker yet.
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await setSpeed(page, 2);
  await choose(page, 'Menu of Broker 4', /^Pause/);
  await ask(page, /^Move its replicas/);
  await pick(3).click();
  await pick(4).click();
  await dialog.getByRole('button', { name: 'Move', exact: true }).click();
  await dialog.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(dialog).toBeHidden({ timeout: 60_000 });
  const panel = page.getByRole('tabpanel');
  await expect(panel.getByText('waits until all that are wanted are in sync')).toBeVisible({ timeout: 60_000 });
  await ask(page, /^Take back the move/);
  await expect(panel.getByText('The move is taken back')).toBeVisible({ timeout: 60_000 });
  await expect(panel.getByText('waits until all that are wanted are in sync')).toBeHidden({ timeout: 60_000 });
  await page.getByRole('button', { name: 'Menu of orders-0' }).click();
  await expect(page.getByRole('menuitem', { name: /^Move its replicas/ })).toBeVisible();
  await expect(page.getByRole('menuitem', { name: /^Take back the move/ })).toBeHidden();
  await expect.poll(async () => await lens(page)).toMatchObject({ leader: 1, isr: '1 2 3' });
});
