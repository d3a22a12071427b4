import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from '@playwright/test';

const FRAMES_TIMEOUT_MS = 60_000;
const RESPONSE_TIMEOUT_MS = 5000;

/** Waits for animation frames. If they do not come, the error says whether the page's main thread still responds. */
export async function waitForFrames(page: Page, count: number): Promise<void> {
  const frames = page.evaluate(async (total) => {
    for (let frame = 0; frame < total; frame++) await new Promise(requestAnimationFrame);
  }, count);
  if (await settlesWithin(frames, FRAMES_TIMEOUT_MS)) return;
  const visibility = page.evaluate(() => document.visibilityState);
  const cause = (await settlesWithin(visibility, RESPONSE_TIMEOUT_MS))
    ? `the main thread responds and the page is ${await visibility}`
    : 'the main thread is blocked';
  const size = page.viewportSize();
  throw new Error(`No animation frame at ${size?.width} by ${size?.height}: ${cause}.`);
}

function settlesWithin(work: Promise<unknown>, timeoutMs: number): Promise<boolean> {
  return Promise.race([work.then(() => true), sleep(timeoutMs, false, { ref: false })]);
}
