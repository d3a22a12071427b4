import { generate, programs, runPackage } from './run-step.mjs';
import { setup } from './setup.mjs';

/** `npm run dev`: serves the sources with hot reload. Further arguments go to Vite. */
const isReady = (await setup()) === 0 && (await generate()) === 0;
process.exitCode = isReady ? await runPackage(programs.vite, ['--host', 'localhost', ...process.argv.slice(2)]) : 1;
