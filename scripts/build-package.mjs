import { existsSync, rmSync } from 'node:fs';
import { build, COMMAND, LIBRARY, PAGE } from './build.mjs';
import { programs, quietly, root } from './run-step.mjs';
import { setup } from './setup.mjs';

/**
 * Builds the page into dist/, and the command and the library into lib/. npm runs it as `prepack` before packing, and as
 * `preprepare` when it installs from git. A `prepare` script would do both, but npm 11 warns everyone who installs a
 * package that has one. It also runs after `npm install`, which must not start another installation.
 */
if (!existsSync(`${root}/node_modules/${programs.vite}`)) await quietly(setup);
// The chunks of earlier builds must not be packed.
rmSync(`${root}/lib`, { recursive: true, force: true });
await quietly((options) => build([PAGE, COMMAND, ...LIBRARY], options));
