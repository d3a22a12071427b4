/** One command of a recorded terminal, with what it printed. */
export interface RecordedCommand {
  /** Of its `$` line, from 1. */
  readonly line: number;
  /** Command lines as they were typed; several when the recording joins them by ` / `. */
  readonly typed: readonly string[];
  /** What the recorder noted behind the command: `again`, `shop-0 to [3,2]`. */
  readonly note: string;
  readonly printed: readonly string[];
}

/** A terminal as `cli/*.txt` has it: `$ command`, what it printed, an empty line. */
export function recordedCommands(text: string): readonly RecordedCommand[] {
  const lines = text.split('\n');
  const starts = lines.flatMap((line, i) => (line.startsWith('$ ') ? [i] : []));
  return starts.map((start, n) => {
    const printed = lines.slice(start + 1, starts[n + 1] ?? lines.length);
    while (printed.at(-1) === '') printed.pop();
    const [, command = '', note = ''] = /^\$ (.*?)(?: \(([^)]*)\))?$/.exec(lines[start] ?? '') ?? [];
    return { line: start + 1, typed: separately(command), note, printed };
  });
}

/** `tool --a --b / --c` is `tool --a --b` and `tool --a --c`. */
function separately(command: string): readonly string[] {
  const [first = '', ...others] = command.split(' / ');
  const common = first.slice(0, first.lastIndexOf(' '));
  return [first, ...others.map((option) => `${common} ${option}`)];
}
