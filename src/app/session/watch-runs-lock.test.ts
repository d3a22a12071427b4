import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { RUNS_DATABASE } from '../../runtime/storage/runs-contract.ts';
import { FREE_POLLS, POLL_INTERVAL_MS, watchRunsLock } from './watch-runs-lock.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function watchedPage() {
  const lock = { isHeld: false };
  const query = (): Promise<LockManagerSnapshot> =>
    Promise.resolve({ held: [{ name: lock.isHeld ? RUNS_DATABASE : 'another lock' }] });
  const page = Object.assign(new EventTarget(), { document: { hidden: false }, navigator: { locks: { query } } });
  const reports: string[] = [];
  const stop = watchRunsLock(page as unknown as Window, (use) => reports.push(use));
  const poll = (count: number) => vi.advanceTimersByTimeAsync(count * POLL_INTERVAL_MS);
  return { page, lock, reports, stop, poll };
}

test('leaves the lock to a tab that releases it only for a moment', async () => {
  const { lock, reports, poll } = watchedPage();
  await poll(FREE_POLLS - 1);
  lock.isHeld = true;
  await poll(1);
  lock.isHeld = false;
  await poll(FREE_POLLS - 1);
  expect(reports).toEqual([]);
  await poll(1);
  expect(reports).toEqual(['untouched']);
});

test('reports a free lock only while the tab is visible', async () => {
  const { page, reports, poll } = watchedPage();
  page.document.hidden = true;
  await poll(2 * FREE_POLLS);
  expect(reports).toEqual([]);
  page.document.hidden = false;
  await poll(1);
  expect(reports).toEqual(['untouched']);
});

test('counts a key as use of the page, unless it is a modifier', async () => {
  const { page, reports, poll } = watchedPage();
  page.dispatchEvent(Object.assign(new Event('keydown'), { key: 'Control' }));
  await poll(FREE_POLLS);
  page.dispatchEvent(Object.assign(new Event('keydown'), { key: 'k' }));
  await poll(1);
  expect(reports).toEqual(['untouched', 'used']);
});

test('reports nothing once it is stopped, even from a poll in flight', async () => {
  const { reports, stop, poll } = watchedPage();
  await poll(FREE_POLLS - 1);
  vi.advanceTimersByTime(POLL_INTERVAL_MS);
  stop();
  await poll(FREE_POLLS);
  expect(reports).toEqual([]);
});
