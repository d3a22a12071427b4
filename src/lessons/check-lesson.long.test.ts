import { describe, expect, test } from 'vitest';
import { checkLesson } from './check-lesson.ts';
import { rollingUpgrade } from './course/operations/rolling-upgrade.ts';
import { highWatermark } from './course/first-steps/high-watermark.ts';
import type { Lesson } from './format/lesson.ts';
import { OUTAGES } from './outages.ts';

const SEED = 1;

/** Checks a modified lesson and returns the locations of its errors. */
function placesOf(wrong: Partial<Lesson>): readonly string[] {
  return checkLesson({ ...highWatermark, ...wrong }, SEED).problems.map(({ place }) => place);
}

describe('detects incorrect lessons', () => {
  test('reports a statement that does not hold', () => {
    expect(
      placesOf({
        situation: [{ en: 'Broker 2 leads.', ko: '리더는 브로커 2입니다.', holds: 'leader("orders-0") == 2' }],
      }),
    ).toEqual(['situation[0].holds']);
  });

  test('reports a text with an unknown value or a missing target', () => {
    const explanation = [{ en: 'It leads {leader("payments-0")}.', ko: '{leader("payments-0")}', at: 'b9' }];
    expect([...new Set(placesOf({ explanation }))]).toEqual(['explanation[0]', 'explanation[0].at']);
  });

  test('reports a prediction with several correct answers or none', () => {
    const answers = (holds: string): Partial<Lesson> => ({
      prediction: {
        ...highWatermark.prediction,
        answers: highWatermark.prediction.answers.map((one) => ({ ...one, holds })),
      },
    });
    expect(placesOf(answers('quorum()'))).toEqual(['prediction.answers']);
    expect(placesOf(answers('!quorum()'))).toEqual(['prediction.answers']);
  });

  test('reports an invalid command and goals that the solution does not reach', () => {
    const places = placesOf({ solution: [{ command: { type: 'killProcess', machine: 'b9' } }] });
    expect(places).toEqual(['solution', 'task.goals[0]', 'task.goals[1]']);
  });
});

test('reports a goal that is reached by doing nothing', () => {
  const goals = [
    ...highWatermark.task.goals,
    { en: 'Records are appended', ko: '레코드가 기록된다', when: 'count("RecordsAppended role=leader") > 3' },
  ];
  expect(placesOf({ task: { ...highWatermark.task, goals, inOrder: false } })).toEqual(['task.goals[2].when']);
});

test('reports an unresolved Korean particle', () => {
  expect(
    placesOf({ situation: [{ en: 'Broker {controller()}.', ko: '브로커 {controller()}(가)이 컨트롤러입니다.' }] }),
  ).toEqual(['situation[0].ko']);
});

test('reports a statement that holds only for a fast learner', () => {
  const explanation = [{ en: 'That was quick.', ko: '금방 끝났습니다.', holds: 'now() < 20' }];
  expect(placesOf({ explanation, run: { ...highWatermark.run, seed: SEED } })).toEqual(['explanation[0].holds']);
});

test('reports an anchor that is missing from the recording or the run', () => {
  expect(placesOf({ recorded: 'isr-shrink-expand', anchor: { real: 'KILL b3', here: ['LinkCut'] } })).toEqual([
    'anchor.real',
  ]);
  expect(placesOf({ recorded: 'isr-shrink-expand', anchor: { real: 'STOP b3', here: ['ProcessKilled'] } })).toEqual([
    'anchor.here',
  ]);
});

test('reports goals that an outage reaches with a wrong answer', () => {
  const { task } = rollingUpgrade;
  const { problems } = checkLesson(
    { ...rollingUpgrade, task: { ...task, goals: task.goals.slice(0, 3) } },
    rollingUpgrade.run.seed,
  );
  expect(problems).toEqual(
    OUTAGES.map(({ name }) => ({ place: 'task.goals', reason: expect.stringContaining(name) as string })),
  );
});
