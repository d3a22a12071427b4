import type { LessonError } from '../../lessons/check-lesson.ts';

/** A progress message from a lesson check: the start of each seed, then its result. */
export type FromLessonWorker =
  | { readonly type: 'playing'; readonly seed: number }
  | {
      readonly type: 'played';
      readonly seed: number;
      readonly problems: readonly LessonError[];
      readonly solvedS: number | null;
    }
  /** The lesson could not be played to the end. */
  | { readonly type: 'failed'; readonly message: string }
  | { readonly type: 'over' };

const SEED_COUNT = 5;
const post = (message: FromLessonWorker): void => globalThis.postMessage(message);

/** Plays a lesson's JSON on five seeds in each of its modes. The page terminates the Worker to cancel. */
globalThis.onmessage = ({ data }: MessageEvent<string>): void => {
  void check(data)
    .catch((error: unknown) =>
      post({ type: 'failed', message: error instanceof Error ? error.message : String(error) }),
    )
    .finally(() => post({ type: 'over' }));
};

async function check(text: string): Promise<void> {
  // These modules await the codecs at load time. With a static import, the Worker would miss the message that arrives
  // meanwhile.
  const [{ checkLesson, seedsOf }, { parseLessonText }, { inEachMode }] = await Promise.all([
    import('../../lessons/check-lesson.ts'),
    import('../../lessons/parse-lesson.ts'),
    import('../../lessons/modes.ts'),
  ]);
  const parsed = parseLessonText(text);
  if (!parsed.ok) return;
  for (const seed of seedsOf(parsed.lesson, SEED_COUNT)) {
    post({ type: 'playing', seed });
    for (const lesson of inEachMode(parsed.lesson)) {
      const { problems, solvedS } = checkLesson(lesson, seed);
      const prefix = lesson === parsed.lesson ? '' : `in ${lesson.run.cluster.mode} mode: `;
      post({
        type: 'played',
        seed,
        solvedS,
        problems: problems.map(({ place, reason }) => ({ place, reason: prefix + reason })),
      });
    }
  }
}
