import { failureOf, newLessonWorker } from '../../app/lessons/resolve-in-worker.ts';
import type { Playground } from '../../app/playground.ts';
import type { AlertName } from '../../lessons/format/lesson.ts';
import { runOfLesson } from '../../lessons/lesson-run.ts';
import { NEW_ATTEMPT } from '../../lessons/on-call/attempt.ts';
import { SHOP_RUN } from '../../lessons/on-call/shop.ts';
import { caseToResume } from '../../lessons/work/saved-cases.ts';
import { hasUnreadable } from '../../lessons/work/work.ts';
import { ENGINE_VERSION } from '../../scenario/engine-version.ts';
import type { Parsed } from '../../scenario/format/schema.ts';
import type { Opening, PreparedLesson } from './prepared-lesson.ts';
import { download } from '../../downloads/download.ts';

/**
 * Plays a case in a Worker, up to its opening or to the end of the learner's saved attempt. The page's run is an idle
 * cluster without the cause, on which the debrief replays the case.
 */
export async function prepareCase(opening: Opening, alert: AlertName): Promise<Parsed<PreparedLesson>> {
  const { lesson, seed } = opening;
  const key = { alert, seed };
  const saved = caseToResume(opening.work.read(), lesson.id, key);
  const isDamaged = saved === null && hasUnreadable(opening.work.read(), lesson.id);
  const work = saved ?? { seed, hints: 0, attempt: NEW_ATTEMPT };
  const isOtherEngine = saved !== null && saved.engineVersion !== ENGINE_VERSION;
  const warning = isDamaged ? 'caseNotRestored' : isOtherEngine ? 'caseFromOtherEngine' : null;
  const worker = newLessonWorker();
  const discard = (): void => worker.terminate();
  try {
    const [snapshot, { beginCase }] = await Promise.all([
      worker.call('openCase', { key, attempt: work.attempt }),
      download(() => import('./open-case.ts')),
    ]);
    const idle = runOfLesson(lesson, seed, {
      format: 1,
      name: lesson.id,
      title: lesson.title,
      seed,
      ...SHOP_RUN,
      claims: [],
      untilMs: 0,
    });
    const begin = (playground: Playground): void =>
      beginCase(playground, opening, { key, work, worker, snapshot, warning, saved });
    return { ok: true, value: { run: { ...idle, script: 'replaced', isDraft: true }, begin, discard } };
  } catch (error) {
    discard();
    return failureOf(error);
  }
}
