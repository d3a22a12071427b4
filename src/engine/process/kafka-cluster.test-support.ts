import { expect } from 'vitest';
import { utf8Decode } from '../kernel/bytes.ts';
import { readFile } from '../kernel/files.ts';
import type { StepContext } from '../kernel/machine-contract.ts';
import { mapGet } from '../kernel/persistent-map.ts';
import type { SystemEffect, SystemInput } from '../kernel/system.ts';
import type { BrokerState } from '../broker/state/broker-state.ts';
import type { LinkSettings, MachineCommand, MachineRole, TraceRecord } from '../machine/contract.ts';
import {
  acceptEvent,
  acceptPacket,
  newOutput,
  newRunner,
  nextEventUs,
  runEvent,
  type Runner,
} from '../machine/runner.ts';
import { topologyOf, TEST_PROFILE } from '../machine/topology.test-support.ts';
import type { NetworkEvent } from '../network-client/contract.ts';
import {
  newNetworkClient,
  onNetworkInput,
  queueRequest,
  type NetworkClientState,
} from '../network-client/network-client.ts';
import { LATEST_VERSIONS, type ApiName, type RequestBodies, type ResponseBodies } from '../protocol/generated/apis.ts';
import { resolveFeatures, type Features, type FeatureSwitches } from '../protocol/features.ts';
import type { WireMessage } from '../protocol/wire.ts';
import {
  zooKeeperServer,
  type ZooKeeperServerConfig,
  type ZooKeeperState,
} from '../control-plane/zookeeper/ensemble/server.ts';
import type { ZkOperation, ZkEvent } from '../control-plane/zookeeper/client/contract.ts';
import {
  callZooKeeper,
  newZooKeeperSession,
  onZooKeeperInput,
  startSession,
  type ZooKeeperSession,
} from '../control-plane/zookeeper/client/session.ts';
import { kafkaServer, type KafkaServerConfig, type KafkaServerState } from './kafka-server.ts';

/** A command for the test client, which sends raw requests to the brokers and the ZooKeeper ensemble. */
type ClientCommand =
  | { readonly zk: readonly ZkOperation[]; readonly tag: string }
  | { readonly api: ApiName; readonly broker: number; readonly body: unknown; readonly tag: string };

interface ClientState {
  readonly session: ZooKeeperSession;
  readonly network: NetworkClientState;
  readonly zkEvents: readonly ZkEvent[];
  readonly events: readonly NetworkEvent[];
}

const TEST_PROGRAMS = {
  initProcess: (spec: { kind: string; config: unknown }, start: object, context: StepContext) => {
    if (spec.kind === 'client') return startClient(spec.config as readonly string[], context);
    const machine = spec.kind === 'kafka' ? kafkaServer : zooKeeperServer;
    const step = machine.init({ ...start, config: spec.config } as never, context);
    return { state: { kind: spec.kind, state: step.state }, effects: step.effects };
  },
  stepProcess: (
    process: { kind: string; state: never },
    input: SystemInput<WireMessage, ClientCommand>,
    context: StepContext,
  ) => {
    if (process.kind === 'client') return stepClient(process.state, input, context);
    const machine = process.kind === 'kafka' ? kafkaServer : zooKeeperServer;
    const step = machine.step(process.state, input as never, context);
    return { state: { kind: process.kind, state: step.state }, effects: step.effects };
  },
} as never;

function startClient(servers: readonly string[], context: StepContext): object {
  const effects: SystemEffect<WireMessage, never>[] = [];
  const session = startSession(
    newZooKeeperSession({
      owner: 'zk',
      servers: servers.map((host) => ({ host, port: 2181 })),
      sessionTimeoutMs: 18_000,
    }),
    {
      context,
      effects,
    },
  );
  const network = newNetworkClient({
    owner: 'network',
    clientId: 'client',
    requestTimeoutMs: 60_000,
    reconnectBackoffMs: 50,
    reconnectBackoffMaxMs: 50,
    connectionSetupTimeoutMs: 5000,
    maxInFlightPerConnection: 5,
    discoverApiVersions: false,
  });
  const state: ClientState = { session, network, zkEvents: [], events: [] };
  return { state: { kind: 'client', state }, effects };
}

function stepClient(state: ClientState, input: SystemInput<WireMessage, ClientCommand>, context: StepContext): object {
  const effects: SystemEffect<WireMessage, never>[] = [];
  const scope = { context, effects };
  return { state: { kind: 'client', state: nextClient(state, input, scope) }, effects };
}

function nextClient(
  state: ClientState,
  input: SystemInput<WireMessage, ClientCommand>,
  scope: { context: StepContext; effects: SystemEffect<WireMessage, never>[] },
): ClientState {
  if (input.type === 'command') {
    const clientCommand = input.command;
    if ('zk' in clientCommand)
      return {
        ...state,
        session: callZooKeeper(
          state.session,
          { type: 'zk', tag: clientCommand.tag, operations: clientCommand.zk },
          scope,
        ),
      };
    const node = { nodeId: clientCommand.broker, host: `b${clientCommand.broker}`, port: 9092 };
    const result = queueRequest(
      state.network,
      {
        node,
        api: clientCommand.api,
        version: LATEST_VERSIONS[clientCommand.api],
        body: clientCommand.body,
        tag: clientCommand.tag,
        expectsResponse: true,
      } as never,
      scope,
    );
    return { ...state, network: result.client, events: [...state.events, ...result.events] };
  }
  if (!('owner' in input)) return state;
  if (input.owner === 'zk') {
    const result = onZooKeeperInput(state.session, input, scope);
    return { ...state, session: result.session, zkEvents: [...state.zkEvents, ...result.zkEvents] };
  }
  const result = onNetworkInput(state.network, input, scope);
  return { ...state, network: result.client, events: [...state.events, ...result.events] };
}

const LINK: LinkSettings = { latencyUs: 500, jitterUs: 100, lossPerMillion: 0, bytesPerSecond: 1_000_000_000 };

export interface TestKafka {
  readonly runners: Runner[];
  readonly traces: TraceRecord[];
  nowUs: number;
  commands: number;
  tags: number;
}

function kindOf(host: string): MachineRole {
  return host.startsWith('zk') ? 'zookeeper' : host === 'client' ? 'client' : 'broker';
}

/**
 * Creates ZooKeeper servers zk1..., brokers b1... and a machine named `client`. The test must start the brokers, and
 * the others start immediately.
 */
export function newTestKafka(
  zookeepers: number,
  brokerIds: readonly number[],
  configs: Readonly<Record<string, string>> = {},
  {
    seed = 1,
    features = {},
    racks = {},
  }: {
    readonly seed?: number;
    readonly features?: FeatureSwitches;
    readonly racks?: Readonly<Record<string, string>>;
  } = {},
): TestKafka {
  const hosts = [
    ...Array.from({ length: zookeepers }, (_, i) => `zk${i + 1}`),
    ...brokerIds.map((id) => `b${id}`),
    'client',
  ];
  const topology = topologyOf(hosts, kindOf, LINK);
  const servers = hosts.slice(0, zookeepers);
  const runners = hosts.map((host, rank) =>
    newRunner({
      spec: {
        rank,
        host,
        process: processOf(host, rank, { servers, configs, features: resolveFeatures(features), racks }) as never,
        profile: TEST_PROFILE,
      },
      programs: TEST_PROGRAMS,
      seed,
      epochMs: 1_700_000_000_000,
      topology,
    }),
  );
  const kafka: TestKafka = { runners, traces: [], nowUs: 0, commands: 0, tags: 0 };
  for (const host of hosts) if (!host.startsWith('b')) command(kafka, host, { type: 'start' });
  return kafka;
}

interface Shared {
  readonly servers: readonly string[];
  readonly configs: Readonly<Record<string, string>>;
  readonly features: Features;
  /** Keyed by host. */
  readonly racks: Readonly<Record<string, string>>;
}

function processOf(host: string, rank: number, { servers, configs, features, racks }: Shared): object {
  if (host === 'client') return { kind: 'client', config: servers };
  if (host.startsWith('zk')) {
    const config: ZooKeeperServerConfig = {
      myid: rank + 1,
      servers: servers.map((each, i) => ({ id: i + 1, host: each })),
      tickTime: 2000,
      initLimit: 10,
      syncLimit: 5,
      finalizeWaitMs: 200,
      minNotificationMs: 200,
      maxNotificationMs: 10_000,
    };
    return { kind: 'zooKeeper', config };
  }
  const config: KafkaServerConfig = {
    brokerId: Number(host.slice(1)),
    rack: racks[host] ?? null,
    host,
    port: 9092,
    zookeeperServers: servers,
    configs,
    features,
  };
  return { kind: 'kafka', config };
}

export function runnerOf(kafka: TestKafka, host: string): Runner {
  const runner = kafka.runners.find((each) => each.environment.spec.host === host);
  if (runner === undefined) throw new Error(`no machine ${host}`);
  return runner;
}

export function command(kafka: TestKafka, host: string, what: MachineCommand): void {
  acceptEvent(runnerOf(kafka, host), {
    atUs: kafka.nowUs,
    class: 0,
    source: -1,
    sequence: kafka.commands++,
    input: { type: 'command', command: what },
  });
}

export function setLinkCut(kafka: TestKafka, a: string, b: string, isCut: boolean): void {
  const rank = (host: string): number => runnerOf(kafka, host).environment.spec.rank;
  command(kafka, a, { type: 'setLink', to: rank(b), cut: isCut, settings: null });
  command(kafka, b, { type: 'setLink', to: rank(a), cut: isCut, settings: null });
}

export function run(kafka: TestKafka, seconds: number): void {
  const untilUs = kafka.nowUs + Math.floor(seconds * 1_000_000);
  for (;;) {
    const runner = kafka.runners.reduce((first, other) => (nextEventUs(other) < nextEventUs(first) ? other : first));
    if (nextEventUs(runner) >= untilUs) break;
    const output = newOutput();
    runEvent(runner, output);
    for (const packet of output.packets) acceptPacket(kafka.runners[packet.to] as Runner, packet);
    for (const record of output.traces) kafka.traces.push(record);
  }
  kafka.nowUs = untilUs;
}

/** Runs until the condition holds or the time is up, and returns whether it holds. */
export function runUntil(kafka: TestKafka, seconds: number, holds: () => boolean, stepSeconds = 0.05): boolean {
  for (let at = 0; at < seconds; at += stepSeconds) {
    if (holds()) return true;
    run(kafka, stepSeconds);
  }
  return holds();
}

function processState<State>(kafka: TestKafka, host: string): State | null {
  const process = runnerOf(kafka, host).state.process.state as unknown as { state: State } | null;
  return process?.state ?? null;
}

export function serverOf(kafka: TestKafka, brokerId: number): KafkaServerState | null {
  return processState<KafkaServerState>(kafka, `b${brokerId}`);
}

export function brokerStateOf(kafka: TestKafka, brokerId: number): BrokerState {
  const broker = serverOf(kafka, brokerId)?.broker ?? null;
  if (broker === null) throw new Error(`no broker part in b${brokerId}`);
  return broker;
}

export function znode(kafka: TestKafka, path: string): string | null {
  for (const runner of kafka.runners) {
    if (!runner.environment.spec.host.startsWith('zk')) continue;
    const state = processState<ZooKeeperState>(kafka, runner.environment.spec.host);
    if (state !== null && state.leading !== null) return mapGet(state.tree.nodes, path)?.data ?? null;
  }
  return null;
}

/** Returns a file's text from the broker's page cache. */
export function fileText(kafka: TestKafka, brokerId: number, path: string): string | null {
  const bytes = readFile(runnerOf(kafka, `b${brokerId}`).state.disk.cache, path);
  return bytes === null ? null : utf8Decode(bytes);
}

export function sendToZooKeeper(kafka: TestKafka, operations: readonly ZkOperation[]): void {
  const tag = `zk-${kafka.tags++}`;
  command(kafka, 'client', { type: 'client', command: { zk: operations, tag } as never });
}

/** Writes the znodes that CreateTopics would write. */
export function createTopic(
  kafka: TestKafka,
  topic: string,
  assignment: Readonly<Record<string, readonly number[]>>,
  configs: Readonly<Record<string, string>> = {},
): void {
  const node = (path: string, data: object): ZkOperation => ({
    op: 'create',
    path,
    data: JSON.stringify(data),
    ephemeral: false,
    sequential: false,
  });
  sendToZooKeeper(kafka, [
    node(`/config/topics/${topic}`, { version: 1, config: configs }),
    node(`/brokers/topics/${topic}`, {
      version: 3,
      topic_id: 'AAECAwQFBgcICQoLDA0ODw',
      partitions: assignment,
      adding_replicas: {},
      removing_replicas: {},
    }),
  ]);
}

/** Sends a request and returns the tag for looking up its response. */
export function sendRequest<Api extends ApiName>(
  kafka: TestKafka,
  broker: number,
  api: Api,
  body: RequestBodies[Api],
): string {
  const tag = `request-${kafka.tags++}`;
  command(kafka, 'client', { type: 'client', command: { api, broker, body, tag } as never });
  return tag;
}

export function responseTo<Api extends ApiName>(kafka: TestKafka, tag: string, api: Api): ResponseBodies[Api] | null {
  const events = processState<ClientState>(kafka, 'client')?.events ?? [];
  for (const event of events)
    if (event.type === 'response' && event.tag === tag && event.frame.api === api)
      return event.frame.body as ResponseBodies[Api];
  return null;
}

export function tracesOf(kafka: TestKafka, type: TraceRecord['event']['type']): readonly TraceRecord[] {
  return kafka.traces.filter((record) => record.event.type === type);
}

/** Starts brokers 1 and 2 with partition orders-0 on the given replicas. */
export function kafkaWithOrders(
  replicas: readonly number[],
  configs: Readonly<Record<string, string>> = {},
): TestKafka {
  const kafka = newTestKafka(1, [1, 2], configs);
  run(kafka, 3);
  for (const id of [1, 2]) command(kafka, `b${id}`, { type: 'start' });
  expect(runUntil(kafka, 10, () => [1, 2].every((id) => serverOf(kafka, id)?.phase.name === 'running'))).toBe(true);
  createTopic(kafka, 'orders', { '0': replicas });
  expect(
    runUntil(kafka, 10, () =>
      [1, 2].every((id) => mapGet(brokerStateOf(kafka, id).partitions, 'orders-0') !== undefined),
    ),
  ).toBe(true);
  return kafka;
}
