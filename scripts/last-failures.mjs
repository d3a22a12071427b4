import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { root } from './run-step.mjs';

/** @typedef {import('./test-run.mjs').Failure} Failure */

const FILE = join(root, 'node_modules/.cache/highwater-tests/failures.json');

/**
 * Returns the failures that `--failed` runs again, by phase.
 * @returns {Record<string, readonly Failure[]>}
 */
export function readFailures() {
  return existsSync(FILE) ? JSON.parse(readFileSync(FILE, 'utf8')) : {};
}

/**
 * @param {string} phase
 * @param {readonly Failure[]} failures
 */
export function saveFailures(phase, failures) {
  // A failure without a file could be anywhere, and an empty list selects the whole phase.
  write({ ...readFailures(), [phase]: failures.some(({ source }) => source === null) ? [] : failures });
}

/** @param {string} phase */
export function forgetFailures(phase) {
  const { [phase]: _, ...others } = readFailures();
  write(others);
}

/** @param {Record<string, readonly Failure[]>} failures */
function write(failures) {
  mkdirSync(dirname(FILE), { recursive: true });
  writeFileSync(FILE, JSON.stringify(failures));
}
