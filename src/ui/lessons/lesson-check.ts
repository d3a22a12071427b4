import { assertEvent, assign, fromCallback, setup } from 'xstate';
import type { LessonError } from '../../lessons/check-lesson.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { inEachMode } from '../../lessons/modes.ts';
import { failureOf, withLessonWorker, type LessonWorker } from '../../app/lessons/resolve-in-worker.ts';

export interface SeedError extends LessonError {
  /** The seed on which the error occurred, or null if it does not depend on one. */
  readonly seed: number | null;
}

/** The results of the check so far. */
interface CheckResults {
  /** The seed being played. */
  readonly seed: number | null;
  readonly problems: readonly SeedError[];
  /** The solution time on the slowest seed, or null if none has finished. */
  readonly solvedS: number | null;
}

const NO_RESULTS: CheckResults = { seed: null, problems: [], solvedS: null };

type CheckEvent =
  | { readonly type: 'begin'; readonly lesson: Lesson }
  | { readonly type: 'changed' | 'over' }
  | { readonly type: 'progress'; readonly results: Partial<CheckResults> };

const SEED_COUNT = 5;

/** Plays the lesson on five seeds in each of its modes. */
async function check(
  worker: LessonWorker,
  original: Lesson,
  report: (results: Partial<CheckResults>) => void,
): Promise<void> {
  const problems: SeedError[] = [];
  let solvedS = 0;
  for (const seed of await worker.call('seeds', { lesson: original, count: SEED_COUNT }))
    for (const lesson of inEachMode(original)) {
      report({ seed });
      const checked = await worker.call('check', { lesson, seed });
      const prefix = lesson === original ? '' : `in ${lesson.run.cluster.mode} mode: `;
      problems.push(...checked.problems.map(({ place, reason }) => ({ place, reason: prefix + reason, seed })));
      solvedS = Math.max(solvedS, checked.solvedS ?? 0);
    }
  report({ problems, solvedS });
}

/** The Worker is terminated when the state is exited. */
const playing = fromCallback<CheckEvent, Lesson>(({ sendBack, input }) => {
  const controller = new AbortController();
  const report = (results: Partial<CheckResults>): void => sendBack({ type: 'progress', results });
  void withLessonWorker((worker) => check(worker, input, report), controller.signal)
    .catch((error: unknown) => report({ problems: [{ place: 'run', reason: failureOf(error).reason, seed: null }] }))
    .finally(() => sendBack({ type: 'over' }));
  return () => controller.abort();
});

/** The state machine for checking a lesson in the JSON editor. Editing the text discards the results. */
export const lessonCheck = setup({
  types: { context: {} as CheckResults, events: {} as CheckEvent },
  actors: { playing },
}).createMachine({
  context: NO_RESULTS,
  initial: 'idle',
  on: {
    begin: { target: '.playing', reenter: true, actions: assign(() => NO_RESULTS) },
    changed: { target: '.idle', actions: assign(() => NO_RESULTS) },
  },
  states: {
    idle: {},
    playing: {
      invoke: {
        src: 'playing',
        input: ({ event }) => {
          assertEvent(event, 'begin');
          return event.lesson;
        },
      },
      on: { progress: { actions: assign(({ event }) => event.results) }, over: 'over' },
    },
    over: {},
  },
});
