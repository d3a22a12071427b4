import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from '@playwright/test';

const RETRY_DELAY_MS = 250;

/**
 * Expects a layout check to find nothing once the page has had `settleMs` to settle. The assertion is soft. Unlike the
 * timeout of `expect.poll`, that time does not limit the check itself, which takes seconds on a busy machine.
 */
export async function expectNoProblems(
  findProblems: () => Promise<readonly string[]>,
  { message, settleMs }: { readonly message: string; readonly settleMs: number },
): Promise<void> {
  const settledAt = performance.now() + settleMs;
  for (;;) {
    const isLastTry = performance.now() >= settledAt;
    const problems = await findProblems();
    if (isLastTry || problems.length === 0) return expect.soft(problems, message).toEqual([]);
    await sleep(RETRY_DELAY_MS);
  }
}
