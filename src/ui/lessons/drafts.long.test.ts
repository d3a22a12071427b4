// @vitest-environment dom
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { inOneLanguage } from '../../engine/kernel/language.ts';
import { keepingAnswer, withRightAnswer, withoutReplies } from '../../lessons/authoring/edit-prediction.ts';
import { withGoals, withPar, withSolution } from '../../lessons/authoring/edit-task.ts';
import { withConfirmedText, withText } from '../../lessons/authoring/edit-texts.ts';
import { onlyIn } from '../../lessons/authoring/languages.ts';
import { copyOfLesson } from '../../lessons/authoring/new-lesson.ts';
import { BUILT_IN_LESSONS } from '../../lessons/course/course.ts';
import { EMPTY_PARTS, hasPrediction, hasTask } from '../../lessons/format/lesson-json.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { ownLesson } from '../../lessons/own-lesson.test-support.ts';
import { CONDITION_KINDS, ownGoalOf } from '../../lessons/script/goal-conditions.ts';
import { textsOf } from '../../lessons/texts.ts';
import { deleteDraft, listDrafts, listUnreadableDrafts, readDraft, saveDraft } from './drafts.ts';

function placeIn(draft: Lesson, n: number): string {
  const places = textsOf(draft)
    .map(({ place }) => place)
    .filter((place) => (place.startsWith('prediction') ? hasPrediction(draft) : place !== 'task' || hasTask(draft)));
  return places[n % places.length] ?? 'title';
}

const EDITS: readonly ((draft: Lesson, typed: string, n: number) => Lesson)[] = [
  (draft, typed, n) => withText(draft, placeIn(draft, n), typed),
  (draft, _, n) =>
    draft.explanation.length > 0 ? withConfirmedText(draft, `explanation[${n % draft.explanation.length}]`) : draft,
  (draft) => onlyIn('ko', draft),
  (draft) => withGoals({ ...draft, script: [] }, []),
  (draft, typed, n) =>
    withGoals(draft, [
      ownGoalOf(
        [{ kind: CONDITION_KINDS[n % CONDITION_KINDS.length] ?? 'lost', value: typed.slice(0, 60), count: n }],
        'en',
      ),
    ]),
  (draft, value, atUs) =>
    hasTask(draft)
      ? withPar(
          withSolution(
            draft,
            [
              {
                atUs,
                command: {
                  type: 'produce',
                  client: 'p',
                  topic: 't',
                  partition: null,
                  key: null,
                  value: value.slice(0, 60),
                },
              },
            ],
            0,
          ),
          true,
        )
      : draft,
  (draft, _, n) => withoutReplies(withRightAnswer(draft, n % 2), [0, 1]),
  (draft) => ({ ...draft, prediction: EMPTY_PARTS.prediction, hidesSolution: true }),
  (draft, typed, n) => {
    const text = inOneLanguage(typed);
    return {
      ...draft,
      script: [
        ...(draft.script ?? []),
        { kind: 'question', at: { afterMs: n / 1000 }, text, answers: [text, text], correct: 1, explanation: text },
      ],
    };
  },
];

test('a draft reads back whole after any edits', async () => {
  const typed = fc.oneof(
    fc.constantFrom('', ' ', '…', '{', '{now()}', '\u00001', '{{'.repeat(1000)),
    fc.string({ unit: 'binary' }),
  );
  const edits = fc.array(fc.tuple(fc.constantFrom(...EDITS), typed, fc.nat()));
  for (const original of [ownLesson, ...BUILT_IN_LESSONS])
    await fc.assert(
      fc.property(edits, (made) => {
        const draft = made.reduce(
          (before, [edit, text, n]) => keepingAnswer(before, edit(before, text, n), 0),
          copyOfLesson('own-1', original),
        );
        expect([saveDraft(draft), listUnreadableDrafts(), readDraft('own-1')]).toEqual([true, [], draft]);
      }),
      { numRuns: 3 },
    );
});

test.each([
  ['notJson', JSON.stringify(ownLesson).slice(0, -9)],
  ['otherFormat', JSON.stringify({ ...ownLesson, format: 2 })],
  ['invalid', JSON.stringify({ ...ownLesson, script: [{ kind: 'action' }] })],
  ['invalid', '{"format":1}'],
  ['invalid', 'null'],
])('an unreadable draft (%s) is kept until it is deleted, even if another takes its id', (kind, source) => {
  saveDraft(ownLesson);
  localStorage.setItem(`highwater.drafts.${ownLesson.id}`, source);
  expect([listDrafts(), listUnreadableDrafts()]).toMatchObject([[], [{ kind, source }]]);
  saveDraft(ownLesson);
  expect(listUnreadableDrafts()).toMatchObject([{ kind, source }]);
  for (const { id } of listUnreadableDrafts()) deleteDraft(id);
  expect([listDrafts(), listUnreadableDrafts()]).toEqual([[ownLesson], []]);
});
