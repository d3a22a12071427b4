import { join } from 'node:path';
import { applicationFolders, canInstallByApt, firstThatStarts, installByApt, programFolders } from './find-program.mjs';

const NAMES = ['firefox', 'firefox-esr'];

/**
 * Returns the path of a working Firefox. It tries HIGHWATER_FIREFOX, the PATH and the usual locations, and then
 * installs Debian's package. If that fails, it prints what to install and returns null.
 * @returns {Promise<string | null>}
 */
export async function findFirefox() {
  const found = findInstalled();
  if (found !== null) return found;
  if (canInstallByApt()) {
    console.log('No Firefox found; installing one ...');
    await installByApt('firefox-esr');
  }
  const installed = findInstalled();
  if (installed === null)
    console.error(
      'The Firefox tests need Firefox: install it (Debian: apt-get install firefox-esr), or name it in HIGHWATER_FIREFOX.',
    );
  return installed;
}

function findInstalled() {
  return firstThatStarts({ variable: 'HIGHWATER_FIREFOX', names: NAMES, usualPlaces: usualPlaces() });
}

function usualPlaces() {
  switch (process.platform) {
    case 'darwin':
      return applicationFolders().map((folder) => join(folder, 'Firefox.app/Contents/MacOS/firefox'));
    case 'win32':
      return programFolders().map((folder) => join(folder, 'Mozilla Firefox/firefox.exe'));
    default:
      return [
        '/usr/bin/firefox',
        '/usr/bin/firefox-esr',
        '/usr/lib/firefox/firefox',
        '/usr/lib/firefox-esr/firefox-esr',
        '/snap/bin/firefox',
      ];
  }
}
