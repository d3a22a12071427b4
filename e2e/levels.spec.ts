import { expect, test, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { chooseFromMore, chooseTiming, openPaused, playhead, setSpeed, waitForMachines } from './page-actions.ts';

/** Tests the header, narrator, timeline and side panel in Simple, and the switch to Detailed. */

test.use({ storageState: { cookies: [], origins: [] } });

const narrator = (page: Page) => page.getByRole('status', { name: 'Narrator' });
const sidePanel = (page: Page) => page.getByRole('complementary', { name: 'Inspector' });

async function openFirstScreen(page: Page): Promise<void> {
  await page.goto('/?lang=en&mode=zookeeper');
  await waitForMachines(page);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('See how Apache Kafka works, then break it');
}

test('the first screen says what it is, has at most 25 controls, and starts the course', async ({ page }) => {
  await openFirstScreen(page);
  await expect(page).toHaveTitle('Highwater: Apache Kafka simulator');
  const controls = page.locator(':is(button, input, select, textarea, summary, a[href], [tabindex="0"]):visible');
  expect(await controls.count()).toBeLessThanOrEqual(25);
  await expect(sidePanel(page)).toBeHidden();
  await expect(playhead(page)).toHaveText(/^\d\d:\d\d$/);
  await page.getByRole('button', { name: 'Terminal' }).click();
  const terminal = page.getByRole('region', { name: 'Terminal' });
  await expect(terminal.getByRole('textbox')).toBeFocused();
  const [time, opened] = [await page.locator('.time').boundingBox(), await terminal.boundingBox()];
  expect(opened?.y).toBeGreaterThanOrEqual((time?.y ?? Infinity) + (time?.height ?? 0));
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Start the course' }).click();
  await expect(page.locator('.left-dock')).toBeVisible();
  await expect(narrator(page)).not.toContainText('See how Apache Kafka works');
});

test('narrates a failover from Kill the leader to the preferred leader election', async ({ page }) => {
  await openFirstScreen(page);
  await page.getByRole('textbox').fill('hello');
  await page.keyboard.press('Enter');
  const marks = page.locator('.timeline text');
  await expect(marks).toHaveText(['Your message']);
  const region = await narrator(page).elementHandle();
  await page.getByRole('button', { name: 'Kill the leader' }).press('Enter');
  await expect(narrator(page)).toContainText('You killed broker 1. The partition is unavailable');
  await expect(marks.filter({ hasText: 'Broker 1 killed' })).toBeVisible();
  // Screen readers announce only a live region that already existed.
  expect(await region.evaluate((element) => element.isConnected)).toBe(true);
  await expect(page.getByRole('button', { name: 'Why?', exact: true })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(sidePanel(page)).toContainText(/broker 1/i);
  await page.getByRole('button', { name: 'Close the explanation' }).click();
  await expect(sidePanel(page)).toBeHidden();
  await setSpeed(page, 2);
  await expect(narrator(page)).toContainText('Broker 2 is the new leader');
  await page.getByRole('button', { name: 'Restart broker 1' }).click();
  await page.getByRole('button', { name: 'Run preferred leader election' }).click();
  await expect(narrator(page)).toContainText('Broker 1 is the new leader');
  await expect(page.getByRole('button', { name: 'Run preferred leader election' })).toBeHidden();
  await page.getByRole('button', { name: 'Restart run' }).click();
  await expect(narrator(page)).toContainText('See how Apache Kafka works');
});

test('switches the level by keyboard without changing the run, and remembers it', async ({ page }) => {
  await openPaused(page, 'acks1-loses-data?t=47s');
  await expect(narrator(page)).toContainText('payments-0 lost 1 acknowledged record.');
  await expect(page.getByRole('button', { name: 'Data loss (expected)' })).toBeVisible();
  await page.getByRole('radio', { name: 'Simple' }).press('ArrowRight');
  await expect(page.getByRole('radio', { name: 'Detailed', checked: true })).toBeFocused();
  await expect(playhead(page)).toHaveText('00:47.000');
  await expect(sidePanel(page)).toBeVisible();
  await page.reload();
  await waitForMachines(page);
  await page.getByRole('radio', { name: 'Flow' }).click();
  await page.getByRole('radio', { name: 'Simple' }).click();
  await expect(page.locator('.flow')).toBeHidden();
  await expect(sidePanel(page)).toBeHidden();
  await expect(playhead(page)).toHaveText('00:47');
});

test('Simple shows a panel or the flow when a link or a menu item asks for it', async ({ page }) => {
  await openPaused(page, 'first-look?t=24s&panel=znodes');
  await expect(sidePanel(page).getByRole('tabpanel', { name: 'Znodes' })).toBeVisible();
  await page.getByRole('button', { name: 'Close the side panel' }).click();
  await expect(sidePanel(page)).toBeHidden();
  await chooseFromMore(page, 'Event log');
  await expect(sidePanel(page).getByRole('tabpanel', { name: 'Events' })).toBeVisible();
  await openPaused(page, 'first-look?t=24s&view=flow');
  await expect(page.locator('.flow-drawing')).toBeVisible();
  await page.getByRole('button', { name: 'Close Flow' }).click();
  await expect(page.getByRole('button', { name: 'Kill broker 1' })).toBeVisible();
});

test('says that delays are stretched only in slow motion', async ({ page }) => {
  await openFirstScreen(page);
  const note = page.getByText('Network delays are stretched so you can watch');
  await expect(note).toBeVisible();
  await chooseTiming(page, 'Real time');
  await expect(page.getByRole('button', { name: 'Timing: Real time' })).toBeVisible();
  await expect(note).toBeHidden();
});

test('a phone shows the name and one More menu, which reaches the panels and Detailed', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openFirstScreen(page);
  await expect(page.getByRole('banner').getByText('highwater')).toBeVisible();
  await expect(page.locator('.nav, .picks')).toHaveCount(0);
  await chooseFromMore(page, 'Event log');
  await expect(page.locator('.events')).toBeVisible();
  await page.getByRole('button', { name: 'Close Events' }).click();
  await expect(page.getByRole('button', { name: 'Kill broker 1' })).toBeVisible();
  await chooseFromMore(page, 'Detailed');
  await expect(page.locator('.nav')).toBeVisible();
  await expect(page.getByRole('button', { name: 'More', exact: true })).toHaveCount(1);
  await chooseFromMore(page, 'Legend');
  await expect(page.getByRole('dialog', { name: 'Legend' }).getByRole('listitem').first()).toBeVisible();
});

test('the narrator and the menus have no serious accessibility violations in either theme', async ({ page }) => {
  for (const [theme, link, menu] of [
    ['light', 'default-cluster?t=30s', '.more-menu'],
    ['dark', 'default-cluster?do=30s:killProcess(b1)&t=32s', '.timing-menu'],
  ] as const) {
    await openPaused(page, link, `theme=${theme}`);
    expect(await findings(page, '.app')).toEqual([]);
    await page.locator(menu).click();
    await expect(page.getByRole('menu')).toBeVisible();
    expect(await findings(page, '.menu-list')).toEqual([]);
  }
});
