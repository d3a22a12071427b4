import { UsageError as OptionError } from '../commands/tool-options.ts';
import { UsageError, type ExitStatus } from '../output.ts';
import { RunEnded } from './host.ts';
import { LineQueue } from './line-queue.ts';
import type { Pipeline, Stage } from './parse-line.ts';
import { fileKey, Interrupted, ShellError, type Process, type ShellEnvironment } from './process.ts';
import { findProgram } from './programs.ts';

/** `out` and `err` are a command's standard output and error. `rejection` is an error of the shell itself. */
export type OutputKind = 'out' | 'err' | 'rejection';

/** What a session provides to the pipeline that it runs. */
export interface Job {
  readonly signal: AbortSignal;
  /** Reads the standard input of the first command. */
  read(signal: AbortSignal): Promise<string | null>;
  print(kind: OutputKind, line: string): void;
  countRecords(count: number): void;
}

/** The limit on the total size of the shell's files. */
const MAX_FILE_CHARS = 1_000_000;

/** Runs the commands of a pipeline concurrently. Returns the highest of their exit statuses. */
export async function runPipeline(pipeline: Pipeline, environment: ShellEnvironment, job: Job): Promise<ExitStatus> {
  const steps = pipeline.stages.map((stage) => ({
    stage,
    program: findProgram(stage.name),
    output: new LineQueue(),
    controller: new AbortController(),
  }));
  const { output } = pipeline;
  const print = output === null ? (line: string) => job.print('out', line) : openFile(environment, output);
  // The later commands end when their input does, so that `sort` and `wc` still print after Ctrl-C.
  job.signal.addEventListener('abort', () => {
    for (const [i, { stage, controller }] of steps.entries()) if (i === 0 || isKafkaTool(stage)) controller.abort();
  });
  const statuses = await Promise.all(
    steps.map(async ({ stage, program, output: pipe, controller: { signal } }, i) => {
      const previous = steps[i - 1];
      const process: Process = {
        ...environment,
        ...stage,
        signal,
        read: () => (previous === undefined ? job.read(signal) : previous.output.read(signal)),
        out: (line) => (i === steps.length - 1 ? print(line) : pipe.push(line)),
        err: (line) => job.print('err', line),
        countRecords: (count) => job.countRecords(count),
      };
      try {
        return await program(process);
      } catch (error) {
        return reportFailure(error, process, job);
      } finally {
        pipe.close();
        previous?.output.close();
        previous?.controller.abort();
      }
    }),
  );
  return statuses.includes(2) ? 2 : statuses.includes(1) ? 1 : 0;
}

function isKafkaTool({ name }: Stage): boolean {
  return name.startsWith('kafka-');
}

function reportFailure(error: unknown, { name }: Process, job: Job): ExitStatus {
  if (error instanceof Interrupted) return 0;
  if (error instanceof OptionError) {
    job.print('err', error.message);
    return 1;
  }
  if (error instanceof ShellError) job.print('rejection', error.message);
  else if (error instanceof UsageError) job.print('rejection', `${name}: ${error.message}`);
  else if (error instanceof RunEnded) job.print('rejection', `${name}: stopped, because another run was opened`);
  else throw error;
  return 2;
}

/** Creates or truncates a file, and returns a function that appends a line to it. */
function openFile({ files }: ShellEnvironment, output: NonNullable<Pipeline['output']>): (line: string) => void {
  const key = fileKey(output.path);
  if (key === '/dev/null') return () => undefined;
  const lines = output.appends ? [...(files.get(key) ?? [])] : [];
  files.set(key, lines);
  let charCount = [...files.values()].flat().reduce((sum, line) => sum + line.length + 1, 0);
  return (line) => {
    charCount += line.length + 1;
    if (charCount > MAX_FILE_CHARS)
      throw new ShellError(`${output.path}: the shell's files may hold ${MAX_FILE_CHARS} characters in total`);
    lines.push(line);
  };
}
