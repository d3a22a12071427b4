import { createStore } from 'zustand/vanilla';
import { withLessonWorker, failureOf, type LessonWorker } from '../../app/lessons/resolve-in-worker.ts';
import { workerCountFor } from '../../app/workers/service-client.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import type { Submission } from '../../lessons/results/find-results.ts';
import type { ResultRow } from '../../lessons/results/results-table.ts';

interface ResultsState {
  /** The pasted text. It names learners, so it is not stored. */
  readonly text: string;
  readonly table: { readonly lesson: Lesson; readonly rows: readonly ResultRow[] } | null;
  /** Cancels the verification, while one is running. */
  readonly controller: AbortController | null;
}

/** The results outlive their dialog. */
export const resultsStore = createStore<ResultsState>(() => ({ text: '', table: null, controller: null }));

export function addLinks(added: string): void {
  resultsStore.setState(({ text }) => ({ text: text === '' ? added : `${text}\n${added}` }));
}

export function cancelVerification(): void {
  resultsStore.getState().controller?.abort();
  resultsStore.setState({ controller: null });
}

/** Replays the results in a pool of Workers, and fills in the table row by row. */
export async function verifyResults(lesson: Lesson, submissions: readonly Submission[]): Promise<void> {
  cancelVerification();
  const controller = new AbortController();
  let rows: readonly ResultRow[] = submissions.map((one) => ({ ...one, verdict: undefined }));
  resultsStore.setState({ table: { lesson, rows }, controller });
  // The Workers share this iterator.
  const queue = submissions.entries();
  const work = async (worker: LessonWorker): Promise<void> => {
    for (const [i, submission] of queue) {
      if (submission.result?.ok !== true) continue;
      const verdict = await worker
        .call('verify', { lesson, result: submission.result.value })
        .catch((error: unknown) => ({ kind: 'failed', message: failureOf(error).reason }) as const);
      if (controller.signal.aborted) return;
      rows = rows.with(i, { ...submission, verdict });
      resultsStore.setState({ table: { lesson, rows } });
    }
  };
  const length = Math.min(submissions.length, workerCountFor(navigator.hardwareConcurrency));
  await Promise.all(Array.from({ length }, () => withLessonWorker(work, controller.signal)));
  if (!controller.signal.aborted) cancelVerification();
}
