import type { TraceRecord } from '../../engine/machine/contract.ts';
import { isFailure } from '../../engine/machine/exit-code.ts';
import type { NetworkTrace } from '../../engine/network-client/contract.ts';
import type { World } from '../../engine/world/world-state.ts';
import { BROKER_LOG, fatalExit } from './broker-log.ts';
import { CLIENT_LOG, clientsCreated, NETWORK_CLIENT } from './client-log.ts';
import { CONTROLLER_LOG } from './controller-log.ts';
import { COORDINATOR_LOG } from './coordinator-log.ts';
import { info, KAFKA, nodeName, warn, type LogEntry, type LoggingProcess, type LogTable } from './log-entry.ts';
import type { LogMessage } from './log-view.ts';
import type { ProcessSpec } from '../../engine/machine/process-kinds.ts';
import { configuredClientIds } from '../../engine/world/client-ids.ts';

function isServer({ program }: LoggingProcess): boolean {
  return program.kind === 'kafka' || program.kind === 'kraft';
}

function nodeDisconnected({ clientId, peerId, peer, port, reason }: NetworkTrace, process: LoggingProcess): LogMessage {
  const node = nodeName(peerId, process);
  const prefix = `[clientId=${clientId}]`;
  if (reason === 'refused')
    return warn(
      NETWORK_CLIENT,
      `${prefix} Connection to node ${node} (${peer}:${port}) could not be established. Node may not be available.`,
    );
  if (reason === 'unknownHost')
    return warn(
      NETWORK_CLIENT,
      `${prefix} Error connecting to node ${peer}:${port} (id: ${node})`,
      `java.net.UnknownHostException: ${peer}`,
    );
  if (reason === 'wrongBroker')
    return info(
      NETWORK_CLIENT,
      `${prefix} Rebootstrap requested by server due to cluster metadata mismatch for node ${node}.`,
    );
  if (reason === 'disconnected') return info(NETWORK_CLIENT, `${prefix} Node ${node} disconnected.`);
  const timeout = reason === 'setupTimeout' ? 'socket connection setup' : 'request';
  return info(NETWORK_CLIENT, `${prefix} Disconnecting from node ${node} due to ${timeout} timeout.`);
}

/** Returns what a client or a ZooKeeper-mode controller in a container network adds when it cannot connect. */
function unreachableAddress(
  { clientId, peerId, peer, port, reason }: NetworkTrace,
  { program }: LoggingProcess,
): readonly LogMessage[] {
  if (reason !== 'refused' && reason !== 'unknownHost') return [];
  const node = `${peer}:${port} (id: ${peerId})`;
  if (peerId < 0 && 'isInNetwork' in program.config)
    return [warn(NETWORK_CLIENT, `[clientId=${clientId}] Bootstrap broker ${node} disconnected`)];
  // Only the line about its own broker is certain, because a controlled shutdown uses the same client id.
  if (
    program.kind !== 'kafka' ||
    program.config.listeners === undefined ||
    peerId !== program.config.brokerId ||
    clientId !== String(program.config.brokerId)
  )
    return [];
  return [
    warn(
      'kafka.controller.RequestSendThread',
      `Controller ${clientId}'s connection to broker ${node} was unsuccessful`,
    ),
  ];
}

/**
 * What a process logs for each trace event. Faults such as a cut link or SIGKILL have no entry, because no process sees
 * them. `Simplified:` a line has Kafka's level, logger and key phrase, but fewer fields and no stack frames.
 */
const LOG_TABLE: LogTable = {
  ProcessStarted: (_, process) => {
    if (!isServer(process)) return clientsCreated(process);
    return process.isKafka4
      ? info('kafka.server.SharedServer', 'Starting SharedServer')
      : info('kafka.server.KafkaServer', 'starting');
  },
  ProcessStopping: (_, process) =>
    isServer(process)
      ? info(
          `${KAFKA}.common.utils.${process.isKafka4 ? 'internals.' : ''}LoggingSignalHandler`,
          'Terminating process due to signal SIGTERM',
        )
      : [],
  ProcessExited: ({ code, reason }, process) =>
    isServer(process) && isFailure(code) ? fatalExit(reason, process) : [],
  NodeDisconnected: (event, process) => [nodeDisconnected(event, process), ...unreachableAddress(event, process)],
  ...BROKER_LOG,
  ...COORDINATOR_LOG,
  ...CONTROLLER_LOG,
  ...CLIENT_LOG,
};

const NONE: readonly LogMessage[] = [];

/** Returns what the process of a trace record logs for it. Real clients and the tools' admin client have no log. */
export function logMessagesOf({ id, event }: TraceRecord, world: World): readonly LogMessage[] {
  const entry = LOG_TABLE[event.type] as LogEntry<typeof event> | undefined;
  const runner = world.runners[id.machine];
  if (entry === undefined || runner === undefined) return NONE;
  const program = runner.state.program ?? runner.environment.spec.process;
  if (program.kind === 'admin' || program.kind === 'external') return NONE;
  return [entry(withClientId(event, program), { program, isKafka4: world.scenario.cluster.mode === 'kraft' })].flat();
}

/** Replaces the machine's name with the `client.id` that a log line has, if the client has configured exactly one. */
function withClientId(event: TraceRecord['event'], program: ProcessSpec): TraceRecord['event'] {
  const [clientId, another] = configuredClientIds(program);
  if (clientId === undefined || another !== undefined) return event;
  if (event.type === 'NodeDisconnected') return { ...event, clientId };
  return 'client' in event ? { ...event, client: clientId } : event;
}
