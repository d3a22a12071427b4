import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Playground } from '../playground.ts';
import { setUiState } from '../store/playground-store.ts';
import { closeInspector, postponeInspector } from '../store/panels.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import type { ResolvedLesson } from '../../lessons/lesson-run.ts';
import {
  appliesToRun,
  atPrediction,
  expressionsOf,
  openLesson,
  openQuestionOf,
  currentPhase,
  withNextMove,
  withReadings,
  type OpenLesson,
} from '../../lessons/open-lesson.ts';
import type { LessonText } from '../../lessons/texts.ts';
import { applySharedUiState } from '../sharing/shared-ui-state.ts';
import { followScript, lessonRules, nextPauseUs, type ScriptGuide, stepBack, stepForward } from './follow-script.ts';
import { openingLookOf } from '../../lessons/format/stage-look.ts';
import { lookAt, lookFollower } from './follow-look.ts';
import { showOutcome } from './show-outcome.ts';
import { showMoment } from './show-moment.ts';
import { updateTimedUiState } from './timed-ui-state.ts';
import { updateMarks, updateStage } from './update-stage.ts';

export interface LessonsState {
  readonly open: OpenLesson | null;
}

/** Guides the user through lessons on the page's cluster. */
export interface LessonGuide {
  readonly store: StoreApi<LessonsState>;
  /** Opens a lesson on the run of `runOfLesson`, which the page must have begun to open. */
  open(lesson: Lesson, run: ResolvedLesson): void;
  /** Resumes a saved lesson on the run that the page restored. */
  resume(left: OpenLesson): void;
  /** Answers the prediction, or the script's open question. */
  choose(answer: number): void;
  /**
   * Moves one step forward or back. Passing the prediction starts the cluster, and going back resets it to the lesson's
   * start.
   */
  next(): void;
  previous(): void;
  /** Passes the open question or the prediction without an answer. A question cannot be answered afterwards. */
  skipAnswer(): void;
  /** Turns back to a statement of the explanation, or with null to the verdict, and replays its moment. */
  replay(text: LessonText | null): void;
  hint(): void;
  /** Issues the next move of the solution. */
  showMove(): void;
  /** Resets the cluster to the lesson's start. */
  again(): void;
  /** Continues on a new branch from an earlier time of the task. */
  rewind(atUs: number): void;
  /** Closes the lesson and leaves the cluster unchanged. */
  leave(): void;
}

export function lessonGuide(playground: Playground): LessonGuide {
  const store = createStore<LessonsState>(() => ({ open: null }));
  const { session } = playground;
  const current = (): OpenLesson | null => store.getState().open;
  const ownPlay = { isPending: false };
  let followLook = lookFollower(playground.store);
  const showTime = (open: OpenLesson): void => {
    followLook(open.lesson, lookAt(open, playground.store.getState().view.nowUs));
    updateTimedUiState(playground.store, open);
    updateMarks(playground.store, open);
  };
  const change = (to: OpenLesson): void => {
    store.setState({ open: to });
    showTime(to);
    updateStage(playground.store, to);
  };
  const turnTo = (to: OpenLesson): void => {
    change({ ...to, actedAt: undefined });
    // The takeaway is about the lesson's own partition, wherever the last paragraph has led.
    const partition = to.lesson.look?.partition;
    if (to.steps[to.at]?.kind === 'remember' && partition !== undefined && lookAt(to, to.openedUs) === undefined)
      setUiState(playground.store, { chosenPartition: partition });
    if (currentPhase(to) === 'after') void showMoment(playground, current);
  };
  const again = (): void => {
    const { open } = store.getState();
    if (open !== null) session.seekTo(open.openedUs);
  };
  const next = (): void => {
    const { open } = store.getState();
    if (open === null || !canAdvance(open)) return;
    if (currentPhase(open) === 'watching') return stepForward(playground, open);
    turnPage(open);
  };
  const turnPage = (open: OpenLesson): void => {
    turnTo(moveStep(open, 1));
    if (open.steps[open.at + 1]?.kind !== 'task') return;
    playground.store.setState({ baseSpeed: open.lesson.run.speed ?? 1 });
    ownPlay.isPending = playground.store.getState().phase !== 'playing';
    session.play('branch');
  };
  followRun(playground, { store, change, current, next, again, showTime, ownPlay });
  const begin = (open: OpenLesson): void => {
    followLook = lookFollower(playground.store);
    ownPlay.isPending = false;
    setUiState(playground.store, { lesson: open.lesson.id });
    // Earlier releases showed a lesson's panel beside it, but the Inspector would cover it.
    if (open.lesson.look?.panel !== undefined) postponeInspector(playground.store);
    change(open);
    playground.intercept((inner) => lessonRules(playground, inner, { current, change, next }));
    playground.watchReadings({ expressions: expressionsOf(open.lesson), openedUs: open.openedUs });
  };
  return {
    store,
    open: (lesson, run) => begin(openLesson(lesson, run)),
    resume: (left) => {
      applySharedUiState(playground.store, openingLookOf(left.lesson));
      playground.store.setState({ baseSpeed: left.lesson.run.speed ?? 1 });
      begin(left);
      if (left.steps[left.at]?.kind === 'explanation') void showMoment(playground, current);
    },
    choose: (answer) => {
      const { open } = store.getState();
      if (open === null) return;
      const question = openQuestionOf(open, playground.store.getState().view.nowUs);
      if (question !== null) change({ ...open, answers: { ...open.answers, [question]: answer } });
      else if (currentPhase(open) === 'before') change({ ...open, chosen: answer });
    },
    next,
    previous: () => {
      const { open } = store.getState();
      if (open !== null && currentPhase(open) === 'watching') return stepBack(playground, open);
      if (open === null || open.at === 0) return;
      const earlier = moveStep(open, -1);
      if (currentPhase(open) === 'doing') again();
      else if (currentPhase(earlier) === 'watching') session.seekTo(open.openedUs - 1);
      turnTo(earlier);
    },
    skipAnswer: () => {
      const open = current();
      if (open === null) return;
      const { nowUs } = playground.store.getState().view;
      const question = openQuestionOf(open, nowUs);
      if (question !== null) {
        change({ ...open, watched: question + 1 });
        session.play();
      } else if (open.steps[open.at]?.kind === 'prediction' && hasReadings(open)) turnPage(open);
    },
    replay: (text) => {
      const open = current();
      if (open !== null) turnTo({ ...open, at: stepShowing(open, text) });
    },
    hint: () => {
      const { open } = store.getState();
      if (open !== null) change({ ...open, hints: Math.min(open.hints + 1, open.lesson.task.hints.length) });
    },
    showMove: () => {
      const { open } = store.getState();
      if (open === null || open.end !== null) return;
      if (canShowMove(open)) change({ ...open, isShowing: true, shownMoves: open.shownMoves + 1 });
      session.play('branch');
    },
    again,
    rewind: (atUs) => {
      session.seekTo(atUs);
      if (atUs !== store.getState().open?.openedUs) session.play('branch');
    },
    leave: () => {
      setUiState(playground.store, {
        lesson: null,
        marks: [],
        subjects: null,
        revealed: null,
        commandsRejected: null,
        whyForbidden: null,
        scriptedMessage: null,
        awaitsLearner: false,
      });
      session.clearLink();
    },
  };
}

type GuideActions = Pick<LessonGuide, 'store' | 'next' | 'again'> &
  ScriptGuide & {
    readonly showTime: (open: OpenLesson) => void;
    /** Whether the run has yet to report the Play with which the task began. The learner may turn back meanwhile. */
    readonly ownPlay: { isPending: boolean };
  };

/** Updates the open lesson as its run progresses. */
function followRun(playground: Playground, actions: GuideActions): void {
  const { store, change, current, next, again, showTime, ownPlay } = actions;
  const { session } = playground;
  /** Play acts as "Try it" once a prediction is chosen. Before that it jumps to the question. */
  const playedEarly = (open: OpenLesson): void => {
    if (ownPlay.isPending) return session.pause();
    change(atPrediction(open));
    if (canAdvance(atPrediction(open))) next();
    else session.pause();
  };
  playground.store.subscribe(({ readings, view, uiState, phase, time }, before) => {
    // Opening another run closes the lesson, because its goals do not apply there.
    if (uiState.lesson === null && before.uiState.lesson !== null) {
      playground.watchReadings(null);
      store.setState({ open: null });
      return;
    }
    const earlier = store.getState().open;
    if (phase === 'playing' && before.phase !== 'playing') {
      const isEarly = earlier !== null && currentPhase(earlier) === 'before';
      if (isEarly) playedEarly(earlier);
      ownPlay.isPending = false;
      if (isEarly) return;
    }
    if (earlier !== null && currentPhase(earlier) === 'watching' && view.nowUs !== before.view.nowUs)
      followScript(playground, earlier, { current, change });
    // While a run plays, a view and its readings arrive in one update.
    const { open } = store.getState();
    if (open !== null && view.nowUs !== before.view.nowUs) showTime(open);
    // The first readings of a run can precede its first view, in which the marks find their machines.
    if (open !== null && before.view.brokers.length === 0 && view.brokers.length > 0)
      updateMarks(playground.store, open);
    const hasNewReadings = readings !== null && readings !== before.readings;
    // Readings arrive only on change, but a move may depend on time alone.
    const isDue = open?.isShowing === true && view.nowUs !== before.view.nowUs;
    if (open === null || (!hasNewReadings && !isDue)) return;
    const { open: now, command } = hasNewReadings ? withReadings(open, readings) : withNextMove(open, view.nowUs);
    const isSolved = open.end === null && now.end !== null;
    // A branch that starts at the opening reports it again, which is not a rewind.
    const hasNotLeft = readings?.atUs === open.openedUs && before.readings?.atUs === open.openedUs;
    if (hasNewReadings && hasNotLeft && currentPhase(open) === 'doing') return;
    change(isSolved ? { ...now, solvedBranch: time.openBranch } : now);
    if (hasNewReadings && currentPhase(open) === 'before' && readings.atUs > open.openedUs) {
      session.pause();
      again();
    }
    if (command !== null) void session.send(command);
    if (isSolved) void showOutcome(playground, current);
  });
  // The headline narrates an action after the task too, in place of the paragraph's subject.
  playground.store.subscribe(({ lastEventBeforeCommand }, before) => {
    const open = current();
    if (open !== null && currentPhase(open) === 'after' && lastEventBeforeCommand !== before.lastEventBeforeCommand)
      change({ ...open, actedAt: open.at });
  });
  uncoverWhenNeeded(playground, store);
}

/** Closes Why? and the Inspector, which cover the lesson, when it stops the run for a step or a verdict. */
function uncoverWhenNeeded(playground: Playground, lessons: StoreApi<LessonsState>): void {
  const page = playground.store;
  const uncover = (): void => {
    if (page.getState().why !== null) playground.requestExplanation(null);
    if (page.getState().uiState.inspector !== null) closeInspector(page);
  };
  lessons.subscribe(({ open }, { open: before }) => {
    if (before?.end === null && open !== null && open.end !== null) uncover();
  });
  page.subscribe(({ view }, before) => {
    const { open } = lessons.getState();
    if (open === null || currentPhase(open) !== 'watching') return;
    if (before.view.nowUs < view.nowUs && nextPauseUs(open, before.view.nowUs) <= view.nowUs) uncover();
  });
}

/** Moves one step, skipping explanations that do not apply to this run. */
function moveStep(open: OpenLesson, by: 1 | -1): OpenLesson {
  const moved = { ...open, at: open.at + by };
  const step = open.steps[moved.at];
  return step?.kind === 'explanation' && !appliesToRun(moved, step.text) ? moveStep(moved, by) : moved;
}

/**
 * Returns whether the user can advance. The task needs its goals reached. The prediction needs an answer and the first
 * readings, which would otherwise arrive afterwards and reset the lesson.
 */
export function canAdvance(open: OpenLesson): boolean {
  const step = open.steps[open.at];
  if (step?.kind === 'prediction' || step?.kind === 'briefing')
    return (step.kind === 'briefing' || open.chosen !== null) && hasReadings(open);
  if (step?.kind === 'task') return open.end !== null;
  return open.at < open.steps.length - 1;
}

function hasReadings({ values }: OpenLesson): boolean {
  return Object.keys(values).length > 0;
}

export function canShowMove({ lesson, isShowing, progress }: OpenLesson): boolean {
  return lesson.hidesSolution !== true && !isShowing && progress.given < lesson.solution.length;
}

/** Returns the index of a statement's step, or with null that of the verdict. */
function stepShowing({ steps }: OpenLesson, text: LessonText | null): number {
  return steps.findIndex((step) =>
    text === null ? step.kind === 'reply' : 'text' in step && step.text.place === text.place,
  );
}
