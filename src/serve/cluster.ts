import { BlockList, isIP } from 'node:net';
import type { Scenario } from '../engine/world/scenario.ts';
import { loadCodecs } from '../runtime/compression/load-codecs.ts';
import { ClusterError, type Cluster, type ClusterOptions } from './run/api.ts';
import { Gateway } from './gateway/gateway.ts';
import { GATEWAY_LIMITS, type GatewayLimits } from './gateway/limits.ts';
import { hasLeaders, isServing } from './inspect/leaders.ts';
import { parseClusterOptions, servedScenario, DEFAULT_MEMORY_MIB } from './options.ts';
import { recordRun } from './recording/recorder.ts';
import { RunningCluster } from './running-cluster.ts';
import { ServedRun } from './run/served-run.ts';
import { commandWarnings, scenarioWarnings } from '../scenario/config-warnings.ts';
import { releaseOfMode } from '../engine/world/scenario-features.ts';
import { logToStandardError } from './run/log.ts';
import { SaslUsers } from './security/sasl-users.ts';
import { tlsWrapper } from './security/tls.ts';

const LOOPBACK = '127.0.0.1';
const START_STEP_US = 50_000;
const START_TIMEOUT_US = 120_000_000;

/** What the command line and tests can set in addition to the library's options. */
export interface ServeSettings {
  readonly scenario?: Scenario | null;
  readonly limits?: Partial<GatewayLimits>;
  /** Is called at virtual time zero, so that an observer can subscribe before anything has happened. */
  readonly onRun?: (run: ServedRun) => void;
  /** Leaves the call of `openRecording` to the caller, whose own start can still fail. */
  readonly defersRecording?: true;
}

export interface ServedCluster {
  readonly cluster: Cluster;
  readonly run: ServedRun;
  /** Creates the file of the `record` option, if there is one. */
  readonly openRecording: () => void;
  readonly gateway: Gateway;
}

/** Starts a cluster in this thread and opens its ports. It resolves once the cluster accepts writes. */
export async function serveCluster(given: ClusterOptions, settings: ServeSettings = {}): Promise<ServedCluster> {
  const options = parseClusterOptions(given);
  const { host = LOOPBACK, port = 0, memoryMiB = DEFAULT_MEMORY_MIB, log = logToStandardError } = options;
  const codecs = await loadCodecs();
  const run = new ServedRun(servedScenario({ ...options, log }, settings.scenario ?? null), codecs);
  logConfigWarnings(run, log);
  const gateway = new Gateway(run, {
    host,
    port,
    advertisedHost:
      options.advertisedHost?.replace(/^\[(.*)\]$/, '$1') ?? (host === '0.0.0.0' || host === '::' ? LOOPBACK : host),
    limits: { ...GATEWAY_LIMITS, ...settings.limits },
    memoryMiB,
    wrapInTls: options.tls === undefined ? null : tlsWrapper(options.tls, log),
    users: options.saslUsers === undefined ? null : new SaslUsers(options.saslUsers),
    log,
  });
  const openRecording = options.record === undefined ? () => undefined : recordRun(run, { path: options.record, log });
  try {
    for (const brokerId of gateway.brokerIds) await gateway.open(brokerId);
    settings.onRun?.(run);
    runUntilReady(run);
    if (!settings.defersRecording) openRecording();
  } catch (error) {
    run.stop();
    throw error;
  }
  if (!isLoopback(host) && options.saslUsers === undefined)
    log(
      `Warning: listening on ${host} without authentication. Anyone who can reach it can read, write and delete all data.`,
    );
  run.subscribe({
    fellBehind: (lagMs) =>
      log(
        `The cluster is ${(lagMs / 1000).toFixed(1)} s behind the clock, because it is short of CPU or was suspended. Clients may time out until it has caught up.`,
      ),
    clockStepped: (byMs) =>
      log(
        `The brokers' clocks were stepped ${byMs > 0 ? 'forward' : 'back'} by ${Math.round(Math.abs(byMs) / 1000)} s, because this computer's clock was set${byMs > 0 ? ', or the cluster could not run, as during sleep' : ''}.`,
      ),
    stopped: (error) => error !== null && log(`The cluster has stopped after an internal error: ${error.stack}`),
  });
  run.startClock();
  return { cluster: new RunningCluster(run, gateway), run, gateway, openRecording };
}

/** Warns about the configs without effect that the cluster starts with, and about those of later commands. */
function logConfigWarnings(run: ServedRun, log: (line: string) => void): void {
  const release = releaseOfMode(run.scenario.cluster.mode);
  for (const { en } of scenarioWarnings(run.scenario)) log(en);
  run.subscribe({
    command: ({ command }) => {
      for (const { en } of commandWarnings(command, release)) log(en);
    },
  });
}

/** Runs the start-up at full speed, until the brokers that start at once are serving and all topics have leaders. */
function runUntilReady(run: ServedRun): void {
  const { world, scenario } = run;
  const { brokers, topics } = scenario.cluster;
  const unsubscribe = run.subscribe({
    trace: ({ event }) => {
      if (event.type === 'CommandRefused' && event.commandId < 0)
        throw new ClusterError(`cannot create a topic: ${event.message}`);
    },
  });
  const isReady = (): boolean =>
    brokers.every(({ brokerId, startMs = 0 }) => startMs > 0 || isServing(world, brokerId)) &&
    brokers.some(({ brokerId }) => isServing(world, brokerId)) &&
    topics.every(({ topic }) => hasLeaders(world, topic));
  while (!isReady()) {
    if (world.nowUs >= START_TIMEOUT_US)
      throw new ClusterError(`the cluster did not start within ${START_TIMEOUT_US / 1e6} s of simulated time`);
    run.runTo(world.nowUs + START_STEP_US);
  }
  // One more step lets the latest metadata reach every broker.
  run.runTo(world.nowUs + START_STEP_US);
  unsubscribe();
}

function isLoopback(host: string): boolean {
  const family = isIP(host);
  if (family === 0) return host === 'localhost';
  const loopback = new BlockList();
  loopback.addSubnet('127.0.0.0', 8);
  loopback.addAddress('::1', 'ipv6');
  return loopback.check(host, family === 4 ? 'ipv4' : 'ipv6');
}
