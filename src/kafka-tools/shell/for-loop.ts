import type { For } from 'unbash';
import type { ExitStatus } from '../output.ts';
import { assign } from './builtins.ts';
import { expandFields, type Expander } from './expand.ts';
import { ShellError, type ShellEnvironment } from './process.ts';
import { RANGE } from './ranges.ts';
import type { Streams } from './redirect.ts';

/** The limit for all loops of one command line. It allows a full range with another loop around it. */
const MAX_ITERATIONS = 20_000;
const MAX_OUTPUT_CHARS = 5_000_000;
/** An interactive loop yields this often, so that the screen is drawn and Ctrl-C arrives. */
const ITERATIONS_PER_YIELD = 100;

interface LoopContext {
  readonly job: { readonly environment: ShellEnvironment; readonly rejectionCount: number; iterationCount: number };
  readonly expander: Expander;
  readonly streams: Streams;
  readonly signal: AbortSignal;
}

/** Runs the body of a `for` loop once for each word. A command that the shell rejects ends the loop. */
export async function runLoop(
  { name, wordlist = [] }: For,
  { job, expander, streams, signal }: LoopContext,
  runBody: (out: Streams['out']) => Promise<ExitStatus>,
): Promise<ExitStatus> {
  const { state } = expander;
  const values: string[] = [];
  for (const word of wordlist) {
    if (word.parts?.some(({ type, text }) => type === 'BraceExpansion' && !RANGE.test(text)) === true)
      throw new ShellError(`for: ${word.text} is not supported. Use words, a range such as {1..5}, or $(seq 1 $N).`);
    const fields = await expandFields(word, expander);
    job.iterationCount += fields.length;
    if (job.iterationCount > MAX_ITERATIONS)
      throw new ShellError(`for: the loops of one command may have at most ${MAX_ITERATIONS} iterations in total`);
    values.push(...fields);
  }
  let outputChars = 0;
  const out = (text: string): void => {
    if ((outputChars += text.length) > MAX_OUTPUT_CHARS)
      throw new ShellError(`for: a loop may print at most ${MAX_OUTPUT_CHARS} characters`);
    streams.out(text);
  };
  const { rejectionCount } = job;
  let status: ExitStatus = 0;
  for (const [i, value] of values.entries()) {
    if (job.environment.host.isInteractive && i % ITERATIONS_PER_YIELD === ITERATIONS_PER_YIELD - 1)
      await new Promise((resolve) => setTimeout(resolve, 0));
    if (signal.aborted || state.hasExited) break;
    assign(state, `${name.text}=${value}`, 'keep');
    status = await runBody(out);
    if (job.rejectionCount > rejectionCount) return 2;
    // An interactive shell does not exit after an error, but its loop must end.
    if (status !== 0 && state.options.has('errexit') && job.environment.host.isInteractive) break;
  }
  return status;
}
