import { createInterface } from 'node:readline';
import { isatty } from 'node:tty';
import { type ExitStatus, type Io } from '../kafka-tools/output.ts';
import { completeLine } from '../kafka-tools/shell/complete-line.ts';
import { playerHost } from '../kafka-tools/shell/player-host.ts';
import { newEnvironment } from '../kafka-tools/shell/process.ts';
import { Shell } from '../kafka-tools/shell/shell.ts';
import { findScenario } from './scenario-file.ts';

/** Runs the lines of standard input against a scenario. Returns the exit status of the last command. */
export async function runShell(argument: string, io: Io): Promise<ExitStatus> {
  const isInteractive = isatty(0);
  const host = playerHost(findScenario(argument), { isInteractive });
  const completer = (line: string): [string[], string] => [
    [...completeLine(line, host.view())],
    /[^\s|]*$/.exec(line)?.[0] ?? '',
  ];
  const lines = createInterface({
    input: process.stdin,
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
  try {
    return await shell.run();
  } finally {
    lines.close();
  }
}

/** Replaces control characters other than tabs, so that a record cannot inject terminal escape sequences. */
function withoutControls(line: string): string {
  return line.replaceAll(/(?!\t)\p{Cc}/gu, '\u{FFFD}');
}
