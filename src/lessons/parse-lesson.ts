import { SPEEDS, type Speed } from '../runtime/api/session.ts';
import { findJsonSyntaxError, toPlainJson } from '../scenario/format/json-syntax-error.ts';
import { unwrapJson } from '../scenario/format/saved-text.ts';
import { commandParser, instantMs } from '../scenario/format/parse-command.ts';
import { clusterParser, MAX_SCENARIO_CHARS } from '../scenario/format/parse-scenario.ts';
import {
  refine,
  fieldPath,
  flag,
  integer,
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
import {
  ALERT_NAMES,
  type Anchor,
  type Answer,
  type Goal,
  type Lesson,
  type LessonRun,
  type Move,
  type Prediction,
  type Statement,
  type Task,
  type Replay,
} from './format/lesson.ts';
import {
  cueParser,
  expressionParser,
  eventParser,
  SCRIPT_FIELDS,
  validateTimeFields,
} from '../runtime/cues/parse-cues.ts';
import { expressionsIn, validateTemplate } from '../runtime/expressions/template.ts';
import { inEachMode, modesOf } from './modes.ts';
import { RECORDED_NAMES } from './recorded/recorded.ts';
import { stageLookParser } from './format/stage-look.ts';
import { SUBJECTS } from './format/subjects.ts';
import * as v from 'valibot';
import { localized } from '../scenario/format/localized.ts';
import { ACTION_KINDS } from './format/action-kinds.ts';
import { EMPTY_PARTS, hasPrediction, hasTask } from './format/lesson-json.ts';
import { LESSON_LIMITS, stepsParser } from './script/parse-script.ts';
import { templateOfTyped } from './format/typed-text.ts';
import type { LocalizedText } from '../engine/kernel/language.ts';
import { codeExerciseErrors, codeExerciseParser } from './parse-exercise.ts';
import { onCallErrors } from './parse-on-call.ts';
import { CONFIG_OWNERS, KAFKA_SITE, type Production } from './format/production.ts';
import { SENSES } from './format/senses.ts';
import { CONCEPTS } from './format/concepts.ts';
import { unreachable } from '../engine/kernel/assert.ts';
import { kindOf } from './kind.ts';
import { showsCodeErrors } from './shown-code.ts';

/** A text that may contain expressions. */
const templateText: Parser<string> = refine(text({ min: 1, max: LESSON_LIMITS.textChars }), (source) =>
  rootError(validateTemplate(source)),
);
/** A text without expressions. */
const plain: Parser<string> = refine(text({ min: 1, max: LESSON_LIMITS.textChars }), (source) =>
  expressionsIn(templateOfTyped(source)).length > 0
    ? { path: '', reason: 'must not contain expressions, because it is shown before the lesson runs' }
    : null,
);
const plainLocalized: Parser<LocalizedText> = localized(plain, {});
const words: Parser<LocalizedText> = localized(templateText, {});
const mode = oneOf('zookeeper', 'kraft');
const reveals = optional(list(oneOf(...SUBJECTS), SUBJECTS.length));
const look = optional(stageLookParser);
const concepts = optional(list(oneOf(...CONCEPTS), CONCEPTS.length));

const replyFields = {
  holds: optional(expressionParser),
  general: optional(flag),
  at: optional(templateText),
  look,
};
const statementFields = { ...replyFields, mode: optional(mode), reveals, teaches: concepts };
const statement: Parser<Statement> = localized(templateText, statementFields);
const replay: Parser<Replay> = object({
  from: optional(expressionParser),
  until: expressionParser,
  shows: optional(expressionParser),
});
const explanation: Parser<Statement> = localized(templateText, { ...statementFields, replay: optional(replay) });

const shortText = text({ min: 1, max: 200 });
const production: Parser<Production> = localized(plain, {
  configs: optional(
    list(
      object({
        of: oneOf(...CONFIG_OWNERS),
        name: shortText,
        value: optional(shortText),
        default: optional(shortText),
      }),
      8,
    ),
  ),
  recipe: optional(expressionParser),
  code: optional(list(text({ max: 200 }), 20)),
  commands: optional(list(text({ min: 1, max: LESSON_LIMITS.textChars }), 4)),
  metrics: optional(list(shortText, 4)),
  logs: optional(list(shortText, 4)),
  link: refine(shortText, (path) =>
    rootError(/^\w[\w./#()-]*$/.test(path) ? null : `must be the part of an address that follows ${KAFKA_SITE}`),
  ),
});

const answer: Parser<Answer> = localized(templateText, {
  holds: expressionParser,
  reply: localized(templateText, replyFields),
});
const goal: Parser<Goal> = localized(templateText, { when: expressionParser });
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
const prediction: Parser<Prediction> = object({
  question: words,
  answers: list(answer, LESSON_LIMITS.answers, 2),
  replay: optional(replay),
  expects: optional(expressionParser),
});

const task: Parser<Task> = localized(templateText, {
  goals: list(goal, LESSON_LIMITS.goals, 1),
  deadEnds: optional(list(localized(plain, { when: expressionParser }), 8)),
  showsActions: optional(flag),
  inOrder: optional(flag),
  // The third hint is the next move of the solution.
  hints: v.optional(list(words, 2), []),
  allowed: optional(list(oneOf(...ACTION_KINDS), ACTION_KINDS.length)),
  par: optional(integer({ min: 1, max: LESSON_LIMITS.moves })),
  reveals,
  look,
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
  question: optional(plainLocalized),
  run,
  modes: optional(list(mode, 2, 1)),
  look: optional(uiStateParser),
  search: optional(flag),
  reveals,
  assumes: concepts,
  showsCode: optional(list(shortText, 4, 1)),
  senses: optional(list(oneOf(...SENSES), SENSES.length)),
  script: optional(stepsParser),
  code: optional(codeExerciseParser),
  onCall: optional(oneOf(...ALERT_NAMES)),
  situation: optional(list(statement, 5)),
  prediction: optional(prediction),
  task: optional(task),
  solution: optional(list(move, LESSON_LIMITS.moves)),
  hidesSolution: optional(flag),
  explanation: optional(list(explanation, 8)),
  remember: optional(plainLocalized),
  production: optional(production),
  simplified: optional(plainLocalized),
  documentation: optional(list(shortText, 20)),
  recorded: optional(oneOf(...RECORDED_NAMES)),
  anchor: optional(anchor),
  alsoRecorded: optional(object({ title: plainLocalized, recorded: oneOf(...RECORDED_NAMES), anchor })),
};

export type ParsedLesson =
  | { readonly ok: true; readonly lesson: Lesson }
  | { readonly ok: false; readonly problems: readonly LessonError[] };

/** Parses an untrusted lesson without playing it, and reports the first error in each field. */
export function parseLesson(value: unknown): ParsedLesson {
  const parsed = parseLessonFields(value);
  if (!parsed.ok) return parsed;
  const { lesson } = parsed;
  const problems = [...kindErrors(lesson), ...modeErrors(lesson), ...showsCodeErrors(lesson)];
  return problems.length === 0 ? parsed : { ok: false, problems };
}

/** Parses each field of a lesson, without the rules that relate one field to another. */
export function parseLessonFields(value: unknown): ParsedLesson {
  if (!isObject(value)) return { ok: false, problems: [{ place: '', reason: 'a lesson must be a JSON object' }] };
  const problems: LessonError[] = Object.keys(value)
    .filter((name) => name !== '$schema' && !Object.hasOwn(LESSON_FIELDS, name))
    .map((name) => ({ place: fieldPath('', name), reason: 'is not a valid lesson field' }));
  const entries: [string, unknown][] = [];
  for (const [name, field] of Object.entries(LESSON_FIELDS) as [string, Parser<unknown>][]) {
    const isOptional = field.type === 'exact_optional';
    if (!Object.hasOwn(value, name)) {
      if (!isOptional) problems.push({ place: name, reason: 'is missing' });
      else if (name in EMPTY_PARTS) entries.push([name, EMPTY_PARTS[name as keyof typeof EMPTY_PARTS]]);
      continue;
    }
    const parsed = parseWith(field, value[name], name);
    if (parsed.ok) entries.push([name, parsed.value]);
    else problems.push({ place: parsed.path, reason: parsed.reason });
  }
  const lesson = Object.fromEntries(entries) as unknown as Lesson;
  return problems.length === 0 ? { ok: true, lesson } : { ok: false, problems };
}

function kindErrors(lesson: Lesson): readonly LessonError[] {
  const kind = kindOf(lesson);
  switch (kind.name) {
    case 'guided':
      return guidedErrors(lesson);
    case 'exercise':
      return codeExerciseErrors(lesson, kind.exercise);
    case 'case':
      return onCallErrors(lesson);
    default:
      return unreachable(kind);
  }
}

function guidedErrors(lesson: Lesson): readonly LessonError[] {
  if (hasTask(lesson)) return [];
  if (hasPrediction(lesson)) return [{ place: 'task', reason: 'is missing; a prediction is decided by its task' }];
  return (lesson.script ?? []).length > 0
    ? []
    : [{ place: 'task', reason: 'is missing; give a task, a script or both' }];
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
  const error = findJsonSyntaxError(json, 'jsonc');
  if (error !== null)
    return {
      ok: false,
      problems: [{ place: `line ${error.line}, column ${error.column}`, reason: `invalid JSON: ${error.reason}` }],
    };
  return parseLesson(JSON.parse(toPlainJson(json)));
}

function rootError(reason: string | null): { readonly path: string; readonly reason: string } | null {
  return reason === null ? null : { path: '', reason };
}
