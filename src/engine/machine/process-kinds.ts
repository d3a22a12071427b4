import { assert } from '../kernel/assert.ts';
import type { FileTree } from '../kernel/files.ts';
import type { Step, StepContext } from '../kernel/machine-contract.ts';
import type { SystemEffect, SystemInput } from '../kernel/system.ts';
import type { HostName } from '../kernel/units.ts';
import type { BrokerTrace } from '../broker/contract/trace.ts';
import type { AdminConfig, AdminState } from '../client/admin/admin-client.ts';
import type { AdminCommand } from '../client/admin/admin-calls.ts';
import type { ConsumerCommand } from '../client/consumer/commands.ts';
import type { ConsumerConfig, ConsumerState } from '../client/consumer/consumer-client.ts';
import type { ProducerCommand, ProducerConfig, ProducerState } from '../client/producer/producer-client.ts';
import type { ClientStartError, ClientTrace } from '../client/trace.ts';
import type { KafkaServerConfig, KafkaServerState } from '../process/kafka-server.ts';
import type { WireMessage } from '../protocol/wire.ts';
import type { ZooKeeperServerConfig, ZooKeeperState } from '../control-plane/zookeeper/ensemble/server.ts';
import type { ZooKeeperTrace } from '../control-plane/zookeeper/ensemble/trace.ts';
import type { ControllerTrace } from '../metadata/controller-trace.ts';
import type { KRaftServerConfig, KRaftServerState } from '../process/kraft/kraft-state.ts';
import type { KRaftTrace } from '../control-plane/kraft/trace.ts';
import type { BrokerState } from '../broker/state/broker-state.ts';
import type { ExternalConfig, ExternalCommand } from '../client/external/external-client.ts';
import type { TrackedExternalState } from '../client/external/tracked-client.ts';
import type { ProcessorConfig, ProcessorState } from '../client/processor/processor-state.ts';
import type { ShareConsumerConfig, ShareConsumerState } from '../client/share-consumer/share-consumer-state.ts';
import { hasConsumer, hasProducer } from '../client/application/application-spec.ts';
import type { ApplicationConfig, ApplicationState } from '../client/application/application-state.ts';
import type { DatabaseSpec, DatabaseState } from '../client/database/database-state.ts';
import type { AcceptedConnections } from '../process/socket-server.ts';

/** Which program a machine runs, and with what configuration. */
export type ProcessSpec =
  | { readonly kind: 'zooKeeper'; readonly config: ZooKeeperServerConfig }
  | { readonly kind: 'kafka'; readonly config: KafkaServerConfig }
  | { readonly kind: 'kraft'; readonly config: KRaftServerConfig }
  | ClientProgram
  | { readonly kind: 'database'; readonly config: DatabaseSpec }
  | { readonly kind: 'admin'; readonly config: AdminConfig }
  | { readonly kind: 'external'; readonly config: ExternalConfig };

/** The program of a simulated client. With a `startError`, its process exits as soon as it starts. */
export type ClientProgram = { readonly startError?: ClientStartError } & (
  | { readonly kind: 'producer'; readonly config: ProducerConfig }
  | { readonly kind: 'consumer'; readonly config: ConsumerConfig }
  | { readonly kind: 'processor'; readonly config: ProcessorConfig }
  | { readonly kind: 'shareConsumer'; readonly config: ShareConsumerConfig }
  | { readonly kind: 'application'; readonly config: ApplicationConfig }
);

/** Returns the exception that stops a client's program from starting, or null if it starts. */
export function startErrorOf(program: ProcessSpec | null): ClientStartError | null {
  return program !== null && 'startError' in program ? (program.startError ?? null) : null;
}

export type ProcessState =
  | { readonly kind: 'zooKeeper'; readonly state: ZooKeeperState }
  | { readonly kind: 'kafka'; readonly state: KafkaServerState }
  | { readonly kind: 'kraft'; readonly state: KRaftServerState }
  | { readonly kind: 'producer'; readonly state: ProducerState }
  | { readonly kind: 'consumer'; readonly state: ConsumerState }
  | { readonly kind: 'processor'; readonly state: ProcessorState }
  | { readonly kind: 'shareConsumer'; readonly state: ShareConsumerState }
  | { readonly kind: 'application'; readonly state: ApplicationState }
  | { readonly kind: 'database'; readonly state: DatabaseState }
  | { readonly kind: 'admin'; readonly state: AdminState }
  | { readonly kind: 'external'; readonly state: TrackedExternalState };

export type ProcessTrace = BrokerTrace | ControllerTrace | KRaftTrace | ZooKeeperTrace | ClientTrace;

/** The commands that a user can send to a process. */
export type ProcessCommandInput = AdminCommand | ProducerCommand | ConsumerCommand | ExternalCommand;

type Input = SystemInput<WireMessage, ProcessCommandInput>;
type Effect = SystemEffect<WireMessage, ProcessTrace>;
/** The state is null if the process exits without having started. */
export type ProcessStep = Step<ProcessState | null, Effect>;

export interface StartParams {
  readonly files: FileTree;
  readonly incarnation: number;
  readonly host: HostName;
}

/**
 * The code of the processes that a machine can run. A host supplies only those that it needs (`programs/`), so that a
 * Worker does not load the others.
 */
export interface Programs {
  readonly initProcess: (spec: ProcessSpec, start: StartParams, context: StepContext) => ProcessStep;
  readonly stepProcess: (process: ProcessState, input: Input, context: StepContext) => ProcessStep;
}

export function lift<Kind extends ProcessState['kind'], State>(
  kind: Kind,
  step: Step<State, Effect>,
): Step<{ kind: Kind; state: State }, Effect> {
  return { state: { kind, state: step.state }, effects: step.effects };
}

/** Asserts that an input is not a command. The world validates commands, so an unexpected one is a bug. */
export function withoutCommand(input: Input): SystemInput<WireMessage, never> {
  assert(input.type !== 'command', 'no command for this kind of process');
  return input;
}

/** Returns the state of the broker in a process of either mode, or null if none has started in it. */
export function brokerInProcess(process: ProcessState | null | undefined): BrokerState | null {
  return process?.kind === 'kafka' || process?.kind === 'kraft' ? process.state.broker : null;
}

/** Returns the connections of the socket server in a process, or null if it has none. */
export function connectionsInProcess(process: ProcessState | null): AcceptedConnections | null {
  return process?.kind === 'kafka' || process?.kind === 'kraft' ? process.state.connections : null;
}

/** Returns the broker that serves a port of a process. A controller's listener has threads of its own. */
export function brokerOfListener(process: ProcessState | null, port: number): BrokerState | null {
  const isServer = process?.kind === 'kafka' || process?.kind === 'kraft';
  return isServer && process.state.config.port === port ? process.state.broker : null;
}

/** The startup config that brokers have in both modes. */
export type BrokerProgram = Pick<KafkaServerConfig, 'brokerId' | 'rack' | 'host' | 'port' | 'configs' | 'features'>;

/** Returns the config of the broker that a program of either mode runs, or null if it runs none. */
export function brokerOfProgram(program: ProcessSpec): BrokerProgram | null {
  if (program.kind === 'kafka') return program.config;
  return program.kind === 'kraft' && program.config.brokerId !== null ? (program.config as BrokerProgram) : null;
}

/** Returns the state of the KafkaProducer in a process, or null if it has none. */
export function producerInProcess(process: ProcessState | null | undefined): ProducerState | null {
  if (process?.kind === 'processor') return process.state.producer;
  if (process?.kind === 'application') return hasProducer(process.state.config.spec) ? process.state.producer : null;
  return process?.kind === 'producer' ? process.state : null;
}

/** Returns the state of the KafkaConsumer in a process, or null if it has none. */
export function consumerInProcess(process: ProcessState | null | undefined): ConsumerState | null {
  if (process?.kind === 'processor') return process.state.consumer;
  if (process?.kind === 'application') return hasConsumer(process.state.config.spec) ? process.state.consumer : null;
  return process?.kind === 'consumer' ? process.state : null;
}

/** Returns the config of the KafkaConsumer that a program runs, or null if it runs none. */
export function consumerOfProgram(program: ProcessSpec | null): ConsumerConfig | null {
  if (program?.kind === 'processor') return program.config.consumer;
  if (program?.kind === 'application') return hasConsumer(program.config.spec) ? program.config.consumer : null;
  return program?.kind === 'consumer' ? program.config : null;
}

/** The programs are grouped, so that a host can load only those that it runs. */
export type ProgramGroup = 'kraft' | 'zookeeper' | 'clients';

export function programGroupOf({ kind }: ProcessSpec): ProgramGroup {
  if (kind === 'kraft') return 'kraft';
  return kind === 'kafka' || kind === 'zooKeeper' ? 'zookeeper' : 'clients';
}
