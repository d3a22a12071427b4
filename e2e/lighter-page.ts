import type { Page } from '@playwright/test';

/** Two changes to the browser that save much of a test's processor time, and change no run. */

const configuredPages = new WeakSet<Page>();

/** Makes the following loads draw fewer frames, and fetch a lazy chunk only when it is shown. */
export async function lightenPage(page: Page): Promise<void> {
  if (configuredPages.has(page)) return;
  configuredPages.add(page);
  await page.addInitScript(limitFrameRate);
  // The page waits for an idle moment before it preloads each chunk.
  await page.addInitScript(() => Object.assign(window, { requestIdleCallback: () => 0 }));
}

/** Exempts a page from `lightenPage`, for a test of motion, of preloading, or of the page exactly as users get it. */
export function keepPageUnchanged(page: Page): void {
  configuredPages.add(page);
}

/**
 * Runs in the page: gives each animation loop at most ten frames a second. Virtual time passes just as fast. The limit is
 * lifted just after each input, because a menu needs frames to open, to take the focus and to close.
 */
export function limitFrameRate(): void {
  if ('hasLimitedFrameRate' in window) return;
  const intervalMs = 100;
  const request = window.requestAnimationFrame.bind(window);
  const cancel = window.cancelAnimationFrame.bind(window);
  const nextMs = new WeakMap<FrameRequestCallback, number>();
  const waiting = new Set<number>();
  let lastInputMs = -Infinity;
  for (const type of ['keydown', 'pointerdown'])
    window.addEventListener(type, () => void (lastInputMs = performance.now()), { capture: true });
  Object.assign(window, {
    hasLimitedFrameRate: true,
    requestAnimationFrame: (callback: FrameRequestCallback): number => {
      const run = (nowMs: number): void => {
        // All loops wait for the same moment, so that they share a frame.
        nextMs.set(callback, (Math.round(nowMs / intervalMs) + 1) * intervalMs);
        callback(nowMs);
      };
      const delayMs = (nextMs.get(callback) ?? 0) - performance.now();
      if (delayMs <= 0 || performance.now() - lastInputMs < 2 * intervalMs) return request(run);
      // A negative id cannot be confused with one of the browser's.
      const id: number = -window.setTimeout(() => request((nowMs) => waiting.delete(id) && run(nowMs)), delayMs);
      waiting.add(id);
      return id;
    },
    cancelAnimationFrame: (id: number) => (id < 0 ? waiting.delete(id) : cancel(id)),
  });
}
