import { defineConfig } from 'vite';

/** Bundles the command with the libraries that it uses, so that the installed package needs no dependencies. */
export default defineConfig({
  publicDir: false,
  ssr: { noExternal: true },
  build: {
    ssr: true,
    outDir: 'lib/cli',
    target: 'node26',
    minify: true,
    license: { fileName: 'third-party-licenses.md' },
    rolldownOptions: {
      input: ['src/cli/highwater.ts', 'src/cli/simulate-worker.ts', 'src/cli/kill-command.ts'],
      output: {
        chunkFileNames: '[name]-[hash].js',
        banner: ({ isEntry }) => (isEntry ? '#!/usr/bin/env node' : ''),
        // Keep top-level constants as `const`, so that the JIT compiler can inline the engine's tables.
        topLevelVar: false,
      },
    },
  },
});
