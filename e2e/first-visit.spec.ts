import { expect, test, type Locator, type Page } from '@playwright/test';
import { highWatermark } from './bundled.ts';
import {
  button,
  expectAllInvariantsHold,
  lessonPanel,
  loadPage,
  openCourse,
  openFromCourse,
  setSpeed,
  toPrediction,
  waitForMachines,
} from './page-actions.ts';

/** The journeys of a new user. */

// A fresh profile opens in Simple.
test.use({ storageState: { cookies: [], origins: [] }, contextOptions: { reducedMotion: 'no-preference' } });

const card = (page: Page, name: string): Locator => page.getByRole('region', { name, exact: true });

/** Returns the offset and value of each record that a broker shows. */
function recordsOn(page: Page, brokerId: number): Promise<string[]> {
  return card(page, `Broker ${brokerId}`).locator('.record').allTextContents();
}

test('a message is replicated and read, and no record is lost through a failover and a reload', async ({ page }) => {
  await loadPage(page, '/');
  await waitForMachines(page);
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Apache Kafka');
  const controls = page.locator('button, a[href], input, select, textarea, summary, [tabindex]:not([tabindex="-1"])');
  expect((await controls.filter({ visible: true }).allTextContents()).slice(30)).toEqual([]);

  await expect(page.locator('.control-pill')).toContainText('KRaft');
  await page.getByRole('textbox', { name: 'Message' }).fill('hello, <b>Kafka</b>');
  await button(page, 'Send').click();
  await expect(card(page, 'Consumer').locator('.mine')).toContainText('hello, <b>Kafka</b>');
  await button(page, 'Pause').click();
  for (const id of [1, 2, 3])
    await expect(card(page, `Broker ${id}`).locator('.record.mine')).toContainText('hello, <b>');

  await button(page, 'Kill the leader').click();
  await expect(card(page, 'Control plane').getByRole('timer')).toContainText('Session expires in');
  await button(page, 'Play').click();
  await expect(card(page, 'Buffered')).toContainText('order #');
  await setSpeed(page, 10);
  await expect(card(page, 'Broker 2')).toContainText('Leader');
  await button(page, 'Restart broker 1').click();
  await expect(card(page, 'Broker 1')).toContainText(/Follower\s*in sync/);

  await button(page, 'Pause').click();
  await expect(button(page, 'Play')).toBeVisible();
  await page.reload();
  await waitForMachines(page);
  await expect(card(page, 'Your message').locator('.done')).toHaveCount(6);
  await expect(page.locator('body')).not.toContainText(/\blost\b|data loss/i);

  // The producer numbers its orders from 1035. If none is missing or repeated, the message alone shifts their offsets.
  for (const id of [1, 2, 3]) {
    const rows = (await recordsOn(page, id)).map((row) => row.split('order #').map(Number));
    expect(new Set(rows.map(([offset = 0, number = 0]) => number - offset))).toEqual(new Set([1034]));
  }
  await page.getByRole('radio', { name: 'Detailed' }).click();
  await expectAllInvariantsHold(page);
});

test('a lesson from the course takes a prediction and a task, shows the outcome and counts as done', async ({
  page,
}) => {
  await loadPage(page, '/');
  await openFromCourse(page, highWatermark.question.en);
  const lesson = lessonPanel(page);
  await toPrediction(page);
  await expect(button(lesson, 'Try it')).toBeDisabled();
  await lesson.getByLabel(/Nothing, until broker 3/).check();
  await button(lesson, 'Try it').click();
  await button(page, 'Broker 3').click();
  for (const name of [/^Network/, /Broker 1/i]) await page.getByRole('menuitem', { name }).click();
  await setSpeed(page, 10);
  await expect(lesson.locator('.lesson-verdict.wrong')).toBeVisible();
  await expect(lesson.locator('.lesson-question')).toContainText(highWatermark.prediction.question.en.slice(0, 20));
  await expect(lesson.locator('dd', { hasText: /Nothing, until broker 3/ }).locator('.lesson-reply')).toBeVisible();
  await button(lesson, 'Next').click();
  // The run pauses at the time that the text describes.
  await expect(button(page, 'Play')).toBeVisible();
  for (let step = 0; step < 8; step++) await page.keyboard.press('ArrowRight');
  await button(lesson, 'Continue in the sandbox').click();
  await expect(lesson).toBeHidden();
  await page.reload();
  await openCourse(page);
  await expect(page.getByRole('dialog').getByRole('region', { name: 'First steps' })).toContainText(
    /\D1 of \d+ lessons/,
  );
});
