import { beforeEach, expect, test, vi } from 'vitest';
import { ownLesson } from '../own-lesson.test-support.ts';
import { findResults } from './find-results.ts';
import { decodeHandIn } from './hand-in.ts';
import { lessonTable } from './lesson-table.ts';
import { scoreTable } from './score-table.ts';
import { TABLE_WORDS } from './table-words.ts';
import { assumeSolved, handInLink, resultAt } from './tables.test-support.ts';
import { verifyAll } from './verify-all.ts';

const verify = vi.hoisted(() => vi.fn<() => { kind: 'otherVersion' }>(() => ({ kind: 'otherVersion' })));
vi.mock(import('./hand-in.ts'), { spy: true });
vi.mock(import('./verify-result.ts'), () => ({ resultVerifier: () => verify }));
beforeEach(() => void vi.clearAllMocks());

const words = TABLE_WORDS.en;
const linkOf = (name: string, number: string) => `http://localhost/${handInLink(name, number, resultAt(ownLesson))}`;
const LINK = linkOf('Kim', '20241234');
const ANONYMOUS = linkOf('', '');
const pasted = (lineOf: (i: number) => string) => Array.from({ length: 3000 }, (_, i) => lineOf(i));

test.each([
  ['alone', () => LINK],
  ['between different words', (i: number) => `Learner ${i} ${LINK} sent ${i}`],
  ['without a name', () => ANONYMOUS],
])('a link that is pasted 3,000 times %s is decoded and replayed once', (_, lineOf) => {
  const { rows } = verifyAll(assumeSolved(pasted(lineOf)));
  expect([rows.length, vi.mocked(decodeHandIn).mock.calls.length, verify.mock.calls.length]).toEqual([3000, 1, 1]);
});

test('a wrapped link is searched for its end only once, however its repeats are wrapped', () => {
  const wrapped = (i: number) =>
    `${LINK.replaceAll(new RegExp(`.{${50 + (i % 20)}}(?=.{3})`, 'g'), '$&\n> ')}\nThanks ${i}`;
  findResults(wrapped(0));
  const onceCount = vi.mocked(decodeHandIn).mock.calls.length;
  const { submissions, otherLines } = findResults(pasted(wrapped).join('\n'));
  expect(vi.mocked(decodeHandIn)).toHaveBeenCalledTimes(2 * onceCount);
  expect([submissions.filter(({ handIn }) => handIn?.ok).length, otherLines.length]).toEqual([3000, 3000]);
});

test.each([
  ['valid', LINK, '1, 2, 3, 4', 2996],
  ['cut-off', `Kim: ${LINK.slice(0, 90)}`, '1, 2, 3', 2997],
])('the tables list only the first repeats of a %s link', (_, line, lines, unlistedCount) => {
  const results = assumeSolved(pasted(() => line));
  const [row, ...others] = scoreTable(results, 'en').rows;
  expect([row?.[0], others]).toEqual([lines, []]);
  expect(row?.at(-1)).toContain(words.moreRepeats(unlistedCount));
  expect(row?.at(-1)?.length).toBeLessThan(400);
  const { rows } = lessonTable(results, ownLesson, 'en');
  expect(rows.map(([number]) => number).join(', ')).toBe(lines);
  expect(rows.at(-1)?.at(-1)).toContain(words.moreRepeats(unlistedCount));
});

test('the paste that counts is listed, even after many repeats', () => {
  const results = assumeSolved([...pasted(() => LINK), `Kim: ${LINK}`]);
  expect(lessonTable(results, ownLesson, 'en').rows.at(-1)?.slice(0, 3)).toEqual(['3001', 'Kim', 'reached']);
});
