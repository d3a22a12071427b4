import type { Playground } from '../../app/playground.ts';
import { guideOf } from './guide.ts';
import { readLeftLesson } from './left-lesson.ts';

/** Resumes the saved lesson after a reload, if the restored run belongs to it. */
export function resumeLesson(playground: Playground): void {
  const left = readLeftLesson();
  if (left === null) return;
  const forget = playground.store.subscribe(({ phase }) => {
    if (phase === 'loading') return;
    forget();
    playground.session.requestRun().then(
      (run) => {
        if (run.scenario.name === left.lesson.id && run.seed === left.seed) guideOf(playground).resume(left, run);
      },
      // The page already reports why the run is unavailable.
      () => undefined,
    );
  });
}
