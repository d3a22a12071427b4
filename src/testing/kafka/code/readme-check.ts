import { spawn, type ChildProcess } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { required } from '../../../engine/kernel/assert.ts';
import { applicationWith } from '../../../lessons/code/exercise-code.ts';
import { billOnce } from '../../../lessons/course/code/consumers.ts';
import { ORDERS } from '../../../lessons/course/code/exercise.ts';
import { difference } from '../report.ts';
import { writeProperties } from '../server-properties.ts';
import { outputOf } from '../java-process.ts';
import { unpackProject } from './projects.ts';

const TIMEOUT_MS = 120_000;

/** The download of one solution, which is built and run with the commands of its README. */
export class ReadmeProject {
  readonly #folder: string;

  constructor(folder: string) {
    const exercise = required(billOnce.code, 'an exercise');
    const options = { name: exercise.client, database: {}, orders: ORDERS };
    this.#folder = unpackProject(join(folder, 'read me'), applicationWith(exercise, exercise.solution), options);
  }

  /** Builds the project with Maven, and returns the class path of its libraries. */
  async build(): Promise<string> {
    await outputOf(this.#command(/^mvn /), { cwd: this.#folder });
    const libraries = join(this.#folder, 'target', 'lib');
    return readdirSync(libraries)
      .map((name) => join(libraries, name))
      .join(delimiter);
  }

  /** Bills the sample orders with two instances, and returns how the result differs from the expected one, or null. */
  async run(bootstrap: string): Promise<string | null> {
    const cwd = this.#folder;
    const byOption = ['--bootstrap-server', bootstrap];
    const byFile = [
      '--command-config',
      writeProperties(join(cwd, 'client.properties'), [`bootstrap.servers=${bootstrap}`]),
    ];
    await outputOf([...this.#command(/ setup$/), ...byOption], { cwd });
    const children: ChildProcess[] = [];
    let output = '';
    const start = (pattern: RegExp, options: readonly string[]): ChildProcess => {
      const [program = '', ...args] = this.#command(pattern);
      const child = spawn(program, [...args, ...options], { cwd });
      for (const stream of [child.stdout, child.stderr])
        stream.on('data', (chunk: Buffer) => (output += chunk.toString()));
      children.push(child);
      return child;
    };
    const waitUntil = async (holds: () => boolean): Promise<void> => {
      for (const endMs = performance.now() + TIMEOUT_MS; !holds(); await sleep(200))
        if (performance.now() > endMs) throw new Error(`The README's commands got stuck:\n${output.slice(-2000)}`);
    };
    try {
      const watch = start(/ watch$/, byOption);
      await waitUntil(() => output.includes('Table bills: 0'));
      const instances = [start(/\.jar$/, byOption), start(/ --instance /, byFile)];
      await waitUntil(() => output.includes(`Table bills: ${ORDERS.length}`));
      for (const instance of instances) instance.kill('SIGTERM');
      await waitUntil(() => instances.every(({ exitCode }) => exitCode !== null));
      // The rows must survive a crash of the process that serves the database.
      watch.kill('SIGKILL');
      const shown = await outputOf([...this.#command(/ show$/), ...byFile], { cwd });
      const list = `${ORDERS.length}\n${ORDERS.map((order) => `  ${order}\n`).join('')}`;
      const expected = `Table requests: 0\nTable orders: 0\nTable outbox: 0\nTable bills: ${list}Topic orders: ${list}`;
      return difference(
        `${shown}exit codes ${instances.map(({ exitCode }) => exitCode).join()}`,
        `${expected}exit codes 143,143`,
      );
    } finally {
      for (const child of children) child.kill('SIGKILL');
    }
  }

  /** Returns the words of the README's first command that matches a pattern. */
  #command(pattern: RegExp): readonly string[] {
    const commands = readFileSync(join(this.#folder, 'README.md'), 'utf8').match(/(?<=^ {4})\S.*/gm) ?? [];
    return required(
      commands.find((command) => pattern.test(command)),
      `a command like ${pattern.source}`,
    ).split(' ');
  }
}
