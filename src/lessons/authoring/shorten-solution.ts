import { EvaluatedRun } from '../../runtime/expressions/evaluated-run.ts';
import { checkSolution } from '../check-guided.ts';
import type { Lesson, Move } from '../format/lesson.ts';
import type { ResolvedLesson } from '../lesson-run.ts';

const DELAYS_MS = [500, 2000, 4000, 8000, 12_000, 16_000, 32_000, 64_000];
/** A learner asks for a move at another moment, so a delay counts only if this share of it works too. */
const SAFETY_SHARE = 0.8;
const MAX_TRIALS = 40;

/** Returns a recorded solution without its author's thinking time. It keeps the delays that the cluster needs. */
export function shortenSolution(lesson: Lesson, run: ResolvedLesson): readonly Move[] {
  const opening = EvaluatedRun.start(run.scenario, run.seed, run.openedUs);
  const recorded = opening.fork();
  const { problems, solvedS } = checkSolution(lesson, recorded);
  let { solution } = lesson;
  if (solvedS === null) return solution;
  const known = new Set(problems.map(({ place }) => place));
  // Once some texts no longer fit the run, others hold only by chance, which is no reason to make a learner wait.
  const isText = (place: string): boolean => /^explanation|\.reply/.test(place);
  const ignoresTexts = [...known].some(isText);
  let trials = 0;
  const works = (moves: readonly Move[]): boolean => {
    if (++trials > MAX_TRIALS) return false;
    const tried = checkSolution({ ...lesson, solution: moves }, opening.fork(), { untilUs: recorded.nowUs });
    return (
      tried.solvedS !== null && tried.problems.every(({ place }) => known.has(place) || (ignoresTexts && isText(place)))
    );
  };
  for (const [i, move] of lesson.solution.entries()) {
    const after = (afterMs: number): readonly Move[] => solution.with(i, { ...move, afterMs });
    const delayMs = DELAYS_MS.find(
      (ms) => ms < (move.afterMs ?? 0) && works(after(ms * SAFETY_SHARE)) && works(after(ms)),
    );
    if (delayMs !== undefined) solution = after(delayMs);
  }
  return solution;
}
