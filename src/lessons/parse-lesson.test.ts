import { readFileSync } from 'node:fs';
import { Ajv } from 'ajv';
import { expect, test } from 'vitest';
import { highWatermark } from './course/first-steps/high-watermark.ts';
import { PREDICTION_LESSONS } from './course/course.ts';
import { decodeLessonLink, encodeLessonLink } from './lesson-link.ts';
import { parseLesson } from './parse-lesson.ts';
import { lessonSchema } from './lesson-schema.ts';

const fitsSchema = new Ajv().compile({ ...lessonSchema() } as object);

test('the published schema matches the parser (npm run update rewrites it)', () => {
  expect(JSON.parse(readFileSync(new URL('../../public/lesson.schema.json', import.meta.url), 'utf8'))).toEqual(
    lessonSchema(),
  );
});

test('the schema and parser accept every course lesson with a $schema field', () => {
  const files = PREDICTION_LESSONS.map((lesson) => ({ $schema: './lesson.schema.json', ...lesson }));
  expect(files.filter((file) => !parseLesson(file).ok || !fitsSchema(file))).toEqual([]);
});

test.each<[string, object]>([
  ['an unknown field', { seed: 3 }],
  ['a title in an unknown language', { title: { fr: 'Eau' } }],
  ['a situation that is no list', { situation: 'Water' }],
  [
    'four hints',
    { task: { ...highWatermark.task, hints: [...highWatermark.task.hints, ...highWatermark.task.hints] } },
  ],
  ['a command without its machine', { solution: [{ command: { type: 'killProcess' } }] }],
  ['a cluster without anything', { run: { ...highWatermark.run, cluster: {} } }],
  ['an opening that no link leads to', { run: { ...highWatermark.run, openMs: 7_200_001 } }],
  ['a timeline that nobody recorded', { recorded: 'nothing' }],
])('the schema and parser both reject %s', (_, wrong) => {
  const file = { ...highWatermark, ...wrong };
  expect([fitsSchema(file), parseLesson(file).ok]).toEqual([false, false]);
});

test('round-trips a custom lesson and seed in a link, and rejects an invalid one with a location', () => {
  const lesson = { ...highWatermark, title: { en: 'Mine', ko: '내 레슨' } };
  expect(decodeLessonLink(encodeLessonLink(lesson, 3))).toEqual({ ok: true, lesson, seed: 3 });
  expect(decodeLessonLink(encodeLessonLink({ ...lesson, solution: 7 } as never, 3))).toMatchObject({
    ok: false,
    reason: expect.stringMatching(/^solution /),
  });
});
