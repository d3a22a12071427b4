import { lessonOf } from './course/course.ts';
import { BUILT_IN_PATHS, PATHS, type CoursePath } from './course/paths.ts';
import type { AlertName, Lesson } from './format/lesson.ts';
import { kindOf } from './kind.ts';
import { CAUSE_IDS } from './on-call/alerts.ts';
import { progressIdOf } from './on-call/seeds.ts';

export interface Position {
  readonly path: CoursePath;
  /** Null for a chapter's task, which `all` does not count either. */
  readonly number: number | null;
  readonly all: number;
  readonly next: Lesson | null;
}

/** Returns the lessons of a path with its chapters' tasks, in order. */
export function lessonsOn(path: CoursePath): readonly Lesson[] {
  return path.lessonIds.flatMap((id) => path.own?.find((one) => one.id === id) ?? lessonOf(id) ?? []);
}

export function isChapterTask({ id }: Lesson, path: CoursePath): boolean {
  return path.chapters.some(({ taskId }) => taskId === id);
}

/** Compares the titles too, because a file that was edited from a built-in lesson may still have its id. */
export function isSameLesson(a: Lesson, b: Lesson): boolean {
  return a.id === b.id && a.title.en === b.title.en;
}

/** Returns a lesson's position on the chosen path, or else in its home. A custom lesson may have none. */
export function positionInCourse(lesson: Lesson, chosen: CoursePath | null = null): Position | null {
  const isSame = (one: Lesson): boolean => isSameLesson(one, lesson);
  const path = [...(chosen === null ? [] : [chosen]), ...BUILT_IN_PATHS].find((one) => lessonsOn(one).some(isSame));
  if (path === undefined) return null;
  const lessons = lessonsOn(path);
  const numbered = lessons.filter((one) => !isChapterTask(one, path));
  const practice = path.practice === undefined ? [] : lessonsOn(path.practice);
  return {
    path,
    number: isChapterTask(lesson, path) ? null : numbered.findIndex(isSame) + 1,
    all: numbered.length,
    next: lessons[lessons.findIndex(isSame) + 1] ?? practice.find((one) => !isChapterTask(one, path)) ?? null,
  };
}

/** Returns the alert of an on-call lesson that this path counts as done only when all of its causes are solved. */
export function alertToExhaust(lesson: Lesson, path: CoursePath): AlertName | null {
  const kind = kindOf(lesson);
  return kind.name === 'case' && path.own === undefined && !isChapterTask(lesson, path) ? kind.alert : null;
}

/** Returns whether an entry is done. As a chapter's task or in a teacher's course, a case needs only one cause solved. */
export function isDone(lesson: Lesson, path: CoursePath, finished: readonly string[]): boolean {
  if (finished.includes(lesson.id)) return true;
  const kind = kindOf(lesson);
  // The solved causes are those of the built-in lessons.
  if (kind.name !== 'case' || lessonOf(lesson.id) === undefined || alertToExhaust(lesson, path) !== null) return false;
  return CAUSE_IDS[kind.alert].some((cause) => finished.includes(progressIdOf(cause)));
}

/** Returns the begun lesson, or the next unfinished one after the latest finished. The chosen path comes first. */
export function whereToContinue(
  chosen: CoursePath | null,
  finished: readonly string[],
  begun: Lesson | null = null,
): { readonly path: CoursePath; readonly lesson: Lesson } | null {
  for (const path of [...(chosen === null ? [] : [chosen]), ...PATHS, ...BUILT_IN_PATHS]) {
    const lessons = lessonsOn(path);
    // A task may have been solved as practice, which says nothing about the lessons before it.
    const latest = finished.findLast((id) => lessons.some((one) => one.id === id && !isChapterTask(one, path)));
    const following = path === chosen ? lessons.slice(lessons.findIndex(({ id }) => id === latest) + 1) : [];
    const current = lessons.filter((one) => begun !== null && isSameLesson(one, begun));
    const lesson = [...current, ...following, ...lessons].find((one) => !isDone(one, path, finished));
    if (lesson !== undefined) return { path, lesson };
  }
  return null;
}
