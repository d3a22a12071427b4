import { createStore } from 'zustand/vanilla';
import { spawnSearchers } from '../../app/break-it/search-pool.ts';
import { ExerciseSession } from '../../app/code/exercise-session.ts';
import type { Playground } from '../../app/playground.ts';
import { runWithCode } from '../../lessons/code/exercise-code.ts';
import type { CodeExercise } from '../../lessons/format/code-exercise.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { encodeLessonLink } from '../../lessons/lesson-link.ts';
import type { ResolvedLesson } from '../../lessons/lesson-run.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import { showNotice } from '../components/notices.ts';
import { stringsOf } from '../i18n/dictionary.ts';
import { guideOf } from './guide.ts';
import { readWork, saveWork } from './saved-code.ts';
import { recordResult } from './record-results.ts';
import { practiceResultOf } from '../../lessons/results/result-link.ts';

/** The open code exercise. */
export const exercises = createStore<{ readonly session: ExerciseSession | null }>(() => ({ session: null }));

interface PreparedExercise {
  /** The run with the learner's stored code. */
  readonly run: SharedRun;
  /** Opens the exercise once a link has opened `run`. */
  readonly begin: (playground: Playground) => void;
  /** Opens both the run and the exercise. */
  readonly open: (playground: Playground) => void;
}

export function prepareExercise(lesson: Lesson, exercise: CodeExercise, resolved: ResolvedLesson): PreparedExercise {
  const { work, isRejected } = readWork(lesson.id, exercise);
  const run: SharedRun = { ...runWithCode(resolved, exercise, work.code), momentUs: resolved.openedUs, isDraft: true };
  const begin = (playground: Playground): void => {
    const warned = new Set<string>();
    const warnOnce = (about: 'codeNotRestored' | 'codeNotSaved'): void => {
      const text = stringsOf(playground.store.getState().preferences.language)?.lessons[about];
      if (text !== undefined && !warned.has(about)) showNotice({ kind: 'warning', text });
      warned.add(about);
    };
    if (isRejected) warnOnce('codeNotRestored');
    const session = new ExerciseSession(playground, {
      lesson,
      exercise,
      run: resolved,
      work,
      spawnSearchers,
      save: (changed) => (saveWork(lesson.id, changed) ? undefined : warnOnce('codeNotSaved')),
      onPassed: () => {
        recordResult(playground, practiceResultOf(lesson, { ...session.state, seed: run.seed }, ''));
        guideOf(playground).markFinished([lesson.id]);
      },
      onClosed: () => exercises.setState({ session: null }),
    });
    exercises.setState({ session });
  };
  return {
    run,
    begin,
    open: (playground) => {
      playground.openRun(run, encodeLessonLink(lesson, run.seed));
      begin(playground);
    },
  };
}
