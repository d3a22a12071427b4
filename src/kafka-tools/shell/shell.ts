import type { ExitStatus } from '../output.ts';
import { LineQueue, queueOf } from './line-queue.ts';
import { continuedText, parsePipeline, withoutPrompt, type Input } from './parse-line.ts';
import { readFile, ShellError, type ShellEnvironment } from './process.ts';
import { runPipeline, type OutputKind } from './run-pipeline.ts';

/** What a session is doing. */
export interface ShellStatus {
  /** `$ ` before a command, `> ` inside one, `>` for a command's input, and null while the shell is busy. */
  readonly prompt: '$ ' | '> ' | '>' | null;
  /** The name of the running or last command, or null before the first. */
  readonly command: string | null;
  readonly isRunning: boolean;
  /** The number of records that the command has sent or received, or null if it has reported none. */
  readonly recordCount: number | null;
}

/** The display of a session. */
export interface Screen {
  print(kind: OutputKind, line: string): void;
  /** Called with each typed line when the shell reads it. */
  echo(prompt: string, line: string): void;
  statusChanged(status: ShellStatus): void;
  /** Called with each complete command line, with its continuation lines joined. */
  commandRead?(line: string): void;
}

export const IDLE_STATUS: ShellStatus = { prompt: '$ ', command: null, isRunning: false, recordCount: null };

/** Matches Ctrl-C or Ctrl-D as a line: the control character, or the way a transcript prints it. */
const END_OF_INPUT = /^>?(\^[CD]|\p{Cc}(?<![\t\r]))\s*$/u;
const NAMES_A_TOOL = /^\S*kafka-[a-z-]+(\.sh|\.bat)?\s+--/;

/** One terminal session. It reads typed lines in order, as commands or as the input of the running command. */
export class Shell {
  private readonly environment: ShellEnvironment;
  private readonly screen: Screen;
  private readonly keyboard = new LineQueue();
  private status = IDLE_STATUS;
  /** Interrupts the current command, from its first line until it ends. */
  private controller = new AbortController();
  /** Whether the running command takes its input from the keyboard and Ctrl-C has not ended it yet. */
  private readsKeyboard = false;

  constructor(environment: ShellEnvironment, screen: Screen) {
    this.environment = environment;
    this.screen = screen;
  }

  /** Runs commands until the input ends or `exit` is typed. Returns the exit status of the last one. */
  async run(): Promise<ExitStatus> {
    let status: ExitStatus = 0;
    for (;;) {
      this.controller = new AbortController();
      this.readsKeyboard = false;
      this.update({ isRunning: false });
      const line = await this.readLine('$ ');
      if (line === null && this.controller.signal.aborted && !this.keyboard.isClosed) continue;
      if (line === null || withoutPrompt(line).trim() === 'exit') return status;
      if (END_OF_INPUT.test(line)) continue;
      try {
        status = (await this.runCommand(withoutPrompt(line))) ?? status;
      } catch (error) {
        if (!(error instanceof ShellError)) throw error;
        this.screen.print('rejection', error.message);
        status = 2;
      }
    }
  }

  type(line: string): void {
    this.keyboard.push(line);
  }

  /** Ends the input. The lines that were already typed still run. */
  endInput(): void {
    this.keyboard.close();
  }

  /** Handles Ctrl-C. A console producer first sends the lines that were typed, unless Ctrl-C is pressed again. */
  interrupt(): void {
    if (this.readsKeyboard) {
      this.readsKeyboard = false;
      return this.keyboard.push('^C');
    }
    this.screen.echo(this.status.prompt ?? '', '^C');
    this.keyboard.clear();
    this.controller.abort();
  }

  /** Interrupts the running command and ends the session. */
  close(): void {
    this.keyboard.clear();
    this.keyboard.close();
    this.controller.abort();
  }

  /** Reads the rest of a command and runs it. Returns null if there was nothing to run. */
  private async runCommand(firstLine: string): Promise<ExitStatus | null> {
    const { signal } = this.controller;
    if (firstLine.startsWith('#') && NAMES_A_TOOL.test(firstLine.slice(1).trim()))
      this.screen.print('rejection', 'This line is a comment. If the # is a prompt, remove it to run the command.');
    let text = firstLine;
    for (let start = continuedText(text); start !== null; start = continuedText(text)) {
      const line = await this.readLine('> ');
      if (signal.aborted) return null;
      if (line === null) throw new ShellError('unexpected end of input: a quote or a continued line is not finished');
      text = start + line.replace(/^> +(?=-)/, ' ');
    }
    if (text.trim() !== '') this.screen.commandRead?.(text);
    const pipeline = parsePipeline(text);
    const input = pipeline.input === null ? null : queueOf(await this.readInput(pipeline.input));
    const [first] = pipeline.stages;
    if (first === undefined || signal.aborted) return null;
    const command = pipeline.stages.find(({ name }) => name.startsWith('kafka-'))?.name ?? first.name;
    this.readsKeyboard = input === null && first.name === 'kafka-console-producer';
    this.update({ command, isRunning: true, recordCount: null });
    return runPipeline(pipeline, this.environment, {
      signal,
      read: (stop) => (input === null ? this.readKeyboard(stop) : input.read(stop)),
      print: (kind, line) => this.screen.print(kind, line),
      countRecords: (recordCount) => this.update({ recordCount }),
    });
  }

  private async readInput(input: Input): Promise<readonly string[]> {
    if (input.kind === 'file') return readFile(this.environment, input.path);
    if (input.kind === 'text') return input.text.split('\n');
    const lines: string[] = [];
    for (;;) {
      const line = await this.readLine('> ');
      if (this.controller.signal.aborted || line?.trim() === input.delimiter) return lines;
      if (line === null) throw new ShellError(`unexpected end of input: the here-document needs ${input.delimiter}`);
      // A transcript has the continuation prompt before every line.
      if (line.trim() === `> ${input.delimiter}`) return lines.map((one) => one.replace(/^> ?/, ''));
      lines.push(input.stripsTabs ? line.replace(/^\t+/, '') : line);
    }
  }

  /** Reads a line of a command's input. In a pasted transcript, the next prompt with a Kafka tool also ends the input. */
  private async readKeyboard(signal: AbortSignal): Promise<string | null> {
    this.update({ prompt: '>' });
    const next = await this.keyboard.peek(signal);
    const isCommand = next !== null && withoutPrompt(next) !== next && NAMES_A_TOOL.test(withoutPrompt(next));
    const line = next === null || isCommand ? null : ((await this.keyboard.read())?.replace(/^>/, '') ?? null);
    if (line !== null) this.screen.echo('>', line);
    this.update({ prompt: null });
    if (line !== null && !END_OF_INPUT.test(line)) return line;
    this.readsKeyboard = false;
    return null;
  }

  private async readLine(prompt: '$ ' | '> '): Promise<string | null> {
    this.update({ prompt });
    const line = await this.keyboard.read(this.controller.signal);
    if (line !== null) this.screen.echo(prompt, line);
    this.update({ prompt: null });
    return line;
  }

  private update(changes: Partial<ShellStatus>): void {
    this.status = { ...this.status, ...changes };
    this.screen.statusChanged(this.status);
  }
}
