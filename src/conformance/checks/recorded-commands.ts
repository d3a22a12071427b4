import { toolNameOf } from '../../kafka-tools/commands/run-tool.ts';

/** A command from a recorded terminal session, with its output. */
export interface RecordedCommand {
  /** The 1-based number of its `$` line. */
  readonly line: number;
  /** The command lines as typed. There are several if the recording joins them with ` / `. */
  readonly typed: readonly string[];
  /** The recorder's note after the command, such as `again` or `shop-0 to [3,2]`. */
  readonly note: string;
  readonly printed: readonly string[];
}

/** Parses a `cli/*.txt` session, in which `$ command` is followed by its output, an optional exit code and an empty line. */
export function recordedCommands(text: string): readonly RecordedCommand[] {
  const lines = text.split('\n');
  const starts = lines.flatMap((line, i) => (line.startsWith('$ ') ? [i] : []));
  return starts.map((start, n) => {
    const printed = lines.slice(start + 1, starts[n + 1] ?? lines.length);
    while (/^(\(exit code \d+\))?$/.test(printed.at(-1) ?? '-')) printed.pop();
    const [, command = '', note = ''] = /^\$ (.*?)(?: \(([^)]*)\))?$/.exec(lines[start] ?? '') ?? [];
    return { line: start + 1, typed: splitCommands(command), note, printed };
  });
}

/** Expands `tool --a --b / --c` to `tool --a --b` and `tool --a --c`. */
function splitCommands(command: string): readonly string[] {
  const [first = '', ...others] = command.split(' / ');
  const common = first.slice(0, first.lastIndexOf(' '));
  return [first, ...others.map((option) => `${common} ${option}`)];
}

/** Returns the name of the tool that a command runs. */
export function toolOf({ typed: [line = ''] }: RecordedCommand): string {
  return toolNameOf(line.split(' ')[0] ?? '');
}
