import * as v from 'valibot';
import { CUE_FIELDS, type Cue, type Wait } from '../../scenario/format/cue.ts';
import { commandParser, instantMs } from '../../scenario/format/parse-command.ts';
import { clusterParser, MAX_COMMANDS } from '../../scenario/format/parse-scenario.ts';
import {
  fieldPath,
  integer,
  list,
  object,
  optional,
  record,
  refine,
  text,
  textOr,
  type Parser,
} from '../../scenario/format/schema.ts';
import { parseExpression } from '../expressions/expression.ts';
import { parseEventPattern } from '../expressions/pattern.ts';

const MAX_CHARS = 1000;
const MAX_NAMED_CUES = 200;

export const expressionParser: Parser<string> = refine(text({ min: 1, max: MAX_CHARS }), (source) => {
  const parsed = parseExpression(source);
  return parsed.ok ? null : { path: '', reason: parsed.reason };
});

export const eventParser: Parser<string> = refine(text({ min: 1, max: MAX_CHARS }), (source) => {
  const pattern = parseEventPattern(source);
  return typeof pattern === 'string' ? { path: '', reason: pattern } : null;
});

const name = text({ min: 1, max: 300 });
export const WAIT_FIELDS = {
  event: optional(eventParser),
  when: optional(expressionParser),
  afterMs: optional(instantMs),
  notBeforeMs: optional(instantMs),
} as const;
const wait: Parser<Wait> = object({ after: optional(name), ...WAIT_FIELDS });

export const cueParser: Parser<Cue> = textOr(name, wait);
const cue = optional(cueParser);
const time = optional(instantMs);

/** The order of named cues matters, and JavaScript moves numeric keys to the front. */
const namedCues = refine(record(wait, MAX_NAMED_CUES), (cues) => {
  const numeric = Object.keys(cues).find((key) => /^\d+$/.test(key));
  return numeric === undefined ? null : { path: fieldPath('', numeric), reason: 'needs a name that is not a number' };
});

/** The fields that a scenario and a lesson's run have in common. */
export const SCRIPT_FIELDS = {
  seed: integer({ min: 0, max: 4_294_967_295 }),
  cluster: clusterParser,
  cues: optional(namedCues),
  commands: list(
    refine(object({ at: cue, atMs: time, command: commandParser }), (entry) => validateTimeFields(entry, 'at')),
    MAX_COMMANDS,
  ),
} as const;

/** Checks that no time is given both as a cue and in milliseconds, and that the required one is given. */
export function validateTimeFields(entry: object, required: string): { path: string; reason: string } | null {
  const twice = CUE_FIELDS.find((field) => field in entry && `${field}Ms` in entry);
  if (twice !== undefined) return { path: twice, reason: `cannot be combined with ${twice}Ms` };
  return required in entry || `${required}Ms` in entry
    ? null
    : { path: `${required}Ms`, reason: `is missing; give a time, or a cue in "${required}"` };
}

/** An object with cues. Its other fields are validated once the cues have become times. */
function withCues(required: string, fields: v.ObjectEntries): Parser<object> {
  const cues = Object.fromEntries(CUE_FIELDS.map((field) => [field, cue]));
  const parser = v.looseObject({ ...cues, ...fields }, ({ input }) =>
    input === undefined ? 'is missing' : 'expected an object',
  );
  return refine<object>(parser, (entry) => validateTimeFields(entry, required));
}

const timedEntries = list(withCues('at', { atMs: time }), 1000);

/** Validates the parts of a scenario that `resolveCues` reads. */
export const scriptParser: Parser<object> = withCues('until', {
  ...SCRIPT_FIELDS,
  captions: optional(timedEntries),
  claims: timedEntries,
});
