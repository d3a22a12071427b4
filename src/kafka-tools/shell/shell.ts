import type { ExitStatus } from '../output.ts';
import type { HereDoc } from 'unbash';
import { asShellSyntax } from '../commands/split-words.ts';
import { withoutRawBytes } from './bytes.ts';
import { RunEnded } from './host.ts';
import { isKcat } from './kcat.ts';
import { LineQueue, lineWriter, withoutBreak } from './line-queue.ts';
import { asOneLine, isLoop, missingPart, parseScript, withoutContinuation, withoutPrompt } from './parse-line.ts';
import { ShellError, type ShellEnvironment } from './process.ts';
import { runScript, type Job, type OutputKind } from './run-pipeline.ts';
import { newShellState, type ShellState } from './shell-state.ts';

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
const END_OF_INPUT = /^>?(\^[CD](\s+[(#].*)?|\p{Cc}(?<![\t\r]))\s*$/u;
const NAMES_A_TOOL =
  /^(sudo )?(\S*kafka-[a-z-]+(\.sh|\.bat)?\s+(--|\\$)|(kcat|kafkacat) -|(docker|docker[ -]compose|kubectl) (exec|run|stop|start|kill|down|-\w)\b|ssh (-\w|\S*[@\d])|systemctl (stop|start|restart|status) )/;

/** One terminal session. It reads typed lines in order, as commands or as the input of the running command. */
export class Shell {
  private readonly environment: ShellEnvironment;
  private readonly screen: Screen;
  private readonly keyboard = new LineQueue();
  private status = IDLE_STATUS;
  private state = newShellState();
  /** The shells to which `exit` returns, as after `docker exec -it broker bash`. */
  private readonly outerStates: ShellState[] = [];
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
    for (;;) {
      this.controller = new AbortController();
      this.readsKeyboard = false;
      this.update({ isRunning: false });
      const line = await this.readLine('$ ');
      if (line === null && this.controller.signal.aborted && !this.keyboard.isClosed) continue;
      if (line === null) return this.state.worstStatus;
      if (END_OF_INPUT.test(line)) continue;
      try {
        await this.runCommand(withoutPrompt(line));
      } catch (error) {
        if (!(error instanceof ShellError || error instanceof RunEnded)) throw error;
        this.screen.print(
          'rejection',
          error instanceof RunEnded ? `${this.status.command}: stopped, because another run was opened` : error.message,
        );
        this.state.worstStatus = this.state.status = 2;
        this.state.hasExited = this.state.options.has('errexit') && !this.environment.host.isInteractive;
      }
      if (!this.state.hasExited) continue;
      const { status, worstStatus } = this.state;
      const outer = this.outerStates.pop();
      if (outer === undefined) return worstStatus;
      this.state = { ...outer, status, worstStatus };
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

  /** Reads the rest of a command line and runs it. */
  private async runCommand(firstLine: string): Promise<void> {
    const { signal } = this.controller;
    if (firstLine.startsWith('#') && NAMES_A_TOOL.test(firstLine.slice(1).trim()))
      this.screen.print('rejection', 'This line is a comment. If the # is a prompt, remove it to run the command.');
    const text = await this.readCommand(firstLine);
    if (signal.aborted) return;
    const out = lineWriter((line) => this.screen.print('out', withoutRawBytes(withoutBreak(line))));
    const err = lineWriter((line) => this.screen.print('err', withoutRawBytes(withoutBreak(line))));
    const job: Job = {
      environment: this.environment,
      terminal: { read: (stop) => this.readKeyboard(stop), out: out.write, err: err.write },
      scriptCount: 0,
      iterationCount: 0,
      rejectionCount: 0,
      note: (line) => this.screen.print('rejection', line),
      started: (command, input) => {
        this.readsKeyboard = input === job.terminal.read && command === 'kafka-console-producer';
        this.update({ command, isRunning: true, recordCount: null });
      },
      countRecords: (recordCount) => this.update({ recordCount }),
      enter: (state) => {
        this.outerStates.push(this.state);
        this.state = state;
      },
    };
    await runScript(parseScript(text), { job, state: this.state, streams: job.terminal, signal });
    out.flush();
    err.flush();
  }

  /** Reads lines until a command is complete. That includes a whole loop, so that the body of a rejected one never runs. */
  private async readCommand(firstLine: string): Promise<string> {
    let [text, typed] = ['', firstLine];
    for (;;) {
      const continued = withoutContinuation(typed);
      const missing = continued === null ? missingPart(text + asShellSyntax(typed)) : 'line';
      if (missing === 'line') {
        const line = await this.readLine('> ');
        // A transcript has the continuation prompt before each line.
        const prompt = continued === null && isLoop(text + typed) ? /^> +/ : /^> +(?=-|done\b)/;
        if (line !== null)
          typed = (continued ?? typed + (/[|&]\s*$/.test(typed) ? ' ' : '\n')) + line.replace(prompt, ' ');
        else if (continued === null || this.controller.signal.aborted) return text + typed;
        else throw new ShellError('unexpected end of input: a continued line is not finished');
        continue;
      }
      if (text === '' && typed.trim() !== '') this.screen.commandRead?.(asOneLine(typed));
      text += asShellSyntax(typed);
      if (missing === null || this.controller.signal.aborted) return text;
      text = [text, ...(await this.readHereDocument(missing)), missing.delimiter?.value].join('\n');
      typed = '';
    }
  }

  private async readHereDocument(document: HereDoc): Promise<readonly string[]> {
    const delimiter = document.delimiter?.value;
    const lines: string[] = [];
    for (;;) {
      const line = await this.readLine('> ');
      if (this.controller.signal.aborted || line?.trim() === delimiter) return lines;
      if (line === null) throw new ShellError(`unexpected end of input: the here-document needs ${delimiter}`);
      // A transcript has the continuation prompt before every line.
      if (line.trim() === `> ${delimiter}`) return lines.map((one) => one.replace(/^> ?/, ''));
      lines.push(document.operator === '<<-' ? line.replace(/^\t+/, '') : line);
    }
  }

  /** Reads a line of a command's input. In a pasted transcript, the next Kafka, container or host command also ends the input. */
  private async readKeyboard(signal: AbortSignal): Promise<string | null> {
    // kcat reads the keyboard only as a producer.
    if (isKcat(this.status.command ?? '')) this.readsKeyboard = true;
    this.update({ prompt: '>' });
    const next = await this.keyboard.peek(signal);
    const isCommand = next !== null && NAMES_A_TOOL.test(withoutPrompt(next));
    const line = next === null || isCommand ? null : ((await this.keyboard.read())?.replace(/^> ?/, '') ?? null);
    if (line !== null) this.screen.echo('>', line);
    this.update({ prompt: null });
    if (line !== null && !END_OF_INPUT.test(line)) return `${line}\n`;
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
