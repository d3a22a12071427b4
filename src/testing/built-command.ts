import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

export const PROGRAM: string = fileURLToPath(new URL('../../lib/cli/highwater.js', import.meta.url));

export interface ProcessResult {
  readonly status: number | null;
  readonly out: string;
  readonly err: string;
}

/** Runs the built command. Before a test file that imports this module runs, lib/ is rebuilt if it is stale. */
export function highwater(args: readonly string[], input: string | Buffer = ''): ProcessResult {
  return node([PROGRAM, ...args], input);
}

/** Runs Node. A program inside this project that imports `highwater` gets the built library. */
export function node(args: readonly string[], input: string | Buffer = ''): ProcessResult {
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { input, encoding: 'utf8', timeout: 120_000 });
  return { status, out: stdout, err: stderr };
}
