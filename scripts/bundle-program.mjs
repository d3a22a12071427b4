import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'vite';
import { root } from './run-step.mjs';

/**
 * Bundles a test program, which then runs several times faster than in Vitest, and returns the bundle's path. The bundle
 * is deleted when this process exits. Run it with `NODE_ENV=production`.
 * @param {string} entry
 * @returns {Promise<string>}
 */
export async function bundleProgram(entry) {
  // The bundle imports its packages, so it must be inside the project.
  const cache = join(root, 'node_modules/.cache');
  mkdirSync(cache, { recursive: true });
  const outDir = mkdtempSync(join(cache, 'highwater-program-'));
  process.once('exit', () => rmSync(outDir, { recursive: true, force: true }));
  await build({
    root,
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    build: {
      ssr: entry,
      outDir,
      rolldownOptions: { output: { entryFileNames: 'program.mjs', codeSplitting: false, topLevelVar: false } },
    },
  });
  return join(outDir, 'program.mjs');
}
