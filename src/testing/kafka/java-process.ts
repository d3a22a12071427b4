import { execFile, spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { closeSync, openSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

/** These options keep a short-lived JVM small and quick to start. */
export const SMALL_JVM: readonly string[] = ['-Xmx256m', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC'];
const TIMEOUT_MS = 600_000;

/** The exit status and output of a program. */
export interface ProgramResult {
  readonly status: number | null;
  readonly out: string;
  readonly err: string;
}

/** Runs a program until it exits or times out. The status is null after a timeout. */
export function runProgram(
  program: string,
  args: readonly string[],
  options: { readonly timeoutMs: number; readonly input?: string },
): ProgramResult {
  const { timeoutMs, input = '' } = options;
  const ended = spawnSync(program, args, {
    encoding: 'utf8',
    timeout: timeoutMs,
    killSignal: 'SIGKILL',
    input,
    maxBuffer: 1 << 28,
  });
  return {
    status: ended.status,
    out: ended.stdout ?? '',
    err: ended.error === undefined ? (ended.stderr ?? '') : `${ended.stderr ?? ''}\n${ended.error.message}`,
  };
}

/** Runs a program without blocking this thread, and returns its standard output. Throws if it fails. */
export async function outputOf(
  [program = '', ...args]: readonly string[],
  { input = '', cwd }: { readonly input?: string; readonly cwd?: string } = {},
): Promise<string> {
  const running = promisify(execFile)(program, args, { cwd, timeout: TIMEOUT_MS, maxBuffer: 1 << 26 });
  running.child.stdin?.end(input);
  try {
    return (await running).stdout;
  } catch (error) {
    // Maven reports its errors on the standard output.
    const { stdout = '' } = error as { readonly stdout?: string };
    throw new Error(`${String(error).slice(-2000)}\n${stdout.slice(-2000)}`, { cause: error });
  }
}

/** A background process whose output goes to a log file. */
export class Server {
  private readonly child: ChildProcess;
  readonly name: string;
  readonly logPath: string;

  private constructor(child: ChildProcess, name: string, logPath: string) {
    this.child = child;
    this.name = name;
    this.logPath = logPath;
  }

  static start(
    name: string,
    command: { readonly program: string; readonly words: readonly string[] },
    logPath: string,
  ): Server {
    const log = openSync(logPath, 'w');
    const child = spawn(command.program, command.words, { stdio: ['ignore', log, log] });
    closeSync(log);
    return new Server(child, name, logPath);
  }

  get pid(): number | undefined {
    return this.child.pid;
  }

  get log(): string {
    return readFileSync(this.logPath, 'utf8');
  }

  get hasEnded(): boolean {
    return this.child.exitCode !== null || this.child.signalCode !== null;
  }

  /** Waits until the log matches the pattern. Throws if the process exits or the timeout expires first. */
  async waitForLog(pattern: RegExp, timeoutMs: number): Promise<void> {
    const untilMs = performance.now() + timeoutMs;
    while (!pattern.test(this.log)) {
      if (this.hasEnded)
        throw new Error(`${this.name} ended before it logged ${pattern.source}:\n${lastLines(this.log)}`);
      if (performance.now() > untilMs)
        throw new Error(`${this.name} did not log ${pattern.source} in ${timeoutMs} ms:\n${lastLines(this.log)}`);
      await sleep(100);
    }
  }

  /** Sends SIGTERM, then SIGKILL after the timeout. Returns true if SIGTERM was enough. */
  async stop(timeoutMs: number): Promise<boolean> {
    const untilMs = performance.now() + timeoutMs;
    this.child.kill('SIGTERM');
    while (!this.hasEnded && performance.now() < untilMs) await sleep(100);
    if (this.hasEnded) return true;
    this.kill();
    return false;
  }

  kill(): void {
    if (!this.hasEnded) this.child.kill('SIGKILL');
  }
}

function lastLines(text: string): string {
  return text.split('\n').slice(-15).join('\n');
}
