import { generate, programs, quietly, run, runPackage } from './run-step.mjs';
import { setup } from './setup.mjs';
import { resultOfStep, runPhases, summaryOf } from './test-run.mjs';

/** The steps that rewrite the generated files. A step may read what those before it have written. */
const STEPS = {
  hashes: () => runPackage(programs.tsx, ['scripts/update-golden-hashes.ts']),
  schema: () => runPackage(programs.tsx, ['scripts/update-lesson-schema.ts']),
  fingerprints: () => runPackage(programs.tsx, ['scripts/pin-lesson-fingerprints.ts']),
  snapshots: () => runPackage(programs.tsx, ['scripts/update-snapshots.ts']),
  pictures: () => run(process.execPath, ['scripts/pictures.mjs']),
};

const chosen = process.argv.slice(2);
const unknown = chosen.find((name) => !Object.hasOwn(STEPS, name));
if (unknown !== undefined) {
  console.error(`${unknown} is not a step.\nUsage: npm run update -- [${Object.keys(STEPS).join('] [')}]`);
  process.exit(2);
}

await quietly(setup);
await quietly(generate);
const reports = await runPhases(
  Object.entries(STEPS)
    .filter(([name]) => chosen.length === 0 || chosen.includes(name))
    .map(([name, step]) => ({ name, run: async () => resultOfStep(name, await step()) })),
);
console.log('\nRead the changes with git diff before you commit them.');
console.log(summaryOf(reports).join('\n'));
process.exitCode = reports.every(({ result }) => result?.failures.length === 0) ? 0 : 1;
