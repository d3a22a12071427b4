import { build, COMMAND, LIBRARY, PAGE } from './build.mjs';
import { failuresToRepeat, readFailures, saveFailures, WHOLE_PHASE } from './last-failures.mjs';
import { setup } from './setup.mjs';
import { parseTestOptions } from './test-options.mjs';
import { PHASES } from './test-phases.mjs';
import { resultOfStep, runPhases, summaryOf } from './test-run.mjs';

/** Runs the phases of one tier, or of both. The last line is `N passed, N failed`. */
const options = parseTestOptions(process.argv.slice(2));
const last = readFailures();
const phases = PHASES.filter(
  ({ name, tier, part }) =>
    (options.failed ? name in last : [tier, 'all'].includes(options.tier)) && part === (options.only ?? part),
);
if (phases.length === 0) console.log('No check or test is known to have failed, so this only builds.');

const reports = await runPhases([
  { name: 'packages', run: async () => resultOfStep('packages', await setup()) },
  { name: 'build', run: async () => resultOfStep('build', await build([PAGE, COMMAND, ...LIBRARY])) },
  ...phases.map((phase) => ({ name: phase.name, run: () => runAndRemember(phase), keepsGoing: options.keepGoing })),
]);
if (options.failed || options.changedSince !== null) console.log('\nThis was a selection. .ci/run runs everything.');
console.log(summaryOf(reports).join('\n'));
process.exitCode = reports.every(({ result }) => result?.failures.length === 0) ? 0 : 1;

/** @param {import('./test-phases.mjs').Phase} phase */
async function runAndRemember({ name, run }) {
  const { shard, changedSince } = options;
  const earlier = last[name] ?? null;
  const isPartial = changedSince !== null || shard !== null;
  // If the run is interrupted, `--failed` repeats the phase.
  if (!options.failed) saveFailures(name, WHOLE_PHASE);
  const result = await run({ shard, changedSince, failed: options.failed ? earlier : WHOLE_PHASE });
  saveFailures(name, failuresToRepeat(isPartial ? earlier : null, result));
  return result;
}
