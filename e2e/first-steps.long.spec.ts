import { expect, test, type Page } from '@playwright/test';
import { findings } from './axe-findings.ts';
import { CONCEPTS, FIRST_STEPS_CHAPTERS, markTerms } from './bundled.ts';
import { button, lessonPanel, loadPage, openPaused, setSpeed } from './page-actions.ts';

/** Plays the path for beginners. */

test('lesson 1 starts with the first message, and replays it in the explanation', async ({ page }) => {
  await loadPage(page, '/');
  await page.getByRole('radio', { name: 'Simple' }).click();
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

/** Returns the texts in view that have a glossary term which has not been taught. */
async function untaughtTexts(page: Page): Promise<string[]> {
  const { texts, untaught } = await page.evaluate(() => ({
    untaught: document.body.dataset['untaught']?.split(' ') ?? [],
    texts: [...document.querySelectorAll(':is(.main, .foot) :not(.sr-only, .sr-only *)')]
      .filter((element) => element.checkVisibility({ visibilityProperty: true }))
      .flatMap((element) => [...element.childNodes].flatMap((node) => (node instanceof Text ? node.data : []))),
  }));
  const taught = new Set<string>(CONCEPTS.filter((one) => !untaught.includes(one)));
  return texts.filter((text) => markTerms('en', text).some(({ term }) => term !== null && !taught.has(term)));
}

for (const { title, lessons, taskId } of FIRST_STEPS_CHAPTERS)
  test(`Next leads through “${title.en}”, whose stage shows only terms that have been taught`, async ({ page }) => {
    test.slow();
    const lesson = lessonPanel(page);
    const early = new Set<string>();
    await openPaused(page, `lesson/${lessons[0]?.id}?mode=kraft`);
    for (const id of [...lessons.map((one) => one.id), taskId]) {
      await expect(page).toHaveURL(new RegExp(`lesson/${id}`));
      await expect(lesson.locator('.lesson-remember')).toBeHidden();
      if (await page.locator('.timing-menu').isVisible()) await setSpeed(page, 5);
      const turnPage = async (): Promise<boolean> => {
        for (const text of await untaughtTexts(page)) early.add(`${id}: ${text}`);
        const answer = lesson.locator('.lesson-answers:not(:has(:checked)) input').first();
        if (await answer.isVisible()) await answer.check();
        // This key reads on and makes the task's next move.
        await page.keyboard.press('PageDown');
        return lesson.locator('.lesson-remember').isVisible();
      };
      await expect.poll(turnPage, { intervals: [150], timeout: 90_000 }).toBe(true);
      if (id !== taskId) await lesson.getByRole('button', { name: /^Next: / }).click();
    }
    expect([...early]).toEqual([]);
  });
