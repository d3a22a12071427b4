import { build, PAGE } from '../../../scripts/build.mjs';
import { runPlaywright } from '../../../scripts/test-suites.mjs';
import { printLine } from '../kafka/report.ts';
import type { SweepResult } from './report.ts';

const NAME = 'browser tests';
const FILTER = '--grep=@sweep';

/** Runs the browser tests that CI skips, or runs with fewer seeds. */
export async function sweepBrowserTests(): Promise<SweepResult> {
  printLine(`\n== ${NAME}`);
  if ((await build([PAGE])) !== 0) {
    const failure = { kind: NAME, detail: 'The page does not build.', replay: 'npm run build' };
    return { summary: [], passed: 0, failures: [failure] };
  }
  const { passed, failures } = await runPlaywright([FILTER], { HIGHWATER_SWEEP: '1' });
  return {
    summary: [`${NAME}: ${passed + failures.length} tests`],
    passed,
    failures: failures.map(({ source, title, message }) => ({
      kind: source ?? NAME,
      detail: title === null ? message : `${title}: ${message}`,
      replay: `npm run -s build && HIGHWATER_SWEEP=1 npx playwright test ${FILTER} ${source ?? 'e2e'}`,
    })),
  };
}
