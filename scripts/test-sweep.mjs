import { generate, programs, quietly, runPackage } from './run-step.mjs';
import { setup } from './setup.mjs';

await quietly(setup);
await quietly(generate);
process.exitCode = await runPackage(programs.tsx, ['src/testing/sweep/test-sweep.ts', ...process.argv.slice(2)]);
