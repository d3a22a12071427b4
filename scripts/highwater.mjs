import { generate, programs, quietly, run, runPackage } from './run-step.mjs';
import { setup } from './setup.mjs';

/** `npm run highwater` and `npm start`: run the command from its source, after any set-up that a fresh clone needs. */
const args = process.argv.slice(2);
await quietly(setup);
await quietly(generate);
if (args.every((arg) => /^(--no-open|--port(=.*)?|\d+)$/.test(arg))) {
  console.error('Building the page ...');
  await quietly((options) => runPackage(programs.vite, ['build'], options));
}
process.exitCode = await run(process.execPath, ['--import', 'tsx', 'src/cli/highwater.ts', ...args]);
