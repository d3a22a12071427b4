import { stripVTControlCharacters } from 'node:util';

const SLOWEST_COUNT = 15;

/**
 * Runs phases in order, up to the first that fails.
 * @type {typeof import('./test-run.d.mts').runPhases}
 */
export async function runPhases(phases, print = console.log) {
  const reports = [];
  let hasStopped = false;
  for (const { name, run, keepsGoing = false } of phases) {
    if (hasStopped) {
      reports.push({ name, ms: 0, result: null });
      continue;
    }
    print(`\n== ${name}`);
    const startMs = performance.now();
    const result = await run();
    const report = { name, ms: performance.now() - startMs, result };
    print(phaseLine(report));
    reports.push(report);
    hasStopped = result.failures.length > 0 && !keepsGoing;
  }
  return reports;
}

/**
 * Returns the result of a step that has only an exit status.
 * @type {typeof import('./test-run.d.mts').resultOfStep}
 */
export function resultOfStep(name, status) {
  const failures = status === 0 ? [] : [{ source: name, title: null, message: `exit status ${status}` }];
  return { passed: 1 - failures.length, skipped: 0, failures, files: [] };
}

/**
 * Returns the closing lines of a run. They repeat the failures, because CI systems may keep only the end of the output.
 * @type {typeof import('./test-run.d.mts').summaryOf}
 */
export function summaryOf(reports) {
  const results = reports.flatMap(({ result }) => result ?? []);
  const files = results.flatMap((result) => result.files).toSorted((a, b) => b.ms - a.ms);
  const failures = results.flatMap((result) => result.failures);
  const skipped = sum(results.map((result) => result.skipped));
  return [
    ...(files.length > 0 ? ['\n== the slowest files'] : []),
    ...files.slice(0, SLOWEST_COUNT).map(({ name, ms }) => timeLine(ms, name)),
    '\n== phases',
    ...reports.map(phaseLine),
    timeLine(sum(reports.map(({ ms }) => ms)), 'total\n'),
    ...failures.map(failureLine),
    ...(skipped > 0 ? [`${skipped} skipped`] : []),
    `${sum(results.map(({ passed }) => passed))} passed, ${failures.length} failed`,
  ];
}

/** @param {import('./test-run.d.mts').PhaseReport} report */
function phaseLine({ name, ms, result }) {
  if (result === null) return `  not run  ${name}`;
  return timeLine(ms, `${name} (${result.passed} passed, ${result.failures.length} failed)`);
}

/** @param {import('./test-run.d.mts').Failure} failure */
function failureLine({ source, title, message }) {
  const start = stripVTControlCharacters(message).replaceAll(/\s+/g, ' ').slice(0, 400);
  return `FAILED ${[source, title, start].filter((part) => part !== null).join(': ')}`;
}

/**
 * @param {number} ms
 * @param {string} text
 */
function timeLine(ms, text) {
  return `${(ms / 1000).toFixed(1).padStart(7)} s  ${text}`;
}

/** @param {readonly number[]} numbers */
function sum(numbers) {
  return numbers.reduce((total, number) => total + number, 0);
}
