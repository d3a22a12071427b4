import { isAllowed } from '../../lessons/format/action-kinds.ts';
import {
  countVisibleSteps,
  currentPhase,
  openQuestionOf,
  type OpenLesson,
  atPrediction,
  awaitsAnswer,
  previousStepUs,
} from '../../lessons/open-lesson.ts';
import type { Session } from '../../runtime/api/session.ts';
import type { InterceptedCalls, Playground } from '../playground.ts';
import { rejectionText } from '../store/rejections.ts';
import type { LocalizedText } from '../../engine/kernel/language.ts';
import { waitForState } from './wait-for-state.ts';
import { isTaught, isTimeAdvancing } from '../store/selectors.ts';
import { hasTask } from '../../lessons/format/lesson-json.ts';

/** The part of the guide that playing a script needs. */
export interface ScriptGuide {
  readonly current: () => OpenLesson | null;
  readonly change: (to: OpenLesson) => void;
}

export const STILL_WATCHING: LocalizedText = rejectionText('stillWatching');

export const NOT_ALLOWED: LocalizedText = rejectionText('notInTask');

/** Keeps the learner from branching off before the opening, passing a question, or breaking the task's rules. */
export function lessonRules(
  { store }: Playground,
  session: Session,
  { current, change, next }: ScriptGuide & { readonly next: () => void },
): InterceptedCalls {
  const isBeforeOpening = ({ openedUs }: OpenLesson): boolean => (session.forkUs() ?? Infinity) < openedUs;
  const rejection = (reason: LocalizedText) =>
    ({ ok: false, reason: reason[store.getState().preferences.language] }) as const;
  /** Pending while the task starts. A command at the opening itself would count as a restart of the task. */
  let starting: Promise<void> | null = null;
  const isTaskOn = (open: OpenLesson | null): boolean => open !== null && currentPhase(open) === 'doing';
  /** After a rewind, the lesson may turn back once more while the new branch starts. */
  const hasStarted = ({ lesson, openedUs }: OpenLesson): boolean => {
    const { view, time } = store.getState();
    return current()?.lesson !== lesson || (isTaskOn(current()) && time.mode === 'live' && view.nowUs > openedUs);
  };
  /** A first move starts the task, or else turns to the prediction that the task waits for. */
  const prepareMove = (open: OpenLesson): void => {
    const { view, time } = store.getState();
    const isAtOpening = view.nowUs === open.openedUs && (time.mode === 'live' || time.mode === 'branching');
    if (currentPhase(open) === 'before' && hasTask(open.lesson)) {
      change(atPrediction(open));
      next();
    } else if (isTaskOn(open) && isAtOpening) session.play('branch');
    else return;
    if (isTaskOn(current())) starting = waitForState(store, () => hasStarted(open)).finally(() => (starting = null));
  };
  return {
    send: async (command) => {
      const before = current();
      if (before !== null && starting === null) prepareMove(before);
      if (starting !== null) await starting;
      const open = current();
      if (open?.lesson !== before?.lesson) return rejection(NOT_ALLOWED);
      if (open !== null && isTaskOn(open) && open.end === null) {
        if (isBeforeOpening(open)) return rejection(STILL_WATCHING);
        if (!isAllowed(open.lesson.task, command)) return rejection(NOT_ALLOWED);
      }
      const outcome = await session.send(command);
      // Without the timeline, the learner has no Play button.
      if (outcome.ok && !isTaught(store.getState(), 'timeline') && session.forkUs() === null) session.play();
      return outcome;
    },
    play: (fromPast) => {
      const open = current();
      if (open !== null && currentPhase(open) === 'watching') {
        const { nowUs } = store.getState().view;
        if (awaitsAnswer(open, nowUs)) return;
        const continued = { ...open, watched: Math.max(open.watched, countVisibleSteps(open, nowUs)) };
        change(afterScript(continued, nowUs));
        if (nowUs >= open.openedUs || openQuestionOf(continued, nowUs) !== null) return;
        const pastUs = session.forkUs();
        if (pastUs !== null) {
          // Beyond the head, the run itself pauses.
          const pauseUs = nextPauseUs(open, pastUs);
          return session.replayHistory(
            pauseUs <= Math.max(store.getState().time.headUs, pastUs + 1) ? pauseUs : undefined,
          );
        }
      }
      const isReplay =
        open !== null && (currentPhase(open) === 'after' ? session.forkUs() !== null : isBeforeOpening(open));
      if (isReplay) return session.replayHistory();
      // A task that starts again from its opening does not repeat the last attempt.
      session.play(open !== null && session.forkUs() === open.openedUs ? 'branch' : fromPast);
    },
  };
}

/** Returns the next time at which the script pauses, which at the latest is its end. */
export function nextPauseUs({ lesson, stepsUs, openedUs }: OpenLesson, nowUs: number): number {
  const pauses = (lesson.script ?? []).map((step) =>
    step.kind === 'caption' ? step.pauses : step.kind === 'question',
  );
  return stepsUs.find((atUs, i) => pauses[i] === true && (atUs ?? 0) > nowUs) ?? openedUs;
}

/** Continues a paused script, or fast-forwards a playing one to its next step. */
export function stepForward({ session, store }: Playground, open: OpenLesson): void {
  const state = store.getState();
  const { nowUs } = state.view;
  if (!isTimeAdvancing(state) || openQuestionOf(open, nowUs) !== null) session.play();
  else session.reach(open.stepsUs.find((atUs) => (atUs ?? 0) > nowUs) ?? open.openedUs);
}

/** Pauses the script at its previous step. */
export function stepBack({ session, store }: Playground, open: OpenLesson): void {
  const atUs = previousStepUs(open, session.forkUs() ?? store.getState().view.nowUs);
  if (atUs !== null) session.seekTo(atUs);
}

/** Reacts to a new time while the script plays. Fast-forwarding passes the script's pauses. */
export function followScript({ session, store }: Playground, open: OpenLesson, { change }: ScriptGuide): void {
  const {
    view: { nowUs },
    time,
  } = store.getState();
  // This view is out of date if the learner has gone further back meanwhile.
  if (time.mode === 'history' && (session.forkUs() ?? nowUs) < nowUs) return;
  if (nowUs > open.openedUs || openQuestionOf(open, nowUs) !== null) session.pause();
  if (nowUs > open.openedUs) session.seekTo(open.openedUs);
  else if (nowUs === open.openedUs) change(afterScript(open, nowUs));
}

/** Turns the page once the script has ended and the learner has continued from its last step. */
function afterScript(open: OpenLesson, nowUs: number): OpenLesson {
  return nowUs >= open.openedUs && open.watched === open.stepsUs.length ? { ...open, at: open.at + 1 } : open;
}
