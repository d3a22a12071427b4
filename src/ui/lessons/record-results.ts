import { createStore } from 'zustand/vanilla';
import type { LessonGuide } from '../../app/lessons/lesson-guide.ts';
import type { Playground } from '../../app/playground.ts';
import { currentPhase, type OpenLesson } from '../../lessons/open-lesson.ts';
import { encodeResultLink, resultOf, type LessonResult } from '../../lessons/results/result-link.ts';
import { showNotice } from '../components/notices.ts';
import { stringsOf } from '../i18n/dictionary.ts';
import { storeResults, storeUnfinished } from './stored-results.ts';
import { setOwner } from './result-owners.ts';

interface Completion {
  readonly lesson: string;
  /** The fragment of the result's link. */
  readonly link: string;
}

const latest = createStore<{ readonly playground: Playground; readonly completion: Completion } | null>(() => null);

/** Reports each finished lesson, exercise and case, until the returned function is called. */
export function onResult(playground: Playground, listener: (completion: Completion) => void): () => void {
  return latest.subscribe((state) => (state?.playground === playground ? listener(state.completion) : undefined));
}

/** Stores a finished attempt, and reports it. */
export function recordResult(playground: Playground, result: LessonResult): void {
  const link = encodeResultLink(result);
  keepResults(playground, [link]);
  // Two learners can give the same answers to a lesson without a task.
  setOwner(result, null);
  latest.setState({ playground, completion: { lesson: result.lesson, link } });
}

/** Stores results, or warns that they will not last. */
export function keepResults(playground: Playground, links: readonly string[]): void {
  const text = stringsOf(playground.store.getState().preferences.language)?.lessons.resultNotSaved;
  if (!storeResults(links) && text !== undefined) showNotice({ kind: 'warning', text });
}

/** Records each lesson when it is finished, and each goal on the way. Resuming a finished one is no new attempt. */
export function recordLessons(playground: Playground, guide: LessonGuide): void {
  guide.store.subscribe(({ open }, { open: before }) => {
    if (open === null || before === null || isFinished(before)) return;
    if (isFinished(open)) recordResult(playground, resultOf(open, '', open.openedUs));
    else if (currentPhase(open) === 'doing' && progressOf(open) !== progressOf(before))
      storeUnfinished(resultOf(open, '', open.openedUs));
  });
}

export function isFinished(open: OpenLesson): boolean {
  return open.end !== null || currentPhase(open) === 'after';
}

function progressOf({ at, reached, hints, shownMoves }: OpenLesson): string {
  return JSON.stringify([at, reached, hints, shownMoves]);
}
