import type { InstantUs } from '../../engine/kernel/units.ts';
import type { SharedCommand } from '../../scenario/links/shared-run.ts';
import { clicksOf } from '../actions.ts';
import { ACTION_KINDS } from '../format/action-kinds.ts';
import { EMPTY_PARTS, NO_TEXT, hasTask } from '../format/lesson-json.ts';
import type { Goal, Lesson, Move, ScriptStep } from '../format/lesson.ts';
import { countSolutionMoves, literalCommand } from '../solution.ts';
import { GOAL_WORDS } from '../script/goal-conditions.ts';
import { localize, type LocalizedText } from '../../engine/kernel/language.ts';

export const DEFAULT_INSTRUCTIONS: LocalizedText = localize(GOAL_WORDS, (words) => words.instructions);

/** Replaces the goals. The first one creates the task, and without any there is nothing to predict or solve. */
export function withGoals(lesson: Lesson, goals: readonly Goal[], instructions: LocalizedText = NO_TEXT): Lesson {
  const { task, prediction, solution } = EMPTY_PARTS;
  if (goals.length === 0) return { ...lesson, task, prediction, solution };
  if (!hasTask(lesson)) return { ...lesson, task: { ...task, ...instructions, allowed: ACTION_KINDS, goals } };
  // What was a dead end for the old goals may be the way to the new ones.
  const { deadEnds: _, ...kept } = lesson.task;
  return { ...lesson, task: { ...kept, goals } };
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
  // A copied task may offer its moves as buttons, which would give the new solution away.
  const { showsActions: _, ...task } = lesson.task;
  return withPar({ ...lesson, task, solution }, lesson.task.par !== undefined);
}

/** Returns the lesson that a draft stands for, without the optional texts that were left blank. */
export function finishedLesson(draft: Lesson): Lesson {
  const { task, script = [], simplified, production, ...lesson } = draft;
  return {
    ...lesson,
    ...(script.length === 0 ? {} : { script: script.map(withoutBlankExplanation) }),
    ...(production !== undefined && isWritten(production) ? { production } : {}),
    ...(simplified !== undefined && isWritten(simplified) ? { simplified } : {}),
    question: isWritten(lesson.question) ? lesson.question : NO_TEXT,
    remember: isWritten(lesson.remember) ? lesson.remember : NO_TEXT,
    situation: lesson.situation.filter(isWritten),
    explanation: lesson.explanation.filter(isWritten),
    task: hasTask(draft)
      ? { ...task, ...(isWritten(task) ? {} : DEFAULT_INSTRUCTIONS), hints: task.hints.filter(isWritten) }
      : task,
  };
}

function isWritten({ en }: LocalizedText): boolean {
  return en.trim() !== '';
}

function withoutBlankExplanation(step: ScriptStep): ScriptStep {
  if (step.kind !== 'question') return step;
  const { explanation = NO_TEXT, ...question } = step;
  return isWritten(explanation) ? step : question;
}
