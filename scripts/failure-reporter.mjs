/** No test takes a third of this on a busy machine. A whole file of the sweep can take longer. */
const LIMIT_MINUTES = 15;

/**
 * A Vitest reporter that prints each failure at once. It also fails the run if a file stops reporting results, because
 * test timeouts cannot stop an endless loop.
 */
export default class FailureReporter {
  /** @type {Map<string, NodeJS.Timeout>} */
  timers = new Map();
  /** @type {import('vitest/node').Vitest | undefined} */
  vitest;

  /** @param {import('vitest/node').Vitest} vitest */
  onInit(vitest) {
    this.vitest = vitest;
  }

  /** @param {import('vitest/node').TestModule} file */
  onTestModuleQueued({ moduleId }) {
    const giveUp = () => {
      console.error(`\nFAILED ${moduleId}: no test has ended for ${LIMIT_MINUTES} minutes.`);
      process.exitCode = 1;
      void this.vitest?.exit(true);
    };
    this.timers.set(moduleId, setTimeout(giveUp, LIMIT_MINUTES * 60_000).unref());
  }

  /** @param {import('vitest/node').TestModule} file */
  onTestModuleEnd(file) {
    clearTimeout(this.timers.get(file.moduleId));
    this.timers.delete(file.moduleId);
    for (const part of [file, ...file.children.allSuites()]) printErrors(file.relativeModuleId, part.errors());
  }

  /** @param {import('vitest/node').TestCase} test */
  onTestCaseResult(test) {
    this.timers.get(test.module.moduleId)?.refresh();
    printErrors(`${test.module.relativeModuleId}: ${test.fullName}`, test.result().errors ?? []);
  }
}

/**
 * @param {string} place
 * @param {readonly import('vitest').TestError[]} errors
 */
function printErrors(place, errors) {
  for (const { message, diff = '' } of errors) console.error(`\nFAILED ${place}\n${message}\n${diff.slice(0, 4000)}`);
}
