import { describe, expect, test } from 'vitest';
import { packJson } from '../../scenario/links/packed-link.ts';
import type { Lesson } from '../format/lesson.ts';
import { ownLesson, solvedResult } from '../own-lesson.test-support.ts';
import { classResults, type ClassResults } from './class-results.ts';
import { findResults } from './find-results.ts';
import { fingerprintOf } from './fingerprint.ts';
import { encodeHandIn } from './hand-in.ts';
import { lessonTable } from './lesson-table.ts';
import { questionsOf } from './marked-parts.ts';
import { encodeResultLink, RESULT_HEAD, type LessonResult } from './result-link.ts';
import { csvLines } from './results-table.ts';
import { scoreTable } from './score-table.ts';
import { TABLE_WORDS } from './table-words.ts';
import { verifyAll } from './verify-all.ts';

const words = TABLE_WORDS.en;
const solved = (lesson: Lesson, changes: Partial<LessonResult> = {}): LessonResult => ({
  ...solvedResult,
  format: 1,
  name: '',
  lesson: lesson.id,
  fingerprint: fingerprintOf(lesson),
  questions: questionsOf(lesson).map(({ hash }) => hash),
  shownMoves: 0,
  ...changes,
});
const linkOf = (changes: Partial<LessonResult> = {}, lesson = ownLesson) =>
  `http://localhost/${encodeResultLink(solved(lesson, changes))}`;
const verified = (lines: string[], lessons = [ownLesson], shared: Lesson[] = []) =>
  verifyAll(classResults(lessons, shared, findResults(lines.join('\n'))));
const cellsOf = (results: ClassResults) =>
  lessonTable(results, results.lessons[0] ?? ownLesson, 'en').rows.map((cells) => cells.slice(2));
const scoresOf = (results: ClassResults) => scoreTable(results, 'en').rows.map((cells) => cells[3]);
const edited = (from: string | RegExp, to: string) =>
  JSON.parse(JSON.stringify(ownLesson).replaceAll(from, to)) as Lesson;

test('takes goals from the replay, and marks each doubtful result on its own row', () => {
  const results = verified([
    linkOf({ commands: [], answers: [0] }),
    linkOf({ goalsUs: [] }),
    linkOf({ fingerprint: 1, questions: [] }),
    linkOf({ engineVersion: 1 }),
    linkOf({
      commands: [...solvedResult.commands, { atUs: 1_100_000, command: { type: 'killProcess', machine: 'b1' } }],
    }),
    linkOf({ seed: 2 }),
    linkOf({ lesson: 'acks' }),
    'http://localhost/#/1/lesson/acks',
    RESULT_HEAD + packJson({ ...solvedResult, format: 2 }),
  ]);
  expect(cellsOf(results)).toEqual([
    ['not reached', 'A (wrong)', '2', '0', words.notConfirmed],
    ['reached', 'B (correct)', '2', '1', ''],
    ['reached', 'B', '2', '1', words.changedLesson],
    ['reached', 'B (correct)', '2', '1', words.otherEngine],
    ['reached', 'B (correct)', '2', '2', words.notAllowed],
    ['reached', 'B (correct)', '2', '1', words.otherSeed],
    ['', '', '', '', words.otherLesson('acks')],
    ['', '', '', '', words.notResult],
    ['', '', '', '', expect.stringContaining('newer Highwater: format')],
  ]);
  expect(lessonTable(results, ownLesson, 'en').summary.flatMap(({ lines }) => lines)).toEqual([
    '5 of 6 reached',
    'A. 사라진다: 1 of 5 (first answer: 1 of 5)',
    'B. 남는다 (correct): 4 of 5 (first answer: 4 of 5)',
  ]);
});

describe('a result from another engine version', () => {
  test('cannot be verified if its replay ends differently, in either direction', () => {
    const results = verified(
      [{ commands: [] }, { goalsUs: [] }, { commands: [], goalsUs: [] }].map((one) =>
        linkOf({ ...one, engineVersion: 1 }),
      ),
    );
    expect(cellsOf(results).map(([goal]) => goal)).toEqual(['cannot be verified', 'cannot be verified', 'not reached']);
    expect(scoresOf(results)).toEqual(['at least 1', 'at least 1', '1']);
    expect(scoreTable(results, 'en').rows[0]?.at(-1)).toContain('cannot be verified');
    expect(lessonTable(results, ownLesson, 'en').summary[0]?.lines).toEqual(['0 of 1 reached']);
  });

  test('is not marked wrong for a prediction that came true for its learner', () => {
    const { title } = ownLesson;
    const answers = ['true', 'false'].map((holds) => ({ ...title, holds, reply: title }));
    const lesson = { ...ownLesson, prediction: { question: title, answers } };
    const links = [1, 0].map((truePrediction) => linkOf({ engineVersion: 1, answers: [1, 1], truePrediction }, lesson));
    const results = verified(links, [lesson]);
    expect([cellsOf(results).map((cells) => cells[2]), scoresOf(results)]).toEqual([
      ['B', 'B (wrong)'],
      ['at least 2', '2'],
    ]);
  });
});

describe('after the teacher has changed the lesson', () => {
  const FULL = ['reached', 'B (correct)', '2', '1', ''];
  const otherGoal = edited('), 1)', '), 9)');

  test('other wording changes no mark', () => {
    expect(cellsOf(verified([linkOf()], [edited(/[가-힣]+/g, 'word')]))).toEqual([FULL]);
  });

  test('each result is marked on the version that its learner had', () => {
    expect(cellsOf(verified([linkOf()], [otherGoal], [ownLesson]))).toEqual([FULL.with(4, words.otherVersion(2, 2))]);
    const mixed = verified([linkOf(), linkOf({ goalsUs: [] }, otherGoal)], [otherGoal], [ownLesson]);
    expect(scoresOf(mixed)).toEqual(['2', '1']);
    expect(cellsOf(mixed)[0]).toEqual(['', 'B (correct)', '2', '1', words.otherVersion(2, 2)]);
  });

  test('a corrected right answer counts for earlier results too', () => {
    const results = verified([linkOf({ answers: [0] })], [edited('"correct":1', '"correct":0')], [ownLesson]);
    expect(cellsOf(results)).toEqual([['reached', 'A (correct)', '2', '1', words.correctedAnswers]]);
  });

  test('a corrected right answer counts although another answer was reworded and a caption added', () => {
    const corrected = edited('"correct":1', '"correct":0');
    const reworded = JSON.parse(JSON.stringify(corrected).replaceAll('남는다', '디스크에 그대로 있다.')) as Lesson;
    const script = [...(reworded.script ?? []), { kind: 'caption', at: {}, text: ownLesson.title } as const];
    const links = [linkOf({ answers: [0] }), linkOf()];
    expect(cellsOf(verified(links, [reworded], [ownLesson])).map((cells) => cells[1])).toEqual([
      'A (correct)',
      'B (wrong)',
    ]);
    const results = verified(links, [{ ...reworded, script }], [ownLesson]);
    expect(scoresOf(results)).toEqual(['2', '1']);
    expect(cellsOf(results)[0]?.at(-1)).toBe(`${words.otherVersion(2, 2)} ${words.correctedAnswers}`);
    expect(lessonTable(results, results.lessons[0] ?? ownLesson, 'en').summary[1]?.lines[0]).toContain('(correct)');
  });

  test('the corrected conditions of a prediction are evaluated on the learner’s run', () => {
    const predicting = (...holds: string[]): Lesson => {
      const answers = ['Back in the ISR', 'Still out'].map((en, i) => ({
        en,
        ko: en,
        holds: holds[i] ?? '',
        reply: ownLesson.title,
      }));
      return { ...ownLesson, prediction: { question: ownLesson.title, answers } };
    };
    const shared = predicting('false', 'true');
    const current = { ...predicting('has(isr("orders-0"), 1)', 'false'), script: ownLesson.script?.slice(1) ?? [] };
    const link = linkOf({ answers: [1, 0], truePrediction: 1, engineVersion: 1 }, shared);
    expect(cellsOf(verified([link], [current], [shared]))[0]?.slice(0, 3)).toEqual([
      'reached',
      'B (correct)',
      'A (correct)',
    ]);
  });

  test('without that version, only an unchanged question is judged, and no goal is missed', () => {
    const [first, second] = [otherGoal, edited('"correct":1', '"correct":0')].map((one) =>
      cellsOf(verified([linkOf()], [one]))[0]?.slice(0, 2),
    );
    expect([first, second]).toEqual([
      ['cannot be verified', 'B (correct)'],
      ['reached', 'B'],
    ]);
  });
});

describe('the table of a course', () => {
  const second = { ...ownLesson, id: 'own-second' };
  const handIn = (name: string, studentNumber: string, ...results: LessonResult[]) =>
    encodeHandIn({ format: 1, name, studentNumber, course: 'Term', results });

  test('has one row for each learner, with the best attempt at each lesson', () => {
    const helped = solved(ownLesson, { answers: [0], shownMoves: 1 });
    const whole = handIn('Learner 1', 's1001', helped, solved(ownLesson), solved(second));
    const results = verified(
      [
        handIn('Learner 1', 's1001', helped),
        `s1002\t${handIn('Learner 2', '', helped)}`,
        whole,
        `Learner 3: ${whole}`,
        `Learner 2: ${whole.slice(0, 60)}`,
      ],
      [ownLesson, second],
    );
    const { header, rows } = scoreTable(results, 'en');
    expect([header, ...rows].map((cells) => cells.join('|'))).toEqual([
      'Lines|Name|Student number|Score (of 4)|Lesson 1 (of 2)|Lesson 2 (of 2)|Attempts|Hints|Shown moves|Text beside the link|Remarks',
      `1, 3|Learner 1|s1001|4|2|2|3|4|1||${words.sentByOthers}`,
      `2, 5|Learner 2|s1002|1|1||1|2|1|s1002 / Learner 2|Line 5: ${words.damaged}`,
      `4|Learner 3||||||||Learner 3|${words.repeated(3, 'Learner 1')}`,
    ]);
    expect(lessonTable(results, ownLesson, 'en').summary[0]?.lines).toEqual(['2 of 2 reached']);
  });

  test('a copied link counts for its owner, even if another learner sends it first', () => {
    const link = handIn('Learner 1', '', solved(ownLesson));
    const pasted = ['s1002 Learner 2', 's1001 Learner 1', 'learner-1-term'].map((sender) => `${sender} ${link}`);
    expect(scoreTable(verified(pasted), 'en').rows.map((cells) => cells.slice(0, 4).join('|'))).toEqual([
      '1|Learner 2|s1002|',
      '2, 3|Learner 1|s1001|2',
    ]);
  });
});

test('no name becomes a formula or another cell in the CSV', () => {
  const [, line] = csvLines({ header: [], rows: [['=1+1', '\t@a', '-2', 'a;=1', 'a,"b"\nc', 'a-b']], summary: [] });
  expect(line).toBe(`"'=1+1","' @a","'-2","a;'=1","a,""b"" c","a-b"`);
});
