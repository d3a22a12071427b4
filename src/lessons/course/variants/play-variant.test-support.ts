import { solve, trueAnswers } from '../../check-guided.ts';
import type { Lesson, Move } from '../../format/lesson.ts';
import { isAllReached } from '../../goals.ts';
import { expressionsOf } from '../../open-lesson.ts';
import { playToOpening } from '../../play-lesson.test-support.ts';
import { renderLessonText, textExpressions, textsOf } from '../../texts.ts';

/** Waits for `waitS` seconds of the learner's time, plays the moves and returns the lesson's outcome. */
export function playVariant(lesson: Lesson, solution: readonly Move[], waitS = 0) {
  const player = playToOpening(lesson, lesson.run.seed);
  player.runTo(player.openedUs + waitS * 1_000_000 * (lesson.run.speed ?? 1));
  const goals = lesson.task.goals.map(({ when }) => when);
  const idle = player.read(goals);
  const isSolved = isAllReached(solve({ ...lesson, solution }, player, waitS));
  const values = player.read(expressionsOf(lesson));
  const texts = textsOf(lesson).filter(({ refersTo }) => refersTo === 'end');
  const shown = texts.map((text) => renderLessonText(text, 'en', values));
  return {
    outcome: {
      isSolved,
      // With ordered goals, a later goal does not count until the first one is reached.
      goalsReachedByWaiting: goals.slice(0, lesson.task.inOrder === true ? 1 : undefined).filter((when) => idle[when]),
      rejections: player.rejections,
      correctAnswers: trueAnswers(lesson, player),
      falseStatements: texts.filter((_, i) => shown[i] === null).map(({ place }) => place),
      unknownValues: texts.flatMap(textExpressions).filter((source) => values[source] === null),
    },
    text: shown.join('\n'),
  };
}
