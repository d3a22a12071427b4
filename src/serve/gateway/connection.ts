import type { Socket } from 'node:net';
import { decodeClientRequest } from '../../engine/protocol/client-request.ts';
import type { Features } from '../../engine/protocol/features.ts';
import { encodeFrame, makeResponse } from '../../engine/protocol/frames.ts';
import type { RequestFrame, RequestFrameOf, ResponseFrame } from '../../engine/protocol/wire.ts';
import type { ServedRun } from '../run/served-run.ts';
import type { ClientMachines } from './client-machines.ts';
import { FrameReader } from './frame-reader.ts';
import type { GatewayLimits } from './limits.ts';
import type { MemoryBudget } from './memory-budget.ts';
import { requestWarnings } from '../../scenario/config-warnings.ts';
import { Authenticator, withSaslApis, type Handled } from '../security/authenticator.ts';
import type { SaslUsers } from '../security/sasl-users.ts';
import { hasResponse, type PendingFaults } from './pending-faults.ts';
import { withAcceptedVersions } from '../../engine/protocol/advertised-apis.ts';
import { apiVersionsResponse } from '../../engine/protocol/generated/api-versions-response.ts';
import type { ReceivedRequest, TrafficObserver } from './traffic.ts';
import { requestWithoutSecrets } from '../security/request-secrets.ts';

/** What the connections of one gateway share. */
export interface ConnectionContext {
  readonly run: ServedRun;
  readonly features: Features;
  readonly limits: GatewayLimits;
  readonly clients: ClientMachines;
  readonly budget: MemoryBudget;
  readonly faults: PendingFaults;
  readonly observers: readonly TrafficObserver[];
  readonly users: SaslUsers | null;
  readonly checkSettings: (request: RequestFrame) => void;
  readonly totals: { pendingBytes: number; incompleteBytes: number };
  /** The connections that are not being read. The gateway calls their `proceed` whenever the run has advanced. */
  readonly waiting: Set<Connection>;
  readonly log: (line: string) => void;
  /** Returns whether everything that a client has sent to a broker has arrived there. */
  readonly hasDelivered: (client: string, connection: Connection) => boolean;
  readonly onClosed: (connection: Connection) => void;
}

/** A request that has been read and is not complete yet. */
interface Pending {
  readonly request: ReceivedRequest;
  readonly sizeBytes: number;
  /** A Produce with acks=0 has no response, and is complete once it has reached the broker. */
  readonly hasResponse: boolean;
  /** The responses to later requests that were not sent to the broker. They follow this request's own. */
  readonly replies: Uint8Array[];
}

/** The TCP socket of a connection, and the stream that carries its frames. They are the same object without TLS. */
export interface Transport {
  readonly tcp: Socket;
  readonly stream: Socket;
}

const HANDSHAKE_APIS = new Set(['ApiVersions', 'SaslHandshake', 'SaslAuthenticate']);

/** A real client's TCP connection to one broker. It turns frames into commands, and stops reading while it is ahead. */
export class Connection {
  readonly id: number;
  readonly brokerId: number;
  /**
   * Whether a fault has broken the connection, so that `end` resets it. A later response shows that it works after all.
   * Some clients take a clean close before the first response for a sign of wrong security settings, and do not retry.
   */
  isBroken = false;
  /** Whether the broker has responded to a request beyond the handshake. */
  hasResponded = false;
  private readonly socket: Socket;
  private readonly tcp: Socket;
  private readonly context: ConnectionContext;
  private readonly reader: FrameReader;
  private readonly pending: Pending[] = [];
  private pendingBytes = 0;
  private lastRequestUs = 0;
  private incompleteBytes = 0;
  /** The client's machine, which is known from the first request. */
  private client: string | null = null;
  private clientId: string | null = null;
  private isClosed = false;
  private readonly authenticator: Authenticator;
  /** Whether nothing more is read, and the connection closes once the responses so far are written. */
  private isDraining = false;

  constructor(
    { tcp, stream: socket }: Transport,
    { id, brokerId }: Pick<Connection, 'id' | 'brokerId'>,
    context: ConnectionContext,
  ) {
    this.id = id;
    this.brokerId = brokerId;
    this.socket = socket;
    this.tcp = tcp;
    this.context = context;
    this.reader = new FrameReader(context.limits.requestBytes);
    this.authenticator = new Authenticator(context.users);
    socket.on('data', (chunk: Buffer) => {
      if (this.isClosed || this.isDraining) return;
      this.reader.push(chunk);
      this.proceed();
    });
    socket.on('end', () => this.proceed());
    socket.on('drain', () => this.proceed());
    // A reset by the client is an ordinary end of the connection, and `close` follows it.
    socket.on('error', () => socket.destroy());
    socket.on('close', () => this.proceed());
  }

  get hasSent(): boolean {
    return this.client !== null;
  }

  /** Sends the buffered requests that the limits allow, and then pauses or resumes reading. */
  proceed(): void {
    const { waiting, limits } = this.context;
    while (!this.isClosed) {
      if (this.isDraining) return this.drain();
      if (this.isAhead()) {
        if (this.hasClientEnded() && this.reader.bufferedBytes === 0) return this.drain();
        waiting.add(this);
        this.socket.pause();
        return;
      }
      const next = this.reader.next(this.authenticator.isComplete ? limits.requestBytes : limits.unauthenticatedBytes);
      if (next.kind === 'invalid') return this.reject(next.reason);
      if (next.kind === 'incomplete') return this.awaitBytes();
      const handled = this.authenticator.intercept(next.bytes);
      if (handled === null) this.send(next.bytes);
      else this.onHandled(handled);
    }
  }

  /** Writes the response to the oldest request that has one. */
  respond(response: ResponseFrame): void {
    while (this.isAwaitingDelivery()) this.complete();
    if (!HANDSHAKE_APIS.has(response.api)) {
      this.hasResponded = true;
      this.isBroken = false;
    }
    this.complete(response);
  }

  /** Ends the connection from the broker's side, after the responses so far. */
  end(): void {
    if (this.isBroken) return this.reset();
    this.releaseFromBroker();
    this.socket.destroySoon();
  }

  /** Resets the connection from the broker's side. */
  reset(): void {
    this.releaseFromBroker();
    if (this.socket.writable) this.tcp.resetAndDestroy();
    this.socket.destroy();
  }

  /** Resets the socket, and closes the simulated connection, which has not ended by itself. */
  abort(): void {
    this.reset();
    this.closeSimulated();
  }

  private releaseFromBroker(): void {
    const { id: connection, brokerId, clientId } = this;
    if (!this.hasResponded && !this.hasClientEnded())
      for (const observer of this.context.observers) observer.endedUnanswered?.({ connection, brokerId, clientId });
    this.release();
  }

  private hasClientEnded(): boolean {
    return this.socket.destroyed || this.socket.readableEnded;
  }

  /** Closes the connection after its last response. As in Kafka, a client that has half-closed it still gets them. */
  private drain(): void {
    const { waiting, limits } = this.context;
    if (!this.isDraining) this.socket.setTimeout(limits.drainMs, () => this.socket.destroy());
    this.isDraining = true;
    if (!this.socket.destroyed && this.pending.some((request) => request.hasResponse)) waiting.add(this);
    else this.close('destroySoon');
  }

  private onHandled({ reply, failure }: Handled): void {
    if (reply !== null) this.reply(reply);
    if (failure === null) return;
    this.logClosing(failure);
    this.drain();
  }

  private isAwaitingDelivery(): boolean {
    return this.pending[0]?.hasResponse === false;
  }

  private isAhead(): boolean {
    const { run, limits, totals, hasDelivered } = this.context;
    if (this.isAwaitingDelivery() && this.client !== null && hasDelivered(this.client, this))
      while (this.isAwaitingDelivery()) this.complete();
    if (this.socket.writable && this.socket.writableLength >= limits.pendingBytes) return true;
    return (
      this.lastRequestUs - run.world.nowUs > limits.lagMs * 1000 ||
      this.pending.length >= limits.pendingRequests ||
      (this.pending.at(-1)?.replies.length ?? 0) > 0 ||
      this.pendingBytes >= limits.pendingBytes ||
      (this.pending.length > 0 && totals.pendingBytes >= limits.totalPendingBytes)
    );
  }

  private awaitBytes(): void {
    const { limits, totals, waiting } = this.context;
    if (this.hasClientEnded()) return this.drain();
    const growth = this.reader.bufferedBytes - this.incompleteBytes;
    this.incompleteBytes += growth;
    totals.incompleteBytes += growth;
    if (growth > 0 && totals.incompleteBytes > limits.totalIncompleteBytes)
      return this.reject(`incomplete requests exceed the limit of ${limits.totalIncompleteBytes} bytes`);
    if (waiting.delete(this)) this.socket.resume();
  }

  private send(input: Uint8Array): void {
    const { run, clients, features, totals, budget, faults, observers } = this.context;
    const request = decodeClientRequest(input, features);
    if (!request.ok) return this.reject(request.reason);
    const { frame, bytes } = requestWithoutSecrets(request.frame, input);
    // The Java client starts SASL without its client id, which the choice of a machine needs. Version 0 has no broker state.
    if (!this.authenticator.isComplete && frame.api === 'ApiVersions' && frame.version === 0 && frame.clientId === '')
      return this.reply(
        encodeFrame(withSaslApis(makeResponse(frame, withAcceptedVersions(apiVersionsResponse(), features)))),
      );
    for (const { en } of requestWarnings(frame, features.release)) this.context.log(en);
    this.context.checkSettings(frame);
    const received = { frame, connection: this.id, brokerId: this.brokerId };
    for (const observer of observers) observer.received?.(received);
    if (frame.api === 'Produce' && budget.isExhausted()) return this.notifyCompleted(received, this.failWrite(frame));
    if (this.client === null) {
      this.clientId = frame.clientId;
      this.client = clients.machineOf(frame.clientId);
      clients.ips.set(this.client, this.socket.remoteAddress);
      run.issue({ type: 'externalConnect', client: this.client, connection: this.id, brokerId: this.brokerId });
    }
    if (!this.isClosed && !faults.applyTo(frame, this.client, this.id))
      for (const observer of observers) observer.sending?.(received, this.client);
    if (this.isClosed) return this.notifyCompleted(received, null);
    this.pending.push({
      request: received,
      sizeBytes: bytes.length,
      hasResponse: hasResponse(frame),
      replies: [],
    });
    this.lastRequestUs = run.wallUs();
    this.pendingBytes += bytes.length;
    totals.pendingBytes += bytes.length;
    run.issue({ type: 'externalSend', client: this.client, connection: this.id, frame: bytes });
  }

  /** Fails a write at the memory budget. With acks=0, Kafka reports an error by closing the connection. */
  private failWrite(request: RequestFrameOf<'Produce'>): ResponseFrame | null {
    const response = hasResponse(request) ? this.context.budget.rejection(request) : null;
    if (response === null) this.close();
    else this.reply(encodeFrame(response));
    return response;
  }

  private notifyCompleted(request: ReceivedRequest, response: ResponseFrame | null): void {
    for (const observer of this.context.observers)
      observer.completed?.(request, this.socket.writable ? response : null);
  }

  /** Writes the gateway's own response, after those to the earlier requests. */
  private reply(response: Uint8Array): void {
    const previous = this.pending.at(-1);
    if (previous === undefined) this.write(response);
    else previous.replies.push(response);
  }

  private write(response: Uint8Array): void {
    if (this.socket.writableLength > this.context.limits.unreadBytes) this.socket.destroy();
    if (this.socket.writable && !this.isClosed) this.socket.write(response);
  }

  private complete(response: ResponseFrame | null = null): void {
    const { request, sizeBytes = 0, replies = [] } = this.pending.shift() ?? {};
    if (request !== undefined) this.notifyCompleted(request, response);
    if (response !== null) this.write(encodeFrame(withSaslApis(response)));
    for (const reply of replies) this.write(reply);
    this.pendingBytes -= sizeBytes;
    this.context.totals.pendingBytes -= sizeBytes;
  }

  private reject(reason: string): void {
    this.logClosing(reason);
    this.close();
  }

  private logClosing(reason: string): void {
    const peer = this.client ?? `${this.socket.remoteAddress}:${this.socket.remotePort}`;
    this.context.log(`Broker ${this.brokerId} closed a connection from ${peer}: ${reason}.`);
  }

  /** Closes both the socket and the simulated connection. */
  private close(how: 'destroy' | 'destroySoon' = 'destroy'): void {
    this.release();
    this.socket[how]();
    this.closeSimulated();
  }

  private closeSimulated(): void {
    if (this.client !== null)
      this.context.run.issue({ type: 'externalClose', client: this.client, connection: this.id });
  }

  private release(): void {
    this.isClosed = true;
    while (this.pending.length > 0) this.complete();
    this.context.totals.incompleteBytes -= this.incompleteBytes;
    this.incompleteBytes = 0;
    this.context.waiting.delete(this);
    this.context.onClosed(this);
  }
}
