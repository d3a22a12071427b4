import { expect, test } from 'vitest';
import { ownLesson } from '../own-lesson.test-support.ts';
import { lessonTable } from './lesson-table.ts';
import { scoreTable } from './score-table.ts';
import { TABLE_WORDS } from './table-words.ts';
import { assumeSolved, handInLink, resultAt } from './tables.test-support.ts';

const words = TABLE_WORDS.en;

/** Each person is the text beside a link, the name in it and the number in it. No two have the same result. */
function resultsOf(people: readonly string[]) {
  return assumeSolved(
    people.map((person, hints) => {
      const [beside, name = '', number = ''] = person.split('|');
      return `${beside} ${handInLink(name, number, resultAt(ownLesson, { hints }))}`;
    }),
  );
}

const rowsOf = (people: readonly string[]) => scoreTable(resultsOf(people), 'en').rows;

test.each([
  ['two spellings of a name with one number', ['|Learner|s1001', '|학습자|S1001'], ['1, 2']],
  ['one name with two numbers', ['|Learner|s1001', '|Learner|s1002', '|Learner|'], ['1', '2', '3']],
  ['a name before and after its number was typed', ['|learner|', 's1001|Learner|', '|Learner|s1001'], ['1, 2, 3']],
  ['a course code beside every link', ['CS4410|Learner 1|', 'CS4410|Learner 2|'], ['1', '2']],
  ['the same words beside unnamed links', ['Here is mine||', 'Here is mine||'], ['1', '2']],
  ['a placeholder as the number', ['|Learner 1|N/A', '|Learner 2|N/A'], ['1', '2']],
  ['a number that was left in the form', ['s1001|Learner|s1001', 's1002|Learner|s1001'], ['1', '2']],
  ['no names', ['||', '||'], ['1', '2']],
  ['the same digits in other groups', ['|Kim|2-1-11', '|Lee|2-11-1', '|Park|21 11', '|Kim|'], ['1, 4', '2', '3']],
  ['the same digits in other groups, and no names', ['||2-1-11', '||2-11-1'], ['1', '2']],
  [
    'a row that has the number of one learner and the name of another',
    ['|Kim|2-1-11', '|Lee|2-1-11', '|Lee|2-11-1'],
    ['1, 2', '3'],
  ],
  ['one name, with and without a hyphen in the number', ['|Kim|2024-1234', '|kim|20241234'], ['1, 2']],
  ['full-width digits', ['|Kim|２０２４－１２３４', '|김|2024-1234', '２０２４１２３４||'], ['1, 2, 3']],
  [
    'a rounded number beside the links',
    ['2.0241E+09||', '2.0241E+09||', '2.02E+09|Kim|', '2.02E+09|Kim|'],
    ['1', '2', '3', '4'],
  ],
  ['a rounded number in the links', ['|Kim|2.02E+09', '|Lee|2.02E+09'], ['1', '2']],
  ['a rounded number beside a full one', ['2.02E+09|Kim|2024123456', '|Kim|2024123456'], ['1, 2']],
  [
    'a rounded phone number beside a full student number',
    ['20241234 1.01E+09|Kim|', '20241234 1.01E+09|Kim|'],
    ['1, 2'],
  ],
])('groups links by learner with %s', (_, people, lines) => {
  expect(rowsOf(people).map(([line]) => line)).toEqual(lines);
});

test('both learners get a score and a remark if their numbers differ only in hyphens', () => {
  expect(rowsOf(['|Kim|2-1-11', '|Lee|2-11-1']).map((cells) => [...cells.slice(1, 4), cells.at(-1)])).toEqual([
    ['Kim', '2-1-11', '2', words.sameInOtherRow],
    ['Lee', '2-11-1', '2', words.sameInOtherRow],
  ]);
});

test('a link without a name that is pasted twice has two rows, which say so', () => {
  const link = handInLink('', '', resultAt(ownLesson));
  const { rows } = scoreTable(assumeSolved([link, link, `Kim ${link}`]), 'en');
  expect(rows.map((cells) => cells.at(-1))).toEqual([words.sameUnnamedLink, words.sameUnnamedLink, '']);
});

test('a number in full-width digits is shown in ordinary ones', () => {
  expect(rowsOf(['|Kim|２０２４１２３４', '２０２４９９９９|Lee|']).map((cells) => cells[2])).toEqual([
    '20241234',
    '20249999',
  ]);
});

test('a rounded number is left out, and both tables say why', () => {
  const results = resultsOf(['2,02E+09|Kim|', '|Lee|2E+09']);
  const remarks = [words.roundedBeside('2,02E+09'), words.roundedInLink('2E+09')];
  expect(scoreTable(results, 'en').rows.map((cells) => [cells[2], cells.at(-1)])).toEqual(
    remarks.map((remark) => ['', remark]),
  );
  expect(lessonTable(results, ownLesson, 'en').rows.map((cells) => cells.at(-1))).toEqual(remarks);
});
