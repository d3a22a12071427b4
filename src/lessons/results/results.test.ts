import fc from 'fast-check';
import { expect, test } from 'vitest';
import { ownLesson, solvedResult } from '../own-lesson.test-support.ts';
import { findResults } from './find-results.ts';
import { encodeResultLink, type LessonResult } from './result-link.ts';
import { csvLines, resultsTable } from './results-table.ts';
import { TABLE_WORDS } from './table-words.ts';
import { resultVerifier } from './verify-result.ts';

const linkOf = (changes: Partial<LessonResult> = {}): string =>
  `http://localhost/${encodeResultLink({ ...solvedResult, ...changes })}`;
const LINK = linkOf();

test.each([
  `[10:02] learner 1: here it is ${LINK}. Thanks!`,
  `name,link\r\n"learner 1","${LINK}"\r\n`,
  `[${LINK}](${LINK})\n> ${LINK}`,
  `<${LINK}|result>`,
  LINK + LINK,
  `${LINK}입니다`,
  LINK.replaceAll(/[_#-]/g, '\\$&'),
  `http://localhost/scan?url=${encodeURIComponent(LINK)}&id=1`,
  `${LINK.replaceAll(/.{1,60}/g, '> $&\r\n')}> Thanks`,
  ...['~', '/', '_', '__', '-me', 'thanks', '\nand more'.repeat(1000)].map((after) => LINK + after),
  `<${LINK}|${LINK.slice(0, 45)}…>`,
  LINK.replace('#/', '#=\n/'),
  LINK.replaceAll(/.{70}/g, '$& '),
  LINK.replaceAll(/.{70}/g, '$&\n\n'),
  encodeURIComponent(encodeURIComponent(LINK)),
])('finds the link in pasted form %#', (text) => {
  expect(findResults(text).map(({ result }) => result)).toEqual([{ ok: true, value: solvedResult }]);
});

test.each([
  `${LINK}\tO'Neil`,
  `"${LINK}","O'Neil"`,
  `**O'Neil**: _${LINK}_`,
  `O'Neil [${LINK.slice(0, 45)}…](${LINK})`,
])('finds the sender in pasted form %#', (text) =>
  expect(findResults(`\n${text}\nThanks`)).toMatchObject([{ line: 2, sender: "O'Neil", result: { ok: true } }]),
);

test('a link that is cut off anywhere gets a row, and spoils no other', () => {
  fc.assert(
    fc.property(fc.integer({ min: LINK.indexOf('result'), max: LINK.length - 4 }), (length) => {
      const found = findResults(`learner 2: ${LINK.slice(0, length)}\n${LINK}`);
      expect(found).toMatchObject([
        { line: 1, sender: 'learner 2', result: { ok: false } },
        { line: 2, result: { ok: true } },
      ]);
    }),
  );
});

test('takes goals from the replay, and marks each doubtful result on its own row', () => {
  const verify = resultVerifier(ownLesson);
  const links = [
    linkOf({ commands: [], answers: [0] }),
    linkOf({ goalsUs: [] }),
    linkOf({ fingerprint: 1 }),
    linkOf({ engineVersion: 1 }),
    linkOf({
      commands: [...solvedResult.commands, { atUs: 1_100_000, command: { type: 'killProcess', machine: 'b1' } }],
    }),
    linkOf({ seed: 2 }),
    linkOf({ lesson: 'acks' }),
    'http://localhost/#/1/lesson/acks',
  ];
  const rows = findResults(links.join('\n')).map((one) => ({
    ...one,
    verdict: one.result?.ok === true ? verify(one.result.value) : undefined,
  }));
  const table = resultsTable(ownLesson, rows, 'en');
  const words = TABLE_WORDS.en;
  expect(table.rows.map((cells) => cells.slice(2))).toEqual([
    ['not reached', 'A (wrong)', '2', '0', words.notConfirmed],
    ['reached', 'B (correct)', '2', '1', ''],
    ['reached', 'B', '2', '1', words.changedLesson],
    ['reached', 'B (correct)', '2', '1', words.otherEngine],
    ['reached', 'B (correct)', '2', '2', words.notAllowed],
    ['reached', 'B (correct)', '2', '1', words.otherSeed],
    ['', '', '', '', words.otherLesson('acks')],
    ['', '', '', '', words.notResult],
  ]);
  expect(table.summary.flatMap(({ lines }) => lines)).toEqual([
    '5 of 6 reached',
    'A. 사라진다: 1 of 5',
    'B. 남는다 (correct): 4 of 5',
  ]);
});

test('no name becomes a formula or another cell in the CSV', () => {
  const [, line] = csvLines({ header: [], rows: [['=1+1', '\t@a', '-2', 'a;=1', 'a,"b"\nc', 'a-b']], summary: [] });
  expect(line).toBe(`"'=1+1","' @a","'-2","a;'=1","a,""b"" c","a-b"`);
});
