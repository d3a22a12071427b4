import { afterEach, expect, test, vi } from 'vitest';
import { awaitedPicture } from './awaited-picture.ts';

afterEach(() => void vi.useRealTimers());

test('machines wait for the picture, also for one that was drawn already, and not for ever', async () => {
  vi.useFakeTimers();
  const [early, late, never] = [awaitedPicture(), awaitedPicture(), awaitedPicture()];
  const started: string[] = [];
  early.drawn();
  for (const [name, picture] of Object.entries({ early, late, never }))
    void picture.wait().then(() => started.push(name));
  await vi.advanceTimersByTimeAsync(100);
  expect(started).toEqual(['early']);
  late.drawn();
  await vi.advanceTimersByTimeAsync(0);
  expect(started).toEqual(['early', 'late']);
  await vi.advanceTimersByTimeAsync(1000);
  expect(started).toEqual(['early', 'late', 'never']);
});
