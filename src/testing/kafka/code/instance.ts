import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { constants } from 'node:os';
import { createInterface } from 'node:readline';
import type { Program } from '../../../engine/client/application/statements.ts';
import { Progress, type Point } from './progress.ts';

export interface Thrown {
  readonly line: number;
  readonly error: string;
  readonly message: string;
}

export interface Launch {
  readonly project: string;
  readonly program: Program;
  /** The arguments of `java`. */
  readonly words: readonly string[];
  /** The line runs once the returned promise has resolved. It must not reject. */
  readonly beforeLine: (point: Point, instance: Instance) => Promise<void>;
}

/** One JVM that runs an instrumented application. */
export class Instance {
  readonly progress: Progress;
  readonly thrown: Thrown[] = [];
  /** The exit code as a shell reports it, or null while the JVM runs. */
  exitCode: number | null = null;
  /** The consumer's position after its last poll, or -1. */
  position = -1;
  /** The end of the standard error. */
  log = '';
  readonly #child: ChildProcessWithoutNullStreams;
  #line = 0;
  #taskCount = 0;

  constructor({ project, program, words, beforeLine }: Launch) {
    this.progress = new Progress(program);
    this.#child = spawn('java', words, { cwd: project });
    this.#child.stderr.on('data', (chunk: Buffer) => (this.log = (this.log + chunk.toString()).slice(-1500)));
    // A JVM that was killed before a line can no longer be told to run it.
    this.#child.stdin.on('error', (error) => (this.log += `\n${error.message}`));
    this.#child.on('close', (code, signal) => (this.exitCode = code ?? 128 + constants.signals[signal ?? 'SIGKILL']));
    createInterface(this.#child.stdout).on('line', (text) => {
      const [type, first = '', ...rest] = text.split(' ');
      if (type === 'line') {
        this.#line = Number(first);
        void beforeLine(this.progress.reach(this.#line), this).then(() => this.#child.stdin.write('\n'));
      } else if (type === 'polled') {
        this.progress.receive(Number(first));
        [this.position, this.#taskCount] = [Number(rest[0]), Number(rest[1])];
      } else if (type === 'threw') this.thrown.push({ line: this.#line, error: first, message: rest.join(' ') });
      else this.log += `\n${text}`;
    });
  }

  /** Returns whether the application only waits for new orders. */
  get isIdle(): boolean {
    return this.exitCode === null && this.progress.idleRounds >= 2 && this.#taskCount === 0;
  }

  signal(name: 'SIGKILL' | 'SIGSTOP' | 'SIGCONT'): void {
    this.#child.kill(name);
  }
}
