import type { Playground } from '../../app/playground.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import type { LearnerWork } from '../../lessons/work/work-store.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';

/** What each kind of lesson needs in order to open. */
export interface Opening {
  readonly lesson: Lesson;
  readonly seed: number;
  readonly work: LearnerWork;
  readonly signal: AbortSignal | undefined;
  /** Opens the lesson again, with the work of the learner who is open by then. */
  readonly reopen: (playground: Playground) => void;
}

/** A lesson of any kind whose opening has been played. */
export interface PreparedLesson {
  readonly run: SharedRun;
  /** Shows the lesson. The page must have begun to open `run`. */
  readonly begin: (playground: Playground) => void;
  /** Stops any Worker of a lesson that will not begin. */
  readonly discard?: () => void;
}
