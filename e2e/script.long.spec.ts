import { expect, test, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { button, chooseFromMore, loadPage, waitForMachines } from './page-actions.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const replayed = (page: Page) => expect(page.locator('.script-body')).toHaveAttribute('aria-busy', 'false');

async function copy(page: Page, original: string): Promise<void> {
  await loadPage(page, '/?paused');
  await waitForMachines(page);
  await chooseFromMore(page, /^Teach/);
  await page.getByLabel('Or start from').selectOption(original);
  await button(page, 'Copy and edit').click();
  await replayed(page);
}

test(
  'typing goes to the step that was just added, and a second tab discards no edit',
  { tag: '@sweep-only' },
  async ({ page, context }) => {
    await copy(page, 'scenario:default-cluster');
    const other = await context.newPage();
    await loadPage(other, page.url());
    await replayed(other);
    for (const text of ['first caption', 'second caption']) {
      await button(page, 'Add: Caption').click();
      await page.keyboard.type(text);
    }
    const steps = [/starts$/, /first caption/, /second caption/];
    await expect(other.locator('.script-steps > li')).toHaveText(steps);
    expect(await findings(page, '.left-dock')).toEqual([]);
    await other.getByLabel('Lesson title').fill('From the other tab');
    await expect(page.getByLabel('Lesson title')).toHaveValue('From the other tab');
    await expect(page.locator('.script-steps > li')).toHaveText(steps);

    await test.step('the draft is not stored as a run', async () => {
      await other.close();
      await button(page, 'Close the script').click();
      await chooseFromMore(page, /^Recent runs/);
      await expect(page.locator('.recent-runs li')).toHaveCount(1);
    });
  },
);
