import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { solvedResult } from '../own-lesson.test-support.ts';
import { findResults, joinResultFiles } from './find-results.ts';
import { encodeResultLink } from './result-link.ts';

const LINK = `http://localhost/${encodeResultLink(solvedResult)}`;

test.each([
  `[10:02] learner 1: here it is ${LINK}. Thanks!`,
  `name,link\r\n"learner 1","${LINK}"\r\n`,
  `[${LINK}](${LINK})`,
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
  expect(findResults(text).submissions).toMatchObject([
    { handIn: { value: { name: 'learner 1', results: [{ ...solvedResult, name: '' }] } } },
  ]);
});

test.each([
  `${LINK}\tO'Neil`,
  `"${LINK}","O'Neil"`,
  `**O'Neil**: _${LINK}_`,
  `O'Neil [${LINK.slice(0, 45)}…](${LINK})`,
])('finds the sender in pasted form %#', (text) =>
  expect(findResults(`\n${text}\nThanks`).submissions).toMatchObject([
    { line: 2, sender: { text: "O'Neil" }, handIn: { ok: true } },
  ]),
);

test('a link that is cut off anywhere gets a row, and spoils no other', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: LINK.indexOf('result'), max: LINK.length - 4 }), (length) => {
      const found = findResults(`learner 2: ${LINK.slice(0, length)}\n${LINK}`);
      expect(found.submissions).toMatchObject([
        { line: 1, sender: { text: 'learner 2' }, handIn: { ok: false } },
        { line: 2, handIn: { ok: true } },
      ]);
    }),
  );
});

test.each([
  ['[10:08] Learner Four: ', 'Learner Four', ''],
  ['2026-12-30 10:04\ts1002\t', 's1002', 's1002'],
  ['2026-12-30T10:04:05Z,2024-12345,Learner,', '2024-12345 Learner', '2024-12345'],
  ['12/30/26, 10:04 AM - Learner: ', 'Learner', ''],
  ['Learner, Dec 30, 2026 9:15 PM ', 'Learner', ''],
  ['[학습자] [오후 3:12] 20241234 ', '학습자 20241234', '20241234'],
  ['학습자　２０２４１２３４：', '학습자 20241234', '20241234'],
  ['2026. 12. 30. 오전 9:01, 학습자 : ', '학습자', ''],
])('reads the sender of %j without the time', (before, text, studentNumber) =>
  expect(findResults(before + LINK).submissions[0]?.sender).toEqual({ text, studentNumber, roundedNumber: '' }),
);

test.each(['2.02E+09', '2.02e+09', '2,02E+09', '2E+09', '2.0241E+09', '2.0241235E9', '20.2E+08', '２．０２Ｅ＋０９'])(
  'does not take the rounded %s for a number or a name',
  (number) => {
    const files = joinResultFiles([{ name: `Kim_${number}.txt`, text: LINK }]);
    for (const text of [`${number}\tKim\t${LINK}`, `"Kim","${number}",${LINK}`, `${LINK};${number};Kim`, files])
      expect(findResults(text).submissions[0]?.sender).toEqual({
        text: 'Kim',
        studentNumber: '',
        roundedNumber: number.normalize('NFKC'),
      });
  },
);

test('a student number with an E in it is not taken for a rounded one', () => {
  const senders = ['2024E', 'E20241234', '21E1234'].map(
    (number) => findResults(`${number} ${LINK}`).submissions[0]?.sender,
  );
  expect(senders.map((sender) => sender?.roundedNumber)).toEqual(['', '', '']);
});

test('reads full-width digits in the name of a file', () => {
  const { submissions } = findResults(joinResultFiles([{ name: '과제＿２０２４１２３４.txt', text: LINK }]));
  expect(submissions[0]?.sender.studentNumber).toBe('20241234');
});

test('takes the student number from the name of a file that holds only a link', () => {
  const { submissions, otherLines } = findResults(
    joinResultFiles([
      { name: 'week1_s1002.txt', text: `${LINK}\r\n` },
      { name: 's1003.txt', text: '' },
    ]),
  );
  expect([submissions[0]?.sender.studentNumber, otherLines]).toEqual(['s1002', [{ line: 2, text: 's1003' }]]);
});

test('every pasted link gets a row, and every other line is listed', async () => {
  const links = [LINK, `learner 2: ${LINK}`, LINK.slice(0, 90), LINK.replaceAll(/.{70}(?=.{3})/g, '$&\n> ')];
  const others = ['s1003', 'I forgot mine', 'http://localhost/'];
  await fc.assert(
    fc.property(fc.array(fc.constantFrom(...links, ...others, '')), (parts) => {
      const { submissions, otherLines } = findResults(parts.join('\n'));
      expect(submissions).toHaveLength(parts.filter((part) => links.includes(part)).length);
      expect(otherLines.map(({ text }) => text)).toEqual(parts.filter((part) => others.includes(part)));
    }),
  );
});
