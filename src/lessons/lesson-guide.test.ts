import { setImmediate } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { assert } from '../engine/kernel/assert.ts';
import { startPlayground, type Playground } from '../app/playground.ts';
import { setUiState } from '../app/store/playground-store.ts';
import type { Session, SessionListener } from '../runtime/api/session.ts';
import { fixtureSession } from '../testing/fixtures/fixture-session.ts';
import type { SharedRun } from '../scenario/links/shared-run.ts';
import type { ReadingsWatch } from '../runtime/expressions/readings.ts';
import { highWatermark } from './course/first-steps/high-watermark.ts';
import { runOfLesson, scriptOfLesson, type ResolvedLesson } from './lesson-run.ts';
import { lessonGuide, type LessonGuide } from '../app/lessons/lesson-guide.ts';
import { replyAt, textsAt, currentPhase, expressionsOf, type OpenLesson } from './open-lesson.ts';
import { replaceCues } from '../scenario/format/cue.ts';
import type { Lesson } from './format/lesson.ts';
import { ownLesson } from './own-lesson.test-support.ts';

function start(page: { playground: Playground; guide: LessonGuide }, lesson: Lesson, run: ResolvedLesson): void {
  page.playground.openRun(run);
  page.guide.open(lesson, run);
}

const RUN = runOfLesson(
  highWatermark,
  1,
  replaceCues(scriptOfLesson(highWatermark), () => 30_000),
);

/** Opens a lesson on a fake session whose readings the test controls. */
function opened({ hasReadings = true, forkUs = null as number | null } = {}) {
  const watched: (ReadingsWatch | null)[] = [];
  /** The playback calls. A number is a seek target. */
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
    forkUs: () => forkUs,
    replayHistory: (untilUs) => asked.push('replay', ...(untilUs === undefined ? [] : [untilUs])),
    openBranch: (id) => asked.push(`branch ${id}`),
    openRun: (run) => runs.push(run),
  };
  const playground = startPlayground(session, { language: 'en', theme: 'dark' });
  const guide = lessonGuide(playground);
  start({ playground, guide }, highWatermark, RUN);
  const readAtOpening = (): void => {
    const values = Object.fromEntries(expressionsOf(highWatermark).map((source) => [source, false]));
    listener?.readings({ values, commands: [], isPast: false, atUs: RUN.momentUs });
  };
  if (hasReadings) readAtOpening();
  /** Reports all of the lesson's expressions as true, except `untrue`. */
  const reachAll = (untrue?: string): void => {
    const values = Object.fromEntries(expressionsOf(highWatermark).map((source) => [source, source !== untrue]));
    listener?.readings({ values, commands: [], isPast: false, atUs: RUN.momentUs + 1 });
  };
  const predict = (): void => {
    guide.choose(1);
    for (const _ of open().steps) if (step() !== 'task') guide.next();
  };
  const open = (): OpenLesson => {
    const now = guide.store.getState().open;
    assert(now !== null, 'an open lesson');
    return now;
  };
  const step = () => open().steps[open().at]?.kind;
  /** Simulates the Play button. */
  const pressPlay = (): void => {
    playground.store.setState({ phase: 'paused' });
    playground.store.setState({ phase: 'playing' });
  };
  return { playground, guide, watched, asked, runs, readAtOpening, reachAll, predict, open, step, pressPlay };
}

test('finishes a lesson once its goals are reached', () => {
  const { guide, step, reachAll, predict } = opened();
  predict();
  reachAll();
  expect(guide.store.getState().open?.end).not.toBeNull();
  expect(step()).toBe('reply');
});

test('the takeaway returns to the partition that the lesson opened with', () => {
  const { playground, guide, step, readAtOpening, reachAll, predict } = opened();
  start({ playground, guide }, { ...highWatermark, look: { partition: 'clicks-0' } }, RUN);
  readAtOpening();
  predict();
  reachAll();
  setUiState(playground.store, { chosenPartition: 'payments-0' });
  while (step() !== 'remember') guide.next();
  expect(playground.store.getState().uiState.chosenPartition).toBe('clicks-0');
});

test('stays at the prediction if the learner turns back before the run has started to play', () => {
  const { playground, guide, step, predict, pressPlay } = opened();
  playground.store.setState({ phase: 'paused' });
  predict();
  guide.previous();
  pressPlay();
  expect(step()).toBe('prediction');
  pressPlay();
  expect(step()).toBe('task');
});

test('closes the lesson and stops evaluating it when another run is opened', () => {
  const { playground, guide, watched, reachAll } = opened();
  playground.openScenario({ name: 'first-look' });
  expect(guide.store.getState().open).toBeNull();
  expect(watched.at(-1)).toBeNull();
  reachAll();
  expect(guide.store.getState().open).toBeNull();
  expect(playground.store.getState().uiState.marks).toEqual([]);
});

test('opens one lesson directly after another', () => {
  const { playground, guide, watched } = opened();
  start({ playground, guide }, { ...highWatermark, id: 'next-one' }, RUN);
  expect(guide.store.getState().open?.lesson.id).toBe('next-one');
  expect(playground.store.getState().uiState.lesson).toBe('next-one');
  expect(watched.at(-1)).not.toBeNull();
});

test('skips an explanation that does not hold, without a gap in the numbering', () => {
  const { guide, predict, reachAll, open, step } = opened();
  predict();
  reachAll(highWatermark.explanation[0]?.holds);
  guide.next();
  expect(textsAt(open()).map(({ place }) => place)).toEqual(['explanation[1]']);
  expect(replyAt(open())?.place).toBe('prediction.answers[1].reply');
  guide.previous();
  expect(step()).toBe('reply');
});

test('does not pass the prediction before the first readings, which would reset it', () => {
  const { predict, readAtOpening, step } = opened({ hasReadings: false });
  predict();
  expect(step()).toBe('prediction');
  readAtOpening();
  predict();
  expect(step()).toBe('task');
});

test('rejects a command with a reason until the task begins, and turns to the prediction', async () => {
  const { playground, guide, step, predict } = opened();
  const send = () => playground.session.send({ type: 'killProcess', machine: 'b2' });
  const rejection = { ok: false, reason: expect.stringContaining('prediction') as string };
  expect(await send()).toEqual(rejection);
  expect(step()).toBe('prediction');
  predict();
  expect(await send()).not.toEqual(rejection);
  guide.previous();
  playground.openScenario({ name: 'first-look' });
  expect(await send()).not.toEqual(rejection);
});

const OPENED_US = RUN.momentUs;

test('rewinds a run that advances before the prediction, and reaches no goal', () => {
  const { asked, reachAll, open, step } = opened();
  reachAll();
  expect(open()).toMatchObject({ reached: [null, null], end: null });
  expect(step()).toBe('prediction');
  expect(asked).toEqual(['pause', OPENED_US]);
});

test('Play jumps to the prediction, and runs the lesson once it is answered', () => {
  const { guide, asked, step, pressPlay } = opened();
  pressPlay();
  expect([step(), asked]).toEqual(['prediction', ['pause']]);
  guide.choose(0);
  pressPlay();
  expect([step(), asked]).toEqual(['task', ['pause', 'play']]);
});

test('rewinds when going back from the task, but not from the outcome', () => {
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

test('resumes at the saved step without opening the run again', () => {
  const { playground, guide, runs, watched, open, predict } = opened();
  predict();
  const saved = open();
  guide.leave();
  guide.resume(saved);
  expect(open()).toBe(saved);
  expect(playground.store.getState().uiState.lesson).toBe(highWatermark.id);
  expect(watched.at(-1)).not.toBeNull();
  expect(runs).toEqual([RUN]);
});

test.each([
  { forkUs: RUN.openedUs - 1, viewUs: RUN.openedUs, ok: false, playback: 'replay' },
  { forkUs: RUN.openedUs, viewUs: RUN.openedUs - 1, ok: true, playback: 'play' },
])("a learner can branch only within the task, by a pending seek's target: %j", async (expected) => {
  const { playground, predict, asked } = opened({ forkUs: expected.forkUs });
  predict();
  playground.store.setState(({ view, time }) => ({
    view: { ...view, nowUs: expected.viewUs },
    time: { ...time, mode: 'history' },
  }));
  playground.session.play();
  expect(asked.at(-1)).toBe(expected.playback);
  expect(await playground.session.send({ type: 'killProcess', machine: 'b1' })).toMatchObject({ ok: expected.ok });
});

test('a lesson that plays a script takes the readings that arrive together with a view', () => {
  const run = runOfLesson(
    ownLesson,
    1,
    replaceCues(scriptOfLesson(ownLesson), () => 30_000),
    [30e6, 31e6, 38e6],
  );
  const { playground, guide, open } = opened({ hasReadings: false });
  start({ playground, guide }, ownLesson, run);
  const values = Object.fromEntries(expressionsOf(ownLesson).map((source) => [source, false]));
  expect(currentPhase(open())).toBe('watching');
  playground.store.setState(({ view }) => ({
    view: { ...view, nowUs: run.openedUs },
    readings: { values, commands: [], isPast: false, atUs: run.openedUs },
  }));
  expect(open().values).toEqual(values);
});

/** Opens a script with a question at 30 s, a kill at 31 s and a pausing caption at 38 s. */
function watching(options: Parameters<typeof opened>[0] = {}) {
  const page = opened({ ...options, hasReadings: false });
  const scenario = replaceCues(scriptOfLesson(ownLesson), () => 30_000);
  start(page, ownLesson, runOfLesson(ownLesson, 1, scenario, [30e6, 31e6, 38e6]));
  const showTime = (nowUs: number) =>
    page.playground.store.setState(({ view }) => ({ view: { ...view, nowUs }, phase: 'paused' }));
  showTime(30e6);
  return { ...page, showTime };
}

test.each([{ answer: 0 }, { answer: undefined }])(
  'Back returns to a question, whose answer $answer is final',
  ({ answer }) => {
    const { guide, asked, open, showTime } = watching();
    if (answer === undefined) guide.skipAnswer();
    else guide.choose(answer);
    guide.next();
    showTime(31e6);
    guide.previous();
    expect(asked.at(-1)).toBe(30e6);
    showTime(30e6);
    guide.choose(1);
    expect(open().answers[0]).toBe(answer);
    guide.next();
    expect(asked.at(-1)).toBe('play');
  },
);

test('a script that is played again pauses at its caption', () => {
  const { playground, guide, asked } = watching({ forkUs: 30e6 });
  playground.store.setState(({ time }) => ({ time: { ...time, headUs: 50e6 } }));
  guide.skipAnswer();
  expect(asked.slice(-2)).toEqual(['replay', 38e6]);
});

test('a script forbids every control, and its task only those that it does not allow', () => {
  const { playground, guide, showTime } = watching();
  const forbidden = () =>
    (['kill', 'start'] as const).filter(
      (kind) => (playground.store.getState().uiState.whyForbidden?.(kind) ?? null) !== null,
    );
  expect(forbidden()).toEqual(['kill', 'start']);
  guide.skipAnswer();
  showTime(38e6 + 1);
  guide.next();
  expect(forbidden()).toEqual(['kill']);
  guide.leave();
  expect(forbidden()).toEqual([]);
});

test.each([
  { hidesSolution: false, shownMoves: 1 },
  { hidesSolution: true, shownMoves: 0 },
])('shows a move unless the solution is hidden: %j', ({ hidesSolution, shownMoves }) => {
  const { playground, guide, readAtOpening, predict, open } = opened();
  start({ playground, guide }, { ...highWatermark, hidesSolution }, RUN);
  readAtOpening();
  predict();
  guide.showMove();
  expect(open()).toMatchObject({ shownMoves, isShowing: !hidesSolution });
});

test('a first move after the prediction starts the task, and is made once the run has left its opening', async () => {
  const { playground, guide, step, asked } = opened();
  const showTime = (nowUs: number) => playground.store.setState(({ view }) => ({ view: { ...view, nowUs } }));
  showTime(OPENED_US);
  guide.choose(0);
  const outcome = playground.session.send({ type: 'killProcess', machine: 'b2' });
  await vi.waitFor(() => expect([step(), asked]).toEqual(['task', ['play']]));
  expect(playground.store.getState().lastEventBeforeCommand).toBeNull();
  showTime(OPENED_US + 1);
  expect(await outcome).toMatchObject({ ok: true });
});

test('a move just after Try it is also made once the run has left its opening', async () => {
  const { playground, predict } = opened();
  const showTime = (nowUs: number) => playground.store.setState(({ view }) => ({ view: { ...view, nowUs } }));
  showTime(OPENED_US);
  predict();
  const outcome = playground.session.send({ type: 'killProcess', machine: 'b2' });
  expect(await Promise.race([outcome, setImmediate('waiting')])).toBe('waiting');
  showTime(OPENED_US + 1);
  expect(await outcome).toMatchObject({ ok: true });
});

test('readings at the opening restart the task only if the run had left it', () => {
  const { predict, readAtOpening, reachAll, step } = opened();
  predict();
  readAtOpening();
  expect(step()).toBe('task');
  reachAll(highWatermark.task.goals[0]?.when);
  readAtOpening();
  expect(step()).toBe('prediction');
});

test('a paragraph replays its moment, on the branch on which the task was solved', async () => {
  const { playground, guide, asked, predict } = opened();
  predict();
  const values = {
    ...Object.fromEntries(expressionsOf(highWatermark).map((source) => [source, true])),
    ...Object.fromEntries(highWatermark.explanation.map(({ replay }, i) => [replay?.until ?? '', 5 + i])),
  };
  playground.store.setState({ readings: { values, commands: [], isPast: false, atUs: OPENED_US + 9e6 } });
  guide.next();
  expect(asked.slice(-3)).toEqual([OPENED_US + 3e6 + 1, 'replay', OPENED_US + 5e6 + 1]);

  const showBranch = (openBranch: number) =>
    playground.store.setState(({ time }) => ({ time: { ...time, openBranch } }));
  showBranch(1);
  guide.next();
  expect(asked.at(-1)).toBe('branch 0');
  showBranch(0);
  await vi.waitFor(() => expect(asked.at(-1)).toBe(OPENED_US + 6e6 + 1));
});
