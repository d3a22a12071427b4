import type { Scenario } from '../../engine/world/scenario.ts';
import { NO_TEXT } from '../../lessons/format/lesson-json.ts';
import type { Lesson, StepTime } from '../../lessons/format/lesson.ts';
import type { Reached } from '../../lessons/goals.ts';
import type { ResolvedLesson } from '../../lessons/lesson-run.ts';
import type { TimedStep } from '../../lessons/script/edit-script.ts';
import { timeOf, type StepOutcome } from '../../lessons/script/step-outcome.ts';
import type { Survey } from '../../lessons/script/survey-script.ts';
import type { SharedCommand } from '../../scenario/links/shared-run.ts';
import { keyOfPlay } from '../../lessons/authoring/edit-prediction.ts';
import type { Review } from '../../lessons/authoring/review-draft.ts';
import { solutionExpressions } from '../../lessons/solution.ts';
import { textExpressions, textsOf } from '../../lessons/texts.ts';
import type { LessonWorker } from '../lessons/resolve-in-worker.ts';

/** A draft in the Script panel. */
export interface EditorState {
  readonly draft: Lesson;
  /** The drafts that undo and redo return to, nearest last. */
  readonly past: readonly Lesson[];
  readonly future: readonly Lesson[];
  readonly isSaved: boolean;
  /** The index of the step that is being edited. */
  readonly editing: number | null;
  /** Changes when another step is opened for editing, but not when the edited step moves. */
  readonly formId: number;
  /** The draft as it was last played. */
  readonly run: ResolvedLesson;
  /** The key is a step's `at`, so that an outcome stays with its step while an edit is being played. */
  readonly outcomes: ReadonlyMap<StepTime, StepOutcome>;
  readonly survey: Survey;
  readonly review: Review;
  /** True from an edit until the stage shows its result. */
  readonly isReplaying: boolean;
  /** Why the draft cannot be played at all. */
  readonly failure: string | null;
  /** The solution so far, while the teacher plays it. */
  readonly recording: { readonly commands: readonly SharedCommand[]; readonly reached: Reached } | null;
}

export function timedSteps({ draft, outcomes }: EditorState): readonly TimedStep[] {
  return (draft.script ?? []).map((step) => ({ step, atUs: timeOf(outcomes.get(step.at)) }));
}

/** Returns what the teacher's stage plays. Unlike the learner's, it does not pause at the end of the script. */
export function scenarioOnStage({ run: { scenario }, recording }: Pick<EditorState, 'run' | 'recording'>): Scenario {
  const moves = (recording?.commands ?? []).map(({ atUs, command }) => ({ atMs: atUs / 1000, command }));
  return {
    ...scenario,
    name: 'draft',
    title: NO_TEXT,
    commands: [...scenario.commands, ...moves],
    captions: recording === null ? (scenario.captions?.slice(0, -1) ?? []) : [],
  };
}

export const NO_REVIEW: Review = { findings: [], values: {}, moves: [], trueAnswer: null };

/** Returns a key for all that the panel shows of a review, or null if the draft reads nothing from its run. */
export function keyOfReview(draft: Lesson): string | null {
  const { answers, expects = [] } = draft.prediction;
  const sources = [
    textsOf(draft).flatMap((text) =>
      [...textExpressions(text), text.at ?? []].flat().map((one) => `${text.place} ${one}`),
    ),
    answers.map(({ holds }) => holds),
    expects,
    solutionExpressions(draft),
  ].flat();
  return sources.length === 0 ? null : JSON.stringify([keyOfPlay(draft), [...new Set(sources)]]);
}

export function requestReview(worker: LessonWorker, draft: Lesson): Promise<Review> {
  return keyOfReview(draft) === null
    ? Promise.resolve(NO_REVIEW)
    : worker.call('review', { draft, purpose: 'editing' });
}
