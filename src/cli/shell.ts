import { existsSync, statSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { Transform } from 'node:stream';
import { isatty } from 'node:tty';
import type { ClusterMode, Scenario } from '../engine/world/scenario.ts';
import { printable, type ExitStatus, type Io } from '../kafka-tools/output.ts';
import { completeLine } from '../kafka-tools/shell/complete-line.ts';
import { playerHost } from '../kafka-tools/shell/player-host.ts';
import { newEnvironment } from '../kafka-tools/shell/process.ts';
import { Shell } from '../kafka-tools/shell/shell.ts';
import { isWholeRun } from '../app/files/parse-import.ts';
import { noteStrings } from '../kafka-tools/import/note-strings.ts';
import { builtInScenario } from '../scenario/built-in/built-in-scenarios.ts';
import { importPaths } from './import-paths.ts';
import { findScenario, scenarioInMode } from './scenario-file.ts';
import { readTextFile } from './text-file.ts';
import { scenarioWarnings } from '../scenario/config-warnings.ts';

/** Runs the lines of standard input against a scenario. Returns the exit status of the last command. */
export async function runShell(
  paths: readonly string[],
  chosenMode: ClusterMode | undefined,
  io: Io,
): Promise<ExitStatus> {
  const scenario = scenarioInMode(scenarioOfPaths(paths, io), chosenMode);
  for (const { en } of scenarioWarnings(scenario)) io.err(en);
  const isInteractive = isatty(0);
  const host = playerHost(scenario, { isInteractive });
  const completer = (line: string): [string[], string] => [
    [...completeLine(line, host.view())],
    /[^\s|]*$/.exec(line)?.[0] ?? '',
  ];
  const lines = createInterface({
    input: isInteractive ? process.stdin : process.stdin.pipe(scriptDecoder()),
    crlfDelay: Infinity,
    ...(isInteractive ? { output: process.stdout, completer } : {}),
  });
  let isOpen = true;
  let prompt: string | null = null;
  const shell = new Shell(newEnvironment(host), {
    print: (kind, line) => {
      if (kind === 'rejection') io.err(withoutControls(line));
      else io.out(io.isTerminal === true ? withoutControls(line) : line);
    },
    echo: () => undefined,
    statusChanged: (status) => {
      if (!isInteractive || !isOpen || status.prompt === prompt) return;
      ({ prompt } = status);
      lines.setPrompt(prompt ?? '');
      if (prompt !== null) lines.prompt();
    },
  });
  // Some editors start a file with a byte order mark.
  lines.on('line', (line) => shell.type(line.replace(/^\u{FEFF}/u, '')));
  lines.on('SIGINT', () => {
    lines.write(null, { ctrl: true, name: 'u' });
    io.out('');
    prompt = null;
    shell.interrupt();
  });
  lines.on('close', () => {
    isOpen = false;
    if (isInteractive && prompt === null) shell.close();
    else shell.endInput();
  });
  if (isInteractive) io.out('Type help to list the commands, and exit to leave.');
  // The input may be endless, so lines that arrive after the output has closed do not run. That is not a success.
  let isCutShort = false;
  const cutShort = (): void => {
    isCutShort = true;
    shell.close();
  };
  const onOutputClosed = (): void => void lines.prependOnceListener('line', cutShort);
  process.stdout.once('error', onOutputClosed);
  try {
    return (await shell.run()) || (isCutShort ? 1 : 0);
  } finally {
    process.stdout.off('error', onOutputClosed);
    lines.close();
    // After `exit`, a pipe that is still open must not keep the process alive.
    if (!isInteractive) process.stdin.destroy();
  }
}

/** Returns the scenario that one argument names, or else imports the files without added traffic and prints the import's notes. */
function scenarioOfPaths(paths: readonly string[], io: Io): Scenario {
  const [first = ''] = paths;
  const isFile = builtInScenario(first) === undefined && existsSync(first) && statSync(first).isFile();
  if (paths.length === 1 && (!isFile || isWholeRun(readTextFile(first)))) return findScenario(first);
  const { scenario, notes } = importPaths(paths, { withProducers: false, withTopic: false });
  for (const note of notes) if (note.type !== 'configWarning') io.err(printable(noteStrings(note).en));
  return scenario;
}

/** Returns a stream that decodes piped input: UTF-8, or UTF-16 with a byte order mark, as PowerShell saves it. */
function scriptDecoder(): Transform {
  let decoder: TextDecoder | null = null;
  return new Transform({
    transform: (chunk: Uint8Array, _encoding, done) => {
      // Neither byte occurs in UTF-8.
      decoder ??= new TextDecoder(chunk[0] === 0xff ? 'utf-16le' : chunk[0] === 0xfe ? 'utf-16be' : 'utf-8');
      done(null, decoder.decode(chunk, { stream: true }));
    },
    flush: (done) => done(null, decoder?.decode()),
  });
}

/** Replaces control characters other than tabs, so that a record cannot inject terminal escape sequences. */
function withoutControls(line: string): string {
  return line.replaceAll(/(?!\t)\p{Cc}/gu, '\u{FFFD}');
}
