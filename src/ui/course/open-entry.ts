import type { Playground } from '../../app/playground.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import type { CoursePath } from '../../lessons/course/paths.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { choosePath } from '../lessons/chosen-path.ts';
import { startCourseLesson } from '../lessons/start-lesson.ts';

/** What a row of the map or a search result opens. */
export type Entry = { readonly lesson: Lesson; readonly path: CoursePath } | { readonly scenario: string };

export function openEntry(playground: Playground, entry: Entry): void {
  if ('scenario' in entry) {
    setUiState(playground.store, { dialog: null });
    playground.openScenario({ name: entry.scenario });
  } else {
    choosePath(entry.path);
    startCourseLesson(playground, entry.lesson);
  }
}
