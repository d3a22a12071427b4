import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { basename, join, relative } from 'node:path';
import { findBrowser } from './browser.mjs';
import { freePort } from './ports.mjs';
import { programs, root, runPackage } from './run-step.mjs';

/** @typedef {import('./test-run.mjs').PhaseResult} PhaseResult */
/** @typedef {import('@playwright/test/reporter').JSONReportSuite} PlaywrightSuite */

/** @type {PhaseResult} */
const NO_TESTS = { passed: 0, skipped: 0, failures: [], files: [] };

/**
 * Runs Vitest with a worker for every core and one more, because the tests of a served cluster wait in real time.
 * @param {readonly string[]} args
 * @param {Record<string, string>} env
 */
export function runVitest(args, env = {}) {
  const reporters = ['dot', 'json', './scripts/failure-reporter.mjs'].map((name) => `--reporter=${name}`);
  const words = ['run', ...args, `--maxWorkers=${availableParallelism() + 1}`, ...reporters];
  return withReport(
    (file) => runPackage(programs.vitest, [...words, `--outputFile.json=${file}`], { env }),
    resultOfVitest,
  );
}

/**
 * @param {readonly string[]} args
 * @param {Record<string, string>} moreEnv
 */
export async function runPlaywright(args, moreEnv = {}) {
  const browser = await findBrowser();
  if (browser === null) return withRunnerFailure(NO_TESTS, 'No browser was found.');
  const env = {
    ...moreEnv,
    HIGHWATER_BROWSER: browser,
    HIGHWATER_PORT: String(await freePort()),
    PLAYWRIGHT_LIST_PRINT_FAILURES_INLINE: '1',
  };
  const words = ['test', '--reporter=list,json', ...args];
  return withReport(
    (file) => runPackage(programs.playwright, words, { env: { ...env, PLAYWRIGHT_JSON_OUTPUT_FILE: file } }),
    resultOfPlaywright,
  );
}

/**
 * @param {import('vitest/node').JsonTestResults} report
 * @returns {PhaseResult}
 */
function resultOfVitest(report) {
  const files = report.testResults.map((file) => ({ ...file, name: relative(root, file.name).replaceAll('\\', '/') }));
  const failures = files.flatMap(({ name: source, status, message, assertionResults }) => {
    const failed = assertionResults.filter((test) => test.status === 'failed');
    if (status === 'failed' && failed.length === 0) return [{ source, title: null, message }];
    return failed.map((test) => ({ source, title: test.fullName, message: test.failureMessages?.[0] ?? '' }));
  });
  return {
    passed: report.numPassedTests,
    skipped: report.numPendingTests + report.numTodoTests,
    failures,
    files: files.map(({ name, startTime, endTime }) => ({ name, ms: endTime - startTime })),
  };
}

/**
 * @param {import('@playwright/test/reporter').JSONReport} report
 * @returns {PhaseResult}
 */
function resultOfPlaywright({ stats, suites }) {
  const failures = suites
    .flatMap(specsOf)
    .filter(({ ok }) => !ok)
    .map(({ file, line, title, tests }) => {
      const { location = { file, line }, message = '' } = tests[0]?.results[0]?.error ?? {};
      return { source: `e2e/${file}`, title, message: `${basename(location.file)}:${location.line}: ${message}` };
    });
  const files = suites.map((suite) => {
    const results = specsOf(suite).flatMap(({ tests }) => tests.flatMap((test) => test.results));
    return { name: `e2e/${suite.file}`, ms: results.reduce((sum, { duration }) => sum + duration, 0) };
  });
  return { passed: stats.expected, skipped: stats.skipped, failures, files };
}

/**
 * @param {PlaywrightSuite} suite
 * @returns {PlaywrightSuite['specs']}
 */
function specsOf({ specs, suites = [] }) {
  return [...specs, ...suites.flatMap(specsOf)];
}

/**
 * Runs a test runner that writes a JSON report to the given file. If it fails without a failed test, as both do when they
 * find none, that counts as one failure.
 * @template Report
 * @param {(file: string) => Promise<number>} runTests
 * @param {(report: Report) => PhaseResult} resultOf
 * @returns {Promise<PhaseResult>}
 */
async function withReport(runTests, resultOf) {
  const folder = mkdtempSync(join(tmpdir(), 'highwater-'));
  try {
    const file = join(folder, 'report.json');
    const status = await runTests(file);
    if (!existsSync(file)) return withRunnerFailure(NO_TESTS, `The test runner exited with ${status} and no report.`);
    const result = resultOf(JSON.parse(readFileSync(file, 'utf8')));
    if (status === 0 || result.failures.length > 0) return result;
    return withRunnerFailure(result, `The test runner exited with ${status}, outside its tests.`);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/**
 * @param {PhaseResult} result
 * @param {string} message
 * @returns {PhaseResult}
 */
function withRunnerFailure(result, message) {
  return { ...result, failures: [{ source: null, title: null, message }] };
}
