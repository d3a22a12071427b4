import type { Playground } from '../../app/playground.ts';
import { runOfLesson } from '../../lessons/lesson-run.ts';
import { openLesson, type OpenLesson } from '../../lessons/open-lesson.ts';
import { stepsOf } from '../../lessons/steps.ts';
import { identityKey } from '../../lessons/work/identity.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import { guideOf } from './guide.ts';
import { recordGuided } from './open-guided.ts';
import { pageWork } from './page-work.ts';
import { hasSavedLesson, readSavedLesson } from './saved-lesson.ts';
import { openingOf, watchLearner } from './start-lesson.ts';

/** Returns the lesson that was open when the page unloaded, unless another learner has been opened since. */
export function lessonToResume(): OpenLesson | null {
  const saved = hasSavedLesson() ? readSavedLesson() : null;
  if (saved === null) return null;
  const { learnerKey, ...open } = saved;
  // An earlier release saved no learner.
  return [undefined, identityKey(pageWork().state.open.identity)].includes(learnerKey) ? open : null;
}

/** Resumes the saved lesson after a reload, if the restored run belongs to it. */
export function resumeLesson(playground: Playground): void {
  if (lessonToResume() === null) return;
  const unsubscribe = playground.store.subscribe(({ phase }) => {
    if (phase === 'loading') return;
    unsubscribe();
    playground.session.requestRun().then(
      (run) => resumeOn(playground, run),
      // The page already reports why the run is unavailable.
      () => undefined,
    );
  });
}

function resumeOn(playground: Playground, { scenario, seed }: Pick<SharedRun, 'scenario' | 'seed'>): void {
  const saved = lessonToResume();
  if (saved === null) return;
  const { lesson } = saved;
  if (scenario.name !== lesson.id || seed !== saved.seed || scenario.cluster.mode !== lesson.run.cluster.mode) return;
  const opening = openingOf(lesson, seed);
  guideOf(playground).resume({
    // An earlier release saved fewer fields, and its lessons all had `openMs`.
    ...openLesson(lesson, runOfLesson(lesson, seed, { ...scenario, openMs: lesson.run.openMs ?? 0 })),
    ...saved,
    steps: stepsOf(lesson),
  });
  recordGuided(playground, opening.work);
  watchLearner(playground, opening);
}
