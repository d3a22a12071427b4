import { isAllowed } from '../../lessons/format/action-kinds.ts';
import type { LocalizedText } from '../../lessons/format/lesson.ts';
import { countVisibleSteps, currentPhase, openQuestionOf, type OpenLesson } from '../../lessons/open-lesson.ts';
import type { Session } from '../../runtime/api/session.ts';
import type { InterceptedCalls, Playground } from '../playground.ts';

/** The part of the guide that playing a script needs. */
export interface ScriptGuide {
  readonly current: () => OpenLesson | null;
  readonly change: (to: OpenLesson) => void;
}

export const STILL_WATCHING: LocalizedText = {
  en: 'This part of the run belongs to the lesson. You can act once it has ended.',
  ko: '이 구간은 레슨이 진행합니다. 끝난 뒤에 조작할 수 있습니다.',
};

const NOT_ALLOWED: LocalizedText = {
  en: 'This task does not allow that action.',
  ko: '이 과제에서는 허용되지 않는 동작입니다.',
};

/** Keeps the learner from branching off before the opening, passing a question, or breaking the task's rules. */
export function lessonRules(
  { store }: Playground,
  session: Session,
  { current, change }: ScriptGuide,
): InterceptedCalls {
  const isBeforeOpening = ({ openedUs }: OpenLesson): boolean => {
    const { time, view } = store.getState();
    return time.standing !== 'live' && view.nowUs < openedUs;
  };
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
