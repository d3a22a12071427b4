import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { findBrowser } from './browser.mjs';
import { freePort } from './ports.mjs';
import { programs, root, runPackage } from './run-step.mjs';

/** @typedef {'quick' | 'long' | 'all'} Tier */

/**
 * @typedef {object} SuiteResult
 * @property {number} status The exit status of the test runner.
 * @property {number} passed
 * @property {number} failed
 * @property {number} skipped
 * @property {string[]} failedTests The file, title and start of the error of each failed test.
 * @property {{ name: string, ms: number }[]} files
 */

/** @type {SuiteResult} */
const NO_REPORT = { status: 1, passed: 0, failed: 0, skipped: 0, failedTests: [], files: [] };

/**
 * Runs the `*.long.test.*` files in the long tier, and all others in the quick tier.
 * It uses every core. By default Vitest leaves one free, which is half of a small machine.
 * @param {Tier} tier
 * @param {string} shard Such as `2/3`, for the second third.
 * @returns {Promise<SuiteResult>}
 */
export async function unitTests(tier, shard) {
  const files = { quick: ['--exclude=**/*.long.test.*'], long: ['.long.test.'], all: [] }[tier];
  const { status, report } = await withReport((file) =>
    runPackage(programs.vitest, [
      'run',
      ...files,
      `--shard=${shard}`,
      '--maxWorkers=100%',
      '--reporter=dot',
      '--reporter=./scripts/hang-reporter.mjs',
      '--reporter=json',
      `--outputFile.json=${file}`,
    ]),
  );
  if (report === null) return NO_REPORT;
  return {
    status,
    passed: report.numPassedTests,
    failed: report.numFailedTests,
    skipped: report.numPendingTests + report.numTodoTests,
    failedTests: report.testResults
      .filter((file) => file.status === 'failed')
      .map(({ name, assertionResults }) => {
        const titles = assertionResults
          .filter((test) => test.status === 'failed')
          .map((test) => `${test.fullName} (${summaryOf(test.failureMessages[0])})`);
        return `${relative(root, name)}: ${titles.join('; ') || 'outside its tests'}`;
      }),
    files: report.testResults.map(({ name, startTime, endTime }) => ({
      name: relative(root, name),
      ms: endTime - startTime,
    })),
  };
}

/**
 * Runs Playwright: the `*.long.spec.ts` files in the long tier, and all others in the quick tier.
 * @param {Tier} tier
 * @param {string} shard Such as `2/3`, for the second third.
 * @returns {Promise<SuiteResult>}
 */
export async function browserTests(tier, shard) {
  const browser = await findBrowser();
  if (browser === null) return NO_REPORT;
  const env = { HIGHWATER_BROWSER: browser, HIGHWATER_PORT: String(await freePort()) };
  const args = ['test', '--reporter=list,json', `--project=${tier === 'all' ? '*' : tier}`, `--shard=${shard}`];
  const { status, report } = await withReport((file) =>
    runPackage(programs.playwright, args, { env: { ...env, PLAYWRIGHT_JSON_OUTPUT_FILE: file } }),
  );
  if (report === null) return NO_REPORT;
  const { expected, flaky, unexpected, skipped } = report.stats;
  const files = report.suites.map((suite) => ({ name: `e2e/${suite.file}`, ms: durationOf(suite) }));
  return {
    status,
    passed: expected,
    failed: unexpected + flaky,
    skipped,
    failedTests: report.suites.flatMap(failedSpecsOf),
    files,
  };
}

/**
 * @param {import('@playwright/test/reporter').JSONReportSuite} suite
 * @returns {string[]}
 */
function failedSpecsOf({ specs, suites = [] }) {
  const own = specs
    .filter(({ ok }) => !ok)
    .map(({ file, line, title, tests }) => {
      const error = tests[0]?.results[0]?.error;
      return `e2e/${file}: ${title} (${basename(error?.location?.file ?? file)}:${error?.location?.line ?? line}: ${summaryOf(error?.message)})`;
    });
  return [...own, ...suites.flatMap(failedSpecsOf)];
}

/**
 * @param {import('@playwright/test/reporter').JSONReportSuite} suite
 * @returns {number}
 */
function durationOf({ specs, suites = [] }) {
  const own = specs.flatMap(({ tests }) => tests.flatMap(({ results }) => results.map(({ duration }) => duration)));
  return [...own, ...suites.map(durationOf)].reduce((sum, ms) => sum + ms, 0);
}

/** Returns the start of an error on one line, for CI systems that keep only the end of the output. */
function summaryOf(message = '') {
  return stripVTControlCharacters(message).replaceAll(/\s+/g, ' ').slice(0, 400);
}

/**
 * Runs a test runner that writes a JSON report to the given file. The report is null if the runner wrote none.
 * @param {(file: string) => Promise<number>} runTests
 */
async function withReport(runTests) {
  const folder = mkdtempSync(join(tmpdir(), 'highwater-'));
  try {
    const file = join(folder, 'report.json');
    const status = await runTests(file);
    return { status, report: existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : null };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
