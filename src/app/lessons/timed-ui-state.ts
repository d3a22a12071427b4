import { isAllowed } from '../../lessons/format/action-kinds.ts';
import { hasTask } from '../../lessons/format/lesson-json.ts';
import type { Task } from '../../lessons/format/lesson.ts';
import { countVisibleSteps, currentPhase, type OpenLesson } from '../../lessons/open-lesson.ts';
import { setUiState, type PlaygroundStore, type UiState } from '../store/playground-store.ts';
import { NOT_ALLOWED, STILL_WATCHING } from './follow-script.ts';
import { memoize } from '../../projection/memoize.ts';

type Rule = UiState['whyForbidden'];

/** Updates the parts of a lesson's UI state that depend on the displayed time. */
export function updateTimedUiState(store: PlaygroundStore, open: OpenLesson): void {
  const { view, uiState } = store.getState();
  const whyForbidden = ruleAt(open, view.nowUs);
  const scriptedMessage = scriptedMessageAt(open, view.nowUs);
  const isDuringTask = currentPhase(open) === 'doing' && view.nowUs >= open.openedUs;
  if (
    whyForbidden !== uiState.whyForbidden ||
    scriptedMessage !== uiState.scriptedMessage ||
    isDuringTask !== uiState.isDuringTask
  )
    setUiState(store, { whyForbidden, scriptedMessage, isDuringTask });
}

const forbidAll: Rule = () => STILL_WATCHING;

const ruleOfTask = memoize((task: Task): Rule => (action) => {
  const isPermitted = typeof action === 'string' ? (task.allowed?.includes(action) ?? true) : isAllowed(task, action);
  return isPermitted ? null : NOT_ALLOWED;
});

/** The task's controls work before it has begun, because a first move starts it or turns to its prediction. */
function ruleAt(open: OpenLesson, nowUs: number): Rule {
  const phase = currentPhase(open);
  if (phase === 'watching') return forbidAll;
  if (phase === 'after' || open.end !== null) return null;
  return !hasTask(open.lesson) || (phase === 'doing' && nowUs < open.openedUs)
    ? forbidAll
    : ruleOfTask(open.lesson.task);
}

function scriptedMessageAt(open: OpenLesson, nowUs: number): UiState['scriptedMessage'] {
  const sent = open.lesson.script
    ?.slice(0, countVisibleSteps(open, nowUs))
    .flatMap((step) => (step.kind === 'action' ? step.commands : []))
    .findLast((command) => command.type === 'produce');
  return sent ?? null;
}
