import { expect, test } from 'vitest';
import { required } from '../engine/kernel/assert.ts';
import { codeExercises } from './course/code/chapter.ts';
import { billOnce } from './course/code/consumers.ts';
import { lessonJson } from './format/lesson-json.ts';
import { decodeLessonLink, encodeLessonLink } from './lesson-link.ts';
import { parseLesson } from './parse-lesson.ts';
import { codeOf, programOf } from './code/exercise.test-support.ts';

const exercise = required(billOnce.code, 'an exercise');

test.each(codeExercises.lessons)('a copy of $id survives its link', (original) => {
  const lesson = { ...original, id: 'own-1' };
  expect(decodeLessonLink(encodeLessonLink(lesson, 3))).toEqual({ ok: true, lesson, seed: 3 });
});

test.each<[object, string, string]>([
  [
    { application: { ...exercise.application, program: programOf('newConsumer commitRecord') } },
    'code.application.program[1]',
    'line 2: the variable record is not declared',
  ],
  [{ application: { ...exercise.application, program: ['System.exit(0)'] } }, 'code.application.program[0]', ''],
  [{ solution: codeOf('newConsumer') }, 'code.solution.program', 'does not offer'],
  [{ solution: { ...exercise.solution, configs: { acks: '0' } } }, 'code.solution.configs', 'acks=0'],
  [{ guarantee: [] }, 'code.guarantee', ''],
  [{ guarantee: [{ topic: 'bills', orders: 'all', times: 'exactlyOnce' }] }, 'code.guarantee[0].topic', 'topics'],
  [{ guarantee: [{ orders: 'all', times: 'exactlyOnce' }] }, 'code.guarantee[0]', 'either'],
  [{ configs: [{ of: 'consumer', name: 'max.poll.records', values: ['1'] }] }, 'code.configs[0].values', '"3"'],
  [{ client: 'producer-1' }, 'code.client', 'already'],
  [{ client: 'b1' }, 'code.client', 'already'],
])('rejects the invalid exercise %# with its place', (changes, place, reason) => {
  const parsed = parseLesson(lessonJson({ ...billOnce, code: { ...exercise, ...changes } }));
  expect(parsed).toEqual({ ok: false, problems: [{ place, reason: expect.stringContaining(reason) }] });
});

test('the built-in exercises have short sentences in both languages, and two hints', () => {
  for (const { id, code, title, remember } of codeExercises.lessons) {
    const { symptom, goal, hints, explanation } = required(code, id);
    const texts = [title, remember, symptom, goal, explanation, ...hints];
    expect(hints, id).toHaveLength(2);
    expect(texts.filter(({ ko }) => !/[가-힣]/.test(ko))).toEqual([]);
    expect(texts.flatMap(({ en }) => en.split(/[.?] /)).filter((sentence) => sentence.split(' ').length > 30)).toEqual(
      [],
    );
  }
});
