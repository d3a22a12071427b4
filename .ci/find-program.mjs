import { spawnSync } from 'node:child_process';
import { accessSync, constants, existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { run } from './run-step.mjs';

/**
 * The first program that starts: the one that the variable names (then no other), or else one of these names on the PATH, or one of these paths.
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

/** The folders of Windows that programs are installed in. */
export function programFolders() {
  return ['PROGRAMFILES', 'PROGRAMFILES(X86)', 'LOCALAPPDATA'].flatMap((name) => process.env[name] ?? []);
}

/** The folders of macOS that applications are installed in. */
export function applicationFolders() {
  return ['/Applications', join(process.env['HOME'] ?? '', 'Applications')];
}

/** True where Debian's packages can be installed: as root, on Debian and its kin. */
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
 * Some systems have a file of that name that only says what to install. Windows prints no version, so being there must do.
 * @param {string} path
 */
function starts(path) {
  if (process.platform === 'win32') return existsSync(path);
  return spawnSync(path, ['--version'], { stdio: 'ignore', timeout: 20_000 }).status === 0;
}
