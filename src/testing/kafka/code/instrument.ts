import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { statementOf, type Program } from '../../../engine/client/application/statements.ts';
import { addClass, SOURCE_FOLDER } from './projects.ts';

/** Makes the main class of a downloaded project call `Hook.java` at each line, after each poll and for each exception. */
export function instrument(project: string, program: Program): void {
  const path = join(project, SOURCE_FOLDER, 'Application.java');
  const lines = readFileSync(path, 'utf8').split('\n');
  const header = lines.findIndex((text) => text.includes('static void run('));
  const hooked = lines.map((text, i) => withHook(text, program, i - header)).join('\n');
  writeFileSync(path, hooked.replace('error.printStackTrace();', 'Hook.threw(error); $&'));
  addClass(project, 'Hook');
}

function withHook(text: string, program: Program, line: number): string {
  const name = program[line - 1];
  if (name === undefined || name === 'end') return text;
  if (name === 'whileTrue') return text.replace('true', `Hook.before(${line})`);
  const { block } = statementOf(name);
  if (block === 'loop') return text.replace(/: (.*)\) \{$/, `: Hook.each(${line}, () -> $1)) {`);
  if (block === 'catch') return `${text} Hook.threw(e);`;
  const pool = program.slice(0, line).includes('newPool') ? 'pool' : 'null';
  return `Hook.before(${line}); ${text}${name === 'poll' ? ` Hook.polled(records, consumer, ${pool});` : ''}`;
}
