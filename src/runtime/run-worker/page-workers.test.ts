import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { pageWorkers } from '../../app/session/page-workers.ts';

class IdleWorker extends EventTarget {
  onmessage: ((event: { data: number }) => void) | null = null;
  readonly told: object[] = [];
  hasEnded = false;

  postMessage(message: object): void {
    this.told.push(message);
  }

  terminate(): void {
    this.hasEnded = true;
  }

  /** How many runs it was given. */
  runCount(): number {
    return this.told.filter((message) => 'view' in message).length;
  }

  die(message: string): void {
    this.dispatchEvent(Object.assign(new Event('error'), { message }));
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

test('a history that answers serves the next run too', () => {
  const { runs, histories, take } = page();
  take();
  take();
  histories[0]?.onmessage?.({ data: 1 });
  vi.runAllTimers();
  expect(runs).toHaveLength(2);
  expect(histories.map((one) => [one.runCount(), one.hasEnded])).toEqual([[2, false]]);
});

test('one that is busy is ended, also if it answers an earlier question, or too late, and only the last run that was asked for is served', () => {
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

test('a history that dies is told of, and the next run has a new one', () => {
  const { histories, deaths, take } = page();
  take();
  histories[0]?.die('out of memory');
  take();
  histories[0]?.die('once more');
  expect(deaths).toEqual(['out of memory']);
  expect(histories.map((one) => one.runCount())).toEqual([1, 1]);
});

test('that the history of the run before dies is nothing to the run that waits for it', () => {
  const { histories, deaths, take } = page();
  take();
  take();
  histories[0]?.die('out of memory');
  vi.runAllTimers();
  expect(deaths).toEqual([]);
  expect(histories.map((one) => one.runCount())).toEqual([1, 1]);
});
