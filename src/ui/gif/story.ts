import type { PlaygroundState, UiState } from '../../app/store/playground-store.ts';
import { answerOrder } from '../../lessons/answer-order.ts';
import type { ScriptStep } from '../../lessons/format/lesson.ts';
import type { OpenLesson } from '../../lessons/open-lesson.ts';
import { openingTimeOf } from '../../scenario/built-in/opening-time.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';

export interface TimeRange {
  readonly fromUs: number;
  readonly untilUs: number;
}

/** A text that lasts until the next one. An empty text leaves its place to the narrator. */
export interface TimedCaption {
  readonly atUs: number;
  readonly text: string;
}

/** A step of a lesson's script. Its time is null if it cannot happen. */
export interface PlayedStep {
  readonly step: ScriptStep;
  readonly atUs: number | null;
}

/** How long a story goes on after its last step, to show what follows from it. */
const AFTERMATH_US = 5_000_000;

/** Returns a lesson's steps, with each question's answers in the order in which its learners see them. */
export function stepsAsShown(open: Pick<OpenLesson, 'lesson' | 'seed' | 'stepsUs'>): readonly PlayedStep[] {
  return (open.lesson.script ?? []).map((step, i) => {
    const atUs = open.stepsUs[i] ?? null;
    if (step.kind !== 'question') return { step, atUs };
    const order = answerOrder(open, step.answers.length);
    const answers = order.flatMap((index) => step.answers[index] ?? []);
    return { step: { ...step, answers, correct: order.indexOf(step.correct) }, atUs };
  });
}

/** Returns the captions of the open branch, and the script's questions without a sign of the correct answer. */
export function captionsOf(
  { story, preferences: { language } }: PlaygroundState,
  script: readonly PlayedStep[],
): readonly TimedCaption[] {
  // The run has one caption for each of these steps, and that of a question is empty.
  const spoken = script.filter(({ step, atUs }) => step.kind !== 'action' && atUs !== null);
  return (story?.captions ?? []).flatMap(({ atMs, text }, i) => {
    const caption = { atUs: Math.round(atMs * 1000), text: text[language] };
    const { step, atUs } = spoken[i] ?? {};
    if (step?.kind !== 'question' || atUs !== caption.atUs) return [caption];
    const answers = step.answers.map((answer) => `○ ${answer[language]}`);
    return [{ atUs, text: `${step.text[language]}\n${answers.join('    ')}` }, caption];
  });
}

/** Returns the part of the run that its script or captions cover, or null if it has neither. */
export function storyRangeOf(
  state: PlaygroundState,
  script: readonly PlayedStep[],
  scenario: Pick<SharedRun['scenario'], 'openMs'>,
): TimeRange | null {
  const fromUs = openingTimeOf(scenario);
  const timesUs = [...script, ...captionsOf(state, script)].flatMap(({ atUs }) => atUs ?? []);
  if (timesUs.length === 0) return null;
  // What follows a lesson's script is for the learner to predict.
  return { fromUs, untilUs: Math.max(fromUs, ...timesUs) + (state.uiState.lesson === null ? AFTERMATH_US : 0) };
}

/** Returns the latest message that the script has sent, which the stage highlights. */
export function scriptedMessageAt(script: readonly PlayedStep[], nowUs: number): UiState['scriptedMessage'] {
  const issued = script.flatMap(({ step, atUs }) =>
    step.kind === 'action' && (atUs ?? Infinity) <= nowUs ? step.commands : [],
  );
  return issued.findLast((command) => command.type === 'produce') ?? null;
}

/** Parses seconds, or a time as the timeline writes it. Returns NaN for anything else. */
export function parseClockUs(text: string): number {
  if (!/^(\d+:){0,2}\d+(\.\d*)?$/.test(text.trim())) return Number.NaN;
  return Math.round(text.split(':').reduce((seconds, part) => seconds * 60 + Number(part), 0) * 1_000_000);
}
