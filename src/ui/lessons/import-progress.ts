import type { Playground } from '../../app/playground.ts';
import { parseProgressText } from '../../lessons/progress-file.ts';
import { joinCourse } from './chosen-path.ts';
import { guideOf } from './guide.ts';
import { keepResults } from './record-results.ts';

/** Adds a progress file or a course file to what this browser has. Returns any error. */
export function importProgress(playground: Playground, text: string): string | null {
  const parsed = parseProgressText(text);
  if (!parsed.ok) return `${parsed.path} ${parsed.reason}`.trim();
  guideOf(playground).markFinished(parsed.value.finished);
  keepResults(playground, parsed.value.results);
  for (const course of parsed.value.courses.toReversed()) joinCourse(course);
  return null;
}
