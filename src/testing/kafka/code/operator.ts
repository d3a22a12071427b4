import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { createInterface } from 'node:readline';
import { SMALL_JVM } from '../java-process.ts';

type Command = 'createTopic' | 'writeTopic' | 'readTopic' | 'createTables' | 'writeTable' | 'readTable';

/** The client of `Operator.java`, which prepares and reads the real topics and tables. */
export class Operator {
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #waiting = new Map<string, (response: readonly string[]) => void>();
  #nextId = 0;
  #log = '';
  #hasEnded = false;

  constructor(classPath: string, bootstrap: string) {
    this.#child = spawn('java', [...SMALL_JVM, '-cp', classPath, 'example.Operator', bootstrap]);
    this.#child.stderr.on('data', (chunk: Buffer) => (this.#log = (this.#log + chunk.toString()).slice(-2000)));
    this.#child.stdin.on('error', (error) => (this.#log += `\n${error.message}`));
    createInterface(this.#child.stdout).on('line', (line) => {
      const [id = '', ...response] = line.split('\t');
      this.#waiting.get(id)?.(response);
      this.#waiting.delete(id);
    });
    this.#child.on('close', () => {
      this.#hasEnded = true;
      for (const respond of this.#waiting.values()) respond(['failed', `The operator has ended:\n${this.#log}`]);
    });
  }

  /** Runs a command on a topic, or on the database in a project's folder, and returns the orders that it reads. */
  async call(command: Command, name: string, args: readonly unknown[] = []): Promise<readonly string[]> {
    if (this.#hasEnded) throw new Error(`The operator has ended:\n${this.#log}`);
    const id = String(this.#nextId++);
    const [status, ...values] = await new Promise<readonly string[]>((resolve) => {
      this.#waiting.set(id, resolve);
      this.#child.stdin.write(`${[id, command, name, ...args].join('\t')}\n`);
    });
    if (status !== 'ok') throw new Error(`${command} ${name} failed: ${values.join(' ')}`);
    return values;
  }

  close(): void {
    this.#child.kill('SIGKILL');
  }
}
