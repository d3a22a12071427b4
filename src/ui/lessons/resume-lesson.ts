import type { Playground } from '../../app/playground.ts';
import { guideOf } from './guide.ts';
import { readLeftLesson } from './left-lesson.ts';

/** After a reload, goes on with the lesson that was open, once its run is there again; another run has none. */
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
      // The page says why the run is gone, and its lesson goes with it.
      () => undefined,
    );
  });
}
