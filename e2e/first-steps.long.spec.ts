import { expect, test } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { button, lessonPanel, loadPage } from './page-actions.ts';

/** `src/ui/lessons/first-steps.long.test.ts` plays the whole path for beginners. */

test('lesson 1 starts with the first message, and replays it in the explanation', async ({ page }) => {
  await loadPage(page, '/');
  await button(page, 'Start the course').click();
  const lesson = lessonPanel(page);
  const records = page.locator('.log-cell b');
  await expect(page.getByRole('heading', { name: 'The log is empty.' })).toBeVisible();
  for (const name of ['Play', 'Terminal', 'Why?', 'Send']) await expect(button(page, name)).toBeHidden();
  await button(lesson, 'Next').click();
  await page.getByRole('textbox', { name: 'Message' }).fill('undone');
  await button(page, 'Send').click();
  await expect(records).toHaveText(['undone']);
  await button(lesson, 'Back').click();
  await expect(records).toHaveCount(0);
  for (const [i, text] of ['<b>one</b>', 'two'].entries()) {
    await page.getByRole('textbox', { name: 'Message' }).fill(text);
    await button(page, 'Send').click();
    await expect(records.nth(i)).toHaveText(text);
    await expect(page.locator('.notice')).toHaveCount(0);
    await expect(button(lesson, 'Hand in')).toBeHidden();
  }
  await button(lesson, 'Next').click();
  await expect(records).toHaveText(['<b>one</b>']);
  expect(await findings(page, '.app')).toEqual([]);
  for (let i = 0; i < 2; i++) await button(lesson, 'Next').click();
  await expect(records).toHaveCount(2);
  await expect(lesson.getByRole('region', { name: 'In production' }).getByRole('link')).toHaveAttribute(
    'href',
    /^https:\/\/kafka\.apache\.org\/./,
  );
});
