import { programs, run } from './run-step.mjs';
import { resultOfStep } from './test-run.mjs';
import { runPlaywright, runVitest } from './test-suites.mjs';

/**
 * @typedef {object} Selection
 * @property {string | null} shard Such as `2/3`, for the second third.
 * @property {string | null} changedSince A commit. Only the tests that import a file changed since then are run.
 * @property {readonly import('./test-run.mjs').Failure[]} failed Unless this is empty, only these are run.
 */

/**
 * @typedef {object} Phase
 * @property {string} name
 * @property {'quick' | 'long'} tier
 * @property {'static' | 'unit' | 'browser'} part
 * @property {(selection: Selection) => Promise<import('./test-run.mjs').PhaseResult>} run
 */

/** Node's arguments for each check, the longest first. */
const QUICK_CHECKS = {
  lint: [`node_modules/${programs.oxlint}`, '--deny-warnings'],
  format: [`node_modules/${programs.oxfmt}`, '--check'],
};
const LONG_CHECKS = {
  'types, and lint with types': [`node_modules/${programs.oxlint}`, '--type-aware', '--type-check', '--deny-warnings'],
  imports: ['scripts/check-imports.mjs'],
  // The linter skips generated files, so the slower compiler checks the engine with them.
  'types of the generated code': [`node_modules/${programs.tsc}`, '-p', 'src/engine/tsconfig.json'],
  'unused code': [`node_modules/${programs.knip}`, '--no-gitignore', '--no-progress'],
};

/**
 * The phases in the order in which they run, so that a mistake shows as early as possible.
 * @type {readonly Phase[]}
 */
export const PHASES = [
  { name: 'lint and format', tier: 'quick', ...staticChecks(QUICK_CHECKS) },
  { name: 'types, imports and unused code', tier: 'long', ...staticChecks(LONG_CHECKS) },
  { name: 'quick unit tests', tier: 'quick', ...unitTests('--exclude=**/*.long.test.*') },
  { name: 'quick browser tests', tier: 'quick', ...browserTests('quick') },
  { name: 'screenshots and their text', tier: 'long', ...browserTests('screenshots') },
  { name: 'long unit tests', tier: 'long', ...unitTests('.long.test.') },
  { name: 'long browser tests', tier: 'long', ...browserTests('long') },
];

/**
 * Runs the checks two at a time. The output of each is printed in one piece when it ends.
 * @param {Record<string, readonly string[]>} checks
 * @returns {Pick<Phase, 'part' | 'run'>}
 */
function staticChecks(checks) {
  return {
    part: 'static',
    run: async ({ failed }) => {
      const names = Object.keys(checks).filter((name) => failed.length === 0 || sourcesOf(failed).includes(name));
      const [queue, failures] = [[...names], []];
      const runQueue = async () => {
        for (let name = queue.shift(); name !== undefined; name = queue.shift()) {
          /** @type {Buffer[]} */
          const output = [];
          const status = await run(process.execPath, checks[name], { output });
          process.stdout.write(`${status === 0 ? 'Passed' : 'FAILED'}: ${name}\n${Buffer.concat(output).toString()}`);
          failures.push(...resultOfStep(name, status).failures);
        }
      };
      await Promise.all([runQueue(), runQueue()]);
      return { passed: names.length - failures.length, skipped: 0, failures, files: [] };
    },
  };
}

/**
 * A failed test is run again with its whole file, because the tests of a file may build on each other.
 * @param {string} filter Vitest's argument that selects the files.
 * @returns {Pick<Phase, 'part' | 'run'>}
 */
function unitTests(filter) {
  return {
    part: 'unit',
    run: ({ shard, changedSince, failed }) =>
      runVitest([
        ...(failed.length === 0 ? [filter] : sourcesOf(failed)),
        ...(shard === null ? [] : [`--shard=${shard}`]),
        ...(changedSince === null ? [] : [`--changed=${changedSince}`, '--passWithNoTests']),
      ]),
  };
}

/**
 * @param {string} project A project of `playwright.config.ts`.
 * @returns {Pick<Phase, 'part' | 'run'>}
 */
function browserTests(project) {
  return {
    part: 'browser',
    run: ({ shard, changedSince, failed }) =>
      runPlaywright([
        ...sourcesOf(failed),
        `--project=${project}`,
        '--grep-invert=@sweep-only',
        ...(failed.length === 0 ? [] : [`--grep=${failed.map(({ title }) => escapeRegExp(title)).join('|')}`]),
        ...(shard === null ? [] : [`--shard=${shard}`]),
        ...(changedSince === null ? [] : [`--only-changed=${changedSince}`]),
      ]),
  };
}

/** @param {Selection['failed']} failures */
function sourcesOf(failures) {
  return [...new Set(failures.map(({ source }) => source))];
}

/**
 * Returns the pattern with which Playwright selects a title.
 * @param {string} text
 */
function escapeRegExp(text) {
  return text.replaceAll(/[\\^$.*+?()[\]{}|/]/g, '\\$&');
}
