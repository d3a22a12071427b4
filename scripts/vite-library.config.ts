import { readFileSync } from 'node:fs';
import { API as Compiler } from 'typescript/sync';
import { defineConfig, type Plugin } from 'vite';

const API = new URL('../src/serve/run/api.ts', import.meta.url);

/** Writes the type declarations for each module format. */
const declarations: Plugin = {
  name: 'declarations',
  generateBundle({ format }) {
    using compiler = new Compiler();
    const { outputText } = compiler.transpileDeclaration(readFileSync(API, 'utf8'));
    this.emitFile({
      type: 'asset',
      fileName: format === 'cjs' ? 'index.d.cts' : 'index.d.ts',
      source: `/// <reference lib="esnext.disposable" />\n/// <reference types="node" />\n${outputText}export declare const startCluster: StartCluster;\n`,
    });
  },
};

/** Bundles `startCluster` as an ES module and as CommonJS, without the engine, which is in the worker's bundle. */
export default defineConfig({
  publicDir: false,
  ssr: { noExternal: true },
  plugins: [declarations],
  build: {
    ssr: 'src/serve/index.ts',
    outDir: 'lib/api',
    target: 'node26',
    // Node prints the source line of an uncaught error, which would be the whole minified bundle.
    minify: false,
    rolldownOptions: {
      output: [
        { format: 'es', entryFileNames: 'index.js', chunkFileNames: '[name]-[hash].js', topLevelVar: false },
        { format: 'cjs', entryFileNames: 'index.cjs', codeSplitting: false, topLevelVar: false },
      ],
    },
  },
});
