import { connect, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Release } from '../../../engine/kernel/release.ts';
import { mayBlock, WARM_UP } from './cluster-setup.ts';
import { Normalizer, sequencePrefix } from './normalizer.ts';
import { formatValue, PREFIX, type Exchange, type Request, type Struct, type Transcript } from './transcript.ts';

const TIMEOUT_MS = 30_000;
/** Kafka finishes the work of these requests after it has responded. */
const CHANGES_METADATA = /^(CreateTopics|DeleteTopics|CreatePartitions|.*AlterConfigs|AlterPartitionReassignments)$/;
const WRITES_MARKERS = /^(EndTxn|InitProducerId)$/;
const MAY_UNBLOCK = /^(JoinGroup|SyncGroup|LeaveGroup|ConsumerGroupHeartbeat)$/;

/** Yields requests, and receives the exchange of each before it yields the next. */
export type Script = Iterator<Request, unknown, Exchange>;

/** A running Kafka. Each request has a connection to itself, so one that waits holds up no other. */
export class RealBroker {
  readonly release: Release;
  readonly port: number;
  private sockets: Socket[] = [];
  private idle: Socket[] = [];
  private sequenceCount = 0;
  private barrierCount = 0;

  constructor(release: Release, port: number) {
    this.release = release;
    this.port = port;
  }

  async warmUp(): Promise<void> {
    for (const request of WARM_UP) await this.repeatUntil(request, (text) => text.includes('errorCode:"NONE"'));
  }

  /** Plays a script under new names. A request that may block counts as blocked after `patienceMs`. */
  async play(script: Script, patienceMs: number): Promise<Transcript> {
    const normalizer = new Normalizer(sequencePrefix(++this.sequenceCount));
    const transcript: Exchange[] = [];
    const arrived: [Request, Uint8Array | null][] = [];
    let waitingCount = 0;
    for (let next = script.next(); next.done !== true;) {
      const request = next.value;
      waitingCount += 1;
      const response = this.send(normalizer.encode(request)).then((bytes) => arrived.push([request, bytes]));
      await Promise.race([response, sleep(mayBlock(request) ? patienceMs : TIMEOUT_MS, null, { ref: false })]);
      if (waitingCount > arrived.length && MAY_UNBLOCK.test(request.api)) await sleep(patienceMs);
      if (CHANGES_METADATA.test(request.api)) await this.awaitMetadata(patienceMs);
      if (WRITES_MARKERS.test(request.api)) await this.awaitMarkers(normalizer);
      waitingCount -= arrived.length;
      const responses: Record<number, Struct | 'disconnected'> = {};
      for (const [to, bytes] of arrived.splice(0))
        responses[to.id] = bytes === null ? 'disconnected' : normalizer.decode(to, bytes);
      transcript.push({ request, responses });
      next = script.next({ request, responses });
    }
    const topicNames = ['a', 'b', 'c'].map((name) => PREFIX + name);
    await this.send(
      normalizer.encode({ id: 0, api: 'DeleteTopics', version: 1, body: { topicNames, timeoutMs: 5000 } }),
    );
    for (const socket of this.sockets) socket.destroy();
    [this.sockets, this.idle] = [[], []];
    return transcript;
  }

  /** A KRaft broker applies metadata in order, so once it shows a later change, it has applied all earlier ones. */
  private async awaitMetadata(patienceMs: number): Promise<void> {
    if (this.release === '3.9') return sleep(2 * patienceMs);
    const [resource, name] = [{ resourceType: 32, resourceName: `${PREFIX}barrier` }, 'consumer.session.timeout.ms'];
    // The first change can share a batch with the awaited one, and shows before that batch is fully applied.
    for (let i = 0; i < 2; i++) {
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

  private awaitMarkers(normalizer: Normalizer): Promise<void> {
    const body = { stateFilters: ['PrepareCommit', 'PrepareAbort', 'PrepareEpochFence'] };
    return this.repeatUntil(
      { id: 0, api: 'ListTransactions', version: 0, body },
      (text) => !text.includes(PREFIX),
      normalizer,
    );
  }

  private async repeatUntil(
    request: Request,
    isDone: (response: string) => boolean,
    normalizer: Normalizer = new Normalizer(sequencePrefix(0)),
  ): Promise<void> {
    const untilMs = performance.now() + TIMEOUT_MS;
    for (let delayMs = 1; ; delayMs++) {
      const bytes = await this.send(normalizer.encode(request));
      if (bytes === null) throw new Error(`Kafka closed the connection after ${request.api}.`);
      const response = formatValue(normalizer.decode(request, bytes));
      if (isDone(response)) return;
      if (performance.now() > untilMs) throw new Error(`Kafka still answers ${request.api} with ${response}`);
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
