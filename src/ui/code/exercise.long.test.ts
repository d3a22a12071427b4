// @vitest-environment dom
import { expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { billOnce } from '../../lessons/course/code/consumers.ts';
import { decodeResultLink } from '../../lessons/results/result-link.ts';
import { pressKeys } from '../../testing/learners/grid-actions.ts';
import { openLink, textsOf } from '../lessons/live-page.test-support.tsx';

const HEADLINE = '.code-headline h2';
const REPORT = '[aria-label="Check my code"]';
const line = (number: number) => `[data-line="${number}"]`;

test('a crash of the starting code leaves an order without a bill, until it is rewound', async () => {
  const page = await openLink('#/1/lesson/code-bill-once');
  await page.untilText('.app', 'Exercise 5 of 10');
  for (const number of [1, 2, 3, 4, 5]) {
    await page.click('Step');
    await page.untilText(line(number), 'Runs next');
  }
  await page.untilText('.app', 'Returned by the last poll()');

  await page.click('Crash before line 8', 'Play');
  await page.untilTexts(HEADLINE, ['Order #1035 has no bill.']);
  await page.click('Pause', 'Why?');
  await page.untilText('.code-popup', 'crashes before line 8');
  await page.press('Escape');
  await page.click('Configs');
  await page.untilText('.code-popup', 'session.timeout.ms=10000');
  await page.press('Escape');
  expect(textsOf(line(8)).join()).toContain('Crashed before this line at');

  await pressKeys(required(document.querySelector('[role=slider]'), 'the timeline'), 'Home');
  await page.untilTexts(HEADLINE, ['Press Step or Play to run the code.']);
  expect(textsOf(line(8)).join()).not.toContain('Crashed');
});

test('a late commit bills twice, and an idempotent insert passes and is handed in', async () => {
  const page = await openLink('#/1/lesson/code-bill-once');
  for (const number of [5, 6, 7, 8]) {
    await page.untilText(line(number), 'commitSync');
    const move = new KeyboardEvent('keydown', { key: 'ArrowDown', altKey: true, bubbles: true });
    document.querySelector(line(number))?.dispatchEvent(move);
  }
  await page.untilText(line(9), 'commitSync');
  await page.click('Check my code');
  await page.untilText(REPORT, 'Bills twice');
  await page.click('Play this case');
  await page.untilText(HEADLINE, /^Order #\d+ was billed more than once\.$/);
  await page.untilText('[aria-label="Table bills"]', '×2');

  await page.click('Remove line 7');
  await page.untilTexts('.timeline .clock', ['00:00']);
  expect(textsOf(REPORT).join()).not.toContain('Bills twice');
  await page.click('Add a statement', /insertBillIfAbsent/);
  await page.untilText(line(7), 'insertBillIfAbsent');
  await page.click('Check my code');
  await page.untilText(REPORT, 'Your code meets the goal');
  expect(textsOf(REPORT).join()).toContain(billOnce.remember.en);

  const result = decodeResultLink(new URL(await page.linkFrom('Hand in')).hash);
  expect(JSON.stringify(result)).toContain(JSON.stringify(billOnce.code?.solution.program));
  await page.click('Next exercise');
  await page.untilText('.app', 'Exercise 6 of 10');
  await page.click('Course');
  await page.untilTexts('dialog button:has(.course-done)', ['Bill every order exactly once']);
});
