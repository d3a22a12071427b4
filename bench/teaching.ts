import { readFileSync } from 'node:fs';
import type { Browser, Page } from '@playwright/test';
import { ownLesson } from '../src/lessons/own-lesson.test-support.ts';
import { findResults } from '../src/lessons/results/find-results.ts';
import { encodeHandIn } from '../src/lessons/results/hand-in.ts';
import { median, type Measurement } from './measure.ts';
import { inBrowser, withBuiltPage } from './page.ts';
import { billOnce } from '../src/lessons/course/code/consumers.ts';
import { readProcessWrite } from '../src/lessons/course/code/patterns.ts';
import type { Lesson } from '../src/lessons/format/lesson.ts';

const RELEASED = 'src/testing/released/cb820da6';

/** Measures the teacher's waits, on a lesson about a failover of the default cluster, and the wait for a code check. */
export function measureTeaching(): Promise<Measurement[]> {
  return withBuiltPage((executablePath, url) =>
    inBrowser(executablePath, async (browser) => {
      const page = await browser.newPage();
      await page.addInitScript(
        (draft) => localStorage.setItem(`highwater.drafts.${draft.id}`, JSON.stringify(draft)),
        ownLesson,
      );
      await page.goto(`${url}#/1/draft/${ownLesson.id}`);
      const waits = [...(await measureEdits(page)), ...(await measureResults(page))];
      await page.close();
      for (const lesson of [billOnce, readProcessWrite]) waits.push(await measureCodeCheck(browser, url, lesson));
      return waits;
    }),
  );
}

/** Changes the kill into another fault and back, and waits for the frame that shows the replayed run. */
async function measureEdits(page: Page): Promise<Measurement[]> {
  await page.getByRole('button', { name: 'Edit', exact: true }).nth(1).click();
  const timesMs: number[] = [];
  for (let i = 0; i < 11; i++) {
    await page.waitForTimeout(i === 0 ? 5000 : 1000);
    const timeMs = await page.getByRole('combobox', { name: /^Action/ }).evaluate(async (menu: HTMLSelectElement) => {
      const startMs = performance.now();
      menu.value = menu.value === 'killProcess' ? 'pauseProcess' : 'killProcess';
      menu.dispatchEvent(new Event('change', { bubbles: true }));
      do await new Promise(requestAnimationFrame);
      while (document.querySelector('.script-body[aria-busy=true]') !== null);
      return performance.now() - startMs;
    });
    timesMs.push(timeMs);
  }
  await page.getByRole('combobox', { name: /^Action/ }).selectOption('killProcess');
  return [
    { name: 'script: from an edit to its result, median', value: median(timesMs), unit: 'ms' },
    { name: 'script: from an edit to its result, slowest of 11', value: Math.max(...timesMs), unit: 'ms' },
  ];
}

/**
 * Verifies the released course of four lessons for 30 learners. Each repeats a released result, but thinks for a
 * different time first, of 0 to 58 seconds.
 */
async function measureResults(page: Page): Promise<Measurement[]> {
  const released = findResults(readFileSync(`${RELEASED}/results.txt`, 'utf8')).submissions.flatMap(({ handIn }) =>
    handIn?.ok === true ? handIn.value.results : [],
  );
  const solved = released.filter((one) => released.find(({ lesson }) => lesson === one.lesson) === one);
  const links = Array.from({ length: 30 }, (_, i) => {
    const later = (us: number): number => us + i * 2_000_000;
    const results = solved.map((one) => ({
      ...one,
      commands: one.commands.map(({ atUs, command }) => ({ atUs: later(atUs), command })),
      goalsUs: one.goalsUs.map(later),
      endUs: later(one.endUs),
    }));
    return encodeHandIn({ format: 1, name: `learner ${i}`, studentNumber: '', results });
  });
  await page.getByRole('button', { name: 'Course', exact: true }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'For teachers' }).click();
  await page.getByRole('button', { name: /^Teach/ }).click();
  await page.getByRole('radio', { name: 'Results' }).click();
  await page.getByLabel('Result links').fill(links.join('\n'));
  await page.locator('dialog input[type=file]').first().setInputFiles(`${RELEASED}/course.json`);
  await page.locator('option:checked', { hasText: 'Course:' }).waitFor({ state: 'attached' });
  const framesMs = await page.getByRole('button', { name: 'Verify 30 links' }).evaluate(async (button: HTMLElement) => {
    const frames: number[] = [];
    button.click();
    do {
      const startMs = performance.now();
      await new Promise(requestAnimationFrame);
      frames.push(performance.now() - startMs);
    } while (document.querySelector('dialog progress') !== null);
    return frames;
  });
  return [
    {
      name: 'results: verifying 4 lessons from 30 learners',
      value: framesMs.reduce((sum, ms) => sum + ms) / 1000,
      unit: 's',
    },
    { name: 'results: the longest frame meanwhile', value: Math.max(...framesMs), unit: 'ms' },
    {
      name: 'results: learners whose later moves still reach every goal',
      value: await page.locator('tbody td:nth-child(4)', { hasText: /^\d/ }).count(),
      unit: '',
    },
  ];
}

/** Checks an exercise's solution for the first time, in a fresh profile each time. */
async function measureCodeCheck(browser: Browser, url: string, { id, code }: Lesson): Promise<Measurement> {
  const timesMs: number[] = [];
  for (let i = 0; i < 3; i++) {
    const page = await browser.newPage();
    const saved = { key: `highwater.code.${id}`, text: JSON.stringify({ code: code?.solution, hints: 0 }) };
    await page.addInitScript(({ key, text }) => localStorage.setItem(key, text), saved);
    await page.goto(`${url}#/1/lesson/${id}`);
    await page.waitForTimeout(8000);
    const timeMs = await page.getByRole('button', { name: 'Check my code' }).evaluate(async (button: HTMLElement) => {
      const startMs = performance.now();
      button.click();
      do await new Promise((resolve) => setTimeout(resolve, 20));
      while (document.querySelector('.code-check[data-outcome=passed]') === null);
      return performance.now() - startMs;
    });
    timesMs.push(timeMs);
    await page.close();
  }
  return { name: `code check: the solution of ${id}`, value: median(timesMs) / 1000, unit: 's' };
}
