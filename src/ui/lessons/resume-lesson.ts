import type { Playground } from '../../app/playground.ts';
import { guideOf } from './guide.ts';
import { readSavedLesson } from './saved-lesson.ts';
import { stepsOf } from '../../lessons/steps.ts';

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
          guideOf(playground).resume({ ...saved, steps: stepsOf(saved.lesson) });
      },
      // The page already reports why the run is unavailable.
      () => undefined,
    );
  });
}
