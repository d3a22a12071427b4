import { resolveLessonInWorker } from '../../app/lessons/resolve-in-worker.ts';
import type { Playground } from '../../app/playground.ts';
import { resultOf } from '../../lessons/results/result-link.ts';
import { withFirstAnswers } from '../../lessons/work/first-answers.ts';
import { guidedEntries, isFinished, progressOf } from '../../lessons/work/guided-work.ts';
import { identityKey } from '../../lessons/work/identity.ts';
import type { LearnerWork } from '../../lessons/work/work-store.ts';
import type { Parsed } from '../../scenario/format/schema.ts';
import { reportResult } from './completions.ts';
import { guideOf } from './guide.ts';
import type { Opening, PreparedLesson } from './prepared-lesson.ts';
import { saveOpenLesson } from './saved-lesson.ts';

export async function prepareGuided({ lesson, seed, work, signal }: Opening): Promise<Parsed<PreparedLesson>> {
  const run = await resolveLessonInWorker(lesson, seed, signal);
  if (!run.ok) return run;
  const begin = (playground: Playground): void => {
    guideOf(playground).open(lesson, run.value);
    recordGuided(playground, work);
  };
  return { ok: true, value: { run: run.value, begin } };
}

/** Saves each step of the lesson that has just opened, until it closes. Resuming a finished one is no new attempt. */
export function recordGuided(playground: Playground, work: LearnerWork): void {
  const { store } = guideOf(playground);
  const saveForReload = (): void => {
    const { open } = store.getState();
    saveOpenLesson(open === null ? null : { ...open, learnerKey: identityKey(work.identity()) });
  };
  addEventListener('pagehide', saveForReload);
  const unsubscribe = store.subscribe(({ open }, { open: before }) => {
    if (open === null) {
      unsubscribe();
      removeEventListener('pagehide', saveForReload);
      return saveForReload();
    }
    if (before === null || isFinished(before) || progressOf(open) === progressOf(before)) return;
    work.save(guidedEntries(open));
    if (isFinished(open)) reportResult(playground, withFirstAnswers(work.read(), resultOf(open, '', open.openedUs)));
  });
}
