import { expect, test } from '@playwright/test';
import { builtInScenarios, FURTHER_PATHS, hotKey, PATHS } from './bundled.ts';
import { button, lessonPanel, loadPage, openCourse } from './page-actions.ts';

test('the course map keeps the learner’s path, holds the scenarios, and finds a pasted error', async ({ page }) => {
  await loadPage(page, `./#/1/lesson/${hotKey.id}`);
  await expect(lessonPanel(page)).toContainText(/Writing applications · Lesson \d+ of/);
  await openCourse(page);
  const map = page.getByRole('dialog');
  await expect(button(map, 'Continue')).toBeFocused();

  await test.step('Help and Close are on one row', async () => {
    for (const width of [320, 1366]) {
      await page.setViewportSize({ width, height: 650 });
      const help = await map.getByRole('link', { name: 'Help' }).boundingBox();
      expect((await button(map, 'Close').boundingBox())?.y).toBeCloseTo(help?.y ?? NaN, -1);
    }
  });

  await test.step('the articles and all three kinds of practice are in view beside a long chapter', async () => {
    await map.getByText('Connecting and producing', { exact: true }).dispatchEvent('click');
    await map.evaluate((dialog) => dialog.scrollTo(0, 0));
    for (const name of [/^Challenges/, /^Code exercises/, /^On call/])
      await expect(map.getByRole('button', { name })).toBeInViewport({ ratio: 1 });
    await expect(map.getByRole('link', { name: /^How Kafka replicates/ })).toHaveAttribute(
      'href',
      'help/learn/replication.html',
    );
    await expect(map.getByRole('link', { name: /^Why Kafka is fast/ })).toBeInViewport();
    await map.getByText('Connecting and producing', { exact: true }).dispatchEvent('click');
  });

  await test.step('each scenario has one place', async () => {
    const lists = [...PATHS, ...FURTHER_PATHS].flatMap(({ chapters }) => chapters);
    const names: string[] = [];
    for (const { title } of lists) {
      await map.getByText(title.en, { exact: true }).dispatchEvent('click');
      const rows = map.locator('.course-watch, ul.course-entries button');
      names.push(...(await rows.evaluateAll((all) => all.map((row) => row.ariaLabel ?? `Watch: ${row.textContent}`))));
    }
    expect(names.toSorted()).toEqual(builtInScenarios.map(({ title }) => `Watch: ${title.en}`).toSorted());
  });

  await test.step('looking at other paths changes nothing', async () => {
    await expect(button(map, 'Continue')).toHaveAccessibleDescription(/Writing applications · Lesson/);
    expect(await page.evaluate(() => localStorage.getItem('highwater.lesson-path'))).toBe('writing-applications');
  });

  await test.step('Escape clears the search, and the keyboard opens an error’s lesson', async () => {
    await page.keyboard.type('/acks');
    await expect(map.getByRole('searchbox')).toHaveValue('acks');
    await page.keyboard.press('Escape');
    await expect(map.getByRole('searchbox')).toBeEmpty();
    await page.keyboard.insertText('org.apache.kafka.common.errors.NotEnoughReplicasException');
    await expect(map.getByText('The leader rejected a write')).toBeVisible();
    for (const key of ['ArrowDown', 'Enter']) await page.keyboard.press(key);
    await expect(lessonPanel(page)).toContainText('First steps · Lesson');
    await expect(page).toHaveURL(/three-replicas/);
  });
});
