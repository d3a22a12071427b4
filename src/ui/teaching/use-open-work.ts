import { useState } from 'react';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { currentPhase } from '../../lessons/open-lesson.ts';
import { practiceResultOf, resultOf, type LessonResult } from '../../lessons/results/result-link.ts';
import { usePage, usePanelStrings } from '../context/playground-context.tsx';
import { isFinished } from '../lessons/record-results.ts';
import { useLessons, useOpenCase, useOpenExercise } from '../lessons/use-lesson.ts';

export interface OpenWork {
  readonly lesson: Lesson;
  /** Null before the task has begun. */
  readonly result: LessonResult | null;
  readonly hint: string;
  /** Says that the work is unfinished, if it is. */
  readonly warning: string | null;
}

/** Returns the learner's work so far in the open lesson, exercise or case. */
export function useOpenWork(): OpenWork | null {
  const { store } = usePage().playground;
  const { teaching, code, onCall } = usePanelStrings();
  const [headUs] = useState(() => store.getState().view.nowUs);
  const open = useLessons((state) => state.open);
  const exercise = useOpenExercise();
  const openCase = useOpenCase();
  if (openCase !== null) {
    const { lesson, session } = openCase;
    const warning = session.work.attempt.isOver ? null : onCall.notOver;
    return { lesson, result: practiceResultOf(lesson, session.work, ''), hint: onCall.handInHint, warning };
  }
  if (exercise !== null) {
    const { lesson, state, run, hasPassed } = exercise;
    const result = practiceResultOf(lesson, { ...state, seed: run.seed }, '');
    return { lesson, result, hint: code.handInHint, warning: hasPassed ? null : code.notPassed };
  }
  if (open === null) return null;
  return {
    lesson: open.lesson,
    result: isFinished(open) || currentPhase(open) === 'doing' ? resultOf(open, '', headUs) : null,
    hint: teaching.handInHint,
    warning: isFinished(open) ? null : teaching.unfinished,
  };
}
