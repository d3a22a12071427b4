import { SPEEDS, type Speed } from '../runtime/api/session.ts';
import { findJsonSyntaxError } from '../scenario/format/json-syntax-error.ts';
import { unwrapJson } from '../scenario/format/saved-text.ts';
import { commandParser, instantMs } from '../scenario/format/parse-command.ts';
import { clusterParser, MAX_SCENARIO_CHARS } from '../scenario/format/parse-scenario.ts';
import {
  refine,
  fieldPath,
  flag,
  isObject,
  list,
  object,
  oneOf,
  optional,
  real,
  text,
  type Optional,
  type Parser,
  parseWith,
} from '../scenario/format/schema.ts';
import { LINK_LIMITS } from '../scenario/links/shared-run.ts';
import { uiStateParser } from '../scenario/links/ui-state-parser.ts';
import type { LessonError } from './check-lesson.ts';
import type {
  Anchor,
  Answer,
  Goal,
  Lesson,
  LessonRun,
  Move,
  Prediction,
  Statement,
  Task,
  LocalizedText,
} from './format/lesson.ts';
import {
  cueParser,
  expressionParser,
  eventParser,
  SCRIPT_FIELDS,
  validateTimeFields,
} from '../runtime/cues/parse-cues.ts';
import { validateTemplate } from '../runtime/expressions/template.ts';
import { inEachMode, modesOf } from './modes.ts';
import { RECORDED_NAMES } from './recorded/recorded.ts';
import { SUBJECTS } from './format/subjects.ts';

const MAX_CHARS = 1000;

/** A text that may contain expressions. */
const templateText: Parser<string> = refine(text({ min: 1, max: MAX_CHARS }), (source) =>
  rootError(validateTemplate(source)),
);
/** A text without expressions. */
const plain: Parser<string> = refine(text({ min: 1, max: MAX_CHARS }), (source) =>
  /[{}]/.test(source)
    ? { path: '', reason: 'must not contain expressions, because it is shown before the lesson runs' }
    : null,
);
const plainLocalized: Parser<LocalizedText> = object({ en: plain, ko: plain });
const inBoth = { en: templateText, ko: templateText } as const;
const words: Parser<LocalizedText> = object(inBoth);
const mode = oneOf('zookeeper', 'kraft');
const reveals = optional(list(oneOf(...SUBJECTS), SUBJECTS.length));
const replyFields = {
  ...inBoth,
  holds: optional(expressionParser),
  general: optional(flag),
  at: optional(templateText),
};
const statement: Parser<Statement> = object({ ...replyFields, mode: optional(mode), reveals });
const answer: Parser<Answer> = object({ ...inBoth, holds: expressionParser, reply: object(replyFields) });
const goal: Parser<Goal> = object({ ...inBoth, when: expressionParser });
const move: Parser<Move> = object({
  button: optional(plainLocalized),
  when: optional(expressionParser),
  afterMs: optional(instantMs),
  command: commandParser,
});

const run: Parser<LessonRun> = refine(
  object({
    ...SCRIPT_FIELDS,
    open: optional(cueParser),
    // The opening time must fit in a link.
    openMs: optional(real({ min: 0, max: LINK_LIMITS.momentUs / 1000 })),
    speed: optional<Speed>(oneOf(...SPEEDS)),
  }),
  (value) => validateTimeFields(value, 'open'),
);
const prediction: Parser<Prediction> = object({ question: words, answers: list(answer, 5, 2) });
/** The third hint is the next move of the solution, so a lesson provides exactly two. */
const twoHints = list(words, 2, 2) as Parser<readonly [LocalizedText, LocalizedText]>;

const task: Parser<Task> = object({
  ...inBoth,
  goals: list(goal, 4, 1),
  deadEnds: optional(list(object({ en: plain, ko: plain, when: expressionParser }), 8)),
  showsActions: optional(flag),
  inOrder: optional(flag),
  hints: twoHints,
  reveals,
});
const anchor: Parser<Anchor> = object({
  real: text({ min: 1, max: 60 }),
  here: list(eventParser, 5, 1),
  sinceMs: optional(instantMs),
});

export const LESSON_FIELDS: {
  readonly [Name in keyof Lesson]-?: Parser<NonNullable<Lesson[Name]>> | Optional<NonNullable<Lesson[Name]>>;
} = {
  format: oneOf(1),
  id: refine(text({ min: 1, max: 60 }), (id) =>
    /^[a-z0-9]+(-[a-z0-9]+)*$/.test(id)
      ? null
      : { path: '', reason: 'must consist of lowercase letters and digits, separated by single hyphens' },
  ),
  title: plainLocalized,
  question: plainLocalized,
  run,
  modes: optional(list(mode, 2, 1)),
  look: optional(uiStateParser),
  search: optional(flag),
  reveals,
  situation: list(statement, 5, 1),
  prediction,
  task,
  solution: list(move, 50),
  explanation: list(statement, 8, 1),
  remember: plainLocalized,
  simplified: optional(plainLocalized),
  documentation: list(text({ min: 1, max: 200 }), 20),
  recorded: optional(oneOf(...RECORDED_NAMES)),
  anchor: optional(anchor),
  alsoRecorded: optional(object({ title: plainLocalized, recorded: oneOf(...RECORDED_NAMES), anchor })),
};

export type ParsedLesson =
  { readonly ok: true; readonly lesson: Lesson } | { readonly ok: false; readonly problems: readonly LessonError[] };

/** Parses an untrusted lesson without playing it, and reports the first error in each field. */
export function parseLesson(value: unknown): ParsedLesson {
  if (!isObject(value)) return { ok: false, problems: [{ place: '', reason: 'a lesson must be a JSON object' }] };
  const problems: LessonError[] = Object.keys(value)
    .filter((name) => name !== '$schema' && !Object.hasOwn(LESSON_FIELDS, name))
    .map((name) => ({ place: fieldPath('', name), reason: 'is not a valid lesson field' }));
  const entries: [string, unknown][] = [];
  for (const [name, field] of Object.entries(LESSON_FIELDS) as [string, Parser<unknown>][]) {
    const isOptional = field.type === 'exact_optional';
    if (!Object.hasOwn(value, name)) {
      if (!isOptional) problems.push({ place: name, reason: 'is missing' });
      continue;
    }
    const parsed = parseWith(field, value[name], name);
    if (parsed.ok) entries.push([name, parsed.value]);
    else problems.push({ place: parsed.path, reason: parsed.reason });
  }
  const lesson = Object.fromEntries(entries) as unknown as Lesson;
  if (problems.length === 0) problems.push(...modeErrors(lesson));
  return problems.length === 0 ? { ok: true, lesson } : { ok: false, problems };
}

function modeErrors(lesson: Lesson): readonly LessonError[] {
  const modes = modesOf(lesson);
  const own = lesson.run.cluster.mode;
  if (!modes.includes(own)) return [{ place: 'modes', reason: `must include "${own}", the mode of run.cluster` }];
  if (new Set(modes).size < modes.length) return [{ place: 'modes', reason: 'must not repeat a mode' }];
  const clusterErrors = inEachMode(lesson)
    .slice(1)
    .flatMap(({ run: { cluster } }) => {
      const parsed = parseWith(clusterParser, cluster, 'run.cluster');
      return parsed.ok ? [] : [{ place: parsed.path, reason: `in ${cluster.mode} mode: ${parsed.reason}` }];
    });
  const statementErrors = (['situation', 'explanation'] as const).flatMap((part) =>
    lesson[part].flatMap((one, i) =>
      modes.includes(one.mode ?? own)
        ? []
        : [{ place: `${part}[${i}].mode`, reason: 'is not one of the lesson’s modes' }],
    ),
  );
  return [...clusterErrors, ...statementErrors];
}

/** Parses the text of a lesson file. */
export function parseLessonText(source: string): ParsedLesson {
  if (source.length > MAX_SCENARIO_CHARS)
    return {
      ok: false,
      problems: [{ place: '', reason: `has ${source.length} characters; at most ${MAX_SCENARIO_CHARS} are allowed` }],
    };
  const json = unwrapJson(source);
  const error = findJsonSyntaxError(json);
  if (error !== null)
    return {
      ok: false,
      problems: [{ place: `line ${error.line}, column ${error.column}`, reason: `invalid JSON: ${error.reason}` }],
    };
  return parseLesson(JSON.parse(json));
}

function rootError(reason: string | null): { readonly path: string; readonly reason: string } | null {
  return reason === null ? null : { path: '', reason };
}
