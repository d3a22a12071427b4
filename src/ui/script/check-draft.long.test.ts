import { expect, test } from 'vitest';
import { lessonService } from '../../app/lessons/lesson-service.ts';
import type { LessonWorker } from '../../app/lessons/resolve-in-worker.ts';
import { assert } from '../../engine/kernel/assert.ts';
import { keepingAnswer, withRightAnswer, withoutReplies } from '../../lessons/authoring/edit-prediction.ts';
import { withGoals, withSolution } from '../../lessons/authoring/edit-task.ts';
import { withConfirmedText, withText } from '../../lessons/authoring/edit-texts.ts';
import { copyOfLesson } from '../../lessons/authoring/new-lesson.ts';
import { highWatermark } from '../../lessons/course/first-steps/high-watermark.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { ownLesson } from '../../lessons/own-lesson.test-support.ts';
import { parseLesson } from '../../lessons/parse-lesson.ts';
import { ownGoalOf } from '../../lessons/script/goal-conditions.ts';
import { builtInScenarios } from '../../scenario/built-in/built-in-scenarios.ts';
import { variantsOf } from '../../scenario/built-in/built-in.ts';
import course from '../../testing/released/cb820da6/course.json' with { type: 'json' };
import { scriptEn } from '../i18n/script-en.ts';
import { scriptKo } from '../i18n/script-ko.ts';
import { checkDraft } from './check-draft.ts';
import { describeWait } from './describe-wait.ts';

const service = lessonService();
const worker = {
  call: (method: 'review', request: never) => Promise.resolve(service[method](request)),
} as unknown as LessonWorker;
const check = (draft: Lesson) => checkDraft(worker, draft, scriptKo, 'ko');
const review = (draft: Lesson) => service.review({ draft, purpose: 'editing' });
const APPROVED = { errors: [], warnings: [] };
const { findings } = scriptKo;

const copy = copyOfLesson('own-1', highWatermark);
const repaired = withSolution(
  withGoals(copy, [...copy.task.goals, ownGoalOf([{ kind: 'inIsr', partition: 'orders-0', broker: 3 }], 'ko')]),
  [
    { atUs: 5_000_000, command: { type: 'cutLink', from: 'b1', to: 'b3' } },
    { atUs: 30_000_000, command: { type: 'healLink', from: 'b1', to: 'b3' } },
  ],
  0,
);
const changed = keepingAnswer(copy, repaired, 0);

test.each(course.lessons.filter((one) => typeof one !== 'string'))(
  'the released lesson $id is approved',
  async (file) => {
    const parsed = parseLesson(file);
    assert(parsed.ok, 'a valid lesson');
    expect(await check(parsed.lesson)).toEqual(APPROVED);
  },
);

test('a copy with a further goal keeps its right answer, and is approved only once that is confirmed', async () => {
  const { trueAnswer, findings: found } = review(changed);
  expect(trueAnswer).toBe(0);
  const { errors } = await check(changed);
  expect(errors[0]).toBe(`${findings.falseAnswer}\n• 답 1: ‘한동안 못 읽다가 나중에 모두 읽는다’`);
  expect(errors.join()).not.toMatch(/holds|[[{]|\w\(/);
  const confirmed = found
    .filter(({ kind }) => kind === 'falseText')
    .reduce((draft, { place }) => withConfirmedText(draft, place), withRightAnswer(changed, 0));
  expect(await check(confirmed)).toEqual(APPROVED);
});

test.each<[keyof typeof findings, Lesson, string]>([
  ['doubtfulAnswer', repaired, '지연 없이'],
  ['falseAnswer', keepingAnswer(repaired, withRightAnswer(copy, 2), null), '다시 연결될 때까지'],
  ['falseText', { ...copy, explanation: [{ ...copy.title, replay: { until: 'firstAt("DiskHealed")' } }] }, '쓰기는'],
  ['noAnswer', withRightAnswer(copy, -1), '무엇을 읽을까요'],
  ['unwritten', withoutReplies(copy, [1]), '해설 2'],
  ['badText', withText(copy, 'remember', '{now()}'), '핵심 정리'],
  ['noValue', withText(ownLesson, 'task.goals[0]', '랙 {lag("none")}'), '랙 –'],
  ['missed', withGoals(ownLesson, [ownGoalOf([{ kind: 'lost' }], 'ko')]), '유실된다'],
])('the error %s names its text', async (kind, draft, quoted) => {
  expect((await check(draft)).errors.find((error) => error.includes(findings[kind]))).toContain(quoted);
});

test('a recorded solution loses its thinking time, and keeps the wait that the cluster needs', () => {
  const solution = service.shortenSolution(changed);
  expect(solution.map(({ afterMs }) => afterMs)).toEqual([
    500,
    expect.toSatisfy((ms: number) => ms > 6000 && ms <= 16_000),
  ]);
  expect(review({ ...changed, solution }).findings.map(({ kind }) => kind)).not.toContain('missed');
});

test('a copy does not offer newly recorded moves under its task', () => {
  expect([copy, changed].map(({ task }) => task.showsActions)).toEqual([true, undefined]);
});

test('every wait of a built-in scenario reads without code, and names its event', () => {
  for (const { source } of builtInScenarios.flatMap((one) => variantsOf(one)))
    for (const { at = {} } of [...source.commands, ...(source.captions ?? [])]) {
      const wait = typeof at === 'string' ? (source.cues?.[at] ?? {}) : at;
      const text = describeWait(wait, scriptEn, 'en');
      expect(text).not.toMatch(/=|\w\(|undefined/);
      expect(text === scriptEn.waits.otherState ? wait.event : undefined).toBeUndefined();
    }
  expect(describeWait({ when: "size(isr('orders-0')) == 3" }, scriptEn, 'en')).toBe('the ISR of orders-0 has size 3');
});
