import { expect, test, type Page } from '@playwright/test';
import { highWatermark } from '../src/lessons/course/commits/high-watermark.ts';
import { inSyncReplicas } from '../src/lessons/course/commits/in-sync-replicas.ts';
import { twoReplicas } from '../src/lessons/course/replicas/two-replicas.ts';
import { packJson } from '../src/scenario/links/packed-link.ts';
import { lessonsKo } from '../src/ui/i18n/lessons-ko.ts';
import { setSpeed, toPrediction, openCourse } from './page-actions.ts';

/** Plays lessons through the UI. */

const panel = (page: Page) => page.getByRole('complementary', { name: 'Lesson', exact: true });

test(
  'opens a lesson from the map, takes a prediction and a task, shows the outcome and remembers completion',
  { tag: '@journey' },
  async ({ page }) => {
    test.setTimeout(180_000);
    await page.goto('/?lang=en');
    await openCourse(page);
    const entry = page.getByRole('button', { name: /Consumers read only committed records/ });
    await expect(entry.locator('b')).toHaveText(highWatermark.title.en);
    await page.getByRole('radio', { name: 'By question' }).click();
    await expect(entry.locator('b')).toHaveText(highWatermark.question.en);
    await entry.click();
    const next = panel(page).getByRole('button', { name: 'Next' });
    await expect(panel(page).getByText(/Broker 1 is the leader of orders-0/)).toBeVisible({ timeout: 60_000 });
    const second = panel(page).getByText(/A record is committed once all/);
    for (const back of [
      () => panel(page).getByRole('button', { name: 'Back' }).click(),
      () => page.keyboard.press('ArrowLeft'),
    ]) {
      await next.click();
      await expect(second).toBeVisible();
      await back();
      await expect(second).toBeHidden();
    }
    await page.getByRole('button', { name: 'Play', exact: true }).click();
    // The run stays paused until there is a prediction.
    const run = panel(page).getByRole('button', { name: 'Try it' });
    await expect(run).toBeDisabled();
    await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
    await panel(page)
      .getByLabel(/Nothing until broker 3 reconnects/)
      .check();
    await run.click();
    await page.getByRole('button', { name: 'Broker 3', exact: true }).click();
    for (const name of [/^Network/, /Broker 1/i]) await page.getByRole('menuitem', { name }).click();
    await setSpeed(page, 5);
    await expect(panel(page).getByText('Not quite')).toBeVisible({ timeout: 90_000 });
    await expect(panel(page).getByRole('definition')).toHaveText([
      /^Nothing until broker 3/,
      /^Nothing at first, then everything/,
    ]);
    // The feedback on the answer is part of the verdict, and the numbered steps start after it.
    await expect(panel(page).locator('.lesson-verdict')).toContainText('Kafka waits only for members of the ISR.');
    await expect(panel(page).getByRole('listitem')).toHaveCount(0);
    await next.click();
    await expect(panel(page).getByRole('listitem')).toHaveText([/^1The leader kept appending records/]);
    // The run pauses at the time that the text describes.
    await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
    for (let step = 0; step < 8; step++) await page.keyboard.press('ArrowRight');
    await expect(panel(page).getByText('Key takeaway')).toBeVisible();
    await panel(page).getByRole('button', { name: 'Continue in the sandbox' }).click();
    await expect(panel(page)).toBeHidden();
    await page.reload();
    await openCourse(page);
    await expect(page.getByRole('dialog').getByText(/^1 of \d+ done$/)).toBeVisible({ timeout: 60_000 });
  },
);

test('plays a lesson from a link with a custom seed, in Korean', async ({ page }) => {
  test.setTimeout(180_000);
  await page.goto('/?lang=ko#/1/lesson/one-replica?seed=7');
  const lesson = page.getByRole('complementary', { name: '레슨' });
  await expect(lesson.getByText(/복제 계수는 1이라/)).toBeVisible({ timeout: 60_000 });
  for (let step = 0; step < 2; step++) await lesson.getByRole('button', { name: '다음' }).click();
  await lesson.getByLabel(/브로커 1이 돌아올 때까지/).check();
  await lesson.getByRole('button', { name: '해 보기', exact: true }).click();
  await page.getByRole('button', { name: '브로커 1 강제 종료' }).click();
  await expect(lesson.locator('.goal-reached')).toHaveCount(1, { timeout: 90_000 });
  await page.getByRole('button', { name: '브로커 1 재시작' }).click();
  await setSpeed(page, 5);
  await expect(lesson.getByText('예측한 대로입니다')).toBeVisible({ timeout: 90_000 });
  for (let step = 0; step < 4; step++) await page.keyboard.press('ArrowRight');
  await lesson.getByRole('button', { name: twoReplicas.title.ko }).click();
  await expect(lesson.getByRole('heading', { name: twoReplicas.title.ko })).toBeVisible();
  await expect(lesson.getByText(/min\.insync\.replicas/)).toBeVisible({ timeout: 60_000 });
});

test('gives three hints, the last of which does the task, survives a reload, and can restart', async ({ page }) => {
  test.setTimeout(180_000);
  await page.goto('/?lang=en#/1/lesson/high-watermark');
  await expect(panel(page).getByText(/Broker 1 is the leader of orders-0/)).toBeVisible({ timeout: 60_000 });
  for (let step = 0; step < 3; step++) await page.keyboard.press('ArrowRight');
  await panel(page)
    .getByLabel(/Nothing at first/)
    .check();
  await panel(page).getByRole('button', { name: 'Try it' }).click();
  await panel(page).getByRole('button', { name: 'Give me a hint' }).click();
  await panel(page).getByRole('button', { name: 'Tell me what to press' }).click();
  await panel(page).getByRole('button', { name: 'Show me the next step' }).click();
  const cutLink = page.getByText('link to leader cut');
  await expect(cutLink).toBeVisible();
  // A reload keeps both the run and the lesson's progress.
  await page.reload();
  await expect(panel(page).getByRole('button', { name: 'Restart the task' })).toBeVisible({ timeout: 60_000 });
  await expect(cutLink).toBeVisible();
  await setSpeed(page, 5);
  await expect(panel(page).getByText('As you predicted')).toBeVisible({ timeout: 60_000 });
  await expect(page.getByText(/whole cluster lost power/i)).toHaveCount(0);
  await panel(page).getByRole('button', { name: 'Back', exact: true }).click();
  await panel(page).getByRole('button', { name: 'Restart the task' }).click();
  await expect(panel(page).getByRole('button', { name: 'Try it' })).toBeVisible();
  await expect(cutLink).toBeHidden();
});

test('opens a custom lesson from a link, completes it by keyboard, and shares it with another seed', async ({
  page,
  context,
}) => {
  test.setTimeout(180_000);
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const own = { ...inSyncReplicas, title: { en: 'For my class', ko: '우리 반 레슨' } };
  const link = `#/1/lesson/~${packJson(own)}`;
  await page.goto(`/?lang=en${link}`);
  await expect(panel(page).getByText(/The ISR of orders-0 lists/)).toBeVisible({ timeout: 60_000 });
  await expect(panel(page).getByRole('heading', { name: own.title.en })).toBeVisible();
  for (let step = 0; step < 2; step++) await page.keyboard.press('ArrowRight');
  for (let answer = 0; answer < 3; answer++) {
    await expect(panel(page).getByRole('radio').nth(answer)).not.toBeChecked();
    await page.keyboard.press('ArrowDown');
    await expect(panel(page).getByRole('radio').nth(answer)).toBeChecked();
  }
  await page.keyboard.press('ArrowRight');
  await expect(panel(page).getByText('Your turn')).toBeVisible();
  await page.keyboard.press('ArrowRight');
  await expect(panel(page).locator('.goal-reached')).toHaveCount(1, { timeout: 90_000 });
  await page.keyboard.press('ArrowRight');
  await expect(panel(page).getByText('As you predicted')).toBeVisible({ timeout: 90_000 });
  for (let step = 0; step < 4; step++) await page.keyboard.press('PageDown');
  await panel(page)
    .getByText(/^Compare with a recording/)
    .click();
  await expect(panel(page).locator('.recorded .deed', { hasText: '+0.0 s' })).toHaveText([
    /Broker 3 paused/,
    /SIGSTOP/,
  ]);
  await expect(panel(page).getByLabel(/^Seed/)).toBeHidden();
  await panel(page).getByText('For teachers').click();
  await panel(page).getByLabel(/^Seed/).selectOption('3');
  await panel(page).getByRole('button', { name: 'Copy a link to this lesson' }).click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toMatch(/#\/1\/lesson\/~.+\?seed=3$/);
});

test("lists a custom lesson's errors by location, and opens a lesson from a file", async ({ page }) => {
  test.setTimeout(240_000);
  await page.goto('/?lang=en');
  await openCourse(page);
  await page.getByRole('button', { name: 'Open or write your own' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Start from an example' }).click();
  await expect(dialog.getByText('The lesson is valid.')).toBeVisible();
  const text = dialog.getByRole('textbox', { name: 'The lesson as JSON' });
  const example = await text.inputValue();
  await text.fill(
    JSON.stringify({ ...(JSON.parse(example) as object), remember: { en: 'Broker {leader("x")}', ko: '' }, seed: 3 }),
  );
  await expect(dialog.getByText(/^2 problems$/)).toBeVisible();
  await expect(dialog.getByRole('listitem').filter({ hasText: 'remember.en' })).toBeVisible();
  const chooser = page.waitForEvent('filechooser');
  await dialog.getByRole('button', { name: 'Choose a file…' }).click();
  await (await chooser).setFiles({ name: 'lesson.json', mimeType: 'application/json', buffer: Buffer.from(example) });
  await expect(text).toHaveValue(example);
  await dialog.getByRole('button', { name: 'Check with five seeds' }).click();
  await expect(dialog.getByRole('status')).toContainText('All claims hold with five seeds', {
    timeout: 150_000,
  });
  await dialog.getByRole('button', { name: 'Play it', exact: true }).click();
  await expect(panel(page)).toBeVisible();
});

test('includes every lesson with its link and a 50-minute plan in the handout', async ({ page }) => {
  await page.goto('/?handout&lang=en');
  await expect(page.getByRole('heading', { name: 'A 50-minute class' })).toBeVisible();
  const links = page.getByRole('link');
  expect(await links.count()).toBeGreaterThan(30);
  await expect(links.first()).toHaveAttribute('href', /#\/1\/lesson\/[a-z0-9-]+$/);
  await expect(page.getByRole('rowheader').last()).toHaveText(/–50 min$/);
  await page.getByLabel(/^Seed/).selectOption('4');
  await expect(links.first()).toHaveAttribute('href', /\?seed=4$/);
  await page.goto('/?handout&lang=ko');
  await expect(page.getByRole('heading', { name: lessonsKo.paper.plan })).toBeVisible();
  await expect(page.getByText(twoReplicas.remember.ko).first()).toBeVisible();
  await expect(page.getByText(twoReplicas.title.en)).toHaveCount(0);
});

test('keeps the task, new hints and the cluster health visible during a lesson on a phone', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/?paused&lang=en#/1/lesson/idle-consumer');
  await expect(page.locator('.transport .play')).toBeEnabled({ timeout: 60_000 });
  await toPrediction(page);
  await panel(page).getByRole('radio').first().check();
  await panel(page).getByRole('button', { name: 'Try it' }).click();
  for (const name of ['Give me a hint', 'Tell me what to press']) {
    await panel(page).getByRole('button', { name }).click();
    await expect(page.locator('.lesson-hint').last()).toBeInViewport({ ratio: 1 });
    await expect(page.locator('.lesson-turn')).toBeInViewport({ ratio: 1 });
  }
  await page.setViewportSize({ width: 375, height: 667 });
  await expect(page.getByText('All replicas are in sync.')).toBeInViewport({ ratio: 1 });
  await expect.poll(async () => (await page.locator('.stage-frame').boundingBox())?.height).toBeGreaterThanOrEqual(282);
  await page.getByRole('button', { name: 'Add a consumer' }).click();
  await expect(page.getByRole('dialog')).toBeVisible();
});

test('keeps the hint button in place, and opens a glossary card only after the pointer moves', async ({ page }) => {
  await page.goto('/?paused&lang=en#/1/lesson/one-replica');
  await toPrediction(page);
  await panel(page).getByRole('radio').first().check();
  await panel(page).getByRole('button', { name: 'Try it' }).click();
  const hint = panel(page).getByRole('button', { name: 'Give me a hint' });
  const top = (await hint.boundingBox())?.y;
  await hint.click();
  expect((await panel(page).getByRole('button', { name: 'Tell me what to press' }).boundingBox())?.y).toBe(top);
  // The browser sends these events, but no pointermove, when a term appears under a resting pointer.
  const term = page.locator('.lesson-hint .term').first();
  await term.dispatchEvent('pointerover', { pointerType: 'mouse' });
  await page.waitForTimeout(700);
  await expect(page.locator('.term-card')).toBeHidden();
  await term.hover();
  await expect(page.locator('.term-card')).toBeVisible();
});
