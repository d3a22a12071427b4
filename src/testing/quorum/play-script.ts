import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { required } from '../../engine/kernel/assert.ts';
import { NODE_COMMANDS } from './node-commands.ts';
import { REQUEST_COMMANDS } from './request-commands.ts';
import { Script } from './script.ts';

const COMMANDS = { ...NODE_COMMANDS, ...REQUEST_COMMANDS };
const INDENT = '    ';

export function scriptsIn(folder: URL): (readonly [name: string, path: string])[] {
  return readdirSync(folder).map((name) => [name, fileURLToPath(new URL(name, folder))]);
}

/** Runs a script, and returns its text with the actual trace in place of the indented lines. */
export function playScript(path: string): string {
  const script = new Script();
  return readFileSync(path, 'utf8')
    .split(/\r?\n/)
    .filter((line) => !line.startsWith(INDENT))
    .flatMap((line) => {
      if (line !== '' && !line.startsWith('#')) runCommand(script, line);
      return [line, ...script.output.splice(0).map((output) => INDENT + output)];
    })
    .join('\n');
}

function runCommand(script: Script, line: string): void {
  const [name = '', ...rest] = line.split(' ');
  const words = rest.filter((word) => !word.includes('='));
  const pairs = rest.filter((word) => word.includes('=')).map((word) => word.split('=') as [string, string]);
  required(COMMANDS[name], `a command, got ${line}`)(script, {
    words,
    ids: words.map(Number),
    options: Object.fromEntries(pairs),
  });
  script.quorum.stabilize();
}
