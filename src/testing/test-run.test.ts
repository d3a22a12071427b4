import { expect, onTestFinished, test, vi } from 'vitest';
import FailureReporter from '../../scripts/failure-reporter.mjs';
import { failuresToRepeat, WHOLE_PHASE } from '../../scripts/last-failures.mjs';
import { resultOfStep, runPhases, summaryOf } from '../../scripts/test-run.mjs';

async function runWithFailedTypes(keepsGoing: boolean) {
  const started: string[] = [];
  const phases = ['lint', 'types', 'tests'].map((name) => ({
    name,
    keepsGoing,
    run: () => {
      started.push(name);
      return Promise.resolve(resultOfStep(name, name === 'types' ? 1 : 0));
    },
  }));
  return { started, summary: summaryOf(await runPhases(phases, () => undefined)) };
}

test('a run stops after a failed phase, and names the phases that it left out', async () => {
  const { started, summary } = await runWithFailedTypes(false);
  expect(started).toEqual(['lint', 'types']);
  expect(summary).toContain('  not run  tests');
  expect(summary.slice(-2)).toEqual(['FAILED types: exit status 1', '1 passed, 1 failed']);
});

test('a run that keeps going still counts the failure', async () => {
  expect((await runWithFailedTypes(true)).summary.at(-1)).toBe('2 passed, 1 failed');
});

test('--failed keeps the failures that a partial run may have left out', () => {
  const [lint, format] = [resultOfStep('lint', 1), resultOfStep('format', 1)];
  expect(failuresToRepeat(lint.failures, format)?.map(({ source }) => source)).toEqual(['lint', 'format']);
  expect(failuresToRepeat(WHOLE_PHASE, format)).toEqual(WHOLE_PHASE);
  expect(failuresToRepeat(null, resultOfStep('lint', 0))).toBeNull();
});

test('a file may run for as long as its tests keep ending, and fails the run when they stop', () => {
  vi.useFakeTimers();
  const printError = vi.spyOn(console, 'error').mockReturnValue();
  const { exitCode } = process;
  onTestFinished(() => {
    process.exitCode = exitCode;
    printError.mockRestore();
    vi.useRealTimers();
  });
  const [reporter, exit] = [new FailureReporter(), vi.fn<() => Promise<void>>()];
  const module = { moduleId: 'tour.test.ts' };
  reporter.onInit({ exit });
  reporter.onTestModuleQueued(module);
  for (let i = 0; i < 3; i++) {
    vi.advanceTimersByTime(10 * 60_000);
    reporter.onTestCaseResult({ module, result: () => ({}) });
  }
  expect(exit).not.toHaveBeenCalled();

  vi.advanceTimersByTime(15 * 60_000);
  expect(exit).toHaveBeenCalledOnce();
  expect(printError).toHaveBeenCalledWith('\nFAILED tour.test.ts: no test has ended for 15 minutes.');
});
