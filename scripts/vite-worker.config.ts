import { defineConfig } from 'vite';

/** Bundles the worker thread that both module formats of the library start. */
export default defineConfig({
  publicDir: false,
  ssr: { noExternal: true },
  build: {
    ssr: 'src/serve/cluster-worker.ts',
    outDir: 'lib/api',
    target: 'node26',
    // The stack of an internal error is logged, and needs the functions' names.
    minify: false,
    license: { fileName: 'third-party-licenses.md' },
    rolldownOptions: { output: { chunkFileNames: '[name]-[hash].js', topLevelVar: false } },
  },
});
