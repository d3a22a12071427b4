import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { BUILT_IN_PATHS, type CoursePath } from '../../lessons/course/paths.ts';
import { decodeCourseLink, encodeCourseLink, pathOfCourse, type OwnCourse } from '../../lessons/own-course.ts';
import { readStored, readStoredList, writeStored } from './local-storage.ts';

const KEY = 'highwater.lesson-path';
/** Teachers' courses are stored as their links, which every later version opens. */
const COURSES_KEY = 'highwater.courses';

interface Paths {
  readonly courses: readonly OwnCourse[];
  readonly paths: readonly CoursePath[];
  readonly chosenId: string | null;
  /** Whether the learner has picked one of the built-in paths since the page was loaded. */
  readonly isSelfStudy: boolean;
}

/** Without localStorage, the choices last only for this page. */
export const pathsStore = createStore<Paths>(() => ({
  ...withPaths(storedCourses()),
  chosenId: readStored(KEY),
  isSelfStudy: false,
}));

export function usePaths(): Paths {
  return useStore(pathsStore);
}

export function joinedCourses(): readonly OwnCourse[] {
  return pathsStore.getState().courses;
}

/** Returns the path that the learner follows, or null before the first lesson. */
export function useChosenPath(): CoursePath | null {
  return useStore(pathsStore, ({ paths, chosenId }) => paths.find(({ id }) => id === chosenId) ?? null);
}

export function choosePath(path: CoursePath): void {
  pathsStore.setState({ chosenId: path.id, isSelfStudy: path.own === undefined });
  writeStored(KEY, path.id);
}

/** Follows the path of a lesson that has opened. A teacher's course stays the choice for the next visit. */
export function followPath(path: CoursePath): void {
  const storedId = readStored(KEY);
  const isInClass = pathsStore.getState().paths.some(({ id, own }) => id === storedId && own !== undefined);
  pathsStore.setState({ chosenId: path.id });
  if (!isInClass) writeStored(KEY, path.id);
}

/** Adds a teacher's course to the paths, and chooses it. */
export function joinCourse(course: OwnCourse): void {
  replaceCourse(course.title, [course]);
  choosePath(pathOfCourse(course));
}

export function removeCourse(title: string): void {
  replaceCourse(title, []);
}

function replaceCourse(title: string, added: readonly OwnCourse[]): void {
  const courses = [...added, ...storedCourses().filter((one) => one.title !== title)];
  pathsStore.setState(withPaths(courses));
  // A newer copy of the page on the same host may have stored a course that this one cannot read.
  const unreadable = readStoredList(COURSES_KEY).filter((link) => !decodeCourseLink(link).ok);
  writeStored(COURSES_KEY, JSON.stringify([...courses.map(encodeCourseLink), ...unreadable]));
}

function withPaths(courses: readonly OwnCourse[]): Pick<Paths, 'courses' | 'paths'> {
  return { courses, paths: [...courses.map(pathOfCourse), ...BUILT_IN_PATHS] };
}

function storedCourses(): readonly OwnCourse[] {
  return readStoredList(COURSES_KEY)
    .map(decodeCourseLink)
    .flatMap((course) => (course.ok ? [course.value] : []));
}
