import { readFileSync } from 'node:fs';
import { expect, test, type Locator, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { billOnce, lessonJson, packJson } from './bundled.ts';
import { button, chooseLevel, loadPage, pause, play, waitForMachines } from './page-actions.ts';

/** Edits a code exercise by pointer, keyboard and touch. `src/ui/code/exercise.long.test.ts` solves one. */

test.use({ viewport: { width: 1366, height: 650 } });

async function openExercise(page: Page, lesson = 'code-bill-once'): Promise<void> {
  await loadPage(page, `/#/1/lesson/${lesson}`);
  await waitForMachines(page);
}

function line(page: Page, number: number): Locator {
  return page.locator(`[data-line="${number}"]`);
}

function headline(page: Page): Locator {
  return page.locator('.code-headline h2');
}

function report(page: Page): Locator {
  return page.getByRole('region', { name: 'Check my code' });
}

test('a line is dragged, and Workers check the code', async ({ page }) => {
  await openExercise(page);
  await button(page, 'Move line 5').dragTo(line(page, 10), { targetPosition: { x: 100, y: 2 } });
  await expect(line(page, 9)).toContainText('commitSync');
  await button(page, 'Check my code').click();
  await expect(report(page)).toContainText('Bills twice');
  expect(await findings(page, '.app')).toEqual([]);
});

test('edits a teacher’s exercise by keyboard, and keeps the code after a reload', async ({ page }) => {
  await openExercise(page, `~${packJson(lessonJson({ ...billOnce, id: 'for-my-class' }))}`);
  const editor = page.getByRole('region', { name: 'Code', exact: true });
  const workerCount = page.workers().length;

  await test.step('the lines are one Tab stop, and keep the focus', async () => {
    await button(page, 'Step').press('Tab');
    await expect(line(page, 8)).toBeFocused();
    for (let i = 0; i < 3; i++) await page.keyboard.press('ArrowUp');
    for (let i = 0; i < 4; i++) await page.keyboard.press('Alt+ArrowDown');
    await expect(line(page, 9)).toContainText('commitSync');
    await expect(line(page, 9)).toBeFocused();
    await expect(editor.getByRole('status').last()).toContainText('Moved to line 9');
    await page.keyboard.press('Enter');
    await expect(button(page, 'Crash before line 9')).toHaveAttribute('aria-pressed', 'true');
    await page.keyboard.press('Delete');
    await expect(editor.getByRole('row')).toHaveCount(9);
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await page.getByRole('menuitem', { name: /commitAsync/ }).press('Enter');
    await expect(editor.getByRole('row', { name: /commitAsync/ })).toBeFocused();
  });

  await test.step('an edit that does not compile is rejected with its line', async () => {
    await line(page, 7).press('Alt+ArrowUp');
    await expect(editor.getByText(/line 6 would not compile: the variable order is not declared here/)).toBeVisible();
    await expect(line(page, 7)).toContainText('insertBill');
  });

  await test.step('Cancel ends the check and its Workers', async () => {
    await page.getByLabel('max.poll.records').selectOption('1');
    await page.route(/search-worker/, (route) => route.fulfill({ contentType: 'text/javascript', body: '' }));
    await button(page, 'Check my code').press('Enter');
    await expect(report(page).getByRole('progressbar')).toBeVisible();
    await page.keyboard.press('Enter');
    await expect(button(page, 'Check my code')).toBeFocused();
    await expect.poll(() => page.workers().length).toBeLessThanOrEqual(workerCount);
  });

  await test.step('a reload keeps the code, and no run is stored', async () => {
    await page.reload();
    await waitForMachines(page);
    await expect(editor.getByRole('row', { name: /commitAsync/ })).toBeVisible();
    await expect(page.getByLabel('max.poll.records')).toHaveValue('1');
    expect(await page.evaluate(() => indexedDB.databases())).toEqual([]);
    await button(page, 'Back to the starting code').click();
    await expect(line(page, 5)).toContainText('commitSync');
  });

  await test.step('the download is a zip file', async () => {
    const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Download as Java').click()]);
    expect(download.suggestedFilename()).toBe('for-my-class.zip');
    expect(readFileSync(await download.path(), 'latin1')).toMatch(/^PK.*pom\.xml/s);
  });

  await test.step('the ordinary stage stays reachable', async () => {
    await button(page, 'Replicas of orders-0').click();
    await expect(page.locator('.stage-frame')).toBeVisible();
    await chooseLevel(page, 'Cluster');
    await expect(page.getByRole('gridcell', { name: /^orders-0, broker \d, leader/ })).toBeVisible();
    await button(page, 'Back to the exercise').click();
    await expect(headline(page)).toBeVisible();
  });
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 740 }, hasTouch: true, colorScheme: 'dark' });

  test('moves and crashes a line by tapping it', { tag: '@sweep-only' }, async ({ page }) => {
    await openExercise(page);
    await line(page, 5).tap();
    await button(page, 'Move down').tap();
    await expect(line(page, 6)).toContainText('commitSync');
    await line(page, 8).tap();
    await button(page, 'Crash here').tap();
    await expect(button(page, 'Clear crash mark')).toBeVisible();
    await play(page);
    await expect(headline(page)).toHaveText('Order #1035 has no bill.');
    await pause(page);
    await expect(headline(page)).toBeInViewport();
    await expect(button(page, 'Check my code')).toBeInViewport({ ratio: 1 });
    expect(await page.locator('main').evaluate((main) => main.scrollWidth - main.clientWidth)).toBe(0);
    expect(await findings(page, '.app')).toEqual([]);
    await button(page, 'Why?').tap();
    await expect(page.getByRole('dialog', { name: /#1035/ })).toBeVisible();
    expect(await findings(page, '.code-popup')).toEqual([]);
    await page.keyboard.press('Escape');
    await expect(button(page, 'Why?')).toBeFocused();
  });
});
