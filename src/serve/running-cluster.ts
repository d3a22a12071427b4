import { setTimeout } from 'node:timers/promises';
import { violationsOf } from '../engine/invariants/checker.ts';
import { arrayGet } from '../engine/kernel/persistent-array.ts';
import type { LogState } from '../engine/log/log-state.ts';
import type { TraceRecord } from '../engine/machine/contract.ts';
import { defaultLink } from '../engine/machine/network.ts';
import type { Runner } from '../engine/machine/runner.ts';
import { brokerHost, brokerIdOf, controllerHost } from '../engine/metadata/hosts.ts';
import { clusterImage, serversOf } from '../engine/world/cluster-image.ts';
import type { Command } from '../engine/world/command.ts';
import { runnerOf, type IssuedCommand, isCut } from '../engine/world/world-state.ts';
import { parseCommand } from '../scenario/format/parse-command.ts';
import { isObject } from '../scenario/format/schema.ts';
import {
  ClusterError,
  type Cluster,
  type ClusterDescription,
  type Fault,
  type FaultStatus,
  type GroupDescription,
  type LinkEnd,
  type Server,
  type StoredRecord,
  type TopicOptions,
  type Violation,
  type WaitOptions,
} from './run/api.ts';
import type { Gateway } from './gateway/gateway.ts';
import { committedRecords } from './inspect/committed-records.ts';
import { describeCluster } from './inspect/describe-cluster.ts';
import { describeGroups, UNKNOWN_STATE } from './inspect/describe-groups.ts';
import {
  coordinatorFor,
  coordinatorsOf,
  currentLeader,
  hasLeaders,
  isServing,
  readableLog,
  type Leader,
  replicationWaitMs,
} from './inspect/leaders.ts';
import { parseFault, parseTopicOptions, topicSpec } from './options.ts';
import type { ServedRun } from './run/served-run.ts';
import { waitUntil } from './wait.ts';
import { GROUP_METADATA_TOPIC, TRANSACTION_STATE_TOPIC } from '../engine/broker/metadata/internal-topics.ts';
import type { ZoneAction } from '../engine/world/zone-spec.ts';
import { isIsolated, zonesOf } from '../engine/world/zones.ts';
import { formatAddress } from '../engine/kernel/address.ts';
import type { PartitionImage } from '../engine/metadata/cluster-image.ts';
import { FetchStarts } from './inspect/fetch-starts.ts';

const REPLICATION_POLL_MS = 50;

/** The library's API over a served run. Every fault is an ordinary command, so it is part of a recording. */
export class RunningCluster implements Cluster {
  readonly #run: ServedRun;
  readonly #gateway: Gateway;
  readonly #starts = new FetchStarts();

  constructor(run: ServedRun, gateway: Gateway) {
    this.#run = run;
    this.#gateway = gateway;
    gateway.observers.push(this.#starts);
  }

  get bootstrapServers(): string[] {
    return this.#gateway.brokerIds.map((id) => formatAddress(this.#gateway.addressOf(id)));
  }

  async kill(server: Server): Promise<void> {
    await this.#apply({ type: 'killProcess', machine: this.#hostOf(server) });
  }

  async shutdown(server: Server, options?: WaitOptions): Promise<void> {
    const machine = this.#hostOf(server);
    const { status, incarnation } = this.#runner(machine).state.process;
    const hasExited = (): boolean =>
      this.#isDown(machine) || this.#runner(machine).state.process.incarnation !== incarnation;
    // A paused process handles SIGTERM only after SIGCONT, and may then exit by itself.
    if (status === 'paused') this.#run.issue({ type: 'resumeProcess', machine });
    const wasDown = this.#isDown(machine);
    const outcome = this.#run.issue({ type: 'stopProcess', machine });
    if (!outcome.ok && (wasDown || !hasExited())) throw new ClusterError(outcome.reason);
    await waitUntil(this.#run, hasExited, { ...options, what: `${machine} to shut down` });
  }

  async restart(server: Server, options?: WaitOptions): Promise<void> {
    const machine = this.#hostOf(server);
    if (!this.#isDown(machine)) await this.shutdown(machine, options);
    // Another call or the supervisor may have started the process already.
    const outcome = this.#run.issue({ type: 'start', machine });
    if (!outcome.ok && this.#isDown(machine)) throw new ClusterError(outcome.reason);
    await this.#awaitStart(machine, options);
  }

  async pause(server: Server): Promise<void> {
    await this.#apply({ type: 'pauseProcess', machine: this.#hostOf(server) });
  }

  async resume(server: Server): Promise<void> {
    await this.#apply({ type: 'resumeProcess', machine: this.#hostOf(server) });
  }

  async powerOff(server: Server): Promise<void> {
    await this.#apply({ type: 'powerOff', machine: this.#hostOf(server) });
  }

  async replaceDisk(server: Server): Promise<void> {
    await this.#apply({ type: 'replaceDisk', machine: this.#hostOf(server) });
  }

  async zone(rack: string, action: ZoneAction, options?: WaitOptions): Promise<void> {
    await this.#apply({ type: 'zone', rack, action });
    const { world } = this.#run;
    const zone = zonesOf(world).get(rack) ?? [];
    // A broker cannot register while its zone is isolated.
    if (action === 'start' && !isIsolated(world, zone))
      for (const { environment } of zone) await this.#awaitStart(environment.spec.host, options);
  }

  async cutLink(from: LinkEnd, to: LinkEnd, { oneWay = false } = {}): Promise<void> {
    await this.#apply({ type: 'cutLink', ...this.#link(from, to), oneWay });
  }

  async delayLink(from: LinkEnd, to: LinkEnd, latencyMs: number): Promise<void> {
    await this.#apply({ type: 'slowLink', ...this.#link(from, to), latencyMs });
  }

  async healLink(from: LinkEnd, to: LinkEnd): Promise<void> {
    const link = this.#link(from, to);
    const [a, b] = [this.#runner(link.from), this.#runner(link.to)];
    const usual = defaultLink(this.#run.world.topology, a.environment.spec.rank, b.environment.spec.rank);
    const isDelayed = (arrayGet(a.state.links, b.environment.spec.rank)?.settings ?? usual) !== usual;
    if (isDelayed) await this.#apply({ type: 'slowLink', ...link, latencyMs: usual.latencyUs / 1000 });
    if (isCut(a, b) || isCut(b, a)) await this.#apply({ type: 'healLink', ...link });
  }

  async injectFault(fault: Fault): Promise<void> {
    this.#gateway.faults.add(parseFault(fault));
    await waitUntil(this.#run, () => true, { what: 'injectFault' });
  }

  async clearFaults(): Promise<void> {
    this.#gateway.faults.clear();
    await waitUntil(this.#run, () => true, { what: 'clearFaults' });
  }

  faults(): Promise<FaultStatus[]> {
    return waitUntil(this.#run, () => this.#gateway.faults.list(), { what: 'faults' });
  }

  async addBroker({ rack, ...options }: { readonly rack?: string } & WaitOptions = {}): Promise<number> {
    let brokerId = Math.max(...this.#gateway.brokerIds) + 1;
    while (runnerOf(this.#run.world, controllerHost(brokerId)) !== undefined) brokerId += 1;
    await this.#apply({ type: 'addBroker', brokerId, ...(rack === undefined ? {} : { rack }) });
    await this.#awaitStart(brokerHost(brokerId), options);
    return brokerId;
  }

  async createTopic(topic: TopicOptions, options?: WaitOptions): Promise<void> {
    const spec = topicSpec(parseTopicOptions(topic));
    const { id } = this.#issue({ type: 'createTopic', ...spec });
    let result: TraceRecord['event'] | null = null;
    const unsubscribe = this.#run.subscribe({
      trace: ({ event }) => {
        if ((event.type === 'CommandDone' || event.type === 'CommandRefused') && event.commandId === id) result = event;
      },
    });
    const isCreated = (): boolean => {
      if (result?.type === 'CommandRefused') throw new ClusterError(`${result.error}: ${result.message}`);
      return result !== null && hasLeaders(this.#run.world, spec.topic);
    };
    await waitUntil(this.#run, isCreated, { ...options, what: `the creation of ${spec.topic}` }).finally(unsubscribe);
  }

  async leaderOf(topic: string, partition: number, options?: WaitOptions): Promise<number> {
    const find = (): Leader | null => {
      const image = this.#partition(topic, partition);
      return image && currentLeader(this.#run.world, image);
    };
    return (await waitUntil(this.#run, find, { ...options, what: `a leader of ${topic}-${partition}` })).brokerId;
  }

  async coordinatorOf(
    id: string,
    { type = 'group', ...options }: { readonly type?: string } & WaitOptions = {},
  ): Promise<number> {
    if (typeof id !== 'string') throw new ClusterError('id: expected text');
    if (type !== 'group' && type !== 'transaction') throw new ClusterError('type: expected "group" or "transaction"');
    const topic = type === 'group' ? GROUP_METADATA_TOPIC : TRANSACTION_STATE_TOPIC;
    const what = `a coordinator of ${id}. There is none until a client has used a ${type}`;
    const find = (): Leader | null => coordinatorFor(coordinatorsOf(this.#run.world, topic), id);
    return (await waitUntil(this.#run, find, { ...options, what })).brokerId;
  }

  describeGroup(groupId: string, options?: WaitOptions): Promise<GroupDescription> {
    const find = (): GroupDescription | undefined =>
      describeGroups(this.#run, this.#starts).find(
        (group) => group.groupId === groupId && group.state !== UNKNOWN_STATE,
      );
    return waitUntil(this.#run, find, {
      ...options,
      what: `the group ${groupId} to exist and have a coordinator that knows its offsets`,
    });
  }

  describe(): Promise<ClusterDescription> {
    return this.waitFor((description) => description);
  }

  async readRecords(
    topic: string,
    partition: number,
    {
      fromOffset = 0,
      limit = Infinity,
      ...options
    }: { readonly fromOffset?: number; readonly limit?: number } & WaitOptions = {},
  ): Promise<StoredRecord[]> {
    if (!(limit >= 0)) throw new ClusterError(`limit: expected 0 or more, got ${limit}`);
    const find = (): LogState | null => {
      const image = this.#partition(topic, partition);
      return image && readableLog(this.#run, image);
    };
    const what = `a leader of ${topic}-${partition} that knows the high watermark, which needs min.insync.replicas replicas`;
    let log = await waitUntil(this.#run, find, { ...options, what });
    const endOffset = Math.min(log.logEndOffset, Math.max(fromOffset, log.logStartOffset) + limit);
    for (let waitedMs = 0; log.highWatermark < Math.min(endOffset, log.logEndOffset); waitedMs += REPLICATION_POLL_MS) {
      if (waitedMs >= Math.min(replicationWaitMs(this.#run, log), options.timeoutMs ?? Infinity)) break;
      await setTimeout(REPLICATION_POLL_MS);
      log = await waitUntil(this.#run, find, { ...options, what });
    }
    return committedRecords(this.#run.world, log, { fromOffset, limit: Math.floor(limit) });
  }

  waitFor<T>(
    condition: (cluster: ClusterDescription) => T | Promise<T>,
    options?: WaitOptions,
  ): Promise<NonNullable<Exclude<T, false>>> {
    const check = (): T | Promise<T> => condition(describeCluster(this.#run, this.#gateway, this.#starts));
    return waitUntil(this.#run, check, { ...options, what: `the condition ${String(condition)}` });
  }

  violations(): Promise<Violation[]> {
    return Promise.resolve(
      violationsOf(this.#run.checker).map(({ invariant, at, detail }) => ({ invariant, atMs: at.atUs / 1000, detail })),
    );
  }

  stop(): Promise<void> {
    this.#run.stop();
    return Promise.resolve();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  #issue(command: Command): IssuedCommand {
    const parsed = parseCommand(command);
    if (!parsed.ok) throw new ClusterError(`${parsed.path}: ${parsed.reason}`);
    const outcome = this.#run.issue(command);
    if (!outcome.ok) throw new ClusterError(outcome.reason);
    return outcome.issued;
  }

  /** Issues a command, and waits until its machine has handled it and the gateway has followed. */
  async #apply(command: Command): Promise<void> {
    const { atUs } = this.#issue(command);
    await waitUntil(this.#run, () => this.#run.world.nowUs > atUs, { what: command.type });
  }

  async #awaitStart(machine: string, options?: WaitOptions): Promise<void> {
    const { world } = this.#run;
    const brokerId = brokerIdOf(serversOf(world), machine);
    const hasStarted = (): boolean =>
      brokerId === null ? this.#runner(machine).state.process.status === 'running' : isServing(world, brokerId);
    await waitUntil(this.#run, hasStarted, { ...options, what: `${machine} to start` });
    if (brokerId !== null) await this.#gateway.open(brokerId);
  }

  /** Returns a partition's metadata, or null if it is missing and no controller can confirm that. */
  #partition(topic: string, partition: number): PartitionImage | null {
    const { partitions, controller } = clusterImage(this.#run.world);
    const image = partitions.find((one) => one.topic === topic && one.partition === partition);
    if (image === undefined && controller !== null)
      throw new ClusterError(`There is no partition ${topic}-${partition}.`);
    return image ?? null;
  }

  #isDown(machine: string): boolean {
    return ['off', 'exited', 'killed'].includes(this.#runner(machine).state.process.status);
  }

  #runner(host: string): Runner {
    const runner = runnerOf(this.#run.world, host);
    if (runner === undefined) throw new ClusterError(`There is no machine named ${host}.`);
    return runner;
  }

  #link(from: LinkEnd, to: LinkEnd): { from: string; to: string } {
    const hostOf = (end: LinkEnd): string =>
      isObject(end) && typeof end.clientId === 'string'
        ? this.#gateway.clients.ownMachineOf(end.clientId)
        : this.#hostOf(end as Server);
    return { from: hostOf(from), to: hostOf(to) };
  }

  #hostOf(server: Server): string {
    const { world } = this.#run;
    const names = typeof server === 'number' ? [brokerHost(server), controllerHost(server)] : [server];
    const host = names.find((name) => runnerOf(world, name) !== undefined);
    if (host !== undefined) return host;
    const known = serversOf(world).map((one) => one.host);
    throw new ClusterError(`There is no server ${JSON.stringify(server)}. The servers are ${known.join(', ')}.`);
  }
}
