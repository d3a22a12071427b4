import { createStore } from 'zustand/vanilla';
import { withLessonWorker, failureOf, type LessonWorker } from '../../app/lessons/resolve-in-worker.ts';
import { workerCountFor } from '../../app/workers/service-client.ts';
import type { Assignment } from '../../lessons/assignment.ts';
import type { ClassResults } from '../../lessons/results/class-results.ts';

interface ResultsState {
  /** The pasted text. It names learners, so it is not stored. */
  readonly text: string;
  /** The lesson and course files that the teacher has added, newest first. */
  readonly files: readonly Assignment[];
  readonly table: { readonly assignment: Assignment; readonly results: ClassResults } | null;
  /** Cancels the verification, while one is running. */
  readonly controller: AbortController | null;
}

/** The results outlive their dialog. */
export const resultsStore = createStore<ResultsState>(() => ({ text: '', files: [], table: null, controller: null }));

export function addLinks(added: string): void {
  resultsStore.setState(({ text }) => ({ text: text === '' ? added : `${text}\n${added}` }));
}

export function cancelVerification(): void {
  resultsStore.getState().controller?.abort();
  resultsStore.setState({ controller: null });
}

/** Each update rebuilds the whole table, so verdicts that arrive within this time share one. */
const UPDATE_INTERVAL_MS = 250;

/** Replays the results in a pool of Workers, and fills in the table as the verdicts arrive. */
export async function verifyResults(assignment: Assignment, results: ClassResults): Promise<void> {
  cancelVerification();
  const controller = new AbortController();
  const verdicts = new Map(results.verdicts);
  let timer: ReturnType<typeof setTimeout> | undefined;
  const update = (): void => {
    clearTimeout(timer);
    timer = undefined;
    resultsStore.setState({ table: { assignment, results: { ...results, verdicts: new Map(verdicts) } } });
  };
  // Finishing aborts too, so the table always ends with every verdict that has arrived.
  controller.signal.addEventListener('abort', update);
  resultsStore.setState({ table: { assignment, results }, controller });
  // The Workers share this iterator.
  const queue = results.attempts.values();
  const work = async (worker: LessonWorker): Promise<void> => {
    for (const attempt of queue) {
      const verdict = await worker
        .call('verify', attempt)
        .catch((error: unknown) => ({ kind: 'failed', message: failureOf(error).reason }) as const);
      if (controller.signal.aborted) return;
      verdicts.set(attempt, verdict);
      timer ??= setTimeout(update, UPDATE_INTERVAL_MS);
    }
  };
  const length = Math.min(results.attempts.length, workerCountFor(navigator.hardwareConcurrency));
  await Promise.all(Array.from({ length }, () => withLessonWorker(work, controller.signal)));
  if (!controller.signal.aborted) cancelVerification();
}
