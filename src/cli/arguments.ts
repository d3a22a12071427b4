import type { Language } from '../projection/narration/sentence.ts';
import { UsageProblem, splitWords } from '../kafka-tools/output.ts';

export interface RunArguments {
  /** A path, or the name of a shipped scenario. */
  readonly scenario: string;
  readonly untilMs: number | null;
  readonly seed: number | null;
  readonly trace: boolean;
  readonly language: Language;
  /** A folder that is to be made, for the disks as they are at the end. */
  readonly diskOut: string | null;
  /** A file that is to be made, for every event of the engine as JSON Lines. */
  readonly traceOut: string | null;
  /** A consumer group to describe as it is at the end. */
  readonly describeGroup: string | null;
}

const GREATEST_SEED = 4_294_967_295;
const LONGEST_MS = 86_400_000;
const UNITS_MS: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 };

/** Reads `run`'s arguments; `--name value` and `--name=value` are the same. */
export function parseRunArguments(words: readonly string[]): RunArguments {
  const { plain, options } = splitWords(words, {
    withValue: ['--until', '--seed', '--lang', '--disk-out', '--trace-out', '--describe-group'],
    without: ['--trace'],
  });
  const [scenario, extra] = plain;
  if (scenario === undefined) throw new UsageProblem('run needs a scenario: a file, or the name of a shipped one');
  if (extra !== undefined) throw new UsageProblem(`run takes one scenario, and ${quoted(extra)} is a second`);
  const until = options.get('--until');
  const seed = options.get('--seed');
  return {
    scenario,
    untilMs: until === undefined ? null : parseDuration(until),
    seed: seed === undefined ? null : parseSeed(seed, '--seed'),
    trace: options.has('--trace'),
    language: parseLanguage(options.get('--lang') ?? 'en'),
    diskOut: options.get('--disk-out') ?? null,
    traceOut: options.get('--trace-out') ?? null,
    describeGroup: options.get('--describe-group') ?? null,
  };
}

export interface LessonsArguments {
  /** Ids or files; empty: all that are shipped. */
  readonly lessons: readonly string[];
  readonly what: 'list' | 'claims' | 'check';
  readonly seedCount: number;
  readonly language: Language;
}

export function parseLessonsArguments(words: readonly string[]): LessonsArguments {
  const { plain, options } = splitWords(words, { withValue: ['--seeds', '--lang'], without: ['--claims', '--check'] });
  if (options.has('--claims') && options.has('--check'))
    throw new UsageProblem('lessons takes one of --claims and --check');
  const seeds = options.get('--seeds') ?? '5';
  if (!/^[1-9]\d{0,2}$/.test(seeds))
    throw new UsageProblem(`--seeds takes a number from 1 to 999, not ${quoted(seeds)}`);
  return {
    lessons: plain,
    what: options.has('--check') ? 'check' : options.has('--claims') ? 'claims' : 'list',
    seedCount: Number(seeds),
    language: parseLanguage(options.get('--lang') ?? 'en'),
  };
}

export interface SeedArguments {
  readonly seed: number;
  /** Of several seeds the last; null when there is one, which is then told in full. */
  readonly last: number | null;
  readonly language: Language;
}

export function parseSeedArguments(words: readonly string[]): SeedArguments {
  const { plain, options } = splitWords(words, { withValue: ['--lang'], without: [] });
  const [seed, extra] = plain;
  if (seed === undefined) throw new UsageProblem('seed needs a number, such as: seed 7');
  if (extra !== undefined) throw new UsageProblem(`seed takes one number, and ${quoted(extra)} is a second word`);
  const [from = '', to, ...more] = seed.split('..');
  const first = parseSeed(more.length === 0 ? from : seed, 'a seed');
  const last = to === undefined ? null : parseSeed(to, 'the last seed');
  if (last !== null && last < first) throw new UsageProblem(`the seeds ${quoted(seed)} end before they begin`);
  return { seed: first, last, language: parseLanguage(options.get('--lang') ?? 'en') };
}

export function parseFolderArgument(words: readonly string[]): string {
  const { plain } = splitWords(words, { withValue: [], without: [] });
  const [folder, extra] = plain;
  if (folder === undefined) throw new UsageProblem('conformance needs a folder');
  if (extra !== undefined) throw new UsageProblem(`conformance takes one folder, and ${quoted(extra)} is a second`);
  return folder;
}

/** `60s`, `1500ms`, `2m`, `1.5s`; milliseconds. */
export function parseDuration(text: string): number {
  const found = /^(\d+(?:\.\d+)?)(ms|s|m|h)$/.exec(text);
  const ms =
    found === null ? Number.NaN : Math.round(Number(found[1]) * (UNITS_MS[found[2] ?? ''] ?? Number.NaN) * 1000) / 1000;
  if (!Number.isFinite(ms))
    throw new UsageProblem(`--until expects a time such as 60s, 1500ms or 2m, not ${quoted(text)}`);
  if (ms > LONGEST_MS) throw new UsageProblem(`--until ${text} is longer than a day`);
  return ms;
}

function parseSeed(text: string, what: string): number {
  const seed = /^\d{1,10}$/.test(text) ? Number(text) : Number.NaN;
  if (!(seed <= GREATEST_SEED))
    throw new UsageProblem(`${what} is a whole number from 0 to ${GREATEST_SEED}, not ${quoted(text)}`);
  return seed;
}

function parseLanguage(text: string): Language {
  if (text === 'en' || text === 'ko') return text;
  throw new UsageProblem(`--lang is en or ko, not ${quoted(text)}`);
}

function quoted(text: string): string {
  return JSON.stringify(text.length <= 60 ? text : `${text.slice(0, 57)}...`);
}
