import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { onCall } from './course/on-call.ts';
import { lessonJson } from './format/lesson-json.ts';
import { ALERT_NAMES } from './format/lesson.ts';
import { encodeLessonLink } from './lesson-link.ts';
import { CAUSE_IDS } from './on-call/alerts.ts';
import { planCase } from './on-call/plan-case.ts';
import { anotherSeed, causeIdOf, progressIdOf } from './on-call/seeds.ts';
import { parseLesson } from './parse-lesson.ts';

test.each(onCall.lessons)('$id is a valid file, and neither it nor its link names a cause', (lesson) => {
  expect(parseLesson(lessonJson(lesson))).toEqual({ ok: true, lesson });
  expect(lesson.run.commands).toEqual([]);
  expect(encodeLessonLink(lesson, 77)).toBe(`#/1/lesson/${lesson.id}?seed=77`);
});

test.each(onCall.lessons.slice(0, 1))(
  'a case with another cluster, a guided part or an unknown alert is rejected',
  (lesson) => {
    const changes = [
      { run: { ...lesson.run, cluster: { ...lesson.run.cluster, timing: 'classroom' } } },
      { situation: [{ en: 'a', ko: 'a', general: true }] },
      { onCall: 'lag' },
    ];
    expect(changes.map((change) => parseLesson({ ...lessonJson(lesson), ...change }))).toMatchObject(
      ['run', 'onCall', 'onCall'].map((place) => ({ problems: [{ place }] })),
    );
  },
);

test('seeds keep the causes and places that shared links and results depend on', () => {
  const chosen = ALERT_NAMES.map((alert) =>
    [1, 2, 3, 4]
      .map((seed) => planCase({ alert, seed }))
      .map(({ causeId, cause }) => [causeId, ...cause.diagnosis.place].join(' '))
      .join(', '),
  );
  expect(chosen).toEqual([
    'broker-link b1 b2, dead-broker b1, broker-link b2 b3, throttle b3',
    'producer-link checkout b2, wrong-topic checkout, size-limit b1, producer-link checkout b2',
    'traffic, slow-release billing, traffic, slow-release billing',
    'poll-interval billing, shared-group analytics, retries checkout b2, poll-interval billing',
  ]);
});

test('Another case visits every cause of an alert before it repeats one', async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...ALERT_NAMES), fc.integer({ min: 0, max: 2 ** 32 - 1 }), (alert, first) => {
      const finished: string[] = [];
      let seed = first;
      for (const _ of CAUSE_IDS[alert]) {
        finished.push(progressIdOf(causeIdOf({ alert, seed })));
        seed = anotherSeed({ alert, seed }, finished);
      }
      expect(new Set(finished).size).toBe(CAUSE_IDS[alert].length);
      expect(progressIdOf(causeIdOf({ alert, seed }))).not.toBe(finished.at(-1));
    }),
  );
});
