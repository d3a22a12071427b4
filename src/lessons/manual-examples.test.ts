import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readScenarioText } from '../runtime/cues/read-scenario.ts';
import { checkLesson } from './check-lesson.ts';
import { parseLessonText } from './parse-lesson.ts';

/** Returns the first JSON block of a reference page, which is a complete file. */
function exampleIn(page: string): string {
  const text = readFileSync(new URL(`../../docs/reference/${page}`, import.meta.url), 'utf8');
  return /```json(.*?)```/s.exec(text)?.[1] ?? '';
}

test.each(['lesson-format.md', 'exercise-format.md'])('the example in %s passes the lesson check', (page) => {
  const parsed = parseLessonText(exampleIn(page));
  const { problems } = parsed.ok ? checkLesson(parsed.lesson, parsed.lesson.run.seed, 'basic') : parsed;
  expect(problems).toEqual([]);
});

test('the example in scenarios.md is valid, and each of its cues happens', () => {
  const parsed = readScenarioText(exampleIn('scenarios.md'));
  expect(parsed.ok ? null : parsed).toBeNull();
});
