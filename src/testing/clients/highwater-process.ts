import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import type { CommandLine } from './client.ts';

/** Returns the command line that runs `highwater` from its source. */
export function highwater(...args: string[]): CommandLine {
  return [
    process.execPath,
    '--import',
    'tsx',
    fileURLToPath(new URL('../../cli/highwater.ts', import.meta.url)),
    ...args,
  ];
}

/** Starts `highwater serve` on free ports, and resolves once it has printed its addresses. */
export async function startServer(...args: string[]): Promise<{ bootstrap: string; stop(): Promise<void> }> {
  const [program, ...rest] = highwater('serve', '--port', '0', '--no-open', ...args);
  const child = spawn(program, rest, { stdio: ['ignore', 'pipe', 'inherit'] });
  const closed = once(child, 'close');
  const stop = async (): Promise<void> => {
    child.kill('SIGTERM');
    await closed;
  };
  for await (const line of createInterface(child.stdout)) {
    const bootstrap = /^bootstrap\.servers=(.+)$/.exec(line)?.[1];
    if (bootstrap !== undefined) return { bootstrap, stop };
  }
  throw new Error('highwater serve ended before it printed bootstrap.servers');
}
