import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { pageWorkers } from '../../app/session/page-workers.ts';

class IdleWorker {
  onerror: ((event: Event) => void) | null = null;
  onmessage: ((event: { data: number }) => void) | null = null;
  readonly notifications: object[] = [];
  hasEnded = false;

  postMessage(message: object): void {
    this.notifications.push(message);
  }

  terminate(): void {
    this.hasEnded = true;
  }

  /** The number of runs that this Worker received. */
  runCount(): number {
    return this.notifications.filter((message) => 'view' in message).length;
  }

  die(message: string): void {
    this.onerror?.(Object.assign(new Event('error'), { message }));
  }
}

function page() {
  const [runs, histories, deaths]: [IdleWorker[], IdleWorker[], string[]] = [[], [], []];
  const spawnInto = (all: IdleWorker[]) => () => all[all.push(new IdleWorker()) - 1] as unknown as Worker;
  const workers = pageWorkers(spawnInto(runs), spawnInto(histories));
  return {
    runs,
    histories,
    deaths,
    take: () => workers.take((message) => deaths.push(message)),
  };
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('reuses an idle history Worker for the next run', () => {
  const { runs, histories, take } = page();
  take();
  take();
  histories[0]?.onmessage?.({ data: 1 });
  vi.runAllTimers();
  expect(runs).toHaveLength(2);
  expect(histories.map((one) => [one.runCount(), one.hasEnded])).toEqual([[2, false]]);
});

test('terminates a busy history Worker despite stale responses, and serves only the latest run', () => {
  const { histories, take } = page();
  take();
  take();
  take();
  histories[0]?.onmessage?.({ data: 1 });
  vi.runAllTimers();
  histories[0]?.onmessage?.({ data: 2 });
  expect(histories.map((one) => [one.runCount(), one.hasEnded])).toEqual([
    [1, true],
    [1, false],
  ]);
});

test('reports a history Worker crash and starts a new one for the next run', () => {
  const { histories, deaths, take } = page();
  take();
  histories[0]?.die('out of memory');
  take();
  histories[0]?.die('once more');
  expect(deaths).toEqual(['out of memory']);
  expect(histories.map((one) => one.runCount())).toEqual([1, 1]);
});

test('does not fail a waiting run when the previous history Worker crashes', () => {
  const { histories, deaths, take } = page();
  take();
  take();
  histories[0]?.die('out of memory');
  vi.runAllTimers();
  expect(deaths).toEqual([]);
  expect(histories.map((one) => one.runCount())).toEqual([1, 1]);
});
