import { buildLib } from './build-lib.mjs';
import { programs, generate, root, run, runPackage } from './run-step.mjs';
import { setup } from './setup.mjs';
import { browserTests, unitTests } from './test-suites.mjs';

/**
 * Runs the checks of one tier, or of both: `node scripts/test.mjs quick|long|all`. Every test counts as one result, and so
 * does every other step. The last line is `N passed, N failed`.
 */
const selected = process.argv.at(-1);
if (selected !== 'quick' && selected !== 'long' && selected !== 'all')
  throw new Error(`Expected quick, long or all, got ${selected}.`);
/** @type {readonly ('quick' | 'long')[]} */
const tiers = selected === 'all' ? ['quick', 'long'] : [selected];

const total = { passed: 0, failed: 0, skipped: 0 };
/** @type {string[]} */
const failures = [];
const startedMs = Date.now();

if ((await step('packages', setup)) && (await step('generated code', generate))) {
  const [isBuilt] = await Promise.all([
    step('build of the page', () => runPackage(programs.vite, ['build', '--logLevel', 'warn'])),
    step('build of the command and the library', buildLib),
  ]);
  for (const tier of tiers) {
    if (tier === 'quick') await staticChecks();
    // The linter skips generated files, so the slower compiler checks the engine with them.
    else await step('types of the generated code', () => runPackage(programs.tsc, ['-p', 'src/engine/tsconfig.json']));
    const unit = await suite(`unit tests (${tier})`, () => unitTests(tier));
    const browser = isBuilt ? await suite(`browser tests (${tier})`, () => browserTests(tier)) : [];
    printSlowest(tier, [...unit, ...browser]);
  }
}
for (const failure of failures) console.log(`FAILED ${failure}`);
if (total.skipped > 0) console.log(`${total.skipped} skipped`);
console.log(`${total.passed} passed, ${total.failed} failed`);
process.exitCode = total.failed === 0 && total.passed > 0 ? 0 : 1;

/** Runs the checks two at a time, the longest first. The output of each is printed in one piece when it ends. */
async function staticChecks() {
  /** @type {[name: string, work: (output: Buffer[]) => Promise<number>][]} */
  const queue = [
    [
      'types and lint',
      (output) => runPackage(programs.oxlint, ['--type-aware', '--type-check', '--deny-warnings'], { output }),
    ],
    ['format', (output) => runPackage(programs.oxfmt, ['--check'], { output })],
    ['imports', (output) => run(process.execPath, [`${root}/scripts/check-imports.mjs`], { output })],
    ['unused code', (output) => runPackage(programs.knip, ['--no-gitignore', '--no-progress'], { output })],
    ['size of the first scripts', (output) => run(process.execPath, [`${root}/scripts/check-size.mjs`], { output })],
  ];
  const runQueue = async () => {
    for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
      const [name, work] = next;
      /** @type {Buffer[]} */
      const output = [];
      const status = await work(output);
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

/**
 * @param {string} tier
 * @param {import('./test-suites.mjs').SuiteResult['files']} files
 */
function printSlowest(tier, files) {
  printHeading(`the ten slowest files (${tier})`);
  for (const { name, ms } of files.toSorted((a, b) => b.ms - a.ms).slice(0, 10))
    console.log(`${(ms / 1000).toFixed(1).padStart(7)} s  ${name}`);
}

/** @param {string} name */
function printHeading(name) {
  console.log(`\n== ${name} [${Math.round((Date.now() - startedMs) / 1000)} s]`);
}
