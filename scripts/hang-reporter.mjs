/** No test file takes a third of this on a busy machine. */
const LIMIT_MINUTES = 15;

/** A Vitest reporter that names a file that never ends, and fails the run. Test timeouts cannot stop an endless loop. */
export default class HangReporter {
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
      console.error(`\nFAILED ${moduleId}: it is still running after ${LIMIT_MINUTES} minutes.`);
      process.exitCode = 1;
      void this.vitest?.exit(true);
    };
    this.timers.set(moduleId, setTimeout(giveUp, LIMIT_MINUTES * 60_000).unref());
  }

  /** @param {import('vitest/node').TestModule} file */
  onTestModuleEnd({ moduleId }) {
    clearTimeout(this.timers.get(moduleId));
  }
}
