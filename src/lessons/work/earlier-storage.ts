import { integer, list, object, oneOf, parseWith, text, type Parser } from '../../scenario/format/schema.ts';
import { sortedJson } from '../format/lesson-json.ts';
import { ALERT_NAMES } from '../format/lesson.ts';
import { attemptParser, HINT_COUNT } from '../on-call/attempt.ts';
import { codeParser } from '../parse-exercise.ts';
import { hashOf } from '../results/fingerprint.ts';
import { decodeResultLink, MAX_NAME_CHARS, type LessonResult } from '../results/result-link.ts';
import { parseJsonOrNull, type Content, type ContentOf } from './entries.ts';
import { answerEntries } from './first-answers.ts';
import { unfinishedEntry } from './guided-work.ts';
import { isUnnamed, UNNAMED, type Identity } from './identity.ts';
import { casesWithCause, ownLessonThatSolved } from './saved-cases.ts';

/** The part of localStorage that is read. */
export interface StoredTexts {
  keys(): readonly string[];
  read(key: string): string | null;
}

/** A piece of work from before the learners' records, with the learner to whom it belongs. */
export interface EarlierWork {
  readonly owner: Identity;
  readonly content: Content;
}

interface OwnedResult {
  readonly owner: Identity;
  readonly result: LessonResult;
}

const unsigned = integer({ min: 0, max: 4_294_967_295 });
const ownerParser = list(text({ max: MAX_NAME_CHARS }), 2, 2);
const finishedParser = list(text({ min: 1, max: 60 }), Infinity);
const codeWorkParser = object({ code: codeParser, hints: unsigned });
const caseWorkParser = object({
  format: oneOf(1),
  engineVersion: unsigned,
  alert: oneOf(...ALERT_NAMES),
  seed: unsigned,
  hints: integer({ min: 0, max: HINT_COUNT }),
  attempt: attemptParser,
});

/** Returns the name and student number that were last typed into Hand in. */
export function lastTypedIdentity(storage: StoredTexts): Identity {
  const typed = (field: string): string =>
    (storage.read(`highwater.learner.${field}`) ?? '').trim().slice(0, MAX_NAME_CHARS);
  return { name: typed('name'), studentNumber: typed('student-number') };
}

/**
 * Reads all work that earlier releases stored, oldest first. They knew an owner only for a result that was handed in.
 * That learner also gets its tick, and the unfinished task, code or case from which the result came. The rest has no owner.
 */
export function readEarlierWork(storage: StoredTexts): readonly EarlierWork[] {
  const links = (storage.read('highwater.results') ?? '').split('\n').filter((link) => link !== '');
  const attempts = links.map((link) => ({ link, owned: readResult(storage, link) }));
  const results = attempts.flatMap(({ owned }) => owned ?? []);
  const cases = readCases(storage, results);
  return [
    ...attempts.flatMap(({ link, owned }) => withAnswers({ kind: 'result', link }, owned)),
    ...readUnfinished(storage, results),
    ...readCode(storage, results),
    ...cases,
    ...readFinished(storage, results, cases),
  ];
}

function readResult(storage: StoredTexts, link: string): OwnedResult | null {
  const decoded = decodeResultLink(link);
  if (!decoded.ok) return null;
  const stored = readJson(storage, `highwater.result-owner.${hashOf([decoded.value])}`, ownerParser);
  const [name = '', studentNumber = ''] = stored ?? [];
  const typed = lastTypedIdentity(storage);
  // A learner may have handed in with a name alone, and have added the student number later.
  const isTyped = name !== '' && name === typed.name && studentNumber === '';
  return { owner: isTyped ? typed : { name, studentNumber }, result: decoded.value };
}

function withAnswers(attempt: Content, owned: OwnedResult | null): readonly EarlierWork[] {
  if (owned === null) return [{ owner: UNNAMED, content: attempt }];
  return [attempt, ...answerEntries(owned.result)].map((content) => ({ owner: owned.owner, content }));
}

function readUnfinished(storage: StoredTexts, results: readonly OwnedResult[]): readonly EarlierWork[] {
  return keysOfLessons(storage, /^highwater\.unfinished\.(.{1,60})$/).flatMap(({ key }) => {
    const owned = readResult(storage, storage.read(key) ?? '');
    if (owned === null) return unreadable(storage, key);
    const finishedLater = results.find(({ result }) => isStepOf(owned.result, result));
    const owner = isUnnamed(owned.owner) ? (finishedLater?.owner ?? UNNAMED) : owned.owner;
    return withAnswers(unfinishedEntry(owned.result), { ...owned, owner });
  });
}

/** Returns whether an unfinished attempt is only an earlier state of a finished one. */
function isStepOf(unfinished: LessonResult, finished: LessonResult): boolean {
  const startOf = ({ lesson, answers, commands }: LessonResult): object => [
    lesson,
    answers,
    commands.slice(0, unfinished.commands.length),
  ];
  return isEqual(startOf(unfinished), startOf(finished));
}

function readCode(storage: StoredTexts, results: readonly OwnedResult[]): readonly EarlierWork[] {
  return keysOfLessons(storage, /^highwater\.code\.(.{1,60})$/).flatMap(({ key, lesson }) => {
    const saved = readJson(storage, key, codeWorkParser);
    if (saved === null) return unreadable(storage, key);
    const sources = results.filter(({ result }) => result.lesson === lesson && isEqual(result.code, saved.code));
    return [
      ...forOwnersOf(sources, { kind: 'code', lesson, code: saved.code }),
      ...forOwnersOf(sources, { kind: 'hints', lesson, count: saved.hints }),
    ];
  });
}

/** Each lesson's latest case comes after its others. */
function readCases(storage: StoredTexts, results: readonly OwnedResult[]): readonly EarlierWork[] {
  const stored = keysOfLessons(storage, /^highwater\.on-call\.([^.]{1,60})\.\d+$/);
  const isLatest = ({ key, lesson }: (typeof stored)[number]): boolean =>
    key.endsWith(`.${storage.read(`highwater.on-call.${lesson}`)}`);
  return [...stored.filter((item) => !isLatest(item)), ...stored.filter(isLatest)].flatMap(({ key, lesson }) => {
    const saved = readJson(storage, key, caseWorkParser);
    if (saved === null) return unreadable(storage, key);
    const { format: _, ...attempt } = saved;
    const content = { kind: 'case', lesson, attemptId: hashOf([attempt.attempt]), ...attempt } as const;
    return forOwnersOf(resultsOfCase(results, content), content);
  });
}

function resultsOfCase(results: readonly OwnedResult[], saved: ContentOf<'case'>): readonly OwnedResult[] {
  return results.filter(
    ({ result }) =>
      result.lesson === saved.lesson && result.seed === saved.seed && isEqual(result.attempt, saved.attempt),
  );
}

function readFinished(
  storage: StoredTexts,
  results: readonly OwnedResult[],
  cases: readonly EarlierWork[],
): readonly EarlierWork[] {
  const key = 'highwater.lessons';
  const ids = readJson(storage, key, finishedParser);
  if (ids === null) return unreadable(storage, key);
  const finishedCases = cases.flatMap(({ owner, content }) =>
    content.kind === 'case' && content.attempt.isOver ? [{ ...content, owner }] : [],
  );
  return ids.flatMap((id) => {
    const sources = [...results.filter(({ result }) => result.lesson === id), ...casesWithCause(id, finishedCases)];
    const finished = [id, ownLessonThatSolved(id, finishedCases)].filter((known) => known !== null);
    return finished.flatMap((finishedId) => forOwnersOf(sources, { kind: 'finished', id: finishedId }));
  });
}

/** Gives a piece of work to the owner of each of its sources, or to the unnamed learner if it has none. */
function forOwnersOf(sources: readonly { readonly owner: Identity }[], content: Content): readonly EarlierWork[] {
  return sources.length === 0 ? [{ owner: UNNAMED, content }] : sources.map(({ owner }) => ({ owner, content }));
}

function unreadable(storage: StoredTexts, key: string): readonly EarlierWork[] {
  const stored = storage.read(key);
  return stored === null ? [] : [{ owner: UNNAMED, content: { kind: 'unreadable', source: key, text: stored } }];
}

/** Returns the keys that match a pattern, whose first group is a lesson's id. */
function keysOfLessons(
  storage: StoredTexts,
  pattern: RegExp,
): readonly { readonly key: string; readonly lesson: string }[] {
  return storage
    .keys()
    .toSorted()
    .flatMap((key) => {
      const lesson = pattern.exec(key)?.[1];
      return lesson === undefined ? [] : [{ key, lesson }];
    });
}

function readJson<T>(storage: StoredTexts, key: string, parser: Parser<T>): T | null {
  const parsed = parseWith(parser, parseJsonOrNull(storage.read(key) ?? ''));
  return parsed.ok ? parsed.value : null;
}

function isEqual(a: object | undefined, b: object): boolean {
  return a !== undefined && sortedJson(a) === sortedJson(b);
}
