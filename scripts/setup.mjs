import { statSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { root, run } from './run-step.mjs';

/**
 * Installs the packages if they are missing or older than the lock file, and returns the exit status.
 * @param {{ output?: Buffer[] }} [options]
 */
export async function setup(options = {}) {
  if (majorVersion() < 26) {
    console.error(`Highwater needs Node 26 or newer; this is ${process.version}.`);
    return 1;
  }
  const installed = modifiedMs('node_modules/.package-lock.json');
  if (installed !== null && installed >= (modifiedMs('package-lock.json') ?? 0)) return 0;
  console.error('Installing packages (npm ci) ...');
  // No dependency needs its install script, and this package's own would build the page. npm passes `--global` and
  // `--dry-run` on to the scripts that it runs.
  const args = [
    'ci',
    '--include=dev',
    '--ignore-scripts',
    '--global=false',
    '--dry-run=false',
    '--no-audit',
    '--no-fund',
  ];
  const npm = process.env['npm_execpath'];
  return npm !== undefined && npm.endsWith('.js')
    ? run(process.execPath, [npm, ...args], options)
    : run('npm', args, { ...options, shell: process.platform === 'win32' });
}

function majorVersion() {
  return Number(process.versions.node.split('.')[0]);
}

/** @param {string} path */
function modifiedMs(path) {
  try {
    return statSync(join(root, path)).mtimeMs;
  } catch {
    return null;
  }
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) process.exitCode = await setup();
