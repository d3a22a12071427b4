import { existsSync } from 'node:fs';
import { buildLib } from './build-lib.mjs';
import { generate, programs, quietly, root, runPackage } from './run-step.mjs';
import { setup } from './setup.mjs';

/**
 * Builds the page into dist/, and the command and the library into lib/. npm runs it as `prepack` before packing, and as
 * `preprepare` when it installs from git. A `prepare` script would do both, but npm 11 warns everyone who installs a
 * package that has one. It also runs after `npm install`, which must not start another installation.
 */
if (!existsSync(`${root}/node_modules/${programs.vite}`)) await quietly(setup);
await quietly(generate);
await quietly((options) => runPackage(programs.vite, ['build'], options));
await quietly(buildLib);
