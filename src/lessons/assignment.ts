import type { Language } from '../engine/kernel/language.ts';
import { parseFailure, type Parsed } from '../scenario/format/schema.ts';
import { lessonText } from './format/lesson-json.ts';
import type { Lesson } from './format/lesson.ts';
import { parseLessonOrLink } from './lesson-link.ts';
import { courseJson, decodeCourseLink, parseCourseText, pathOfCourse, type OwnCourse } from './own-course.ts';
import { lessonsOn } from './position-in-course.ts';

/** What a teacher shares with a class, and collects results for. */
export type Assignment = Lesson | OwnCourse;

export function isCourse(assignment: Assignment): assignment is OwnCourse {
  return 'lessons' in assignment;
}

export function lessonsIn(assignment: Assignment): readonly Lesson[] {
  return isCourse(assignment) ? lessonsOn(pathOfCourse(assignment)) : [assignment];
}

export function titleOf(assignment: Assignment, language: Language): string {
  return isCourse(assignment) ? assignment.title : assignment.title[language];
}

/** Returns an id that all versions of an assignment share. */
export function assignmentId(assignment: Assignment): string {
  return (isCourse(assignment) ? pathOfCourse(assignment) : assignment).id;
}

/** Formats an assignment as the text of a file. */
export function assignmentText(assignment: Assignment): string {
  return isCourse(assignment) ? `${JSON.stringify(courseJson(assignment), null, 2)}\n` : lessonText(assignment);
}

/** Reads a lesson or a course from the text of its file, or from its full link. */
export function parseAssignment(source: string): Parsed<Assignment> {
  const [link] = source.includes('{') ? [] : (/#\/1\/course\/[\w-]*/.exec(source) ?? []);
  if (link !== undefined) return decodeCourseLink(link);
  const course = parseCourseText(source);
  if (course !== null) return course;
  const parsed = parseLessonOrLink(source);
  if (parsed.ok) return { ok: true, value: parsed.lesson };
  return parseFailure('', parsed.problems.map(({ place, reason }) => `${place} ${reason}`.trim()).join('; '));
}
