import type { Scenario } from '../engine/world/scenario.ts';
import { printable, UsageError, type Io } from '../kafka-tools/output.ts';
import { ClusterError, type ClusterOptions } from '../serve/run/api.ts';
import { serveCluster, type ServedCluster } from '../serve/cluster.ts';
import { offerPage } from './offer-page.ts';
import { runCommand, type RunningCommand } from './run-command.ts';
import type { ServeArguments } from './serve-options.ts';
import { openBrowser } from './serve-page.ts';
import { readTextFile } from './text-file.ts';
import { onStopRequest } from './stop-requests.ts';

type Output = Io & { readonly log: (line: string) => void };

/** Serves a cluster until it is stopped, a signal arrives or the `--run` command ends, and returns the exit status. */
export async function serve(scenario: string | undefined, args: ServeArguments, io: Io): Promise<number> {
  const log = (line: string): void => io.err(`highwater: ${printable(line)}`);
  if (args.chaos !== undefined && args.run === undefined) throw new UsageError('--chaos needs --run');
  if (args.chaos === undefined && (args.check ?? args.chaosRestarts) !== undefined)
    throw new UsageError(`${args.check ? '--check' : '--chaos-restarts'} needs --chaos`);
  try {
    const served = await serveCluster(
      { ...clusterOptionsOf(args), log },
      { scenario: scenario === undefined ? null : await scenarioToServe(scenario), defersRecording: true },
    );
    return await serveUntilEnd(served, args, { ...io, log }).finally(() => served.run.stop());
  } catch (error) {
    throw error instanceof ClusterError ? new UsageError(error.message.replace(/\.$/, '')) : error;
  }
}

async function serveUntilEnd(served: ServedCluster, args: ServeArguments, io: Output): Promise<number> {
  const { run } = served;
  const stopped = new Promise<number>((resolve) =>
    run.subscribe({ stopped: (error) => resolve(error === null ? 0 : 1) }),
  );
  // The signals that arrive while the command is about to start are passed on to it.
  const early: NodeJS.Signals[] = [];
  let onSignal = (signal: NodeJS.Signals): void => (args.run === undefined ? run.stop() : void early.push(signal));
  const stopListening = onStopRequest(args, (signal) => onSignal(signal), io.log);
  try {
    const variables = await announce(served, args, io);
    if (args.run === undefined) {
      io.err('Data lives in memory and is lost when the cluster stops. Ctrl+C stops it.');
      return await stopped;
    }
    const { run: line, chaos } = args;
    const start = (): RunningCommand => runCommand(line, variables, io.log);
    const command =
      chaos === undefined
        ? start()
        : (await import('./run-under-chaos.ts')).runUnderChaos(served, start, { ...args, chaos }, io);
    onSignal = command.signal;
    for (const signal of early) onSignal(signal);
    const status = await command.status;
    run.stop();
    return status || (await stopped);
  } finally {
    stopListening();
  }
}

/** Starts the page's server, prints the addresses, and returns them as environment variables. */
async function announce(served: ServedCluster, args: ServeArguments, io: Output): Promise<Record<string, string>> {
  const bootstrapServers = served.cluster.bootstrapServers.join(',');
  const { url, token, page } = await offerPage(served, args, io.log);
  served.openRecording();
  if (args.json) io.out(JSON.stringify({ bootstrapServers, url, token, page }));
  else {
    io.out(`bootstrap.servers=${bootstrapServers}`);
    if (page !== null) io.out(`Page: ${page}`);
    if (args.run === undefined) io.err(`For highwater ctl: export HIGHWATER_URL=${url} HIGHWATER_TOKEN=${token}`);
    if (page !== null && args.open) openBrowser(page, io);
  }
  return { KAFKA_BOOTSTRAP_SERVERS: bootstrapServers, HIGHWATER_URL: url, HIGHWATER_TOKEN: token };
}

function clusterOptionsOf(args: ServeArguments): ClusterOptions {
  const { chaos: _chaos, chaosRestarts: _restarts, check: _check, ...withoutChaos } = args;
  const { open: _open, run: _run, json: _json, pagePort: _pagePort, ...ofCluster } = withoutChaos;
  const { memory, config = [], topic = [], tlsCert, tlsKey, saslUser, exitOnStdinClose: _exit, ...options } = ofCluster;
  if ((tlsCert === undefined) !== (tlsKey === undefined))
    throw new UsageError('--tls-cert and --tls-key must be given together');
  return {
    ...options,
    topics: topic,
    brokerConfigs: pairsOf(config, '=', '--config NAME=VALUE'),
    ...(memory === undefined ? {} : { memoryMiB: memory }),
    ...(tlsCert === undefined || tlsKey === undefined
      ? {}
      : { tls: { cert: readTextFile(tlsCert), key: readTextFile(tlsKey) } }),
    ...(saslUser === undefined ? {} : { saslUsers: pairsOf(saslUser, ':', '--sasl-user NAME:PASSWORD') }),
  };
}

/** Splits each value at its first separator. Unlike Commander's errors, these do not quote it, as it may be a password. */
function pairsOf(values: readonly string[], separator: string, usage: string): Record<string, string> {
  const pairs = new Map<string, string>();
  for (const value of values) {
    const at = value.indexOf(separator);
    if (at <= 0) throw new UsageError(`expected ${usage}`);
    if (pairs.has(value.slice(0, at))) throw new UsageError(`${usage} was specified twice with the same name`);
    pairs.set(value.slice(0, at), value.slice(at + 1));
  }
  return Object.fromEntries(pairs);
}

async function scenarioToServe(argument: string): Promise<Scenario> {
  const { scenario, recording } = (await import('./scenario-file.ts')).findRun(argument);
  if (recording !== null) throw new UsageError(`${argument} is a recording; replay it with 'highwater run'`);
  return scenario;
}
