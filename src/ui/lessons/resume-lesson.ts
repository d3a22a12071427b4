import type { Playground } from '../../app/playground.ts';
import { guideOf } from './guide.ts';
import { readSavedLesson } from './saved-lesson.ts';
import { stepsOf } from '../../lessons/steps.ts';
import { openLesson } from '../../lessons/open-lesson.ts';
import { runOfLesson } from '../../lessons/lesson-run.ts';

/** Resumes the saved lesson after a reload, if the restored run belongs to it. */
export function resumeLesson(playground: Playground): void {
  const saved = readSavedLesson();
  if (saved === null) return;
  const unsubscribe = playground.store.subscribe(({ phase }) => {
    if (phase === 'loading') return;
    unsubscribe();
    playground.session.requestRun().then(
      (run) => {
        if (
          run.scenario.name === saved.lesson.id &&
          run.seed === saved.seed &&
          run.scenario.cluster.mode === saved.lesson.run.cluster.mode
        )
          guideOf(playground).resume({
            // An earlier release saved fewer fields, and its lessons all had `openMs`.
            ...openLesson(
              saved.lesson,
              runOfLesson(saved.lesson, saved.seed, { ...run.scenario, openMs: saved.lesson.run.openMs ?? 0 }),
            ),
            ...saved,
            steps: stepsOf(saved.lesson),
          });
      },
      // The page already reports why the run is unavailable.
      () => undefined,
    );
  });
}
