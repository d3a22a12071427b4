import type { Playground } from '../../app/playground.ts';
import { preferredMode, setUiState } from '../../app/store/playground-store.ts';
import { unreachable } from '../../engine/kernel/assert.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { kindOf } from '../../lessons/kind.ts';
import { encodeLessonLink } from '../../lessons/lesson-link.ts';
import { inMode } from '../../lessons/modes.ts';
import { nextCaseSeed } from '../../lessons/work/saved-cases.ts';
import type { Parsed } from '../../scenario/format/schema.ts';
import { showNotice } from '../components/notices.ts';
import { prepareExercise } from './open-exercise.ts';
import { prepareGuided } from './open-guided.ts';
import { followWork, pageWork } from './page-work.ts';
import { prepareCase } from './prepare-case.ts';
import type { Opening, PreparedLesson } from './prepared-lesson.ts';
import { reportUnsavedWork } from './unsaved-notice.ts';

let pending: AbortController | null = null;

/** Finds a lesson's opening, then closes any dialog and opens the lesson. A later call cancels this one. */
export async function startLesson(
  playground: Playground,
  lesson: Lesson,
  seed: number = lesson.run.seed,
): Promise<void> {
  const { dialog } = playground.store.getState().uiState;
  // The user may close the list of lessons meanwhile, or open another dialog.
  const isWanted = (): boolean => playground.store.getState().uiState.dialog === dialog;
  await openIfWanted(playground, { lesson, seed, isWanted });
}

/** Opens a lesson of the course in the user's mode, which is KRaft by default, if the lesson can run in it. */
export function startCourseLesson(playground: Playground, lesson: Lesson): void {
  const kind = kindOf(lesson);
  const seed = kind.name === 'case' ? nextCaseSeed(pageWork().state.open.work, lesson, kind.alert) : lesson.run.seed;
  void startLesson(playground, inMode(lesson, preferredMode(playground.store.getState().preferences)), seed);
}

/** Plays the opening of a lesson of any kind, for the learner who is open. */
export async function prepareLesson(
  lesson: Lesson,
  seed: number,
  signal?: AbortSignal,
): Promise<Parsed<PreparedLesson>> {
  const opening = openingOf(lesson, seed, signal);
  const prepared = await prepareKind(opening);
  if (!prepared.ok) return prepared;
  const begin = (playground: Playground): void => {
    prepared.value.begin(playground);
    watchLearner(playground, opening);
  };
  return { ok: true, value: { ...prepared.value, begin } };
}

export function openingOf(lesson: Lesson, seed: number, signal?: AbortSignal): Opening {
  let isReopening = false;
  const reopen = (playground: Playground): void => {
    if (isReopening) return;
    isReopening = true;
    const isWanted = (): boolean => playground.store.getState().uiState.lesson === lesson.id;
    void openIfWanted(playground, { lesson, seed, isWanted, keepsDialog: true });
  };
  return { lesson, seed, signal, work: pageWork().openWork(), reopen };
}

/** Opens the lesson that has just begun again if another learner is opened, who must not see or continue this attempt. */
export function watchLearner(playground: Playground, { work, reopen }: Opening): void {
  reportUnsavedWork(playground);
  const check = (): void => (work.isOpen() ? undefined : reopen(playground));
  followWork(playground, check);
  check();
}

function prepareKind(opening: Opening): Promise<Parsed<PreparedLesson>> {
  const kind = kindOf(opening.lesson);
  switch (kind.name) {
    case 'guided':
      return prepareGuided(opening);
    case 'exercise':
      return prepareExercise(opening, kind.exercise);
    case 'case':
      return prepareCase(opening, kind.alert);
    default:
      return unreachable(kind);
  }
}

interface OpenRequest {
  readonly lesson: Lesson;
  readonly seed: number;
  /** Returns whether the lesson should still open, once it is prepared. */
  readonly isWanted: () => boolean;
  readonly keepsDialog?: true;
}

async function openIfWanted(
  playground: Playground,
  { lesson, seed, isWanted, keepsDialog }: OpenRequest,
): Promise<void> {
  pending?.abort();
  pending = new AbortController();
  const { signal } = pending;
  document.body.setAttribute('aria-busy', 'true');
  const prepared = await prepareLesson(lesson, seed, signal);
  document.body.removeAttribute('aria-busy');
  if (signal.aborted || !isWanted()) return prepared.ok ? prepared.value.discard?.() : undefined;
  if (!prepared.ok) {
    showNotice({ kind: 'refused', text: `${lesson.id}: ${prepared.path} ${prepared.reason}` });
    return;
  }
  const { dialog } = playground.store.getState().uiState;
  playground.openRun(prepared.value.run, encodeLessonLink(lesson, seed));
  prepared.value.begin(playground);
  if (keepsDialog === true) setUiState(playground.store, { dialog });
}
