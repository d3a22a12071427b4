import { newTraceChecker, observe, violationsOf, type Checker } from '../../engine/invariants/checker.ts';
import type { InvariantViolation } from '../../engine/invariants/invariant.ts';
import { required } from '../../engine/kernel/assert.ts';
import { emptyTree, type FileTree } from '../../engine/kernel/files.ts';
import type { Packet, TraceRecord } from '../../engine/machine/contract.ts';
import { nextEventUs } from '../../engine/machine/runner.ts';
import { makeRequest } from '../../engine/protocol/frames.ts';
import type { ApiName, RequestBodies, ResponseBodies } from '../../engine/protocol/generated/apis.ts';
import type { RequestFrame } from '../../engine/protocol/wire.ts';
import { clusterImage } from '../../engine/world/cluster-image.ts';
import { ADMIN_HOST } from '../../engine/world/cluster.ts';
import type { Command } from '../../engine/world/command.ts';
import type { ClusterSpec } from '../../engine/world/scenario.ts';
import { runnerOf, type World } from '../../engine/world/world-state.ts';
import { issueCommand, runUntil } from '../../engine/world/world.ts';
import { newWorld } from '../../engine/world/new-world.ts';
import { codecs } from '../../runtime/compression/loaded-codecs.ts';
import { idleScenario } from '../idle-scenario.ts';
import { Probe, type Exchange } from './probe.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import type { ToolResponse } from '../../kafka-tools/commands/tool.ts';

/** The settings in which all recorded clusters differ from Kafka's defaults. */
const RECORDED_CONFIGS = {
  'replica.lag.time.max.ms': '10000',
  'auto.leader.rebalance.enable': 'false',
  'offsets.topic.num.partitions': '5',
  'transaction.state.log.num.partitions': '5',
};
const PROBE_HOST = 'probe';
const START_LIMIT_MS = 60_000;
const REQUEST_LIMIT_MS = 5000;

/** Returns brokers with the racks of the recordings. */
export function recordedBrokers(brokerIds: readonly number[]): ClusterSpec['brokers'] {
  return brokerIds.map((brokerId) => ({ brokerId, rack: `r${brokerId}` }));
}

/** The result of a call, with the time at which it arrived. */
export type Outcome = { readonly ms: number } & ToolResponse;

/** A call in progress. It returns undefined until the result arrives. */
export type PendingCall = () => Outcome | undefined;

/** Follows a running cluster. */
export interface Observer {
  trace?(record: TraceRecord): void;
  packet?(packet: Packet): void;
  /** Called whenever time has passed. */
  advanced?(): void;
}

export interface Server {
  readonly host: string;
  readonly port: number;
}

/** A simulated cluster with the settings of the recordings. Its whole trace is checked against the invariants. */
export class RecordedCluster {
  readonly world: World;
  private readonly checker: Checker;
  private readonly observers: Observer[] = [];
  private readonly outcomes = new Map<number, Outcome>();
  readonly probe: Probe;

  constructor(spec: Partial<ClusterSpec>, seed: number, adminConfigs: Readonly<Record<string, string>> = {}) {
    const brokerConfigs = { ...RECORDED_CONFIGS, ...spec.brokerConfigs };
    const config = { configs: {}, topic: PROBE_HOST, recordsPerSecond: 0, keyCount: 0, valueBytes: 0 };
    const producers = [{ name: PROBE_HOST, config }];
    this.world = newWorld(idleScenario('recording', { ...spec, brokerConfigs, producers }), seed, { codecs });
    this.checker = newTraceChecker(spec.features, this.world.scenario.cluster.mode);
    this.probe = new Probe(this.world, required(runnerOf(this.world, PROBE_HOST), 'a probe').environment.spec.rank);
    const admin = required(runnerOf(this.world, ADMIN_HOST), 'an admin client');
    const program = admin.environment.spec.process;
    if (program.kind === 'admin')
      admin.state = { ...admin.state, program: { ...program, config: { ...program.config, configs: adminConfigs } } };
    this.run(1);
    this.command({ type: 'powerOff', machine: PROBE_HOST });
  }

  get nowMs(): number {
    return this.world.nowUs / 1000;
  }

  get violations(): readonly InvariantViolation[] {
    return violationsOf(this.checker);
  }

  addObserver(observer: Observer): void {
    this.observers.push(observer);
  }

  /** Runs until all brokers are live, and then for a time that gives each seed another phase of the periodic tasks. */
  settle(): void {
    const { brokers } = this.world.scenario.cluster;
    if (!this.runUntil(START_LIMIT_MS, () => clusterImage(this.world).liveBrokers.length === brokers.length))
      throw new Error(`the cluster did not start within ${START_LIMIT_MS} ms`);
    this.run(3000 + ((this.world.seed * 1777) % 5000));
  }

  run(ms: number): void {
    this.runUntil(ms, () => false);
  }

  /** Runs until the condition holds or the time is up, and returns whether it holds. */
  runUntil(limitMs: number, holds: () => boolean): boolean {
    const { world } = this;
    const untilUs = world.nowUs + Math.round(limitMs * 1000);
    const sink = {
      trace: (record: TraceRecord) => this.onTrace(record),
      packets: (packets: readonly Packet[]) => packets.forEach((packet) => this.onPacket(packet)),
    };
    while (!holds()) {
      if (world.nowUs >= untilUs) return false;
      runUntil(world, Math.min(untilUs, Math.min(...world.runners.map(nextEventUs)) + world.lookaheadUs), sink);
      for (const observer of this.observers) observer.advanced?.();
    }
    return true;
  }

  private onTrace(record: TraceRecord): void {
    observe(this.checker, record);
    const { event } = record;
    const ms = record.id.atUs / 1000;
    if (event.type === 'CommandDone')
      this.outcomes.set(event.commandId, { ms, ok: true, text: event.text, result: event.result });
    if (event.type === 'CommandRefused')
      this.outcomes.set(event.commandId, { ms, ok: false, error: event.error, message: event.message });
    for (const observer of this.observers) observer.trace?.(record);
  }

  private onPacket(packet: Packet): void {
    this.probe.receive(packet);
    for (const observer of this.observers) observer.packet?.(packet);
  }

  /** Issues a command, and throws if the world rejects it. */
  command(command: Command): void {
    const issued = issueCommand(this.world, command);
    if (!issued.ok) throw new Error(issued.reason);
  }

  /** Issues a command to the admin client. A command that the world rejects fails like an illegal argument. */
  call(command: Command): PendingCall {
    const ms = this.nowMs;
    const issued = issueCommand(this.world, command);
    if (issued.ok) return () => this.outcomes.get(issued.issued.id);
    return () => ({ ms, ok: false, error: 'IllegalArgumentException', message: issued.reason });
  }

  /** Waits for the result of a call, and throws if none arrives in time. */
  outcomeOf(call: PendingCall, limitMs: number): Outcome {
    this.runUntil(limitMs, () => call() !== undefined);
    const outcome = call();
    if (outcome === undefined) throw new Error(`no result within ${Math.round(limitMs)} ms`);
    return outcome;
  }

  send<Api extends ApiName>(server: Server, api: Api, version: number, body: RequestBodies[Api]): Exchange {
    return this.probe.send(
      server,
      makeRequest({ api, version, correlationId: 0, clientId: PROBE_HOST, body }) as RequestFrame,
    );
  }

  /** Sends a request and waits for its response. Throws if there is none. */
  request<Api extends ApiName>(
    server: Server,
    api: Api,
    version: number,
    body: RequestBodies[Api],
  ): ResponseBodies[Api] {
    const exchange = this.send(server, api, version, body);
    this.runUntil(REQUEST_LIMIT_MS, () => exchange.result !== undefined);
    if (exchange.result === undefined) throw new Error(`${server.host} did not respond to ${api}`);
    if (exchange.result === 'disconnected') throw new Error(`${server.host} closed the connection that carried ${api}`);
    return exchange.result.body as ResponseBodies[Api];
  }

  isRunning(host: string): boolean {
    return runnerOf(this.world, host)?.state.process.status === 'running';
  }

  /** Returns the files of a machine as its processes see them. */
  diskOf(host: string): FileTree {
    return runnerOf(this.world, host)?.state.disk.cache ?? emptyTree();
  }
}

export function brokerServer(brokerId: number): Server {
  return { host: brokerHost(brokerId), port: 9092 };
}
