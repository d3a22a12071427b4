import type { Assignment, Command, CommandNode, ParsedScript, PipelineNode, Time } from 'unbash';
import { UsageError as OptionError } from '../commands/tool-options.ts';
import { UsageError, type ExitStatus } from '../output.ts';
import { assign } from './builtins.ts';
import { expandFields, expandText, type Expander } from './expand.ts';
import { limitLength, readFile, resolvePath } from './files.ts';
import { runLoop } from './for-loop.ts';
import { isKcat } from './kcat.ts';
import { LineQueue, lineWriter, withoutBreak } from './line-queue.ts';
import { parseScript } from './parse-line.ts';
import { FileError, Interrupted, ShellError, type Process, type Program, type ShellEnvironment } from './process.ts';
import { findProgram, isFilter } from './programs.ts';
import { redirect, type Streams } from './redirect.ts';
import { childState, type ShellState } from './shell-state.ts';
import { remoteShell } from './ssh.ts';
import { parseFlags, readText } from './text-input.ts';
import { unwrap } from './wrappers.ts';

/** `out` and `err` are a command's standard output and error. `rejection` is an error or remark of the shell itself. */
export type OutputKind = 'out' | 'err' | 'rejection';

/** What a session provides to the command line that it runs. */
export interface Job {
  readonly environment: ShellEnvironment;
  /** The keyboard and the screen. */
  readonly terminal: Streams;
  /** The number of scripts that the line has started. */
  scriptCount: number;
  /** The number of iterations that the line's loops have run or are about to run. */
  iterationCount: number;
  /** The number of the line's commands that the shell has rejected. */
  rejectionCount: number;
  note(line: string): void;
  started(command: string, input: Streams['read']): void;
  countRecords(count: number): void;
  /** Makes the session's next lines run in another shell, until `exit`. */
  enter(state: ShellState): void;
}

interface Context {
  readonly job: Job;
  readonly state: ShellState;
  readonly streams: Streams;
  readonly signal: AbortSignal;
  /** Set inside `$(...)`, where a rejection must also stop the command that would have used the output. */
  readonly isSubstitution?: true;
  /** Set inside a loop or script that is piped to or from another command, which the session shows instead. */
  readonly isPiped?: true;
}

/** One command of a pipeline, with its words expanded and its streams redirected. */
interface Stage extends Context {
  readonly name: string;
  readonly args: readonly string[];
  readonly program: Program;
}

/** Stops scripts that call themselves. */
const MAX_SCRIPTS = 100;

/** Runs pipelines that are joined by line breaks, `;`, `&&` and `||`. Returns the status of the last one that ran. */
export async function runScript(script: Pick<ParsedScript, 'commands'>, context: Context): Promise<ExitStatus> {
  const { state, signal, job } = context;
  for (const { command } of script.commands) {
    const { commands, operators } = command.type === 'AndOr' ? command : { commands: [command], operators: [] };
    for (const [i, pipeline] of commands.entries()) {
      if (signal.aborted || state.hasExited) return state.status;
      if (operators[i - 1] === (state.status === 0 ? '||' : '&&')) continue;
      const startUs = job.environment.host.nowUs();
      const statuses = await runPipeline(pipeline, context).catch((error: unknown) => [
        reportFailure(error, 'sh', context),
      ]);
      const prefixes = pipeline.type === 'Pipeline' ? pipeline.prefixes : [];
      const timer = prefixes.find((prefix) => prefix.type === 'Time');
      if (timer !== undefined) context.streams.err(elapsedText(job.environment.host.nowUs() - startUs, timer));
      const isNegated = prefixes.filter(({ type }) => type === 'Negation').length % 2 === 1;
      state.worstStatus = statuses.includes(2) ? 2 : statuses.includes(1) ? 1 : 0;
      state.status = state.options.has('pipefail') ? state.worstStatus : (statuses.at(-1) ?? 0);
      if (isNegated) state.worstStatus = state.status = state.status === 0 ? 1 : 0;
      else if (state.status !== 0 && i === operators.length && state.options.has('errexit')) {
        // Ending an interactive session would hide the error.
        state.hasExited = !job.environment.host.isInteractive;
        return state.status;
      }
    }
  }
  return state.status;
}

/** Formats the virtual time that a pipeline took, as Bash's `time` does. No CPU time is simulated, so none is printed. */
function elapsedText(elapsedUs: number, { posix }: Time): string {
  const ms = Math.round(elapsedUs / 1000);
  if (posix !== undefined) return `real ${(ms / 1000).toFixed(2)}\n`;
  return `\nreal\t${Math.floor(ms / 60_000)}m${((ms % 60_000) / 1000).toFixed(3)}s\n`;
}

/** Runs the commands of a pipeline concurrently and returns their statuses. None runs if one of them is unknown. */
async function runPipeline(node: PipelineNode, context: Context): Promise<readonly ExitStatus[]> {
  const { commands, operators } = node.type === 'Pipeline' ? node : { commands: [node], operators: [] };
  const steps: { stage: Stage; pipe: LineQueue; flush: () => void; controller: AbortController }[] = [];
  for (const [i, command] of commands.entries()) {
    const [pipe, input] = [new LineQueue(), steps.at(-1)?.pipe];
    const { write, flush } = lineWriter((line) => pipe.push(line));
    const streams: Streams = {
      read: input === undefined ? context.streams.read : (signal) => input.read(signal),
      out: i === operators.length ? context.streams.out : write,
      err: operators[i] === '|&' ? write : context.streams.err,
    };
    const state = commands.length === 1 ? context.state : structuredClone(context.state);
    const own: Context = { ...context, state, streams, ...(commands.length > 1 && { isPiped: true }) };
    steps.push({
      stage: await (command.type === 'Command' ? prepare(command, own) : prepareLoop(command, own)),
      pipe,
      flush,
      controller: new AbortController(),
    });
  }
  if (context.signal.aborted) return [];
  const tool = steps.find(({ stage }) => stage.name.startsWith('kafka-') || isKcat(stage.name));
  const shown = (tool ?? (context.isPiped === true ? undefined : steps[0]))?.stage;
  if (shown !== undefined && shown.name !== '') context.job.started(shown.name, shown.streams.read);
  // Filters such as `sort` end when their input does, so that they still print after Ctrl-C.
  const interrupt = (): void => {
    for (const [i, { stage, controller }] of steps.entries()) if (i === 0 || !isFilter(stage.name)) controller.abort();
  };
  context.signal.addEventListener('abort', interrupt);
  return Promise.all(
    steps.map(async ({ stage, pipe, flush, controller }, i) => {
      try {
        return await stage.program(processOf(stage, controller.signal));
      } catch (error) {
        return reportFailure(error, stage.name, stage);
      } finally {
        flush();
        pipe.close();
        steps[i - 1]?.pipe.close();
        steps[i - 1]?.controller.abort();
      }
    }),
  ).finally(() => context.signal.removeEventListener('abort', interrupt));
}

/** Returns what expands the words of a command, and records the status of its last `$(...)`. */
function expanderOf(context: Context): Expander & Pick<ShellEnvironment, 'files'> & { lastStatus: ExitStatus } {
  const capture = async (script: ParsedScript): Promise<string> => {
    let output = '';
    const out = (text: string): void => limitLength('the output of $(...)', (output += text).length);
    // The earlier commands of a pipeline have not started yet, so reading from them would never end.
    const streams = { ...context.streams, out, read: () => Promise.resolve(null) };
    expander.lastStatus = await runScript(script, {
      ...context,
      state: structuredClone(context.state),
      streams,
      isSubstitution: true,
    });
    return output;
  };
  const expander = { state: context.state, capture, files: context.job.environment.files, lastStatus: 0 as ExitStatus };
  return expander;
}

async function prepareLoop(node: CommandNode, context: Context): Promise<Stage> {
  const { command: loop, redirects } = node.type === 'Redirected' ? node : { command: node, redirects: [] };
  if (loop.type !== 'For') throw new Error(`parseScript accepted a ${loop.type}`);
  let { streams } = context;
  for (const one of redirects) streams = await redirect(streams, one, expanderOf(context));
  const program: Program = ({ signal }) => {
    const own = { ...context, streams, signal };
    return runLoop(loop, { ...own, expander: expanderOf(own) }, (out) =>
      runScript(loop.body, { ...own, streams: { ...streams, out } }),
    );
  };
  return { ...context, streams, name: 'for', args: [], program };
}

async function prepare(command: Command, context: Context): Promise<Stage> {
  const expander = expanderOf(context);
  const { files, capture } = expander;
  const words = await expandWords(command, expander);
  const { name, args, container, folder, assignments } = unwrap(words, (path) =>
    files.has(resolvePath(context.state.folder, path)),
  );
  const own = command.prefix.filter((node) => node.type === 'Assignment');
  const isIsolated = words.length > 0 && (own.length + assignments.length > 0 || container !== null);
  const state = isIsolated
    ? {
        ...structuredClone(context.state),
        ...(container !== null && { container, isHost: false }),
        folder: resolvePath(context.state.folder, folder),
      }
    : context.state;
  for (const node of own)
    assign(state, await expandAssignment(node, { state, capture }), isIsolated ? 'export' : 'keep');
  for (const text of assignments) assign(state, text, 'export');
  if (state.options.has('xtrace') && words.length > 0) context.streams.err(`+ ${words.join(' ')}\n`);
  let { streams } = context;
  const program: Program =
    words.length === 0
      ? () => expander.lastStatus
      : ['sh', 'bash', 'source', '.'].includes(name)
        ? (process) => runNested(process, { ...context, streams })
        : name === 'ssh'
          ? (process) => runNested(remoteShell(process), { ...context, streams })
          : findProgram(name);
  for (const node of command.redirects) streams = await redirect(streams, node, expander);
  return { ...context, state, streams, name, args, program };
}

async function expandWords({ name, args }: Command, expander: Expander): Promise<readonly string[]> {
  const words: string[] = [];
  let length = 0;
  for (const word of name === undefined ? [] : [name, ...args]) {
    const fields = word.type === 'Word' ? await expandFields(word, expander) : [await expandAssignment(word, expander)];
    // Every address leads to the simulated cluster, so a variable that is not set may stand for one.
    if (fields.length === 0 && /^--(bootstrap-server|broker-list)$/.test(words.at(-1) ?? '')) words.push(word.text);
    limitLength('a command', (length += fields.join(' ').length));
    for (const field of fields) words.push(field);
  }
  return words;
}

async function expandAssignment({ name, value, append, index, text }: Assignment, expander: Expander): Promise<string> {
  if (value.type !== 'Word' || index !== undefined) throw new ShellError(`${text}: arrays are not supported`);
  return `${name}=${append === true ? (expander.state.variables.get(name) ?? '') : ''}${await expandText(value, expander)}`;
}

/** Implements `sh` and `source`. The commands come from `-c`, a file, standard input or the session's next lines. */
async function runNested(process: Process, context: Context): Promise<ExitStatus> {
  const { name, signal } = process;
  const { job, streams } = context;
  if (++job.scriptCount > MAX_SCRIPTS)
    throw new ShellError(`${name}: one line may start at most ${MAX_SCRIPTS} scripts`);
  const {
    flags,
    operands: [source, ...parameters],
  } = parseFlags(process, 'celis');
  const state = name.endsWith('sh') ? childState(process.state) : process.state;
  if (source === undefined && (flags.has('c') || state === process.state))
    throw new ShellError(`${name}: an argument is missing`);
  if (flags.has('e')) state.options.add('errexit');
  for (const [i, value] of parameters.entries()) state.variables.set(String(flags.has('c') ? i : i + 1), value);
  if (source === undefined && streams.read === job.terminal.read) {
    job.enter(state);
    return 0;
  }
  const text = source === undefined ? await readText(process, []) : flags.has('c') ? source : readFile(process, source);
  return runScript(parseScript(text), { ...context, state, signal });
}

function processOf({ job, name, args, state, streams }: Stage, signal: AbortSignal): Process {
  return {
    ...job.environment,
    name,
    args,
    state,
    signal,
    readsTerminal: streams.read === job.terminal.read,
    readRaw: () => streams.read(signal),
    read: () => streams.read(signal).then((line) => (line === null ? null : withoutBreak(line))),
    write: streams.out,
    out: (line) => streams.out(`${line}\n`),
    err: (line) => streams.err(`${line}\n`),
    note: (line) => job.note(line),
    countRecords: (count) => job.countRecords(count),
  };
}

/** Prints why a command failed and returns its status. Throws what must also stop the commands around it. */
function reportFailure(error: unknown, name: string, { job, streams, isSubstitution }: Context): ExitStatus {
  if (error instanceof Interrupted) return 0;
  if (error instanceof OptionError || (error instanceof FileError && streams.err !== job.terminal.err)) {
    streams.err(`${error.message}\n`);
    return 1;
  }
  if (isSubstitution === true) throw error;
  job.rejectionCount++;
  if (error instanceof ShellError) job.note(error.message);
  else if (error instanceof UsageError) job.note(`${name}: ${error.message}`);
  else throw error;
  return 2;
}
