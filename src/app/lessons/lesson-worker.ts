import type { LessonError } from '../../lessons/check-lesson.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import type { Parsed } from '../../scenario/format/schema.ts';

/** A message from the Worker. A lesson check reports the start of each seed, then its result. */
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
  | { readonly type: 'resolved'; readonly scenario: Parsed<Scenario> }
  | { readonly type: 'over' };

/** A scenario whose cues need times, on its own seed by default. */
export interface CueRequest {
  readonly script: unknown;
  readonly seed?: number;
}

const SEED_COUNT = 5;
const post = (message: FromLessonWorker): void => globalThis.postMessage(message);

/**
 * Plays a lesson's JSON on five seeds in each of its modes, or resolves the cues of a script. The page terminates the
 * Worker to cancel.
 */
globalThis.onmessage = ({ data }: MessageEvent<string | CueRequest>): void => {
  void (typeof data === 'string' ? check(data) : resolve(data))
    .catch((error: unknown) =>
      post({ type: 'failed', message: error instanceof Error ? error.message : String(error) }),
    )
    .finally(() => post({ type: 'over' }));
};

async function resolve({ script, seed }: CueRequest): Promise<void> {
  const { readScenario } = await import('../../runtime/cues/read-scenario.ts');
  post({ type: 'resolved', scenario: readScenario(script, seed) });
}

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
