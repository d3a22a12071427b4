// Plays random learners. See docs/contribute/simulation-testing.md.
import { pathToFileURL } from 'node:url';
import { bundleProgram } from './bundle-program.mjs';

process.env.NODE_ENV = 'production';
const program = await bundleProgram('src/testing/learners/test-learners.ts');
const { window } = await import('./dom-globals.mjs');
await import(pathToFileURL(program).href);
await window.happyDOM.close();
