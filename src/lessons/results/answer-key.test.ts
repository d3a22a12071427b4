import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { inOneLanguage } from '../../engine/kernel/language.ts';
import type { Lesson, ScriptStep } from '../format/lesson.ts';
import { ownLesson } from '../own-lesson.test-support.ts';
import { lessonTable } from './lesson-table.ts';
import { marksOf } from './marks.ts';
import { matchQuestions } from './match-questions.ts';
import { remarksOnAttempt } from './remarks.ts';
import { TABLE_WORDS } from './table-words.ts';
import { assumeSolved, handInLink, resultAt } from './tables.test-support.ts';

const words = TABLE_WORDS.en;

/** A question as its teacher knows it. `id` stays through every edit that leaves it the same question. */
interface Asked {
  readonly id: string;
  readonly text: string;
  readonly answers: readonly string[];
  readonly right: number;
}

/** A lesson whose script has one action. */
interface Draft {
  readonly before: readonly Asked[];
  readonly after: readonly Asked[];
  readonly prediction: Asked;
  readonly captionCount: number;
  readonly goal: string;
  readonly killed: string;
  readonly delayMs: number;
}

const YES_OR_NO = ['Yes', 'No', 'It depends'];
const asked = (id: string, text: string, answers = YES_OR_NO): Asked => ({ id, text, answers, right: 0 });
const LOST = asked('lost', 'Is the record lost?');
const LEADER = asked('leader', 'Who is the leader?', ['Broker 1', 'Broker 2', 'Broker 3']);
const SHARED: Draft = {
  before: [LOST, asked('read', 'Is the record read?'), LEADER],
  after: [{ ...LEADER, id: 'new leader', right: 1 }],
  prediction: asked('prediction', 'What happens to the replica?', [
    'It catches up',
    'It stays behind',
    'It is deleted',
  ]),
  captionCount: 0,
  goal: 'has(isr("orders-0"), 1)',
  killed: 'b1',
  delayMs: 1000,
};

function lessonOf({ before, after, prediction, captionCount, goal, killed, delayMs }: Draft): Lesson {
  const stepOf = ({ text, answers, right }: Asked): ScriptStep => ({
    kind: 'question',
    at: {},
    text: inOneLanguage(text),
    answers: answers.map(inOneLanguage),
    correct: right,
  });
  const { title } = ownLesson;
  return {
    ...ownLesson,
    script: [
      ...Array.from({ length: captionCount }, (): ScriptStep => ({ kind: 'caption', at: {}, text: title })),
      ...before.map(stepOf),
      { kind: 'action', at: { afterMs: delayMs }, commands: [{ type: 'killProcess', machine: killed }] },
      ...after.map(stepOf),
    ],
    prediction: {
      question: inOneLanguage(prediction.text),
      answers: prediction.answers.map((text, i) => ({
        ...inOneLanguage(text),
        holds: String(i === prediction.right),
        reply: title,
      })),
    },
    task: { ...ownLesson.task, goals: [{ ...title, when: goal }] },
  };
}

const questionsIn = ({ before, after, prediction }: Draft): readonly Asked[] => [...before, ...after, prediction];

function change(draft: Draft, id: string, edit: (question: Asked) => Partial<Asked>): Draft {
  const edited = (question: Asked): Asked => (question.id === id ? { ...question, ...edit(question) } : question);
  const { before, after, prediction } = draft;
  return { ...draft, before: before.map(edited), after: after.map(edited), prediction: edited(prediction) };
}

/** Returns, for each question of the shared version, the answer that earns its point, and what the table says. */
function marking(current: Draft, shared: readonly Draft[] = [SHARED]) {
  const link = (answer: number) =>
    handInLink('', '', resultAt(lessonOf(SHARED), { answers: questionsIn(SHARED).map(() => answer) }));
  const results = assumeSolved([0, 1, 2].map(link), lessonOf(current), shared.map(lessonOf));
  const marks = results.rows.flatMap(({ attempts }) => attempts).map((attempt) => marksOf(attempt, results));
  const first = required(marks[0], 'marks');
  return {
    results,
    right: questionsIn(SHARED).map((_, i) => marks.findIndex(({ answers }) => answers[i]?.mark === 'correct')),
    keys: first.attempt.keys,
    remarks: remarksOnAttempt(first, results, words),
  };
}

/** Edits that leave every question what it is. Each gets a question and a number from 0 to 2. */
const HARMLESS: Readonly<Record<string, (draft: Draft, id: string, n: number) => Draft>> = {
  correctKey: (draft, id, n) => change(draft, id, () => ({ right: n })),
  addFullStop: (draft, id, n) => change(draft, id, ({ answers }) => ({ answers: answers.with(n, `${answers[n]}.`) })),
  explainAnswer: (draft, id, n) =>
    change(draft, id, ({ answers }) => ({ answers: answers.with(n, `${answers[n]}, I think`) })),
  extendQuestion: (draft, id) => change(draft, id, ({ text }) => ({ text: `So, ${text.toLowerCase()}` })),
  addAnswer: (draft, id) => change(draft, id, ({ answers }) => ({ answers: [...answers.slice(0, 3), 'Nobody knows'] })),
  addCaption: (draft) => ({ ...draft, captionCount: draft.captionCount + 1 }),
  addQuestion: (draft, _, n) => ({
    ...draft,
    before: draft.before.toSpliced(n, 0, { ...asked('added', 'Is the disk full?'), right: n }),
  }),
  moveQuestion: (draft) => ({ ...draft, before: [...draft.before.slice(1), ...draft.before.slice(0, 1)] }),
};

/** Edits after which the teacher's right answer says nothing about what the learner was asked. They change the `id`. */
const REPLACING: typeof HARMLESS = {
  removeQuestion: (draft, id) => ({ ...draft, before: draft.before.filter((question) => question.id !== id) }),
  replaceQuestion: (draft, id, n) => change(draft, id, () => ({ id: 'other', text: 'Is the record kept?', right: n })),
  negateQuestion: (draft, id, n) => change(draft, id, ({ text }) => ({ id: 'other', text: `${text} Not`, right: n })),
  swapAnswers: (draft, id) =>
    change(draft, id, ({ answers: [a = '', b = '', ...rest], right }) => ({
      id: 'other',
      answers: [b, a, ...rest],
      right: [1, 0, 2][right] ?? 0,
    })),
  changeGoal: (draft) => change({ ...draft, goal: 'true' }, 'prediction', () => ({ id: 'other' })),
};

test('after random edits, each question has the current right answer, or else the one that its learner was shown', async () => {
  const edit = fc.record({
    name: fc.oneof(
      { weight: 2, arbitrary: fc.constant('correctKey') },
      { weight: 3, arbitrary: fc.constantFrom(...Object.keys(HARMLESS)) },
      { weight: 1, arbitrary: fc.constantFrom(...Object.keys(REPLACING)) },
    ),
    id: fc.constantFrom(...questionsIn(SHARED).map(({ id }) => id)),
    n: fc.nat(2),
  });
  await fc.assert(
    fc.property(fc.array(edit, { maxLength: 10, size: 'max' }), fc.boolean(), (edits, sharesEach) => {
      const versions = [SHARED];
      for (const { name, id, n } of edits)
        versions.unshift(required(HARMLESS[name] ?? REPLACING[name], name)(versions[0] ?? SHARED, id, n));
      const [current = SHARED] = versions;
      const { right, keys } = marking(current, sharesEach ? versions : [SHARED]);
      const expected = questionsIn(SHARED).map(
        (shown) => (questionsIn(current).find(({ id }) => id === shown.id) ?? shown).right,
      );
      expect(right).toEqual(expected);
      expect(keys.map((key) => key.startsWith('corrected'))).toEqual(
        questionsIn(SHARED).map((shown, i) => shown.right !== expected[i]),
      );
    }),
    { seed: 81, numRuns: 200 },
  );
});

const CORRECTED = change(SHARED, 'lost', () => ({ right: 1 }));

test.each<[string, Draft]>([
  ['its answers were swapped', change(CORRECTED, 'lost', () => ({ answers: ['No', 'Yes', 'It depends'] }))],
  ['it was replaced', change(CORRECTED, 'lost', () => ({ text: 'Is the record kept?' }))],
  [
    'its new right answer lost its negation',
    change(CORRECTED, 'lost', () => ({ answers: ['Yes', 'Partly', 'It depends'] })),
  ],
  ['its new right answer was added', change(SHARED, 'lost', () => ({ answers: [...YES_OR_NO, 'Partly'], right: 3 }))],
  [
    'it moved past an action',
    { ...SHARED, before: SHARED.before.slice(1), after: [{ ...LOST, right: 1 }, ...SHARED.after] },
  ],
  ['the script kills another broker', { ...CORRECTED, killed: 'b2' }],
])('a question keeps its right answer, with a remark, if %s', (_, current) => {
  const { right, remarks } = marking(current);
  expect([right[0], remarks]).toEqual([0, [words.otherVersion(5, 6), words.keptAnswers([1])]]);
});

test('a question keeps its right answer if that answer now names another broker', () => {
  const current = change(SHARED, 'leader', () => ({ answers: ['Broker 1', 'Broker 4', 'Broker 3'], right: 1 }));
  expect(marking(current).keys[2]).toBe('kept');
});

test.each([
  ['keeps its right answer', { delayMs: 30_000 }, 'kept'],
  ['is corrected with a remark if a step was also added', { delayMs: 30_000, captionCount: 1 }, 'correctedInDoubt'],
])('a question that is asked at another time %s', (_, changes, expected) => {
  const current = change({ ...CORRECTED, ...changes }, 'new leader', () => ({ right: 2 }));
  expect([marking(current).keys[0], marking(current).keys[3]]).toEqual(['corrected', expected]);
});

test('rewriting two questions with the same answers leaves each in its column', () => {
  const rewritten = change(SHARED, 'lost', () => ({
    text: 'Does it vanish?',
    answers: ['It does', 'It stays', 'Maybe'],
  }));
  const current = change(rewritten, 'read', () => ({ text: 'Can anyone see it?' }));
  expect(matchQuestions(lessonOf(SHARED), lessonOf(current)).map((match) => match?.position)).toEqual([0, 1, 2, 3, 4]);
});

test('a question keeps its right answer if the cluster has changed', () => {
  const [shared, corrected] = [lessonOf(SHARED), lessonOf(CORRECTED)];
  const cluster = { ...corrected.run.cluster, brokerConfigs: { 'min.insync.replicas': '3' } };
  const current = { ...corrected, run: { ...corrected.run, cluster } };
  expect(assumeSolved([handInLink('', '', resultAt(shared))], current, [shared]).attempts[0]?.keys[0]).toBe('kept');
});

test('a correction is not applied if the wording that the learner saw is missing', () => {
  const replaced = change(SHARED, 'lost', () => ({ text: 'Is the record kept?' }));
  const current = change(replaced, 'lost', () => ({ right: 1 }));
  expect(marking(current, [replaced]).right[0]).toBe(0);
});

test.each([{ text: 'Is the record really lost?' }, { answers: ['Yes', 'It is never lost', 'It depends'] }])(
  'a correction applies after the rewording %j, and asks the teacher to check its meaning',
  (edit) => {
    const { right, remarks } = marking(change(CORRECTED, 'lost', () => edit));
    expect([right[0], remarks]).toEqual([1, [words.correctedAnswers, words.doubtfulCorrections([1])]]);
  },
);

test('swapped answers are counted under the texts that the learner saw, although the fingerprint is the same', () => {
  const { results, remarks } = marking(change(SHARED, 'lost', () => ({ answers: ['No', 'Yes', 'It depends'] })));
  const { summary } = lessonTable(results, required(results.lessons[0], 'a lesson'), 'en');
  expect([summary[1]?.lines[0], remarks.at(-1)]).toEqual([
    expect.stringContaining('A. Yes (correct)'),
    words.keptAnswers([1]),
  ]);
});

test('a moved question is in the column that it has now', () => {
  const current = { ...CORRECTED, before: CORRECTED.before.toReversed() };
  const link = handInLink('', '', resultAt(lessonOf(SHARED), { answers: [1, 0, 2, 1, 0] }));
  const { rows } = lessonTable(assumeSolved([link], lessonOf(current), [lessonOf(SHARED)]), lessonOf(current), 'en');
  expect(rows[0]?.slice(3, 6)).toEqual(['C (wrong)', 'A (correct)', 'B (correct)']);
});
