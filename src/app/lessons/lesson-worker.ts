import type { LessonProblem } from '../../lessons/check-lesson.ts';

/** What a check of a lesson says while it goes on: each seed as it begins, then what came of it. */
export type FromLessonWorker =
  | { readonly type: 'playing'; readonly seed: number }
  | {
      readonly type: 'played';
      readonly seed: number;
      readonly problems: readonly LessonProblem[];
      readonly solvedS: number | null;
    }
  /** It could not be played to the end. */
  | { readonly type: 'failed'; readonly message: string }
  | { readonly type: 'over' };

const SEED_COUNT = 5;
const post = (message: FromLessonWorker): void => globalThis.postMessage(message);

/** Plays a lesson, given as its JSON, on five seeds; the page ends this Worker when it wants no more of it. */
globalThis.onmessage = ({ data }: MessageEvent<string>): void => {
  void check(data)
    .catch((error: unknown) =>
      post({ type: 'failed', message: error instanceof Error ? error.message : String(error) }),
    )
    .finally(() => post({ type: 'over' }));
};

async function check(text: string): Promise<void> {
  // What plays a lesson awaits its codecs as it loads. Were it imported above, this Worker would miss the lesson meanwhile.
  const [{ checkLesson, seedsOf }, { parseLessonText }] = await Promise.all([
    import('../../lessons/check-lesson.ts'),
    import('../../lessons/parse-lesson.ts'),
  ]);
  const parsed = parseLessonText(text);
  if (!parsed.ok) return;
  for (const seed of seedsOf(parsed.lesson, SEED_COUNT)) {
    post({ type: 'playing', seed });
    post({ type: 'played', seed, ...checkLesson(parsed.lesson, seed) });
  }
}
