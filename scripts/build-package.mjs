import { existsSync } from 'node:fs';
import { buildLib } from './build-lib.mjs';
import { generate, programs, quietly, root, runPackage } from './run-step.mjs';
import { setup } from './setup.mjs';

/**
 * The `prepare` script: builds the page into dist/, and the command and the library into lib/. npm runs it before packing
 * and when it installs from git. It also runs after `npm install`, which must not start another
 * installation.
 */
if (!existsSync(`${root}/node_modules/${programs.vite}`)) await quietly(setup);
await quietly(generate);
await quietly((options) => runPackage(programs.vite, ['build'], options));
await quietly(buildLib);
