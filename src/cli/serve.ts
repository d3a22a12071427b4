import { spawn } from 'node:child_process';
import { constants } from 'node:os';
import type { Scenario } from '../engine/world/scenario.ts';
import { printable, UsageError, type Io } from '../kafka-tools/output.ts';
import { ClusterError, type ClusterOptions } from '../serve/run/api.ts';
import { serveCluster, type ServedCluster } from '../serve/cluster.ts';
import { offerPage } from './offer-page.ts';

export interface ServeArguments extends Pick<
  ClusterOptions,
  'brokers' | 'mode' | 'timing' | 'port' | 'host' | 'advertisedHost' | 'record'
> {
  /** The memory budget in MiB. */
  readonly memory?: number;
  readonly open: boolean;
  /** The shell command to run against the cluster. */
  readonly run?: string;
}

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Serves a cluster until a signal arrives or the `--run` command ends, and returns the exit status. */
export async function serve(scenario: string | undefined, args: ServeArguments, io: Io): Promise<number> {
  const served = await start(scenario, args, io);
  const { cluster, run } = served;
  const bootstrapServers = cluster.bootstrapServers.join(',');
  const failed = new Promise<number>((resolve) => run.subscribe({ stopped: () => resolve(1) }));
  const child = args.run === undefined ? null : { command: args.run, bootstrapServers };
  let onSignal: (signal: NodeJS.Signals) => void = () => undefined;
  const interrupted = new Promise<number>((resolve) => (onSignal = () => resolve(0)));
  const handleSignal = (signal: NodeJS.Signals): void => onSignal(signal);
  for (const signal of SIGNALS) process.on(signal, handleSignal);
  try {
    io.out(`bootstrap.servers=${bootstrapServers}`);
    await offerPage(served, args, io);
    if (child === null) {
      io.err('Data lives in memory and is lost when the cluster stops. Ctrl+C stops it.');
      return await Promise.race([failed, interrupted]);
    }
    const command = runCommand(child, io);
    onSignal = command.signal;
    const status = await command.status;
    return status === 0 && run.stopReason !== null ? 1 : status;
  } finally {
    for (const signal of SIGNALS) process.off(signal, handleSignal);
    await cluster.stop();
  }
}

async function start(scenario: string | undefined, args: ServeArguments, io: Io): Promise<ServedCluster> {
  const { memory, open: _open, run: _run, ...options } = args;
  const log = (line: string): void => io.err(`highwater: ${printable(line)}`);
  try {
    return await serveCluster(
      { ...options, ...(memory === undefined ? {} : { memoryMiB: memory }), log },
      { scenario: scenario === undefined ? null : await scenarioToServe(scenario) },
    );
  } catch (error) {
    throw error instanceof ClusterError ? new UsageError(error.message.replace(/\.$/, '')) : error;
  }
}

async function scenarioToServe(argument: string): Promise<Scenario> {
  const { scenario, recording } = (await import('./scenario-file.ts')).findRun(argument);
  if (recording !== null) throw new UsageError(`${argument} is a recording; replay it with 'highwater run'`);
  return scenario;
}

/** Runs a shell command. As in a shell, the status of one that a signal ended is 128 plus the signal's number. */
function runCommand(
  { command, bootstrapServers }: { readonly command: string; readonly bootstrapServers: string },
  io: Io,
): { readonly status: Promise<number>; readonly signal: (signal: NodeJS.Signals) => void } {
  // A terminal signals all of the command's processes itself. Otherwise they need a group of their own for that.
  const hasOwnGroup = process.platform !== 'win32' && !process.stdin.isTTY;
  const child = spawn(command, {
    detached: hasOwnGroup,
    shell: true,
    stdio: 'inherit',
    env: { ...process.env, KAFKA_BOOTSTRAP_SERVERS: bootstrapServers },
  });
  const status = new Promise<number>((resolve) => {
    child.on('exit', (code, signal) => resolve(signal === null ? (code ?? 1) : 128 + constants.signals[signal]));
    child.on('error', ({ message }) => {
      io.err(`highwater: cannot run the command: ${message}`);
      resolve(127);
    });
  });
  const signal = (name: NodeJS.Signals): void => {
    const isRunning = child.exitCode === null && child.signalCode === null;
    if (hasOwnGroup && isRunning && child.pid !== undefined) process.kill(-child.pid, name);
    else child.kill(name);
  };
  return { status, signal };
}
