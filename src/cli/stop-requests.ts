import { finished } from 'node:stream';
import { CLEAN_UP_TIMEOUT_MS } from './run-command.ts';
import type { ServeArguments } from './serve-options.ts';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * Reports the signals that ask `serve` to stop, and returns the function that ends this. The loss of the process that
 * started it counts as SIGTERM, and later as SIGKILL, because that process can no longer send one.
 */
export function onStopRequest(
  { exitOnStdinClose }: Pick<ServeArguments, 'exitOnStdinClose'>,
  listener: (signal: NodeJS.Signals) => void,
  log: (line: string) => void,
): () => void {
  let isSignalled = false;
  let deadline: NodeJS.Timeout | undefined;
  const onSignal = (signal: NodeJS.Signals): void => {
    isSignalled = true;
    listener(signal);
  };
  const onOrphaned = (): void => {
    if (!isSignalled) {
      log('Stopping, because standard input has closed or the parent process has ended.');
      onSignal('SIGTERM');
    }
    deadline ??= setTimeout(() => listener('SIGKILL'), CLEAN_UP_TIMEOUT_MS);
  };
  for (const signal of SIGNALS) process.on(signal, onSignal);
  // The entry point emits this event when npm's shell has ended.
  process.on('orphaned', onOrphaned);
  const unwatchInput = exitOnStdinClose ? finished(process.stdin.resume(), { writable: false }, onOrphaned) : null;
  return () => {
    for (const signal of SIGNALS) process.off(signal, onSignal);
    process.off('orphaned', onOrphaned);
    clearTimeout(deadline);
    if (unwatchInput === null) return;
    unwatchInput();
    process.stdin.destroy();
  };
}
