import { greatest } from 'd3-array';
import { isCourse, lessonsIn, type Assignment } from '../../lessons/assignment.ts';
import { finishedLesson } from '../../lessons/authoring/edit-task.ts';
import { lessonOf } from '../../lessons/course/course.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import type { OwnCourse } from '../../lessons/own-course.ts';
import type { HandIn } from '../../lessons/results/hand-in.ts';
import { listDrafts } from '../lessons/drafts.ts';
import { sharedVersions } from '../lessons/shared-versions.ts';
import type { CourseDraft } from './course-drafts.ts';

/** Returns the drafts, and the last shared version of each lesson that has no draft. */
export function ownLessons(): readonly Lesson[] {
  const shared = sharedVersions().flatMap(({ lesson, sharedMs }) => (sharedMs === null ? [] : [lesson]));
  const all = [...listDrafts(), ...shared.filter(({ id }) => lessonOf(id) === undefined)];
  return all.filter((lesson, i) => all.findIndex(({ id }) => id === lesson.id) === i);
}

export function courseOfDraft({ title, lessonIds }: CourseDraft, own: readonly Lesson[], untitled: string): OwnCourse {
  const entryOf = (id: string): Lesson | string | undefined => {
    const lesson = own.find((one) => one.id === id);
    return lesson === undefined ? lessonOf(id)?.id : finishedLesson(lesson);
  };
  return { title: title.trim() || untitled, lessons: lessonIds.flatMap((id) => entryOf(id) ?? []) };
}

/** Returns the course that the links name, or else the lesson or course that has the most of their results. */
export function likelyAssignment(known: readonly Assignment[], handIns: readonly HandIn[]): Assignment | undefined {
  const ids = handIns.flatMap(({ results }) => results.map(({ lesson }) => lesson));
  const titles = handIns.flatMap(({ course }) => course ?? []);
  const fit = (one: Assignment): number => {
    const assigned = new Set(lessonsIn(one).map(({ id }) => id));
    // A renamed course is still found by its lessons.
    return (
      ids.filter((id) => assigned.has(id)).length + ids.length * titles.filter((title) => title === one.title).length
    );
  };
  const all = [...known, ...[...new Set(ids)].flatMap((id) => lessonOf(id) ?? [])];
  const lessons = titles.length > 0 ? [] : all.filter((one) => !isCourse(one));
  return greatest(
    [...lessons, ...all.filter(isCourse)].filter((one) => fit(one) > 0),
    fit,
  );
}
