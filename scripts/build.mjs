import { mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, statSync, utimesSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { generate, programs, root, runPackage } from './run-step.mjs';

/**
 * @typedef {object} Bundle
 * @property {string} config Its Vite config.
 * @property {string} entry The file that loads the others. Its time is that of the build.
 */

/** @type {Bundle} */
export const PAGE = { config: 'vite.config.ts', entry: 'dist/index.html' };
/** @type {Bundle} */
export const COMMAND = { config: 'scripts/vite-cli.config.ts', entry: 'lib/cli/highwater.js' };
/** @type {readonly Bundle[]} */
export const LIBRARY = [
  { config: 'scripts/vite-library.config.ts', entry: 'lib/api/index.js' },
  { config: 'scripts/vite-worker.config.ts', entry: 'lib/api/cluster-worker.js' },
];

const SOURCE_FOLDERS = ['src', 'public', 'docs', 'scripts'];
const SOURCE_FILES = ['index.html', 'package.json', 'package-lock.json', 'tsconfig.json', 'vite.config.ts'];

/**
 * Builds those of the bundles that are missing or older than a source file, and returns the exit status.
 * @param {readonly Bundle[]} bundles
 * @param {{ output?: Buffer[] }} [options]
 */
export async function build(bundles, options = {}) {
  const stale = staleOf(bundles);
  if (stale.length === 0) return 0;
  const generated = await generate(options);
  if (generated !== 0) return generated;
  const statuses = await Promise.all(stale.map((bundle) => buildBundle(bundle, options)));
  return Math.max(...statuses);
}

/** @param {readonly Bundle[]} bundles */
export function staleOf(bundles) {
  // The list includes folders, whose times show that a file was deleted or renamed.
  const sources = SOURCE_FOLDERS.flatMap((folder) =>
    ['.', ...readdirSync(join(root, folder), { recursive: true })].map((path) => join(folder, path)),
  );
  const newestMs = Math.max(...[...sources, ...SOURCE_FILES].map(modifiedMs));
  return bundles.filter(({ entry }) => modifiedMs(entry) <= newestMs);
}

/**
 * Vitest's global set-up for the tests that run lib/.
 * @param {import('vitest/node').TestProject} project
 */
export async function setup(project) {
  const buildLib = async () => {
    if ((await build([COMMAND, ...LIBRARY])) !== 0) throw new Error('The command or the library does not build.');
  };
  project.onTestsRerun(buildLib);
  await buildLib();
}

/**
 * @param {Bundle} bundle
 * @param {{ output?: Buffer[] }} options
 */
async function buildBundle(bundle, options) {
  const started = new Date();
  const args = ['build', '--config', bundle.config, '--logLevel', 'warn'];
  const status = await (bundle === PAGE ? runPackage(programs.vite, args, options) : buildAside(bundle, args, options));
  // A file that is saved during the build must count as newer than it.
  if (status === 0) utimesSync(join(root, bundle.entry), started, started);
  return status;
}

/**
 * Builds in a new folder and then moves the files, the entry last. Another `highwater` process may be running or building
 * at the same time, and must find every file that it loads complete.
 * @param {Bundle} bundle
 * @param {readonly string[]} args
 * @param {{ output?: Buffer[] }} options
 */
async function buildAside({ entry }, args, options) {
  const target = join(root, dirname(entry));
  mkdirSync(target, { recursive: true });
  const folder = mkdtempSync(`${target}-`);
  try {
    const status = await runPackage(programs.vite, [...args, '--outDir', folder], options);
    if (status !== 0) return status;
    const others = readdirSync(folder).filter((name) => name !== basename(entry));
    for (const name of [...others, basename(entry)]) renameSync(join(folder, name), join(target, name));
    return 0;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** @param {string} path */
function modifiedMs(path) {
  return statSync(join(root, path), { throwIfNoEntry: false })?.mtimeMs ?? 0;
}
