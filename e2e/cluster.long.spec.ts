import { expect, test, type Locator, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { decodeLink } from './bundled.ts';
import { centreOf, dragOver } from './drag.ts';
import {
  brokerCard,
  button,
  chooseLevel,
  chooseMenuItem,
  expectAllInvariantsHold,
  loadPage,
  openPaused,
  pause,
  play,
  resize,
  runPaletteAction,
  setSpeed,
  sharedLink,
  shownTime,
  waitForMachines,
} from './page-actions.ts';
import { healthy, largeCluster } from './scenes.ts';

/** Tests building and operating a cluster in the Cluster level, with a real pointer. */

test.use({ viewport: { width: 1366, height: 650 } });

const grid = (page: Page): Locator => page.getByRole('grid', { name: 'Partitions and their replicas' });
const cell = (page: Page, name: string | RegExp): Locator => grid(page).getByRole('gridcell', { name });
const level = (page: Page): Locator =>
  page.getByRole('radiogroup', { name: 'Level' }).getByRole('radio', { checked: true });

test('a new user builds a cluster, moves a replica, survives a failure and shares the result', async ({
  page,
  browser,
}) => {
  await loadPage(page, '/');
  await waitForMachines(page);
  await expect(level(page)).toHaveText('Replicas');
  await chooseLevel(page, 'Cluster');
  await setSpeed(page, 5);

  await test.step('adds a fourth broker and a second topic', async () => {
    await button(page, 'Add a topic').click();
    await expect(cell(page, /^payments-\d, broker \d, leader/)).toHaveCount(3);
    await button(page, 'Add a broker').click();
    await expect(page.locator('.column-session.healthy')).toHaveCount(4);
  });

  await test.step('drags a replica to the new broker', async () => {
    await dragOver(page, cell(page, 'orders-0, broker 3'), brokerCard(page, 4));
    await expect(page.locator('.move-hint')).toHaveText(/^Move it from broker 3\sto broker 4$/);
    await page.mouse.up();
    await expect(cell(page, 'orders-0, broker 4, in sync')).toBeVisible();
    await expect(cell(page, 'orders-0, broker 3')).toBeHidden();
    await expect(page.locator('.side')).toBeHidden();
  });

  await test.step('kills and restarts a broker, and restores the preferred leaders', async () => {
    const leaders = cell(page, /broker 1, leader/);
    await expect(leaders).toHaveCount(2);
    await button(page, 'Kill broker 1').click();
    await expect(cell(page, 'orders-0, broker 2, leader')).toBeVisible();
    await expect(leaders).toHaveCount(0);
    await button(brokerCard(page, 1), 'Restart broker 1').click();
    await expect(cell(page, 'broker 1, in sync, preferred leader')).toHaveCount(2);
    await button(page, 'Elect preferred leaders').click();
    await expect(leaders).toHaveCount(2);
    await expect(grid(page).getByRole('rowheader', { name: '3 of 3 in sync' })).toHaveCount(4);
    await pause(page);
    expect(await findings(page, 'main')).toEqual([]);
  });

  await test.step('a link reproduces the last frame in another profile, and plays on', async () => {
    const link = await sharedLink(page);
    const other = await browser.newPage({ viewport: page.viewportSize() });
    await loadPage(other, link);
    await waitForMachines(other);
    const frame = (of: Page): Promise<string> => of.getByRole('region', { name: 'Cluster' }).ariaSnapshot();
    await expect.poll(() => frame(other)).toBe(await frame(page));
    expect(decodeLink(new URL(await sharedLink(other)).hash)).toEqual(decodeLink(new URL(link).hash));
    const offset = await cell(other, 'orders-0, broker 4').innerText();
    await setSpeed(other, 10);
    await play(other);
    await expect(cell(other, 'orders-0, broker 4')).not.toHaveText(offset, { useInnerText: true });
    await other.close();
  });

  await test.step('Back returns to the level before without loading the run again', async () => {
    const time = await shownTime(page);
    const workers = page.workers();
    await chooseLevel(page, 'Partitions');
    for (const name of ['Cluster', 'Replicas']) {
      await page.goBack();
      await expect(level(page)).toHaveText(name);
    }
    await expect(brokerCard(page, 4)).toContainText('in sync');
    expect(await shownTime(page)).toBe(time);
    expect(workers.filter((worker) => !page.workers().includes(worker))).toEqual([]);
    await expectAllInvariantsHold(page);
  });
});

test('links and replicas respond to the pointer, and dialogs return the focus', async ({ page }) => {
  await openPaused(page, `${healthy()}&stage=cluster`);

  await test.step('cuts a link from a submenu, and restores it from its badge', async () => {
    await chooseMenuItem(page, 'Broker 2', /^Network/, /^Cut the link to Broker 3/);
    await page.mouse.click(600, 60);
    const badge = /^Link cut between broker 2 and broker 3/;
    await chooseMenuItem(page, badge, /^Restore/);
    await expect(page.getByRole('button', { name: badge })).toBeHidden();
  });

  await test.step('however a dialog is closed, the focus returns to its opener', async () => {
    const opener = button(page, 'New cluster');
    const click = (name: string) => () => button(page.getByRole('dialog'), name).click();
    for (const leave of [click('Close'), click('Cancel'), () => page.mouse.click(4, 4)]) {
      await opener.click();
      await expect(page.getByRole('dialog')).toBeVisible();
      await leave();
      await expect(opener).toBeFocused();
    }
  });

  await test.step('a dragged replica follows the pointer, also in projector mode', async () => {
    await expectReplicaUnderPointer(page);
    await runPaletteAction(page, 'projector');
    await expect(page.locator('html')).toHaveAttribute('data-projector', 'true');
    await resize(page, 1280, 720);
    await expectReplicaUnderPointer(page);
  });
});

/** Drags a replica to a broker that already has one, and checks where it is drawn and that the drop is rejected. */
async function expectReplicaUnderPointer(page: Page): Promise<void> {
  const [target, moving] = [cell(page, 'orders-1, broker 3'), page.locator('.replica-cell.moving')];
  const { x } = await centreOf(target);
  await dragOver(page, cell(page, 'orders-1, broker 1'), target);
  await expect.poll(async () => Math.abs((await centreOf(moving)).x - x)).toBeLessThan(3);
  await expect(page.locator('.move-hint')).toHaveText('Broker 3 already has a replica of orders-1.');
  await page.mouse.up();
  await expect(moving).toBeHidden();
}

test(
  'a large cluster scrolls to its last partition by wheel, and back by keyboard',
  { tag: '@sweep-only' },
  async ({ page }) => {
    await openPaused(page, largeCluster());
    await chooseLevel(page, 'Cluster');
    const row = (key: string): Locator => grid(page).getByRole('rowheader', { name: `${key},` });
    await expect(row('orders-0')).toBeInViewport();
    await expect(row('orders-199')).toHaveCount(0);
    await row('orders-1').hover();
    await page.mouse.wheel(0, 20_000);
    await expect(row('orders-199')).toBeInViewport();
    await expect(button(page, 'Broker 1')).toBeInViewport();
    await row('orders-199').focus();
    for (let i = 0; i < 30; i++) await page.keyboard.press('ArrowUp');
    await expect(row('orders-169')).toBeFocused();
    await expect(row('orders-169')).toBeInViewport();
  },
);
