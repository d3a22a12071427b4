import { WAIT_FIELDS } from '../../runtime/cues/parse-cues.ts';
import { localized } from '../../scenario/format/localized.ts';
import { commandParser } from '../../scenario/format/parse-command.ts';
import {
  flag,
  integer,
  list,
  object,
  oneOf,
  optional,
  refine,
  tagged,
  text,
  type Parser,
} from '../../scenario/format/schema.ts';
import type { ScriptStep } from '../format/lesson.ts';
import { stageLookParser } from '../format/stage-look.ts';

export const LESSON_LIMITS = { textChars: 1000, steps: 190, answers: 5, goals: 4, moves: 50 } as const;

const words = localized(text({ min: 1, max: LESSON_LIMITS.textChars }), {});
const at = object({ ...WAIT_FIELDS, label: optional(words) });

const look = optional(stageLookParser);
const target = optional(text({ min: 1, max: LESSON_LIMITS.textChars }));

const question = object({
  kind: oneOf('question'),
  at,
  text: words,
  answers: list(words, LESSON_LIMITS.answers, 2),
  correct: integer({ min: 0, max: LESSON_LIMITS.answers - 1 }),
  explanation: optional(words),
  target,
  look,
});

const STEPS = {
  action: object({ kind: oneOf('action'), at, commands: list(commandParser, 1000, 1) }),
  caption: object({ kind: oneOf('caption'), at, text: words, pauses: optional(flag), target, look }),
  question: refine(question, ({ answers, correct }) =>
    correct < answers.length ? null : { path: 'correct', reason: 'must be the index of an answer, counting from 0' },
  ),
};

export const stepsParser: Parser<readonly ScriptStep[]> = list(tagged('a step', STEPS, 'kind'), LESSON_LIMITS.steps);
