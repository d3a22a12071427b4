import type { InstantUs } from '../../engine/kernel/units.ts';
import { ENGINE_VERSION } from '../../scenario/engine-version.ts';
import { commandParser } from '../../scenario/format/parse-command.ts';
import { MAX_COMMANDS } from '../../scenario/format/parse-scenario.ts';
import {
  integer,
  list,
  nullable,
  object,
  oneOf,
  optional,
  parseWith,
  refine,
  text,
  type Parsed,
  type ParsedBy,
} from '../../scenario/format/schema.ts';
import { packJson, parsePacked } from '../../scenario/links/packed-link.ts';
import { indexOutOfOrder, LINK_LIMITS } from '../../scenario/links/shared-run.ts';
import { hasPrediction } from '../format/lesson-json.ts';
import type { Lesson } from '../format/lesson.ts';
import { type OpenLesson, correctAnswerIndex } from '../open-lesson.ts';
import { LESSON_LIMITS } from '../script/parse-script.ts';
import { codeParser } from '../parse-exercise.ts';
import { attemptParser } from '../on-call/attempt.ts';
import { fingerprintOf } from './fingerprint.ts';
import { questionsOf } from './marked-parts.ts';

export const RESULT_HEAD = '#/1/result/';
export const MAX_NAME_CHARS = 80;

const unsigned = integer({ min: 0, max: 4_294_967_295 });

/** Times count from the lesson's opening, which another engine version may reach at another time. */
const elapsedUs = integer({ min: 0, max: LINK_LIMITS.momentUs });

const answer = nullable(integer({ min: 0, max: LESSON_LIMITS.answers - 1 }));

export const resultParser = refine(
  object({
    /** The first results had no format. They also lack `questions`, `truePrediction` and `shownMoves`. */
    format: optional(oneOf(1)),
    lesson: text({ min: 1, max: 60 }),
    fingerprint: unsigned,
    engineVersion: unsigned,
    seed: unsigned,
    mode: oneOf('zookeeper', 'kraft'),
    name: text({ max: MAX_NAME_CHARS }),
    /** The script's questions, then the prediction. */
    answers: list(answer, LESSON_LIMITS.steps + 1),
    /** What the learner first answered to each question, in any attempt. It is left out if it equals `answers`. */
    firstAnswers: optional(list(answer, LESSON_LIMITS.steps + 1)),
    /** The hash of each question, by which another version of the lesson recognizes it. */
    questions: optional(list(unsigned, LESSON_LIMITS.steps + 1)),
    /** The answer to the prediction that the learner saw come true. */
    truePrediction: optional(answer),
    /** This includes the shown moves. */
    hints: unsigned,
    shownMoves: optional(unsigned),
    commands: list(object({ atUs: elapsedUs, command: commandParser }), MAX_COMMANDS),
    /** The replay also looks at these times, because a goal may hold for an instant only. They prove nothing. */
    goalsUs: list(elapsedUs, LESSON_LIMITS.goals),
    endUs: elapsedUs,
    /** The answer to a code exercise, which the teacher's page checks again. */
    code: optional(codeParser),
    /** The attempt at an on-call case. */
    attempt: optional(attemptParser),
  }),
  ({ commands }) => (indexOutOfOrder(commands) < 0 ? null : { path: 'commands', reason: 'are not in order' }),
);

/** One attempt at a lesson. */
export type LessonResult = ParsedBy<typeof resultParser>;

/** Returns the learner's work so far. `headUs` is how far the run has been played. */
export function resultOf(open: OpenLesson, name: string, headUs: InstantUs): LessonResult {
  const { lesson, seed, openedUs, reached } = open;
  const goalsUs = reached.flatMap((atUs) => (atUs === null ? [] : [atUs - openedUs]));
  const commands = open.commands.map(({ atUs, command }) => ({ atUs: atUs - openedUs, command }));
  const playedUs = goalsUs.length === reached.length ? 0 : Math.min(headUs - openedUs, LINK_LIMITS.momentUs);
  return {
    format: 1,
    lesson: lesson.id,
    fingerprint: fingerprintOf(lesson),
    engineVersion: ENGINE_VERSION,
    seed,
    mode: lesson.run.cluster.mode,
    name: name.trim(),
    answers: [
      ...(lesson.script ?? []).flatMap(({ kind }, i) => (kind === 'question' ? [open.answers[i] ?? null] : [])),
      ...(hasPrediction(lesson) ? [open.chosen] : []),
    ],
    questions: questionsOf(lesson).map(({ hash }) => hash),
    ...(hasPrediction(lesson) ? { truePrediction: correctAnswerIndex(open) } : {}),
    hints: open.hints + open.shownMoves,
    shownMoves: open.shownMoves,
    commands,
    goalsUs,
    endUs: Math.max(playedUs, commands.at(-1)?.atUs ?? 0, ...goalsUs),
  };
}

/** Returns the learner's answer to a code exercise, or attempt at an on-call case. */
export function practiceResultOf(
  lesson: Lesson,
  work: Pick<LessonResult, 'seed' | 'hints' | 'code' | 'attempt'>,
  name: string,
): LessonResult {
  return {
    format: 1,
    lesson: lesson.id,
    fingerprint: fingerprintOf(lesson),
    engineVersion: ENGINE_VERSION,
    seed: work.seed,
    mode: lesson.run.cluster.mode,
    name: name.trim(),
    answers: [],
    hints: work.hints,
    shownMoves: 0,
    commands: [],
    goalsUs: [],
    endUs: 0,
    ...(work.code === undefined ? {} : { code: work.code }),
    ...(work.attempt === undefined ? {} : { attempt: work.attempt }),
  };
}

export function encodeResultLink(result: LessonResult): string {
  return RESULT_HEAD + packJson(result);
}

export function decodeResultLink(link: string): Parsed<LessonResult> {
  const json = parsePacked(link.slice(RESULT_HEAD.length));
  return json.ok ? parseWith(resultParser, json.value) : json;
}
