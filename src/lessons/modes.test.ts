import { expect, test } from 'vitest';
import { inSyncReplicas } from './course/first-steps/in-sync-replicas.ts';
import { PREDICTION_LESSONS } from './course/course.ts';
import { decodeLessonLink, encodeLessonLink } from './lesson-link.ts';
import { inEachMode, inMode } from './modes.ts';
import { parseLesson } from './parse-lesson.ts';
import { textsOf } from './texts.ts';

const inKRaft = inMode(inSyncReplicas, 'kraft');

test('a lesson keeps its session timeout in the other mode, and returns to its original form', () => {
  expect(inKRaft.run.cluster).toMatchObject({ mode: 'kraft', brokerConfigs: { 'broker.session.timeout.ms': '18000' } });
  expect(inMode(inKRaft, 'zookeeper')).toEqual(inSyncReplicas);
});

test('no lesson mentions ZooKeeper in KRaft mode without also naming KRaft, outside the KRaft chapter', () => {
  const texts = PREDICTION_LESSONS.filter(({ run }) => run.cluster.mode === 'zookeeper')
    .flatMap((lesson) => inEachMode(lesson).slice(1))
    .flatMap(textsOf)
    .flatMap(({ words }) => [words.en, words.ko]);
  expect(texts.length).toBeGreaterThan(1000);
  expect(texts.filter((text) => /zookeeper|주키퍼/i.test(text) && !text.includes('KRaft'))).toEqual([]);
});

test.each([
  [inSyncReplicas.run.seed, '#/1/lesson/in-sync-replicas?mode=kraft'],
  [3, '#/1/lesson/in-sync-replicas?seed=3&mode=kraft'],
])('a link with seed %i names a mode that is not the default', (seed, link) => {
  expect(encodeLessonLink(inKRaft, seed)).toBe(link);
  expect(decodeLessonLink(link)).toEqual({ ok: true, lesson: inKRaft, seed });
});

test('a link to a mode that the lesson lacks is rejected', () => {
  expect(decodeLessonLink('#/1/lesson/controller?mode=kraft')).toEqual({
    ok: false,
    position: 27,
    reason: 'this lesson runs only with mode=zookeeper',
  });
});

test.each([
  [['kraft'], 'modes'],
  [['zookeeper', 'zookeeper'], 'modes'],
  [['zookeeper'], 'situation[0].mode'],
])('a lesson file with the modes %j is rejected at %s', (modes, place) => {
  const situation = [{ en: 'Only with KRaft.', mode: 'kraft' }];
  expect(parseLesson({ ...inSyncReplicas, situation, modes })).toMatchObject({ ok: false, problems: [{ place }] });
});
