import { createStore } from 'zustand/vanilla';
import { spawnSearchers } from '../../app/break-it/search-pool.ts';
import { ExerciseSession } from '../../app/code/exercise-session.ts';
import { resolveLessonInWorker } from '../../app/lessons/resolve-in-worker.ts';
import type { Playground } from '../../app/playground.ts';
import { runWithCode } from '../../lessons/code/exercise-code.ts';
import type { CodeExercise } from '../../lessons/format/code-exercise.ts';
import { encodeResultLink, practiceResultOf } from '../../lessons/results/result-link.ts';
import { codeEntry, savedCode } from '../../lessons/work/saved-code.ts';
import type { Parsed } from '../../scenario/format/schema.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import { showNotice } from '../components/notices.ts';
import { stringsOf } from '../i18n/dictionary.ts';
import { reportResult } from './completions.ts';
import { followWork } from './page-work.ts';
import type { Opening, PreparedLesson } from './prepared-lesson.ts';

/** The open code exercise. */
export const exercises = createStore<{ readonly session: ExerciseSession | null }>(() => ({ session: null }));

/** Prepares the run with the learner's saved code. */
export async function prepareExercise(opening: Opening, exercise: CodeExercise): Promise<Parsed<PreparedLesson>> {
  const { lesson, seed, work, signal } = opening;
  const resolved = await resolveLessonInWorker(lesson, seed, signal);
  if (!resolved.ok) return resolved;
  const { code, hints, isRejected } = savedCode(work.read(), lesson.id, exercise);
  const run: SharedRun = {
    ...runWithCode(resolved.value, exercise, code),
    momentUs: resolved.value.openedUs,
    isDraft: true,
  };
  const begin = (playground: Playground): void => {
    const text = stringsOf(playground.store.getState().preferences.language)?.lessons.codeNotRestored;
    if (isRejected && text !== undefined) showNotice({ kind: 'warning', text });
    const session = new ExerciseSession(playground, {
      lesson,
      exercise,
      run: resolved.value,
      work: { code, hints },
      spawnSearchers,
      onEdited: (edited) => work.save([codeEntry(lesson, seed, edited)]),
      onHint: (count) => work.save([{ kind: 'hints', lesson: lesson.id, count }]),
      onPassed: () => {
        const result = practiceResultOf(lesson, { ...session.state, seed }, '');
        work.save([
          { kind: 'result', link: encodeResultLink(result) },
          { kind: 'finished', id: lesson.id },
        ]);
        reportResult(playground, result);
      },
      onClosed: () => exercises.setState({ session: null }),
    });
    exercises.setState({ session });
    followWork(playground, () => session.follow(savedCode(work.read(), lesson.id, exercise)));
  };
  return { ok: true, value: { run, begin } };
}
