import { isAllowed } from '../../lessons/format/action-kinds.ts';
import { countVisibleSteps, currentPhase, openQuestionOf, type OpenLesson } from '../../lessons/open-lesson.ts';
import type { Session } from '../../runtime/api/session.ts';
import type { InterceptedCalls, Playground } from '../playground.ts';
import { rejectionText } from '../store/rejections.ts';
import type { LocalizedText } from '../../engine/kernel/language.ts';

/** The part of the guide that playing a script needs. */
export interface ScriptGuide {
  readonly current: () => OpenLesson | null;
  readonly change: (to: OpenLesson) => void;
}

export const STILL_WATCHING: LocalizedText = rejectionText('stillWatching');

const NOT_ALLOWED: LocalizedText = rejectionText('notInTask');

/** Keeps the learner from branching off before the opening, passing a question, or breaking the task's rules. */
export function lessonRules(
  { store }: Playground,
  session: Session,
  { current, change }: ScriptGuide,
): InterceptedCalls {
  const isBeforeOpening = ({ openedUs }: OpenLesson): boolean => (session.forkUs() ?? Infinity) < openedUs;
  const rejection = (reason: LocalizedText) =>
    ({ ok: false, reason: reason[store.getState().preferences.language] }) as const;
  return {
    send: async (command) => {
      const open = current();
      if (open === null || currentPhase(open) !== 'doing' || open.end !== null) return session.send(command);
      if (isBeforeOpening(open)) return rejection(STILL_WATCHING);
      return isAllowed(open.lesson.task, command) ? session.send(command) : rejection(NOT_ALLOWED);
    },
    play: () => {
      const open = current();
      if (open !== null && currentPhase(open) === 'watching') {
        const { nowUs } = store.getState().view;
        const question = openQuestionOf(open, nowUs);
        if (question !== null && open.answers[question] === undefined) return;
        const continued = { ...open, watched: countVisibleSteps(open, nowUs) };
        change(afterScript(continued, nowUs));
        if (nowUs >= open.openedUs || openQuestionOf(continued, nowUs) !== null) return;
      }
      return open !== null && isBeforeOpening(open) ? session.replayHistory() : session.play();
    },
  };
}

/** Reacts to a new time while the script plays. Fast-forwarding and an embedded page pass the script's pauses. */
export function followScript({ session, store }: Playground, open: OpenLesson, { change }: ScriptGuide): void {
  const { nowUs } = store.getState().view;
  if (nowUs > open.openedUs || openQuestionOf(open, nowUs) !== null) session.pause();
  if (nowUs > open.openedUs) session.seekTo(open.openedUs);
  else if (nowUs === open.openedUs) change(afterScript(open, nowUs));
}

/** Turns the page once the script has ended and the learner has continued from its last step. */
function afterScript(open: OpenLesson, nowUs: number): OpenLesson {
  return nowUs >= open.openedUs && open.watched === open.stepsUs.length ? { ...open, at: open.at + 1 } : open;
}
