import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { root } from './run-step.mjs';

/**
 * Checks the gzipped size of the scripts that the page loads before its first render: the entry, one language, and
 * their static imports.
 */
const MAX_KB = 400;

const dist = resolve(process.argv[2] ?? join(root, 'dist'));
/** @type {Record<string, { file: string, imports?: string[] }>} */
const manifest = JSON.parse(readFileSync(join(dist, '.vite/manifest.json'), 'utf8'));

const languages = Object.keys(manifest).flatMap((key) => /^src\/ui\/i18n\/(\w\w)\.ts$/.exec(key)?.[1] ?? []);
if (languages.length === 0) throw new Error('expected a dictionary in the build manifest');
for (const language of languages) {
  const sizeKB = gzippedKB(['index.html', `src/ui/i18n/${language}.ts`]);
  console.log(`first scripts (${language}): ${sizeKB.toFixed(1)} kB gzip, at most ${MAX_KB}`);
  if (sizeKB > MAX_KB) process.exitCode = 1;
}

/** @param {string[]} entries Keys of the manifest. */
function gzippedKB(entries) {
  const keys = new Set(entries);
  let bytes = 0;
  for (const key of keys) {
    const chunk = manifest[key];
    if (chunk === undefined) throw new Error(`expected ${key} in the build manifest`);
    bytes += gzipSync(readFileSync(join(dist, chunk.file))).length;
    for (const imported of chunk.imports ?? []) keys.add(imported);
  }
  return bytes / 1000;
}
