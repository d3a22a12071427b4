import { fileURLToPath } from 'node:url';
import react from '@vitejs/plugin-react';
import { defineConfig } from 'vitest/config';
import { precache, SERVICE_WORKER } from './src/offline/precache.ts';
import { workerLicenses } from './scripts/worker-licenses.ts';
import { testProjects } from './src/testing/test-projects.ts';

/** Keep top-level constants as `const`, so that the JIT compiler can inline the engine's tables. */
const CONSTANTS_STAY = { output: { topLevelVar: false } } as const;

/** The bundler would warn that Vite's plugin is slow, when it only waits for a Worker's bundle. */
const CHECKS = { bundlerTimings: false } as const;

/**
 * The modules that every visit needs share one chunk, which compresses better than a hundred small ones. These stay out
 * of it, so that the page never runs the service worker, and the styles keep their order.
 */
const ENTRY_MODULES = /index\.html|src[\\/](main\.|open-page|offline[\\/])|\.css$/;

export default defineConfig(({ mode }) => ({
  base: './',
  plugins: [react(), precache(), workerLicenses()],
  worker: { format: 'es', rolldownOptions: { ...CONSTANTS_STAY, checks: CHECKS } },
  build: {
    target: 'es2022',
    chunkSizeWarningLimit: 1200,
    license: { fileName: 'third-party-licenses.md' },
    // Read by scripts/check-size.mjs.
    manifest: true,
    rolldownOptions: {
      checks: CHECKS,
      input: { index: 'index.html', sw: SERVICE_WORKER },
      output: {
        ...CONSTANTS_STAY.output,
        codeSplitting: { groups: [{ name: 'first', tags: ['$initial'], test: (id) => !ENTRY_MODULES.test(id) }] },
        entryFileNames: (chunk) => (chunk.name === 'sw' ? 'sw.js' : 'assets/[name]-[hash].js'),
      },
    },
  },
  test: {
    projects: testProjects(mode),
    // The examples import the package by its name.
    alias: { highwater: fileURLToPath(new URL('src/serve/index.ts', import.meta.url)) },
    environment: 'node',
    testTimeout: 60_000,
    // Keep transformed modules between runs, under the hash of their source.
    experimental: { fsModuleCache: true },
  },
}));
