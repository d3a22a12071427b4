import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'vite';
import type { Measurement } from './measure.ts';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const BUILT = join(ROOT, 'node_modules', '.bench');

export const IN_NODE = [
  'classroom',
  'invariants-classroom',
  'watched-classroom',
  'kafka',
  'invariants-kafka',
  'watched-kafka',
  'control-planes',
  'hardware',
  'search',
  'memory',
  'scale',
  'rebalance',
  'clients',
  'seek',
  'open-link',
  'history',
];

/**
 * Bundles `in-node.ts` with Vite. tsx adds a naming call to every function creation, a cost that the page does not
 * have.
 */
export async function buildForNode(): Promise<void> {
  await build({
    root: ROOT,
    configFile: false,
    logLevel: 'error',
    build: {
      ssr: 'bench/in-node.ts',
      outDir: BUILT,
      target: 'es2024',
      emptyOutDir: true,
      rolldownOptions: { output: { topLevelVar: false } },
    },
  });
}

/** Runs one measurement in its own process, so that it inherits neither the heap nor the JIT state of another. */
export function measureInNode(name: string, print: (text: string) => void): readonly Measurement[] {
  const { status, stdout, stderr } = spawnSync(process.execPath, ['--expose-gc', join(BUILT, 'in-node.js'), name], {
    encoding: 'utf8',
    maxBuffer: 1 << 26,
  });
  if (status !== 0) throw new Error(`the measurement ${name} failed: ${stderr}`);
  const output = stdout.trimEnd().split('\n');
  const lines = JSON.parse(output.pop() ?? '[]') as Measurement[];
  for (const text of output) print(text);
  return lines;
}
