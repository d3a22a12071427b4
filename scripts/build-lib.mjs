import { readdirSync, statSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { generate, programs, root, runPackage } from './run-step.mjs';

const BUNDLES = [
  { config: 'scripts/vite-cli.config.ts', entry: 'lib/cli/highwater.js' },
  { config: 'scripts/vite-library.config.ts', entry: 'lib/api/index.js' },
  { config: 'scripts/vite-worker.config.ts', entry: 'lib/api/cluster-worker.js' },
];

/**
 * Builds the command and the library into lib/, and returns the exit status.
 * @param {{ output?: Buffer[] }} [options]
 */
export async function buildLib(options = {}) {
  const started = new Date();
  for (const { config, entry } of BUNDLES) {
    const status = await runPackage(programs.vite, ['build', '--config', config, '--logLevel', 'warn'], options);
    if (status !== 0) return status;
    // A file that is saved during the build must count as newer than it.
    utimesSync(join(root, entry), started, started);
  }
  return 0;
}

/**
 * Vitest's global set-up for the tests that run lib/. It builds again if any source is newer.
 * @param {import('vitest/node').TestProject} project
 */
export async function setup(project) {
  project.onTestsRerun(buildIfStale);
  await buildIfStale();
}

async function buildIfStale() {
  const builtMs = Math.min(...BUNDLES.map(({ entry }) => modifiedMs(entry)));
  // The list includes folders, whose times show that a file was deleted or renamed.
  const sources = ['src', 'scripts'].flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true }).map((path) => join(folder, path)),
  );
  if ([...sources, 'package.json', 'package-lock.json', 'tsconfig.json'].every((path) => modifiedMs(path) < builtMs))
    return;
  if ((await generate()) !== 0 || (await buildLib()) !== 0)
    throw new Error('The command or the library does not build.');
}

/** @param {string} path */
function modifiedMs(path) {
  return statSync(join(root, path), { throwIfNoEntry: false })?.mtimeMs ?? 0;
}
