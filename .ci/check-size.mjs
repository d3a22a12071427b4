import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { root } from './run-step.mjs';

/**
 * What a browser fetches before the first picture: the page's scripts (`main.ts`, `open-page.tsx`), the words of one language, and all that these import. The parts in `src/ui/app/parts.ts` come
 * later and are not counted.
 */
const LIMIT_KB = 250;

const assets = join(resolve(process.argv[2] ?? join(root, 'dist')), 'assets');
const names = readdirSync(assets).filter((name) => name.endsWith('.js'));
const sizes = ['en', 'ko'].map((language) => sizeOf([named('index'), named('open-page'), named(language)], language));
// `main.ts` starts the Workers while the page's own script is still being read.
const waits = new RegExp(`(?:from|import)\\s*["'\`]\\./${named('first')}`).test(
  readFileSync(join(assets, named('index')), 'utf8'),
);
if (waits)
  console.error('main.ts waits for the script of the page: what they share belongs in EARLY of vite.config.ts');
process.exitCode = !waits && sizes.every((sizeKB) => sizeKB <= LIMIT_KB) ? 0 : 1;

/** @param {string} part */
function named(part) {
  const found = names.filter((name) => name.startsWith(`${part}-`));
  if (found.length !== 1 || found[0] === undefined)
    throw new Error(`expected one script ${part}, found ${found.join(', ') || 'none'}`);
  return found[0];
}

/**
 * @param {string[]} first
 * @param {string} language
 */
function sizeOf(first, language) {
  const scripts = new Map();
  for (const waiting = [...first]; waiting.length > 0;) {
    const name = waiting.pop() ?? '';
    if (scripts.has(name)) continue;
    const text = readFileSync(join(assets, name), 'utf8');
    scripts.set(name, gzipSync(text).length / 1000);
    waiting.push(
      ...Array.from(text.matchAll(/(?:from|import)\s*["'`]\.\/([^"'`]+\.js)["'`]/g), ([, imported = '']) => imported),
    );
  }
  const sizeKB = Array.from(scripts.values()).reduce((sum, kB) => sum + kB, 0);
  console.log(
    `first scripts (${language}): ${sizeKB.toFixed(1)} kB gzip in ${scripts.size} files, at most ${LIMIT_KB}`,
  );
  if (sizeKB > LIMIT_KB)
    for (const [name, kB] of [...scripts].toSorted(([, a], [, b]) => b - a).slice(0, 8))
      console.error(`${kB.toFixed(1)} kB ${name}`);
  return sizeKB;
}
