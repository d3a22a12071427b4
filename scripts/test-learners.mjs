// Plays random learners from a bundle, which is several times faster than Vitest. See docs/contribute/simulation-testing.md.
import { fileURLToPath } from 'node:url';
import { Window } from 'happy-dom';
import { build } from 'vite';

process.env.NODE_ENV = 'production';
const output = new URL('../node_modules/.cache/learners/', import.meta.url);
await build({
  root: fileURLToPath(new URL('..', import.meta.url)),
  configFile: false,
  publicDir: false,
  logLevel: 'error',
  build: {
    ssr: 'src/testing/learners/sweep.ts',
    outDir: fileURLToPath(output),
    rolldownOptions: { output: { entryFileNames: 'sweep.mjs', codeSplitting: false, topLevelVar: false } },
  },
});

const window = new Window();
for (const name of [
  'window',
  'document',
  'navigator',
  'Element',
  'HTMLElement',
  'SVGElement',
  'ResizeObserver',
  'MutationObserver',
  'matchMedia',
  'getComputedStyle',
])
  globalThis[name] ??= window[name];
await import(new URL('sweep.mjs', output).href);
await window.happyDOM.close();
