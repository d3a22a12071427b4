import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { root } from './run-step.mjs';

/** @typedef {import('./test-run.mjs').Failure} Failure */

const FILE = join(root, 'node_modules/.cache/highwater-tests/failures.json');

/** An empty list of failures selects every test of its phase. */
export const WHOLE_PHASE = [];

/**
 * Returns the failures that `--failed` runs again, by phase.
 * @returns {Record<string, readonly Failure[]>}
 */
export function readFailures() {
  return existsSync(FILE) ? JSON.parse(readFileSync(FILE, 'utf8')) : {};
}

/**
 * @param {string} phase
 * @param {readonly Failure[] | null} failures Null if nothing is left to repeat.
 */
export function saveFailures(phase, failures) {
  mkdirSync(dirname(FILE), { recursive: true });
  writeFileSync(FILE, JSON.stringify({ ...readFailures(), [phase]: failures ?? undefined }));
}

/**
 * Returns what is left to repeat after a run of a phase, or null.
 * @param {readonly Failure[] | null} unchecked The earlier failures, if the run may have left them out.
 * @param {import('./test-run.mjs').PhaseResult} result
 * @returns {readonly Failure[] | null}
 */
export function failuresToRepeat(unchecked, { failures }) {
  // A failure without a file could be anywhere.
  if (unchecked?.length === 0 || failures.some(({ source }) => source === null)) return WHOLE_PHASE;
  const all = [...(unchecked ?? []), ...failures];
  return all.length === 0 ? null : all;
}
