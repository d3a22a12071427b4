import { closeSync } from 'node:fs';
import { isatty } from 'node:tty';
import { runCli } from './cli.ts';

/** The errors of a pipe or socket whose reader has gone, as after `| head`. */
const READER_GONE = new Set(['EPIPE', 'ECONNRESET', 'ENOTCONN', 'EOF']);
/** The scripts with which `npm start`, `npm run highwater` and `npx highwater` run nothing but this program. */
const NPM_SCRIPT = /^(node scripts\/highwater\.mjs|["']?highwater["']?)$/;
const PARENT_POLL_MS = 200;

/** Returns a function that prints lines until the stream fails. The command runs on, so that its status is still true. */
function printerOf(stream: NodeJS.WriteStream): (line: string) => void {
  let hasFailed = false;
  stream.on('error', () => (hasFailed = true));
  return (line) => {
    if (!hasFailed) stream.write(`${line}\n`);
  };
}

/** npm passes SIGTERM on only to its shell. Some shells then end without passing it on, so their exit counts as one. */
function endWithParent(): void {
  const parent = process.ppid;
  const timer = setInterval(() => {
    if (process.ppid === parent) return;
    clearInterval(timer);
    // `serve` takes the event instead, because it knows whether the signal has reached this process too.
    if (!(process as NodeJS.EventEmitter).emit('orphaned')) process.kill(process.pid, 'SIGTERM');
  }, PARENT_POLL_MS).unref();
}

const [out, err] = [printerOf(process.stdout), printerOf(process.stderr)];
process.stdout.once('error', ({ code = '', message }: NodeJS.ErrnoException) => {
  if (READER_GONE.has(code)) return;
  err(`highwater: cannot write to standard output: ${message}`);
  process.once('exit', (status) => (process.exitCode = status || 1));
});
// Node aborts on exit if it cannot restore the settings of a terminal that has hung up, but skips a closed descriptor.
const terminals = [0, 1, 2].filter(isatty);
process.once('exit', () => {
  for (const descriptor of terminals) if (!isatty(descriptor)) closeSync(descriptor);
});
if (NPM_SCRIPT.test(process.env['npm_lifecycle_script'] ?? '')) {
  // A `highwater` that the `--run` command starts in the background may outlive its own parent.
  delete process.env['npm_lifecycle_script'];
  endWithParent();
}

process.exitCode = await runCli(process.argv.slice(2), { out, err, isTerminal: process.stdout.isTTY });
