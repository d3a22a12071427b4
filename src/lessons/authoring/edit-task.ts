import type { InstantUs } from '../../engine/kernel/units.ts';
import type { SharedCommand } from '../../scenario/links/shared-run.ts';
import { clicksOf } from '../actions.ts';
import { ACTION_KINDS } from '../format/action-kinds.ts';
import { EMPTY_PARTS, hasTask } from '../format/lesson-json.ts';
import type { Goal, Lesson, Move } from '../format/lesson.ts';
import { countSolutionMoves, literalCommand } from '../solution.ts';
import { GOAL_WORDS } from '../script/goal-conditions.ts';
import { localize, type LocalizedText } from '../../engine/kernel/language.ts';

export const DEFAULT_INSTRUCTIONS: LocalizedText = localize(GOAL_WORDS, (words) => words.instructions);

/** Replaces the goals. The first one creates the task, and without any there is nothing to predict or solve. */
export function withGoals(lesson: Lesson, goals: readonly Goal[]): Lesson {
  const { task, prediction, solution } = EMPTY_PARTS;
  if (goals.length === 0) return { ...lesson, task, prediction, solution };
  return { ...lesson, task: { ...(hasTask(lesson) ? lesson.task : { ...task, allowed: ACTION_KINDS }), goals } };
}

/** Turns the task into a challenge whose par is the solution's, or back. */
export function withPar(lesson: Lesson, isChallenge: boolean): Lesson {
  const { par: _, ...task } = lesson.task;
  return { ...lesson, task: isChallenge ? { ...task, par: Math.max(1, countSolutionMoves(lesson.solution)) } : task };
}

/** Makes the commands that were played from the opening on the lesson's solution. */
export function withSolution(lesson: Lesson, commands: readonly SharedCommand[], openedUs: InstantUs): Lesson {
  // A solution is played in steps of this length, so rounding each delay by itself would add up.
  const stepMs = 100 * (lesson.run.speed ?? 1);
  const solution: Move[] = [];
  let playedMs = 0;
  for (const click of clicksOf(commands))
    for (const [i, { atUs, command }] of click.entries()) {
      const dueMs = Math.round((atUs - openedUs) / 1000 / stepMs) * stepMs;
      const afterMs = i > 0 ? 0 : Math.max(stepMs, dueMs - playedMs);
      playedMs += afterMs;
      solution.push({ afterMs, command: literalCommand(command) });
    }
  return withPar({ ...lesson, solution }, lesson.task.par !== undefined);
}

/** Returns the lesson that a draft stands for, without the optional texts that were left blank. */
export function finishedLesson(draft: Lesson): Lesson {
  const { task, script = [], simplified, ...lesson } = draft;
  const isWritten = ({ en }: LocalizedText): boolean => en.trim() !== '';
  return {
    ...lesson,
    ...(script.length === 0 ? {} : { script }),
    ...(simplified !== undefined && isWritten(simplified) ? { simplified } : {}),
    situation: lesson.situation.filter(isWritten),
    explanation: lesson.explanation.filter(isWritten),
    task: hasTask(draft)
      ? { ...task, ...(isWritten(task) ? {} : DEFAULT_INSTRUCTIONS), hints: task.hints.filter(isWritten) }
      : task,
  };
}
