import { connect, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Release } from '../../../engine/kernel/release.ts';
import { mayBlock, WARM_UP } from './cluster-setup.ts';
import { Normalizer, sequencePrefix } from './normalizer.ts';
import { formatValue, PREFIX, type Exchange, type Request } from './transcript.ts';

const TOPICS = ['a', 'b', 'c'].map((name) => PREFIX + name);
const TIMEOUT_MS = 30_000;
const CONTROLLER_TO_BROKER_MS = 20;
const MARKER_TIMEOUT_MS = 2000;
/** Kafka finishes the work of these requests after it has responded. */
const CHANGES_METADATA =
  /^(CreateTopics|DeleteTopics|CreatePartitions|.*AlterConfigs|AlterClientQuotas|AlterPartitionReassignments)$/;
const WRITES_MARKERS = /^(EndTxn|InitProducerId)$/;
/** Changing these configs affects no other request. */
const BARRIER_CONFIGS = {
  '3.9': [{ resourceType: 4, resourceName: '1' }, 'max.connections'],
  '4.4': [{ resourceType: 32, resourceName: `${PREFIX}barrier` }, 'consumer.session.timeout.ms'],
} as const;

/** A running Kafka or Highwater on the loopback interface. Each waiting request has a connection to itself. */
export class SocketBroker {
  readonly name: string;
  readonly release: Release;
  readonly port: number;
  private sockets: Socket[] = [];
  private idle: Socket[] = [];
  private arrived: [Request, Uint8Array | null][] = [];
  private sequenceCount = 1;
  private normalizer = new Normalizer(sequencePrefix(1));
  private barrierCount = 0;

  constructor(name: string, release: Release, port: number) {
    this.name = name;
    this.release = release;
    this.port = port;
  }

  async warmUp(requests: readonly Request[] = WARM_UP): Promise<void> {
    for (const request of requests) await this.repeatUntil(request, (text) => text.includes('errorCode:"NONE"'));
  }

  /** The ids of the requests whose responses have arrived and not been taken, in ascending order. */
  get answeredIds(): number[] {
    return this.arrived.map(([{ id }]) => id).toSorted((a, b) => a - b);
  }

  /** Sends a request. Unless it may block, this waits for its response and for the work that follows that. */
  async submit(request: Request): Promise<void> {
    const { arrived } = this;
    const response = this.send(this.normalizer.encode(request)).then((bytes) => arrived.push([request, bytes]));
    if (mayBlock(request)) return;
    await Promise.race([response, sleep(TIMEOUT_MS, null, { ref: false })]);
    if (CHANGES_METADATA.test(request.api)) await this.awaitChange(request);
    if (WRITES_MARKERS.test(request.api)) await this.awaitMarkers();
    if (request.api === 'ShareGroupHeartbeat' || request.body['shareSessionEpoch'] === -1) await this.awaitShareState();
  }

  /** Waits for round trips to the share coordinator, behind the writes that follow a response. */
  private async awaitShareState(): Promise<void> {
    const body = { groups: [{ groupId: `${PREFIX}g`, topics: [{ topicName: TOPICS[0], partitions: [0] }] }] };
    for (let i = 0; i < 3; i++) {
      await sleep(CONTROLLER_TO_BROKER_MS);
      await this.send(this.normalizer.encode({ id: 0, api: 'DescribeShareGroupOffsets', version: 0, body }));
    }
  }

  /** Waits for a round trip through the group coordinator, which has then had time for the earlier requests. */
  async awaitCoordinator(): Promise<void> {
    const body = { groupId: `${PREFIX}g`, memberId: 'unknown' };
    await this.send(this.normalizer.encode({ id: 0, api: 'Heartbeat', version: 0, body }));
  }

  takeResponses(): Exchange['responses'] {
    return Object.fromEntries(
      this.arrived
        .splice(0)
        .toSorted(([a], [b]) => a.id - b.id)
        .map(([to, bytes]) => [to.id, bytes === null ? 'disconnected' : this.normalizer.decode(to, bytes)]),
    );
  }

  /** Deletes the sequence's topics and closes its connections. The next sequence gets new names. */
  async endSequence(): Promise<void> {
    await this.send(
      this.normalizer.encode({ id: 0, api: 'DeleteTopics', version: 1, body: { topicNames: TOPICS, timeoutMs: 5000 } }),
    );
    for (const socket of this.sockets) socket.destroy();
    [this.sockets, this.idle, this.arrived] = [[], [], []];
    this.normalizer = new Normalizer(sequencePrefix(++this.sequenceCount));
  }

  private async awaitChange(request: Request): Promise<void> {
    if (this.release === '4.4') return this.awaitMetadata();
    // Kafka 3.9 describes quotas from ZooKeeper, not from what it has applied.
    if (request.api === 'AlterClientQuotas') return;
    if (request.api.endsWith('Configs')) {
      // Each config change makes Kafka 3.9 reread all recent ones, so only a successful one is awaited.
      const bytes = this.arrived.find(([to]) => to === request)?.[1] ?? null;
      if (bytes !== null && formatValue(this.normalizer.decode(request, bytes)).includes('NONE'))
        await this.awaitMetadata();
      return;
    }
    // This election changes nothing, but waits behind the controller's other events and reveals unfinished deletions.
    const body = { topicPartitions: TOPICS.map((topic) => ({ topic, partitions: [0] })), timeoutMs: 5000 };
    await this.repeatUntil(
      { id: 0, api: 'ElectLeaders', version: 1, body },
      (text) => !text.includes('being deleted'),
      this.normalizer,
    );
    await sleep(CONTROLLER_TO_BROKER_MS);
  }

  /** A broker applies changes in order, so once it shows a later change, it has applied all earlier ones. */
  private async awaitMetadata(): Promise<void> {
    const [resource, name] = BARRIER_CONFIGS[this.release];
    // With KRaft, the first change can share a batch with the awaited one, and shows before that batch is fully applied.
    for (let i = 0; i < (this.release === '4.4' ? 2 : 1); i++) {
      const value = String(45_001 + (this.barrierCount++ % 1000));
      const alter = { resources: [{ ...resource, configs: [{ name, value }] }] };
      await this.repeatUntil({ id: 0, api: 'IncrementalAlterConfigs', version: 1, body: alter }, (text) =>
        text.includes('NONE'),
      );
      const describe = { resources: [{ ...resource, configurationKeys: [name] }] };
      await this.repeatUntil({ id: 0, api: 'DescribeConfigs', version: 1, body: describe }, (text) =>
        text.includes(value),
      );
    }
  }

  /** A stray batch with a higher epoch can fence a marker, and its transaction then never completes on either broker. */
  private awaitMarkers(): Promise<void> {
    const untilMs = performance.now() + MARKER_TIMEOUT_MS;
    const body = { stateFilters: ['PrepareCommit', 'PrepareAbort', 'PrepareEpochFence'] };
    return this.repeatUntil(
      { id: 0, api: 'ListTransactions', version: 0, body },
      (text) => !text.includes(PREFIX) || performance.now() > untilMs,
      this.normalizer,
    );
  }

  private async repeatUntil(
    request: Request,
    isDone: (response: string) => boolean,
    normalizer: Normalizer = new Normalizer(sequencePrefix(0)),
  ): Promise<void> {
    const untilMs = performance.now() + TIMEOUT_MS;
    for (let delayMs = 1; ; delayMs++) {
      const bytes = await Promise.race([
        this.send(normalizer.encode(request)),
        sleep(TIMEOUT_MS, null, { ref: false }),
      ]);
      if (bytes === null) throw new Error(`${this.name} did not answer ${request.api}.`);
      const response = formatValue(normalizer.decode(request, bytes));
      if (isDone(response)) return;
      if (performance.now() > untilMs) throw new Error(`${this.name} still answers ${request.api} with ${response}`);
      await sleep(delayMs);
    }
  }

  /** Resolves to the response, or to null if the connection closes first. */
  private send(frame: Uint8Array): Promise<Uint8Array | null> {
    const socket = this.idle.pop() ?? this.open();
    let bytes = Buffer.alloc(0);
    return new Promise((resolve) => {
      socket.on('close', () => resolve(null));
      socket.on('data', (chunk: Buffer) => {
        bytes = Buffer.concat([bytes, chunk]);
        if (bytes.length < 4 || bytes.length < 4 + bytes.readInt32BE()) return;
        this.idle.push(socket.removeAllListeners('data').removeAllListeners('close'));
        resolve(new Uint8Array(bytes));
      });
      socket.write(frame);
    });
  }

  private open(): Socket {
    const socket = connect({ host: '127.0.0.1', port: this.port, noDelay: true });
    // `close` follows an error, and the transcript then shows the request as disconnected.
    socket.on('error', () => socket.destroy());
    this.sockets.push(socket);
    return socket;
  }
}
