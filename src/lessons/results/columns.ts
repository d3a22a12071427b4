import { cached } from '../cached.ts';
import type { Lesson } from '../format/lesson.ts';
import { kindOf } from '../kind.ts';
import { positionsIn, questionsOf } from './marked-parts.ts';
import { matchQuestions } from './match-questions.ts';

/** Reorders the values of a version's goals or questions. A column that the version does not have is undefined. */
type Reorder = <Value>(version: Lesson, values: readonly Value[]) => readonly (Value | undefined)[];

export interface ColumnFinder {
  readonly ofGoals: Reorder;
  readonly ofQuestions: Reorder;
}

/** Puts what learners did on any version into the columns of the version that a table shows. */
export function columnFinder(shown: Lesson): ColumnFinder {
  const reorderBy = (positionsOf: (version: Lesson, shown: Lesson) => readonly number[]): Reorder => {
    const positions = new Map<Lesson, readonly number[]>();
    return (version, values) => cached(positions, version, () => positionsOf(version, shown)).map((i) => values[i]);
  };
  return { ofGoals: reorderBy(goalPositions), ofQuestions: reorderBy(questionPositions) };
}

function goalPositions(version: Lesson, shown: Lesson): readonly number[] {
  const idsOf = (lesson: Lesson): readonly string[] => kindOf(lesson).goals.map(({ id }) => id);
  return positionsIn(idsOf(version), idsOf(shown));
}

/** A question that has kept another right answer gets no column, since its marks would contradict the totals. */
function questionPositions(version: Lesson, shown: Lesson): readonly number[] {
  const questions = questionsOf(version);
  const columns = matchQuestions(version, shown).map((match, i) =>
    match?.correct === questions[i]?.correct ? match?.position : undefined,
  );
  return questionsOf(shown).map(({ position }) => columns.indexOf(position));
}
