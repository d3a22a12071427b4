import { expect, test, type Locator, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import {
  brokerCard,
  button,
  chooseFromMore,
  chooseLevel,
  inspector,
  openPaused,
  runPaletteAction,
} from './page-actions.ts';
import { healthy } from './scenes.ts';

/** Tests use by keyboard and screen reader and the command palette. */

/** Presses Tab up to the page's last control. */
async function expectVisibleFocus(page: Page): Promise<void> {
  const stops: { readonly name: string; readonly isSeen: boolean }[] = [];
  while (!(await button(page, 'Terminal').evaluate((last) => last === document.activeElement))) {
    await page.keyboard.press('Tab');
    const stop = await page.evaluate(() => {
      const focused = document.activeElement as HTMLElement;
      const look = (): string =>
        [focused.parentElement ?? focused, focused, ...focused.querySelectorAll('*')]
          .flatMap((element) => [getComputedStyle(element), getComputedStyle(element, '::after')])
          .map((style) => [style.outlineStyle, style.stroke, style.opacity, style.boxShadow, style.background].join())
          .join();
      const withFocus = look();
      focused.blur();
      const isSeen = look() !== withFocus;
      focused.focus();
      return {
        name: focused.ariaLabel ?? focused.textContent.trim(),
        isSeen,
      };
    });
    stops.push(stop);
  }
  expect(stops.length).toBeGreaterThan(20);
  expect(stops.filter(({ isSeen }) => !isSeen)).toEqual([]);
}

test('the page can be used by keyboard and screen reader', async ({ page }) => {
  await openPaused(page, healthy());
  await expect(page.getByRole('status', { name: 'Partition summary' })).toContainText(/orders-0.*broker 1.*leader/);

  await test.step('shows a visible focus indicator at every Tab stop', async () => {
    await expectVisibleFocus(page);
    await page.keyboard.press('c');
    await expect(page.getByRole('gridcell').first()).toBeVisible();
    await page.keyboard.press('i');
    await expect(inspector(page).getByRole('table').first()).toBeVisible();
    await button(page, 'Course').focus();
    await expectVisibleFocus(page);
  });

  await test.step("the keyboard moves through the Inspector's tabs and the More menu", async () => {
    const side = inspector(page);
    await side.getByRole('tab', { name: 'Overview' }).press('ArrowRight');
    await expect(side.getByRole('tab', { name: 'Configs', selected: true })).toBeFocused();
    await expect(side.getByRole('tabpanel', { name: 'Configs' })).toBeVisible();
    const more = button(page, 'More');
    await more.press('ArrowDown');
    await expect(page.getByRole('menuitem').first()).toBeFocused();
    expect(await findings(page, '.menu-list')).toEqual([]);
    await page.keyboard.press('Escape');

    await expect(page.getByRole('menu')).toBeHidden();
    await expect(more).toBeFocused();
  });

  await test.step("enters and leaves a broker's submenus", async () => {
    const broker = button(brokerCard(page, 1), 'Broker 1');
    const item = (name: RegExp): Locator => page.getByRole('menuitem', { name });
    await broker.press('Enter');
    await expect(item(/./).first()).toBeFocused();
    expect(await findings(page, '.menu')).toEqual([]);
    await item(/^Disk/).press('ArrowRight');
    await expect(item(/^Power off mid-write/)).toBeFocused();
    await page.keyboard.press('ArrowDown');
    await expect(item(/^Fill the disk/)).toBeFocused();
    expect(await findings(page, '.submenu')).toEqual([]);
    await page.keyboard.press('ArrowLeft');
    await expect(item(/^Disk/)).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(broker).toBeFocused();
  });

  await test.step('focuses the control of an action that needs a value, and downloads files', async () => {
    const linger = page.getByRole('button', { name: /^linger\.ms/ });
    await runPaletteAction(page, 'producer-1 linger');
    await expect(linger).toBeFocused();
    const keys = page.getByRole('slider', { name: 'Distinct keys' });
    await runPaletteAction(page, 'producer-1 distinct keys');
    await expect(keys).toBeFocused();
    await expect(keys).toBeInViewport({ ratio: 1 });
    await chooseLevel(page, 'Replicas');
    await runPaletteAction(page, 'change config orders');
    await page.getByRole('searchbox').and(page.locator(':focus')).fill('retention.ms');
    await expect(page.getByRole('tabpanel')).toContainText(/Configs of\s*topic orders/);
    const download = page.waitForEvent('download');
    await runPaletteAction(page, 'download broker 2');
    expect((await download).suggestedFilename()).toMatch(/b2.*\.zip$/);
  });

  await test.step('finds and runs an action by name in either language', async () => {
    await chooseFromMore(page, '한국어');
    await expect(page.getByRole('region', { name: '브로커 2' })).toBeVisible();
    await page.keyboard.press('Control+k');
    await expect(page.getByRole('dialog').getByRole('combobox')).toBeFocused();
    await page.keyboard.type('dark theme');
    await expect(page.getByRole('dialog').getByRole('option').first()).toContainText(/테마/);
    await page.keyboard.press('Enter');
    await expect(page.locator('html')).toHaveCSS('color-scheme', 'dark');
    await page.keyboard.press('?');
    await expect(page.getByRole('dialog')).toContainText('키보드 단축키');
  });
});
