import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build, COMMAND, PAGE, staleOf } from './build.mjs';
import { quietly, root } from './run-step.mjs';
import { setup } from './setup.mjs';

/** `npm run highwater` and `npm start`: run the built command, after installing and building whatever is out of date. */
const needsPage =
  process.argv[2] === 'site' || process.argv.slice(2).every((arg) => /^(--no-open|--port(=.*)?|\d+)$/.test(arg));
// A closed standard error must not stop the build, and leaves no place to report that.
process.stderr.on('error', () => undefined);
const parent = process.ppid;
await quietly(setup);
const stale = staleOf(needsPage ? [PAGE, COMMAND] : [COMMAND]);
if (stale.length > 0) {
  if (needsPage) console.error('Building the page ...');
  await quietly((options) => build(stale, options));
}
// npm passes SIGTERM on only to its shell. From here on, the command itself watches for the end of that shell.
if (process.ppid !== parent && process.env['npm_lifecycle_script'] === 'node scripts/highwater.mjs') process.exit(143);
await import(pathToFileURL(join(root, COMMAND.entry)).href);
