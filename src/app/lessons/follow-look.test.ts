import { expect, test } from 'vitest';
import { highWatermark } from '../../lessons/course/first-steps/high-watermark.ts';
import { activeController } from '../../lessons/course/operations/active-controller.ts';
import { lessonText } from '../../lessons/format/lesson-json.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { runOfLesson, scriptOfLesson } from '../../lessons/lesson-run.ts';
import { openLesson } from '../../lessons/open-lesson.ts';
import { ownLesson, OWN_LESSON_FILE } from '../../lessons/own-lesson.test-support.ts';
import { parseLesson, parseLessonText } from '../../lessons/parse-lesson.ts';
import { fingerprintOf } from '../../lessons/results/fingerprint.ts';
import { replaceCues } from '../../scenario/format/cue.ts';
import { fixtureSession } from '../../testing/fixtures/fixture-session.ts';
import { startPlayground } from '../playground.ts';
import { showLevel } from '../store/levels.ts';
import { lookAt } from './follow-look.ts';
import { lessonGuide } from './lesson-guide.ts';

const DETAILS = { stage: 'replicas', details: true, partition: 'orders-1' } as const;

function open(lesson: Lesson, stepsUs: readonly number[] = []) {
  const session = fixtureSession('failover', { nowMs: () => 0, everyFrame: () => () => undefined });
  const playground = startPlayground(session, { language: 'en', theme: 'dark' });
  const { store } = playground;
  const guide = lessonGuide(playground);
  const script = replaceCues(scriptOfLesson(highWatermark), () => 90_000);
  const run = { ...runOfLesson(highWatermark, 1, script), look: lesson.look ?? {}, stepsUs };
  playground.openRun(run);
  guide.open(lesson, run);
  const showTime = (nowUs: number): void => store.setState(({ view }) => ({ view: { ...view, nowUs } }));
  return { store, guide, showTime, shown: () => store.getState().uiState };
}

test('a statement changes the level once, and turning back restores that of the lesson', () => {
  const situation = [{}, { look: DETAILS }, {}].map((more) => ({ en: 'Text.', ko: '글.', general: true, ...more }));
  const { store, guide, shown } = open({ ...highWatermark, look: { stage: 'cluster' }, situation });
  expect(shown().level).toBe('cluster');
  guide.next();
  expect(shown()).toMatchObject({ level: 'replicas', showsDetails: true, chosenPartition: 'orders-1' });
  showLevel(store, { level: 'partitions' });
  guide.next();
  expect(shown().level).toBe('partitions');
  guide.previous();
  guide.previous();
  expect(shown()).toMatchObject({ level: 'cluster', showsDetails: false });
});

test('a caption changes the level at its time, also after a rewind', () => {
  const script = [{ kind: 'caption', at: {}, text: { en: 'Text.', ko: '글.' }, look: { stage: 'cluster' } }] as const;
  const { showTime, shown } = open({ ...highWatermark, script }, [60_000_000]);
  const levels = [59, 61, 59].map((seconds) => {
    showTime(seconds * 1_000_000);
    return shown().level;
  });
  expect(levels).toEqual(['replicas', 'cluster', 'replicas']);
});

test('the look of the chosen answer’s reply lasts only for the verdict’s page', () => {
  const script = replaceCues(scriptOfLesson(activeController), () => 30_000);
  const opened = openLesson(activeController, runOfLesson(activeController, 1, script));
  const end = Object.fromEntries(activeController.prediction.answers.map(({ reply }) => [reply.holds ?? '', true]));
  const verdictAt = opened.steps.findIndex(({ kind }) => kind === 'reply');
  const levelAt = (at: number, chosen: number) => lookAt({ ...opened, end, at, chosen }, 0)?.stage;
  expect([levelAt(verdictAt, 0), levelAt(verdictAt, 1), levelAt(verdictAt + 1, 0)]).toEqual([
    'replicas',
    'controllers',
    'controllers',
  ]);
});

test('a file keeps the looks of its steps, which are no part of its fingerprint', () => {
  const script = ownLesson.script?.map((step) => (step.kind === 'action' ? step : { ...step, look: DETAILS })) ?? [];
  const lesson = { ...ownLesson, script, task: { ...ownLesson.task, look: DETAILS } };
  expect(parseLessonText(lessonText(lesson))).toEqual({ ok: true, lesson });
  expect(fingerprintOf(lesson)).toBe(fingerprintOf(ownLesson));
});

test('an unknown level is reported with its place', () => {
  const parsed = parseLesson({ ...OWN_LESSON_FILE, task: { ...OWN_LESSON_FILE.task, look: { stage: 'detailed' } } });
  expect(parsed).toMatchObject({ ok: false, problems: [{ place: 'task.look.stage' }] });
});
