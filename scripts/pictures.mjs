import { readFile, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { build, PAGE } from './build.mjs';
import { findBrowser } from './browser.mjs';
import { freePort } from './ports.mjs';
import { programs, root, runPackage } from './run-step.mjs';
import { setup } from './setup.mjs';

/** Updates the screenshots and text snapshots that no longer match. Arguments go to Playwright, such as `-g lesson`. */
const folder = join(root, 'e2e/screenshots');

const isReady = (await setup()) === 0 && (await build([PAGE])) === 0;
process.exitCode = isReady ? await takePictures() : 1;

async function takePictures() {
  const browser = await findBrowser();
  if (browser === null) return 1;
  const env = { HIGHWATER_BROWSER: browser, HIGHWATER_PORT: String(await freePort()), HIGHWATER_RETAKE: '1' };
  const status = await runPackage(
    programs.playwright,
    ['test', 'screenshots', '--reporter=list', '--update-snapshots', ...process.argv.slice(2)],
    { env },
  );
  for (const name of await readdir(folder)) if (name.endsWith('.png')) await shrink(join(folder, name));
  return status;
}

/**
 * Converts a PNG to a palette, which cuts it to a third of its size and stays within the comparison's tolerance.
 * @param {string} file
 */
async function shrink(file) {
  const { default: sharp } = await import('sharp');
  const before = await readFile(file);
  const { isPalette } = await sharp(before).metadata();
  if (!isPalette)
    await writeFile(file, await sharp(before).png({ palette: true, colours: 128, dither: 0, effort: 10 }).toBuffer());
}
