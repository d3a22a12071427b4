import { expect, test } from 'vitest';
import { assert } from '../../engine/kernel/assert.ts';
import type { Command } from '../../engine/world/command.ts';
import { runOfLesson, scriptOfLesson } from '../../lessons/lesson-run.ts';
import { ownLesson } from '../../lessons/own-lesson.test-support.ts';
import type { Session, SessionListener } from '../../runtime/api/session.ts';
import { INITIAL_TIME_STATUS, type TimeMode } from '../../runtime/api/time.ts';
import { replaceCues } from '../../scenario/format/cue.ts';
import type { SharedCommand } from '../../scenario/links/shared-run.ts';
import { fixtureSession } from '../../testing/fixtures/fixture-session.ts';
import type { LessonWorker } from '../lessons/resolve-in-worker.ts';
import { startPlayground } from '../playground.ts';
import { rejectionsEn } from '../store/rejections-en.ts';
import { ScriptEditor } from './script-editor.ts';
import { NO_REVIEW } from './editor-state.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';

const DRAFT = { ...ownLesson, solution: [] };
const RUN = runOfLesson(
  DRAFT,
  1,
  replaceCues(scriptOfLesson(DRAFT), () => 30_000),
  [30_000_000, 31_000_000, 37_000_000],
);
const RESTART: Command = { type: 'start', machine: 'b1' };
const GOALS_REACHED = Object.fromEntries(DRAFT.task.goals.map(({ when }) => [when, true]));

const worker = {
  call: (method: string, draft: Lesson) =>
    Promise.resolve(
      method === 'shortenSolution'
        ? draft.solution
        : method === 'playDraft'
          ? { run: RUN, outcomes: [] }
          : { events: [], errors: [] },
    ),
  terminate: () => undefined,
} as LessonWorker;

const settle = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));

/** Opens the draft on a run whose replays finish only with `arrive`, and whose view changes only with `showAt`. */
async function openEditor(onCommand?: (listener: SessionListener) => void) {
  const issued: SharedCommand[] = [];
  const rejections: string[] = [];
  let listener: SessionListener | null = null;
  let headUs = RUN.momentUs;
  let targetUs: number | null = null;
  let seekUs: number | null = null;
  const report = (mode: TimeMode): void =>
    listener?.time({
      ...INITIAL_TIME_STATUS,
      mode,
      branches: INITIAL_TIME_STATUS.branches.map((branch) => ({ ...branch, headUs })),
    });
  const inner = fixtureSession('failover', { nowMs: () => 0, everyFrame: () => () => undefined });
  const session: Session = {
    ...inner,
    open: (to) => inner.open((listener = to)),
    play: () => undefined,
    forkUs: () => seekUs,
    replaceScript: (_, atUs) => {
      [targetUs, seekUs] = [atUs ?? seekUs ?? headUs, null];
      issued.length = 0;
      report('branching');
    },
    send: (command) => {
      assert(listener !== null && targetUs === null, 'a run that is not replaying');
      const commandId = issued.push({ atUs: headUs, command }) - 1;
      onCommand?.(listener);
      return Promise.resolve({ ok: true, commandId });
    },
    requestRun: () => Promise.resolve({ ...RUN, commands: issued }),
  };
  const playground = startPlayground(session, { language: 'en', theme: 'dark' });
  const showAt = (nowUs: number): void => playground.store.setState(({ view }) => ({ view: { ...view, nowUs } }));
  showAt(RUN.momentUs);
  const editor = new ScriptEditor(playground, {
    draft: DRAFT,
    run: RUN,
    worker,
    review: NO_REVIEW,
    reject: (reason) => rejections.push(reason),
    save: () => true,
    watch: () => () => undefined,
  });
  const arrive = async (): Promise<void> => {
    for (await settle(); targetUs !== null; await settle()) {
      [headUs, targetUs] = [targetUs, null];
      report('live');
    }
  };
  const seekTo = (atUs: number): void => {
    seekUs = atUs;
    report('history');
  };
  await arrive();
  return { editor, rejections, send: playground.session.send, issued, arrive, showAt, seekTo };
}

test('a move made before the run reaches the end of the script is recorded there', async () => {
  const { editor, send, arrive } = await openEditor();
  void editor.startRecording();
  const outcome = send(RESTART);
  await arrive();
  expect(await outcome).toMatchObject({ ok: true });
  expect(editor.state.recording?.commands).toEqual([{ atUs: RUN.openedUs, command: RESTART }]);
});

test('a move made before the view shows the end of the script is recorded there', async () => {
  const { editor, send, arrive } = await openEditor();
  void editor.startRecording();
  await arrive();
  expect(await send(RESTART)).toMatchObject({ ok: true });
  expect(editor.state.recording?.commands).toEqual([{ atUs: RUN.openedUs, command: RESTART }]);
});

test('a move is rejected after a seek into the script, before the view shows that time', async () => {
  const { editor, send, issued, arrive, showAt, seekTo } = await openEditor();
  void editor.startRecording();
  await arrive();
  showAt(RUN.openedUs);
  seekTo(RUN.openedUs - 1);
  const outcome = send(RESTART);
  await arrive();
  expect(await outcome).toEqual({ ok: false, reason: rejectionsEn.beforeTask });
  expect(issued).toEqual([]);
});

test('a move that is in flight when the recording is cancelled stays out of the draft and the run', async () => {
  const { editor, send, issued, arrive } = await openEditor();
  void editor.startRecording();
  void send(RESTART);
  editor.stopRecording(false);
  await arrive();
  expect(editor.state.draft).toEqual(DRAFT);
  expect(issued).toEqual([]);
});

test('the recording ends when a move reaches the goals before the run has confirmed it', async () => {
  const { editor, send, arrive } = await openEditor((listener) =>
    listener.readings({ values: GOALS_REACHED, commands: [], isPast: false, atUs: RUN.openedUs }),
  );
  void editor.startRecording();
  await arrive();
  void send(RESTART);
  await arrive();
  expect(editor.state.recording).toBeNull();
  expect(editor.state.draft.solution).toMatchObject([{ command: RESTART }]);
});

test('an edit that could not be read back is rejected with a reason', async () => {
  const { editor, rejections } = await openEditor();
  editor.edit({ ...DRAFT, solution: Array.from({ length: 51 }, () => ({ command: RESTART })) });
  expect([editor.state.draft, rejections]).toEqual([DRAFT, [rejectionsEn.full]]);
});
