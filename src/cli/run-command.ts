import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { constants } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { listProcesses } from './process-table.ts';
import { MARKER_VARIABLE, ProcessTree, type TreeIdentity } from './process-tree.ts';

/** How long a command's processes may take to clean up before they are killed. */
export const CLEAN_UP_TIMEOUT_MS = 30_000;
const WAITING_NOTICE_MS = 2000;
/** npm and `timeout` pass on a signal that their process group also gets, so a repeat within this time is the same one. */
const REPEAT_MS = 500;
/** This module is two folders below the package root, both as source and compiled. */
const KILL_SCRIPT = join(dirname(fileURLToPath(import.meta.url)), '../../lib/cli/kill-command.js');

type Log = (line: string) => void;

export interface RunningCommand {
  /** The shell's exit status. After a signal, it resolves only once all of the command's processes have ended. */
  readonly status: Promise<number>;
  readonly signal: (signal: NodeJS.Signals) => void;
}

/** Runs a shell command. As in a shell, the status of one that a signal ended is 128 plus the signal's number. */
export function runCommand(command: string, variables: Readonly<Record<string, string>>, log: Log): RunningCommand {
  const isWindows = process.platform === 'win32';
  // The command can use a terminal only from this process's group. Otherwise it gets a group of its own.
  const sharedGroup =
    !isWindows && process.stdin.isTTY ? listProcesses().find(({ pid }) => pid === process.pid)?.group : undefined;
  const marker = randomUUID();
  const watchdog = isWindows ? null : startWatchdog(marker, log);
  const probe = sharedGroup === undefined ? null : startGroupProbe(log);
  const child = spawn(command, {
    detached: !isWindows && sharedGroup === undefined,
    shell: true,
    // Two readers would take each other's input.
    stdio: [process.stdin.readableFlowing === true ? 'ignore' : 'inherit', 'inherit', 'inherit'],
    env: { ...process.env, ...variables, [MARKER_VARIABLE]: marker },
  });
  const identity = child.pid === undefined ? null : { root: child.pid, group: sharedGroup ?? child.pid, marker };
  if (identity !== null) watchdog?.watch(identity);
  const { status, signal } =
    isWindows || identity === null
      ? superviseShell(child, log)
      : superviseTree(child, new ProcessTree(identity, log), probe, log);
  const stopHelpers = async (code: number): Promise<number> => {
    await Promise.all([watchdog?.stop(), probe?.stop()]);
    return code;
  };
  return { status: status.then(stopHelpers), signal };
}

/** Supervises a command on Windows, where the console sends Ctrl+C to every process and there are no other signals. */
function superviseShell(child: ChildProcess, log: Log): RunningCommand {
  const signal = (name: NodeJS.Signals): void => {
    if (name !== 'SIGINT' && isRunning(child))
      spawnSync('taskkill', ['/pid', String(child.pid), '/t', '/f'], { stdio: ['ignore', 'ignore', 'inherit'] });
  };
  return { status: statusOf(child, log), signal };
}

function superviseTree(shell: ChildProcess, tree: ProcessTree, probe: GroupProbe | null, log: Log): RunningCommand {
  const signalledMs = new Map<NodeJS.Signals, number>();
  let hasEnded = false;
  const status = statusOf(shell, log).then(async (code) => {
    if (signalledMs.size > 0 || shell.signalCode !== null) await awaitCleanUp(tree, log);
    hasEnded = true;
    return code;
  });
  const signal = (name: NodeJS.Signals): void => {
    if (hasEnded || performance.now() - (signalledMs.get(name) ?? -Infinity) < REPEAT_MS) return;
    const endsCleanUp = signalledMs.has(name) && !isRunning(shell);
    signalledMs.set(name, performance.now());
    if (name === 'SIGKILL' || endsCleanUp) tree.signal('SIGKILL');
    else if (probe === null) tree.signal(name);
    // Ctrl+C has already reached the group, and many programs skip their clean-up after a second one.
    else void probe.take().then((got) => (got === name ? tree.signalOutsideGroup(name) : tree.signal(name)));
  };
  return { status, signal };
}

/** Waits for the processes that have outlived their shell, and kills those that take too long. */
async function awaitCleanUp(tree: ProcessTree, log: Log): Promise<void> {
  const seconds = CLEAN_UP_TIMEOUT_MS / 1000;
  const notice = setTimeout(
    () => log(`Waiting up to ${seconds} s for the command's processes to end. Repeat the signal to kill them.`),
    WAITING_NOTICE_MS,
  );
  const deadline = setTimeout(() => {
    log(`Killing the command's processes, because they have not ended within ${seconds} s.`);
    tree.signal('SIGKILL');
  }, CLEAN_UP_TIMEOUT_MS);
  await tree.ended();
  clearTimeout(notice);
  clearTimeout(deadline);
}

/** Starts a shell in a session of its own, which kills the command when its pipe from this process closes. */
function startWatchdog(marker: string, log: Log): { watch(identity: TreeIdentity): void; stop(): Promise<unknown> } {
  const script = 'read -r tree; read -r _; exec "$NODE" "$KILL_SCRIPT" "$1" "$tree"';
  const shell = spawn('/bin/sh', ['-c', script, 'sh', marker], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
    env: { ...process.env, NODE: process.execPath, NODE_OPTIONS: '', KILL_SCRIPT },
  });
  const ended = statusOf(shell, log);
  shell.stdin.on('error', ({ message }) => log(`the command may outlive a killed server: ${message}`));
  return {
    watch: (identity) => void shell.stdin.write(`${JSON.stringify(identity)}\n`),
    stop: () => {
      if (isRunning(shell)) shell.kill('SIGKILL');
      return ended;
    },
  };
}

interface GroupProbe {
  /** Returns the signal that this process's entire group has received since the last call, or null. */
  take(): Promise<NodeJS.Signals | null>;
  stop(): Promise<unknown>;
}

/** Node does not report a signal's sender, so an idle process in this group shows whether the whole group got it. */
function startGroupProbe(log: Log): GroupProbe {
  const start = (): GroupProbe['take'] => {
    const idle = spawn('cat', { stdio: ['pipe', 'ignore', 'ignore'] });
    const ended = statusOf(idle, log);
    return async () => {
      idle.stdin.destroy();
      await ended;
      return idle.signalCode;
    };
  };
  let finish = start();
  return {
    take: () => {
      const received = finish();
      finish = start();
      return received;
    },
    stop: () => finish(),
  };
}

function statusOf(child: ChildProcess, log: Log): Promise<number> {
  return new Promise((resolve) => {
    child.on('exit', (code, signal) => resolve(signal === null ? (code ?? 1) : 128 + constants.signals[signal]));
    child.on('error', ({ message }) => {
      log(`cannot start a process: ${message}`);
      resolve(127);
    });
  });
}

function isRunning({ pid, exitCode, signalCode }: ChildProcess): boolean {
  return pid !== undefined && exitCode === null && signalCode === null;
}
