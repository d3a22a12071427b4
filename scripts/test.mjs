import { parseArgs } from 'node:util';
import { build, COMMAND, LIBRARY, PAGE } from './build.mjs';
import { programs, run } from './run-step.mjs';
import { setup } from './setup.mjs';
import { browserTests, unitTests } from './test-suites.mjs';

/**
 * Runs the checks of one tier, or of both. Every test counts as one result, and so does every other step. The last line is
 * `N passed, N failed`.
 */
const USAGE = 'Usage: node scripts/test.mjs quick|long|all [--only static|unit|browser] [--shard N/COUNT]';
const PARTS = ['static', 'unit', 'browser'];

const { values, positionals } = parseArgs({
  options: { only: { type: 'string' }, shard: { type: 'string', default: '1/1' } },
  allowPositionals: true,
});
// `npm test -- all` adds its tier after that of the script.
const tier = positionals.at(-1);
const parts = PARTS.filter((part) => part === (values.only ?? part));
if ((tier !== 'quick' && tier !== 'long' && tier !== 'all') || parts.length === 0) throw new Error(USAGE);

const total = { passed: 0, failed: 0, skipped: 0 };
/** @type {string[]} */
const failures = [];
const startedMs = Date.now();

if ((await step('packages', setup)) && (await step('build', () => build([PAGE, COMMAND, ...LIBRARY])))) {
  if (parts.includes('static')) await staticChecks();
  const unit = parts.includes('unit') ? await suite('unit tests', () => unitTests(tier, values.shard)) : [];
  const browser = parts.includes('browser') ? await suite('browser tests', () => browserTests(tier, values.shard)) : [];
  printSlowest([...unit, ...browser]);
}
for (const failure of failures) console.log(`FAILED ${failure}`);
if (total.skipped > 0) console.log(`${total.skipped} skipped`);
console.log(`${total.passed} passed, ${total.failed} failed`);
process.exitCode = total.failed === 0 && total.passed > 0 ? 0 : 1;

/** Runs the checks two at a time, the longest first. The output of each is printed in one piece when it ends. */
async function staticChecks() {
  /** @type {[name: string, tier: 'quick' | 'long', program: string, ...args: string[]][]} */
  const checks = [
    ['types and lint', 'quick', `node_modules/${programs.oxlint}`, '--type-aware', '--type-check', '--deny-warnings'],
    ['imports', 'quick', 'scripts/check-imports.mjs'],
    // The linter skips generated files, so the slower compiler checks the engine with them.
    ['types of the generated code', 'long', `node_modules/${programs.tsc}`, '-p', 'src/engine/tsconfig.json'],
    ['unused code', 'long', `node_modules/${programs.knip}`, '--no-gitignore', '--no-progress'],
    ['format', 'quick', `node_modules/${programs.oxfmt}`, '--check'],
  ];
  const queue = checks.filter(([, own]) => tier === 'all' || tier === own);
  const runQueue = async () => {
    for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
      const [name, , ...args] = next;
      /** @type {Buffer[]} */
      const output = [];
      const status = await run(process.execPath, args, { output });
      await step(name, () => {
        process.stdout.write(Buffer.concat(output));
        return Promise.resolve(status);
      });
    }
  };
  await Promise.all([runQueue(), runQueue()]);
}

/**
 * Runs a step that counts as one result, and returns whether it passed.
 * @param {string} name
 * @param {() => Promise<number>} work
 */
async function step(name, work) {
  printHeading(name);
  const passed = (await work()) === 0;
  count(name, { passed: passed ? 1 : 0, failed: passed ? 0 : 1, skipped: 0 });
  return passed;
}

/**
 * Runs a test suite and returns the time of each file. A run that fails without a failed test, or that finds no test,
 * counts as one failure.
 * @param {string} name
 * @param {() => Promise<import('./test-suites.mjs').SuiteResult>} work
 */
async function suite(name, work) {
  printHeading(name);
  const { status, passed, failed, skipped, failedTests, files } = await work();
  const isBroken = failed === 0 && (status !== 0 || passed === 0);
  count(name, { passed, failed: isBroken ? 1 : failed, skipped });
  failures.push(...failedTests);
  return files;
}

/**
 * @param {string} name
 * @param {{ passed: number, failed: number, skipped: number }} counts
 */
function count(name, counts) {
  total.passed += counts.passed;
  total.failed += counts.failed;
  total.skipped += counts.skipped;
  if (counts.failed > 0) failures.push(`${name} (${counts.failed})`);
}

/** @param {import('./test-suites.mjs').SuiteResult['files']} files */
function printSlowest(files) {
  if (files.length > 0) printHeading('the ten slowest files');
  for (const { name, ms } of files.toSorted((a, b) => b.ms - a.ms).slice(0, 10))
    console.log(`${(ms / 1000).toFixed(1).padStart(7)} s  ${name}`);
}

/** @param {string} name */
function printHeading(name) {
  console.log(`\n== ${name} [${Math.round((Date.now() - startedMs) / 1000)} s]`);
}
