import { spawn, spawnSync } from 'node:child_process';
import { constants } from 'node:os';

/** Runs a shell command. As in a shell, the status of one that a signal ended is 128 plus the signal's number. */
export function runCommand(
  command: string,
  variables: Readonly<Record<string, string>>,
  log: (line: string) => void,
): { readonly status: Promise<number>; readonly signal: (signal: NodeJS.Signals) => void } {
  // A terminal signals all of the command's processes itself. Otherwise they need a group of their own for that.
  const hasOwnGroup = process.platform !== 'win32' && !process.stdin.isTTY;
  const child = spawn(command, {
    detached: hasOwnGroup,
    shell: true,
    stdio: 'inherit',
    env: { ...process.env, ...variables },
  });
  const status = new Promise<number>((resolve) => {
    child.on('exit', (code, signal) => resolve(signal === null ? (code ?? 1) : 128 + constants.signals[signal]));
    child.on('error', ({ message }) => {
      log(`cannot run the command: ${message}`);
      resolve(127);
    });
  });
  const signal = (name: NodeJS.Signals): void => {
    const isRunning = child.exitCode === null && child.signalCode === null;
    if (!isRunning || child.pid === undefined) return;
    if (hasOwnGroup) process.kill(-child.pid, name);
    // Ctrl+C has already reached the whole tree, and many programs skip their clean-up after a second one.
    else if (name === 'SIGINT') child.kill(name);
    else signalTree(child.pid, name, log);
  };
  return { status, signal };
}

/** Signals a process and its descendants. A shell does not pass a signal on to the program that it waits for. */
function signalTree(root: number, signal: NodeJS.Signals, log: (line: string) => void): void {
  if (process.platform === 'win32')
    return void spawnSync('taskkill', ['/pid', String(root), '/t', '/f'], { stdio: 'inherit' });
  const { stdout, error } = spawnSync('ps', ['-A', '-o', 'pid=', '-o', 'ppid='], { encoding: 'utf8' });
  if (error !== undefined) log(`only the command's shell gets ${signal}, because ps failed: ${error.message}`);
  const rows = error === undefined ? [...stdout.matchAll(/(\d+) +(\d+)/g)] : [];
  const tree = new Set([root]);
  for (const pid of tree) {
    for (const [, child, parent] of rows) if (Number(parent) === pid) tree.add(Number(child));
    try {
      process.kill(pid, signal);
    } catch (failure) {
      const { code } = failure as NodeJS.ErrnoException;
      // ESRCH means that the process has already ended.
      if (code !== 'ESRCH') log(`cannot send ${signal} to process ${pid}: ${code}`);
    }
  }
}
