import { expect, test, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { button, lessonPanel, loadPage, setSpeed, toPrediction } from './page-actions.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const statuses = (page: Page) => page.locator('.network-client .network-status');

async function apply(page: Page, choices: Record<string, string>): Promise<void> {
  for (const [label, value] of Object.entries(choices)) await page.getByLabel(label).selectOption(value);
  await button(page.locator('.network-scene'), 'Apply and restart').last().click();
}

test(
  'a producer that cannot bootstrap is repaired from its card, also if broker 1 is killed first',
  { tag: '@sweep-only' },
  async ({ page }) => {
    await loadPage(page, './#/1/lesson/find-the-leader');
    await expect(statuses(page)).toHaveText(['Not running']);
    await toPrediction(page);
    await page.getByLabel(/^The producer sends/).check();
    await button(page, 'Try it').click();
    await setSpeed(page, 5);
    await page.locator('[data-host=b1] .process-button').click();
    await button(page, 'Start the producer').click();
    await expect(statuses(page)).toHaveText(['Cannot send']);
    await expect(button(page, 'Apply and restart')).toBeInViewport({ ratio: 1 });
    expect(await findings(page, '.main')).toEqual([]);
    await apply(page, { 'Producer: bootstrap.servers': 'kafka-2:9092' });
    await expect(lessonPanel(page).getByText('As you predicted')).toBeVisible();
  },
);
