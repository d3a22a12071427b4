import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from '@playwright/test';

const FRAMES_TIMEOUT_MS = 60_000;
const RESPONSE_TIMEOUT_MS = 5000;

/** Waits for animation frames. If they do not come, the error says what in the browser still works. */
export async function waitForFrames(page: Page, count: number): Promise<void> {
  if (await settlesWithin(frames(page, count), FRAMES_TIMEOUT_MS)) return;
  const visibility = page.evaluate(() => document.visibilityState);
  const thread = (await settlesWithin(visibility, RESPONSE_TIMEOUT_MS))
    ? `the main thread responds and the page is ${await visibility}`
    : 'the main thread is blocked';
  const blankFrames = page
    .context()
    .newPage()
    .then((blank) => frames(blank, count));
  const other = (await settlesWithin(blankFrames, RESPONSE_TIMEOUT_MS)) ? 'gets frames' : 'gets none either';
  const size = page.viewportSize();
  throw new Error(`No animation frame at ${size?.width} by ${size?.height}: ${thread}. A blank page ${other}.`);
}

function frames(page: Page, count: number): Promise<void> {
  return page.evaluate(async (total) => {
    for (let frame = 0; frame < total; frame++) await new Promise(requestAnimationFrame);
  }, count);
}

function settlesWithin(work: Promise<unknown>, timeoutMs: number): Promise<boolean> {
  return Promise.race([work.then(() => true), sleep(timeoutMs, false, { ref: false })]);
}
