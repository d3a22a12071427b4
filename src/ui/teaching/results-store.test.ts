import { expect, onTestFinished, test, vi } from 'vitest';
import type { LessonWorker } from '../../app/lessons/resolve-in-worker.ts';
import { ownLesson } from '../../lessons/own-lesson.test-support.ts';
import { assumeSolved, handInLink, resultAt } from '../../lessons/results/tables.test-support.ts';
import { resultsStore, verifyResults } from './results-store.ts';

vi.mock('../../app/lessons/resolve-in-worker.ts', () => ({
  failureOf: () => ({ reason: '' }),
  withLessonWorker: (work: (worker: Pick<LessonWorker, 'call'>) => Promise<void>) =>
    work({ call: () => Promise.resolve({ kind: 'otherVersion' } as never) }),
}));

test('verdicts that arrive together rebuild the table once, and none is left out', async () => {
  vi.stubGlobal('navigator', { hardwareConcurrency: 2 });
  onTestFinished(() => void vi.unstubAllGlobals());
  const links = Array.from({ length: 50 }, (_, hints) => handInLink('', '', resultAt(ownLesson, { hints })));
  const shownCounts = new Set<number>();
  onTestFinished(resultsStore.subscribe(({ table }) => shownCounts.add(table?.results.verdicts.size ?? 0)));
  await verifyResults(ownLesson, { ...assumeSolved(links), verdicts: new Map() });
  expect([[...shownCounts], resultsStore.getState().controller]).toEqual([[0, 50], null]);
});
