import { subscribedTopics } from '../../engine/client/consumer/state/subscription.ts';
import type { ProducerState } from '../../engine/client/producer/producer-state.ts';
import { mapValues } from '../../engine/kernel/persistent-map.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { consumerOfProgram, producerInProcess, type ProcessSpec } from '../../engine/machine/process-kinds.ts';
import { programAt } from '../../engine/world/client-machines.ts';
import { runnerOf, type World } from '../../engine/world/world-state.ts';
import type { ClientFailure, Service } from './drill-result.ts';
import { exceptionName } from '../../engine/client/admin/exceptions.ts';
import type { ErrorName } from '../../engine/protocol/errors.ts';

/** What an application writes and reads. A processor does both. */
interface Client {
  readonly host: string;
  readonly written: readonly string[];
  readonly read: readonly string[];
  readonly group: string | null;
  /** The events that show that it is not blocked. */
  readonly progress: readonly TraceRecord['event']['type'][];
}

/** Collects the errors that the applications of a run see, and finds those that have stopped without one. */
export class ClientMonitor {
  readonly #world: World;
  readonly #clients: Map<string, Client>;
  readonly #failures = new Map<string, ClientFailure>();
  readonly #progressUs = new Map<string, number>();
  /** The partitions that each client had written before the drill began, and those where its first batch is stuck. */
  readonly #written: ReadonlySet<string>;
  readonly #overtaken = new Set<string>();

  constructor(world: World, boot: readonly TraceRecord[] = []) {
    this.#world = world;
    this.#written = new Set(
      boot.flatMap(({ host, event }) => (event.type === 'RecordsAcknowledged' ? keyOf(host, event) : [])),
    );
    this.#clients = new Map(
      world.topology.hosts.flatMap((host) => clientOf(host, programAt(world, host)).map((one) => [host, one] as const)),
    );
  }

  /** The first error of each client, in their order. */
  get failures(): readonly ClientFailure[] {
    return [...this.#failures.values()];
  }

  /** Stops judging the clients on these machines. */
  exclude(hosts: readonly string[]): void {
    for (const host of hosts) this.#clients.delete(host);
  }

  traced({ id, host, event }: TraceRecord): void {
    const client = this.#clients.get(host);
    if (client === undefined) return;
    if (client.progress.includes(event.type)) this.#progressUs.set(host, id.atUs);
    // A leader without state for a producer takes any sequence, so a second batch can overtake a lost first one, which
    // then expires (KAFKA-14359). That comes from the drill's new producers, and not from the configs.
    if (event.type === 'ProduceRetried' && event.error === 'OUT_OF_ORDER_SEQUENCE_NUMBER') {
      if (!this.#written.has(keyOf(host, event))) this.#overtaken.add(keyOf(host, event));
    } else if (event.type === 'RecordsFailed' && this.#overtaken.has(keyOf(host, event))) {
      return;
    }
    const before = this.#failures.get(host);
    const failure = failureOf(event, client, this.#world);
    if (before === undefined && failure !== null) this.#failures.set(host, failure);
    else if (before?.kind === 'sendsFailed' && failure?.kind === 'sendsFailed')
      this.#failures.set(host, { ...before, recordCount: before.recordCount + failure.recordCount });
  }

  /**
   * Returns the clients without an error that have not got past a moment: producers with an older send that is still
   * open, transactional producers that have not ended a transaction since, and groups that have read nothing since.
   */
  stalledSince(sinceUs: number, stoppedTopics: ReadonlySet<string>): readonly ClientFailure[] {
    const clients = [...this.#clients.values()];
    const isWorking = ({ host }: Client): boolean => !this.#failures.has(host);
    const hasProgressed = ({ host }: Client): boolean => (this.#progressUs.get(host) ?? -1) > sinceUs;
    const flowing = new Set(clients.filter(isWorking).flatMap(({ written }) => written));
    for (const topic of stoppedTopics) flowing.delete(topic);
    const isStalled = (client: Client): boolean => {
      if (client.written.some((topic) => stoppedTopics.has(topic))) return false;
      const producer = producerInProcess(runnerOf(this.#world, client.host)?.state.process.state);
      if (producer !== null && this.#hasOpenSends(client.host, producer, sinceUs)) return true;
      if (client.group === null) return client.progress.length > 0 && !hasProgressed(client);
      const members = clients.filter(({ group }) => group === client.group);
      return (
        client.read.some((topic) => flowing.has(topic)) && members.every(isWorking) && !members.some(hasProgressed)
      );
    };
    return clients
      .filter((client) => isWorking(client) && isStalled(client))
      .map((client) => ({ kind: 'stalled', ...placeOf(client, client.group === null ? 'writes' : 'reads') }));
  }

  /** Returns the longest `delivery.timeout.ms`, after which every send has succeeded or failed. */
  deliveryTimeoutMs(): number {
    return Math.max(0, ...[...this.#clients.keys()].map((host) => deliveryTimeoutOf(this.#world, host)));
  }

  /** Returns whether a producer still waits for an older send. An overtaken batch can only expire, which is ignored. */
  #hasOpenSends(host: string, { queues, requests, blocked }: ProducerState, beforeUs: number): boolean {
    const batches = [...mapValues(queues).flat(), ...mapValues(requests).flatMap((request) => request.batches)];
    return (
      batches.some((batch) => batch.createdUs <= beforeUs && !this.#overtaken.has(keyOf(host, batch))) ||
      blocked.some(({ sinceUs }) => sinceUs <= beforeUs)
    );
  }
}

function keyOf(host: string, { topic, partition }: { readonly topic: string; readonly partition: number }): string {
  return `${host} ${topic} ${partition}`;
}

function clientOf(host: string, program: ProcessSpec | null): readonly Client[] {
  if (program?.kind === 'producer') {
    const { topic, transaction } = program.config.workload;
    const progress = transaction === undefined ? [] : (['TransactionCommitted', 'TransactionAborted'] as const);
    return [{ host, written: [topic], read: [], group: null, progress }];
  }
  if (program?.kind === 'shareConsumer') {
    const { topic, group } = program.config;
    return [{ host, written: [], read: [topic], group, progress: ['ShareRecordsReceived', 'ShareRecordProcessed'] }];
  }
  const consumer = consumerOfProgram(program);
  if (consumer?.group === undefined) return [];
  const written = program?.kind === 'processor' ? [program.config.spec.outputTopic] : [];
  // A consumer that calls commitSync() still reads one batch before that call blocks it.
  const progress = [
    consumer.commit === undefined || written.length > 0 ? 'RecordsConsumed' : 'PositionsCommitted',
    ...((consumer.processingMs ?? 0) > 0 ? (['RecordProcessed'] as const) : []),
  ] as const;
  return [{ host, written, read: subscribedTopics(consumer), group: consumer.group, progress }];
}

/** Returns the error that reaches an application. Commits that a rebalance rejects are part of a group's normal life. */
function failureOf(event: TraceRecord['event'], client: Client, world: World): ClientFailure | null {
  const ownService = client.group === null ? 'writes' : 'reads';
  if (event.type === 'RecordsFailed') {
    const { message, recordCount } = event;
    const [error, deliveryTimeoutMs] = [thrownAs(event.error), deliveryTimeoutOf(world, client.host)];
    return { kind: 'sendsFailed', ...placeOf(client, 'writes'), error, message, recordCount, deliveryTimeoutMs };
  }
  if (event.type === 'ClientStartFailed' || event.type === 'ConsumerFailed' || event.type === 'ProducerFailed') {
    const kind = event.type === 'ClientStartFailed' ? 'startFailed' : 'clientFailed';
    return { kind, ...placeOf(client, ownService), error: thrownAs(event.error), message: event.message };
  }
  const isTimeout = event.type === 'CommitFailed' && event.error === 'TimeoutException';
  return isTimeout && client.progress.includes('PositionsCommitted')
    ? { kind: 'commitTimedOut', ...placeOf(client, 'commits') }
    : null;
}

/** A trace names an error by its code if a broker sent it, and otherwise by its exception. */
function thrownAs(error: string): string {
  return /^[A-Z_]+$/.test(error) ? exceptionName(error as ErrorName) : error;
}

function placeOf(
  { host, group, written, read }: Client,
  service: Service,
): Pick<ClientFailure, 'client' | 'group' | 'service' | 'topics'> {
  return { client: host, group, service, topics: service === 'writes' ? written : read };
}

function deliveryTimeoutOf(world: World, host: string): number {
  return producerInProcess(runnerOf(world, host)?.state.process.state)?.settings.deliveryTimeoutMs ?? 0;
}
