import { expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { lessonOf } from '../course/course.ts';
import type { Lesson } from '../format/lesson.ts';
import { ownLesson } from '../own-lesson.test-support.ts';
import type { ClassResults } from './class-results.ts';
import { lessonTable } from './lesson-table.ts';
import type { LessonResult } from './result-link.ts';
import { scoreTable } from './score-table.ts';
import { assumeSolved, handInLink, resultAt } from './tables.test-support.ts';

const RIGHT = resultAt(ownLesson, { answers: [1] });
const WRONG = resultAt(ownLesson, { answers: [0] });
const RIGHT_AT_LAST: LessonResult = { ...RIGHT, firstAnswers: [0] };
const answerLines = (results: ClassResults, lesson = ownLesson) =>
  lessonTable(results, lesson, 'en').summary.at(-1)?.lines;

test('the totals show the first answers beside those of the best attempts', () => {
  const results = assumeSolved([
    handInLink('Knew it', '', RIGHT),
    handInLink('Went back', '', RIGHT_AT_LAST),
    handInLink('Tried again', '', WRONG, RIGHT),
    handInLink('Skipped', '', { ...RIGHT, firstAnswers: [null] }),
  ]);
  expect(answerLines(results)).toEqual([
    'A. 사라진다: 0 of 4 (first answer: 2 of 4)',
    'B. 남는다 (correct): 4 of 4 (first answer: 1 of 4)',
  ]);
  expect(scoreTable(results, 'en').summary[0]?.lines.at(-1)).toBe(
    'First answers to “레코드는?”: 사라진다: 2 of 4; 남는다 (correct): 1 of 4',
  );
  expect(scoreTable(results, 'en').rows.map((cells) => cells[3])).toEqual(['2', '2', '2', '2']);
});

test.each([
  ['two links', [[RIGHT], [RIGHT_AT_LAST]]],
  ['two links in the other order', [[RIGHT_AT_LAST], [RIGHT]]],
  ['one link', [[RIGHT, RIGHT_AT_LAST]]],
])('results in %s that differ only in their first answers are one attempt and one replay', (_, links) => {
  const results = assumeSolved(links.map((attempts) => handInLink('Kim', '1001', ...attempts)));
  const { header, rows } = scoreTable(results, 'en');
  expect([results.attempts.length, rows.map((cells) => cells[header.indexOf('Attempts')])]).toEqual([1, ['1']]);
  expect(answerLines(results)?.[0]).toContain('first answer: 1 of 1');
});

test('a first answer follows its question into another version, whether or not the learner’s is here', () => {
  const added = {
    kind: 'question',
    at: {},
    text: ownLesson.title,
    answers: [ownLesson.title, ownLesson.task],
    correct: 0,
  } as const;
  const current: Lesson = { ...ownLesson, script: [added, ...(ownLesson.script ?? [])] };
  for (const shared of [[ownLesson], []]) {
    const { summary } = lessonTable(
      assumeSolved([handInLink('Kim', '', RIGHT_AT_LAST)], current, shared),
      current,
      'en',
    );
    expect(summary.slice(1).map(({ lines }) => lines[0]?.replace(/.*first answer/, ''))).toEqual([
      ': 0 of 0)',
      ': 1 of 1)',
    ]);
  }
});

test('the goals of a case are in their columns, even if the learner had another seed of it', () => {
  const shared = { ...required(lessonOf('on-call-wrong-orders'), 'a case'), id: 'own-case' };
  const current = { ...shared, run: { ...shared.run, seed: shared.run.seed + 1 } };
  const results = assumeSolved([handInLink('Kim', '', resultAt(shared))], current, [shared]);
  expect(lessonTable(results, current, 'en').rows[0]?.slice(2, 6)).toEqual(['reached', 'reached', '2', '1']);
});
