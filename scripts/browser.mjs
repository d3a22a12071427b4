import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { applicationFolders, canInstallByApt, firstThatStarts, installByApt, programFolders } from './find-program.mjs';
import { programs, root, runPackage } from './run-step.mjs';

const NAMES = ['chromium', 'chromium-browser', 'google-chrome-stable', 'google-chrome', 'chrome', 'microsoft-edge'];

/**
 * Returns the path of a working Chromium or Chrome. It tries HIGHWATER_BROWSER, the PATH, the usual locations and
 * Playwright's cache, and then installs one. If that fails, it prints what to install and returns null.
 * @returns {Promise<string | null>}
 */
export async function findBrowser() {
  const found = await findInstalled();
  if (found !== null) return found;
  console.log('No Chromium or Chrome found; installing one ...');
  if (canInstallByApt()) await installByApt('chromium');
  else await runPackage(programs.playwright, ['install', 'chromium']);
  const installed = await findInstalled();
  if (installed === null)
    console.error(
      'The browser tests need Chromium: install Chrome or Chromium (Debian: apt-get install chromium), or name it in HIGHWATER_BROWSER.',
    );
  return installed;
}

async function findInstalled() {
  return firstThatStarts({
    variable: 'HIGHWATER_BROWSER',
    names: NAMES,
    usualPlaces: [...usualPlaces(), ...(await keptByPlaywright())],
  });
}

function usualPlaces() {
  switch (process.platform) {
    case 'darwin':
      return applicationFolders().flatMap((folder) => [
        join(folder, 'Google Chrome.app/Contents/MacOS/Google Chrome'),
        join(folder, 'Chromium.app/Contents/MacOS/Chromium'),
        join(folder, 'Microsoft Edge.app/Contents/MacOS/Microsoft Edge'),
      ]);
    case 'win32':
      return programFolders().flatMap((folder) => [
        join(folder, 'Google/Chrome/Application/chrome.exe'),
        join(folder, 'Chromium/Application/chrome.exe'),
        join(folder, 'Microsoft/Edge/Application/msedge.exe'),
      ]);
    default:
      return [
        '/usr/bin/chromium',
        '/usr/lib/chromium/chromium',
        '/opt/google/chrome/chrome',
        '/snap/bin/chromium',
        '/usr/local/bin/chromium',
      ];
  }
}

async function keptByPlaywright() {
  try {
    const { chromium } = await import(pathToFileURL(join(root, 'node_modules/playwright-core/index.mjs')).href);
    return [chromium.executablePath()];
  } catch {
    return [];
  }
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  const path = await findBrowser();
  if (path !== null) console.log(path);
  process.exitCode = path === null ? 1 : 0;
}
