import { expect, test } from 'vitest';
import { assert } from '../engine/kernel/assert.ts';
import { startPlayground } from '../app/playground.ts';
import type { Session, SessionListener } from '../runtime/api/session.ts';
import { fixtureSession } from '../testing/fixtures/fixture-session.ts';
import type { SharedRun } from '../scenario/links/shared-run.ts';
import type { ReadingsWatch } from '../runtime/expressions/readings.ts';
import { highWatermark } from './course/commits/high-watermark.ts';
import { openedUsOf, runOfLesson } from './lesson-run.ts';
import { lessonGuide, textsAt } from '../app/lessons/lesson-guide.ts';
import { expressionsOf, type OpenLesson } from './open-lesson.ts';

/** A lesson that was opened, on a session that answers what the test says. */
function opened() {
  const watched: (ReadingsWatch | null)[] = [];
  const finished: (readonly string[])[] = [];
  /** Of the transport; a number is a moment that is sought. */
  const asked: (string | number)[] = [];
  const runs: SharedRun[] = [];
  let listener: SessionListener | null = null;
  const inner = fixtureSession('failover', { nowMs: () => 0, everyFrame: () => () => undefined });
  const session: Session = {
    ...inner,
    open: (to) => {
      listener = to;
      inner.open(to);
    },
    watchReadings: (watch) => watched.push(watch),
    play: () => asked.push('play'),
    pause: () => asked.push('pause'),
    seekTo: (atUs) => asked.push(atUs),
    openRun: (run) => runs.push(run),
  };
  const playground = startPlayground(session, { language: 'en', theme: 'dark' });
  const guide = lessonGuide(playground, { read: () => [], write: (ids) => finished.push(ids) });
  guide.open(highWatermark);
  /** The run answers that everything the lesson asks is so, but for `untrue`. */
  const reachAll = (untrue?: string): void => {
    const values = Object.fromEntries(expressionsOf(highWatermark).map((source) => [source, source !== untrue]));
    listener?.readings({ values, atUs: openedUsOf(highWatermark) + 1 });
  };
  const predict = (): void => {
    guide.choose(1);
    while (step() !== 'task') guide.next();
  };
  const open = (): OpenLesson => {
    const now = guide.store.getState().open;
    assert(now !== null, 'an open lesson');
    return now;
  };
  const step = () => open().steps[open().at]?.kind;
  /** As the button of the transport does. */
  const pressPlay = (): void => {
    playground.store.setState({ phase: 'paused' });
    playground.store.setState({ phase: 'playing' });
  };
  return { playground, guide, watched, finished, asked, runs, reachAll, predict, open, step, pressPlay };
}

test('a lesson is finished once its goals are reached, and remembered', () => {
  const { guide, finished, reachAll, predict } = opened();
  predict();
  reachAll();
  expect(guide.store.getState().open?.end).not.toBeNull();
  expect(finished).toEqual([[highWatermark.id]]);
});

test('whoever opens another run has left the lesson: it asks that run nothing, and cannot be finished there', () => {
  const { playground, guide, watched, finished, reachAll } = opened();
  playground.openScenario({ name: 'first-look' });
  expect(guide.store.getState().open).toBeNull();
  expect(watched.at(-1)).toBeNull();
  reachAll();
  expect(finished).toEqual([]);
  expect(playground.store.getState().look.marks).toEqual([]);
});

test('one lesson may follow another at once', () => {
  const { playground, guide, watched } = opened();
  guide.open({ ...highWatermark, id: 'next-one' });
  expect(guide.store.getState().open?.lesson.id).toBe('next-one');
  expect(playground.store.getState().look.lesson).toBe('next-one');
  expect(watched.at(-1)).not.toBeNull();
});

test('an explanation that does not hold is no step, and leaves no gap among the numbers', () => {
  const { guide, predict, reachAll, open, step } = opened();
  predict();
  reachAll(highWatermark.explanation[0]?.holds);
  guide.next();
  expect(textsAt(open()).map(({ place }) => place)).toEqual(['prediction.answers[1].reply', 'explanation[1]']);
  guide.previous();
  expect(step()).toBe('reply');
});

const OPENED_US = openedUsOf(highWatermark);

test('a run that moves before the prediction reaches no goal, and is taken back to the opening', () => {
  const { finished, asked, reachAll, open, step } = opened();
  reachAll();
  expect(open()).toMatchObject({ reached: [null, null], end: null });
  expect(finished).toEqual([]);
  expect(step()).toBe('prediction');
  expect(asked).toEqual(['pause', OPENED_US]);
});

test('Play leads to the prediction, and with an answer it runs the lesson', () => {
  const { guide, asked, step, pressPlay } = opened();
  pressPlay();
  expect([step(), asked]).toEqual(['prediction', ['pause']]);
  guide.choose(0);
  pressPlay();
  expect([step(), asked]).toEqual(['task', ['pause', 'play']]);
});

test('back from the task the cluster stands as it opened; back from the outcome it stays', () => {
  const { guide, asked, predict, reachAll, open, step } = opened();
  guide.previous();
  expect(open().at).toBe(0);
  predict();
  guide.previous();
  expect([step(), open().chosen, asked]).toEqual(['prediction', 1, ['play', OPENED_US]]);
  guide.next();
  reachAll();
  asked.length = 0;
  guide.previous();
  expect([step(), asked]).toEqual(['task', []]);
});

const CUT = { atUs: OPENED_US + 1000, command: { type: 'cutLink', from: 'b1', to: 'b3' } } as const;
const RELOAD = { atUs: OPENED_US + 5000, command: { type: 'siteReload', flushSequences: {} } } as const;
const RELOADED: SharedRun = {
  ...runOfLesson(highWatermark),
  script: 'replaced',
  commands: [CUT, RELOAD, { ...RELOAD, atUs: RELOAD.atUs + 1000 }],
  momentUs: OPENED_US + 9000,
  traceHash: 'abc',
};

test('a lesson that was left before its prediction is at its opening again, and stands still', () => {
  const { guide, runs, open } = opened();
  guide.next();
  guide.resume(open(), RELOADED);
  expect(runs.slice(1)).toEqual([runOfLesson(highWatermark)]);
  expect(open().at).toBe(1);
});

test('one that was left later has the learner’s deeds, and not the power cut of the reload', () => {
  const { guide, runs, open, predict, reachAll } = opened();
  predict();
  guide.resume(open(), RELOADED);
  expect(runs.at(-1)).toMatchObject({ commands: [CUT], momentUs: RELOAD.atUs, traceHash: null, standsStill: false });
  reachAll();
  guide.resume(open(), RELOADED);
  expect(runs.at(-1)).toMatchObject({ commands: [CUT], standsStill: true });
});
