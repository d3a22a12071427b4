import { flag, integer, object, oneOf, optional, text, type Parser } from '../../scenario/format/schema.ts';
import type { SharedUiState } from '../../scenario/links/shared-run.ts';
import { CODEC_SAMPLES, LEVELS, openedLevelOf, type Level } from '../../scenario/links/view-state.ts';
import type { Lesson, ScriptStep } from './lesson.ts';

/** The level that a step of a lesson shows, with its subject and Details. The fields are those of a link. */
export interface StageLook extends Pick<
  SharedUiState,
  'details' | 'partition' | 'topics' | 'broker' | 'batch' | 'producer' | 'codecs' | 'failovers'
> {
  readonly stage: Level;
}

const name = text({ min: 1, max: 320 });
const wholeNumber = integer({ min: 0, max: Number.MAX_SAFE_INTEGER });

export const stageLookParser: Parser<StageLook> = object({
  stage: oneOf(...LEVELS),
  details: optional(flag),
  partition: optional(name),
  topics: optional(name),
  broker: optional(wholeNumber),
  batch: optional(wholeNumber),
  producer: optional(name),
  codecs: optional(oneOf(...CODEC_SAMPLES)),
  failovers: optional(flag),
});

/** Returns the level, subject and Details in a link's or a lesson's UI state. */
export function stageLookOf({
  stage,
  details,
  partition,
  topics,
  broker,
  batch,
  producer,
  codecs,
  failovers,
  quorum,
}: SharedUiState = {}): StageLook {
  return {
    stage: openedLevelOf({ stage, quorum }) ?? 'replicas',
    ...(details === undefined ? {} : { details }),
    ...(partition === undefined ? {} : { partition }),
    ...(topics === undefined ? {} : { topics }),
    ...(broker === undefined ? {} : { broker }),
    ...(batch === undefined ? {} : { batch }),
    ...(producer === undefined ? {} : { producer }),
    ...(codecs === undefined ? {} : { codecs }),
    ...(failovers === undefined ? {} : { failovers }),
  };
}

export const REPLICAS: StageLook = { stage: 'replicas' };
export const CONTROLLERS: StageLook = { stage: 'controllers' };
export const FAILOVERS: StageLook = { stage: 'controllers', failovers: true };

/** Returns the UI state that a lesson opens with. One that reveals the quorum and names no level opens Controllers. */
export function openingLookOf({ look = {}, reveals }: Pick<Lesson, 'look' | 'reveals'>): SharedUiState {
  return look.stage === undefined && reveals?.includes('quorum') === true ? { ...look, ...CONTROLLERS } : look;
}

/** Returns the look of a paragraph or a task. One that reveals the quorum and has no look opens Controllers. */
export function lookOfPart({
  look,
  reveals,
}: {
  readonly look?: StageLook | undefined;
  readonly reveals?: Lesson['reveals'] | undefined;
}): StageLook | undefined {
  return look ?? (reveals?.includes('quorum') === true ? CONTROLLERS : undefined);
}

export function lookOfStep(step: ScriptStep): StageLook | undefined {
  return step.kind === 'action' ? undefined : step.look;
}

/** Returns the look of the latest of these steps that has one and has happened, if any. */
export function scriptedLookAt(
  steps: readonly { readonly step: ScriptStep; readonly atUs: number | null }[],
  nowUs: number,
): StageLook | undefined {
  return steps.flatMap(({ step, atUs }) => ((atUs ?? Infinity) <= nowUs ? (lookOfStep(step) ?? []) : [])).at(-1);
}

/** Returns the levels that a lesson shows, starting with its first. */
export function levelsOf(lesson: Lesson): readonly Level[] {
  const { script = [], situation, task, prediction, explanation } = lesson;
  const replies = prediction.answers.map(({ reply }) => reply);
  const later = [...script.map(lookOfStep), ...[...situation, task, ...replies, ...explanation].map(lookOfPart)];
  return [stageLookOf(openingLookOf(lesson)).stage, ...later.flatMap((one) => one?.stage ?? [])];
}
