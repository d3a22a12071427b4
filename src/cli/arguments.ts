import { InvalidArgumentError, Option } from 'commander';
import type { ClusterMode } from '../engine/world/scenario.ts';
import type { Guarantee } from '../engine/world/claim.ts';
import type { FaultKind } from '../simulation/fault-kinds.ts';
import type { Language } from '../engine/kernel/language.ts';

export interface RunArguments {
  /** A path or the name of a built-in scenario. */
  readonly scenario: string;
  readonly untilMs: number | null;
  readonly seed: number | null;
  readonly mode: ClusterMode | null;
  readonly trace: boolean;
  /** Whether the loss of an acknowledged record fails the run, even if Kafka allows it. */
  readonly check: boolean;
  readonly language: Language;
  /** The directory to create for the final contents of the disks. */
  readonly diskOut: string | null;
  /** The file to create for all engine events, as JSON Lines. */
  readonly traceOut: string | null;
  /** The consumer group to describe at the end of the run. */
  readonly describeGroup: string | null;
}

const MAX_SEED = 4_294_967_295;
const MAX_DURATION_MS = 86_400_000;
const UNITS_MS: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 };

export interface LessonsArguments {
  /** Lesson ids or files. Empty means all built-in lessons. */
  readonly lessons: readonly string[];
  readonly what: 'list' | 'claims' | 'check';
  readonly seedCount: number;
  readonly language: Language;
}

export interface SeedArguments {
  readonly mode: ClusterMode;
  readonly seed: number;
  /** The last seed of a range, or null for a single seed, which is narrated in full. */
  readonly last: number | null;
  readonly language: Language;
  readonly needsHardware: boolean;
}

/** Parses a duration such as `60s`, `1500ms`, `2m` or `1.5s` into milliseconds. */
export function parseDuration(text: string): number {
  const found = /^(\d+(?:\.\d+)?)(ms|s|m|h)$/.exec(text);
  const ms =
    found === null ? Number.NaN : Math.round(Number(found[1]) * (UNITS_MS[found[2] ?? ''] ?? Number.NaN) * 1000) / 1000;
  if (!Number.isFinite(ms)) throw new InvalidArgumentError('Expected a time such as 60s, 1500ms or 2m.');
  if (ms > MAX_DURATION_MS) throw new InvalidArgumentError('The time must be at most one day.');
  return ms;
}

export function parseSeed(text: string): number {
  const seed = /^\d{1,10}$/.test(text) ? Number(text) : Number.NaN;
  if (!(seed <= MAX_SEED)) throw new InvalidArgumentError(`Expected an integer from 0 to ${MAX_SEED}.`);
  return seed;
}

/** Parses one seed, or a range such as `1..20`. */
export function parseSeedRange(text: string): Pick<SeedArguments, 'seed' | 'last'> {
  const dots = text.indexOf('..');
  if (dots < 0) return { seed: parseSeed(text), last: null };
  const [seed, last] = [parseSeed(text.slice(0, dots)), parseSeed(text.slice(dots + 2))];
  if (last < seed) throw new InvalidArgumentError('The end of the range must not be less than its start.');
  return { seed, last };
}

export function parseSeedCount(text: string): number {
  if (!/^[1-9]\d{0,2}$/.test(text)) throw new InvalidArgumentError('Expected a number from 1 to 999.');
  return Number(text);
}

export function parseCount(text: string): number {
  if (!/^[1-9]\d{0,5}$/.test(text)) throw new InvalidArgumentError('Expected a number from 1 to 999999.');
  return Number(text);
}

/** An option whose values are collected in a list. */
export class RepeatableOption extends Option {
  constructor(flags: string, description: string, parse: (text: string) => unknown = String) {
    super(flags, `${description}; can be repeated`);
    this.argParser((text, earlier: readonly unknown[] | undefined) => [...(earlier ?? []), parse(text)]);
  }
}

export function parseName(text: string): string {
  if (text === '') throw new InvalidArgumentError('The value must not be empty.');
  return text;
}

/** The browser stores saved runs by origin, so the page is served on the same port every time. */
export const DEFAULT_PORT = 4173;

export function parsePort(text: string): number {
  if (!/^\d+$/.test(text) || Number(text) > 65_535) throw new InvalidArgumentError('Expected a port from 0 to 65535.');
  return Number(text);
}

export interface SimulateOptions {
  readonly guarantee?: Guarantee;
  readonly faults?: readonly FaultKind[];
  readonly powerCuts?: number;
  readonly mode?: ClusterMode;
  readonly hardware?: true;
  readonly seeds?: Pick<SeedArguments, 'seed' | 'last'>;
  readonly shard?: Shard;
  readonly seconds?: number;
  readonly jobs?: number;
  readonly shrink: boolean;
  readonly keepGoing?: true;
  readonly json?: true;
  readonly out?: string;
}

/** Shard `index` of `count`, counted from 1. */
export interface Shard {
  readonly index: number;
  readonly count: number;
}

export const DEFAULT_LAST_SEED = { search: 1000, swarm: 200 } as const;
