import { errorMessage } from '../engine/kernel/error-message.ts';

/** A file in the directory being checked. */
export interface GoldenFile {
  /** The path relative to that directory, separated by `/`. */
  readonly path: string;
  readonly bytes: Uint8Array;
  /** The sorted paths of all files in the directory. */
  readonly paths: readonly string[];
  /** Reads another file of the directory. Returns null if it is missing or unreadable. */
  readonly other: (path: string) => Uint8Array | null;
  /** Returns the sorted paths of this file and its siblings. */
  readonly beside: () => readonly string[];
}

/** Collects a checker's results. */
export interface Report {
  readonly pass: () => void;
  /** Reports a failure. `place` is its location in the file, such as `[3].crc`. */
  readonly fail: (place: string, error: string) => void;
  /** Reports something that is deliberately not compared, which counts as neither a pass nor a failure. */
  readonly skip: (place: string, reason: string) => void;
  /** Adds a remark about the file. */
  readonly note: (text: string) => void;
}

/** Checks the files whose path it recognizes. */
export interface Checker {
  readonly knows: (path: string) => boolean;
  readonly check: (file: GoldenFile, report: Report) => void;
}

/** A malformed file or entry. It is caught per check, so that one bad row does not affect the others. */
export class BadInput extends Error {
  constructor(message: string) {
    super(message);
    this.name = 'BadInput';
  }
}

/** Runs one check, which fails if it returns a message or throws. */
export function runCheck(report: Report, place: string, check: () => string | null): void {
  let problem: string | null;
  try {
    problem = check();
  } catch (error) {
    problem = errorMessage(error);
  }
  if (problem === null) report.pass();
  else report.fail(place, problem);
}

/** Describes the first mismatch in a list of `[what, expected, actual]`, or returns null. */
export function firstDifference(pairs: readonly (readonly [string, unknown, unknown])[]): string | null {
  for (const [what, expected, actual] of pairs) {
    const [wanted, found] = [show(expected), show(actual)];
    if (wanted !== found) return `${what}: expected ${shorten(wanted)}, got ${shorten(found)}`;
  }
  return null;
}

function show(value: unknown): string {
  return JSON.stringify(value instanceof Uint8Array ? hexOf(value) : value) ?? 'nothing';
}

const MAX_SHOWN_LENGTH = 160;
function shorten(text: string): string {
  return text.length <= MAX_SHOWN_LENGTH ? text : `${text.slice(0, MAX_SHOWN_LENGTH)}... (${text.length} characters)`;
}

export function hexOf(bytes: Uint8Array): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('hex');
}
