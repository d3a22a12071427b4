import { fileURLToPath } from 'node:url';
import react from '@vitejs/plugin-react';
import { defineConfig } from 'vitest/config';
import { precache, SERVICE_WORKER } from './src/offline/precache.ts';
import { workerChunks } from './scripts/worker-chunks.ts';
import { testProjects } from './src/testing/test-projects.ts';
import { manual } from './src/manual/manual-plugin.ts';
import { inlineScript } from './scripts/inline-script.ts';

export default defineConfig(({ mode }) => ({
  base: './',
  plugins: [react(), workerChunks(), manual(), inlineScript(), precache()],
  build: {
    target: 'es2024',
    chunkSizeWarningLimit: 1200,
    license: { fileName: 'third-party-licenses.md' },
    rolldownOptions: {
      // The bundler would warn about the time that the manual's plugin takes.
      checks: { bundlerTimings: false },
      input: { index: 'index.html', sw: SERVICE_WORKER },
      output: {
        // Top-level constants stay `const`, so that the JIT compiler can inline the engine's tables.
        topLevelVar: false,
        entryFileNames: (chunk) => (chunk.name === 'sw' ? 'sw.js' : 'assets/[name]-[hash].js'),
      },
    },
  },
  test: {
    projects: testProjects(mode),
    alias: {
      // The examples import the package by its name.
      highwater: fileURLToPath(new URL('src/serve/index.ts', import.meta.url)),
      'vitest-environment-dom': fileURLToPath(new URL('src/testing/dom-environment.ts', import.meta.url)),
    },
    environment: 'node',
    // This only ends a test that hangs. A busy CI machine can be ten times slower than an idle laptop.
    testTimeout: 600_000,
    hookTimeout: 600_000,
    // Keep transformed modules between runs, under the hash of their source.
    fsModuleCache: true,
  },
}));
