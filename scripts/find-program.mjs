import { spawnSync } from 'node:child_process';
import { accessSync, constants, existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { run } from './run-step.mjs';

/**
 * Returns the first program that starts. If the environment variable is set, only that path is tried.
 * @param {{ variable: string, names: readonly string[], usualPlaces: readonly string[] }} wanted
 * @returns {string | null}
 */
export function firstThatStarts({ variable, names, usualPlaces }) {
  const named = process.env[variable];
  if (named !== undefined && named !== '') return starts(named) ? named : null;
  for (const path of [...onPath(names), ...usualPlaces]) if (isExecutable(path) && starts(path)) return path;
  return null;
}

/** @param {readonly string[]} names */
function onPath(names) {
  const suffix = process.platform === 'win32' ? '.exe' : '';
  const folders = (process.env['PATH'] ?? '').split(delimiter).filter((folder) => folder !== '');
  return names.flatMap((name) => folders.map((folder) => join(folder, name + suffix)));
}

/** The folders in which Windows installs programs. */
export function programFolders() {
  return ['PROGRAMFILES', 'PROGRAMFILES(X86)', 'LOCALAPPDATA'].flatMap((name) => process.env[name] ?? []);
}

/** The folders in which macOS installs applications. */
export function applicationFolders() {
  return ['/Applications', join(process.env['HOME'] ?? '', 'Applications')];
}

/** Returns whether Debian packages can be installed, which needs root on a Debian-based system. */
export function canInstallByApt() {
  return existsSync('/etc/debian_version') && existsSync('/usr/bin/apt-get') && process.getuid?.() === 0;
}

/** @param {string} name */
export async function installByApt(name) {
  await run('apt-get', ['update', '-qq']);
  await run('apt-get', ['install', '-y', '-qq', '--no-install-recommends', name], {
    env: { DEBIAN_FRONTEND: 'noninteractive' },
  });
}

/** @param {string} path */
function isExecutable(path) {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/**
 * Checks that the program starts, because some systems ship a placeholder script. On Windows it only has to exist.
 * @param {string} path
 */
function starts(path) {
  if (process.platform === 'win32') return existsSync(path);
  return spawnSync(path, ['--version'], { stdio: 'ignore', timeout: 20_000 }).status === 0;
}
