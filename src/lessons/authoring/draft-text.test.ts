import { expect, test } from 'vitest';
import { NO_TEXT } from '../format/lesson-json.ts';
import { ownLesson } from '../own-lesson.test-support.ts';
import { parseLessonText } from '../parse-lesson.ts';
import { draftText, isUnwritten } from './draft-text.ts';

test('the file of an unfinished draft opens again, and its missing texts are still missing', () => {
  const question = {
    kind: 'question',
    at: {},
    text: NO_TEXT,
    answers: [ownLesson.title, NO_TEXT],
    correct: 0,
  } as const;
  const missing: unknown = expect.toSatisfy(isUnwritten);
  expect(parseLessonText(draftText({ ...ownLesson, title: NO_TEXT, script: [question] }))).toEqual({
    ok: true,
    lesson: {
      ...ownLesson,
      title: missing,
      script: [{ ...question, text: missing, answers: [ownLesson.title, missing] }],
    },
  });
});

test('a saved draft still opens after comments and trailing commas were added', () => {
  const edited = `// Week 2\n${draftText(ownLesson).replace(/\n\}\n$/, ',\n}')}`;
  expect(parseLessonText(edited)).toEqual({ ok: true, lesson: ownLesson });
});
