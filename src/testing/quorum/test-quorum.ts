import { CONTROLLER_REGISTRATION } from '../../engine/control-plane/kraft/broker-adapter/controller-registration.ts';
import { required } from '../../engine/kernel/assert.ts';
import { NO_CODECS } from '../../engine/kernel/codecs.ts';
import { emptyTree, type FileTree } from '../../engine/kernel/files.ts';
import { HEALTHY_DISK, type StepContext } from '../../engine/kernel/machine-contract.ts';
import { performEffect } from '../../engine/kernel/perform-effect.ts';
import { ACCEPTED, type SystemInput } from '../../engine/kernel/system.ts';
import { kraftServer } from '../../engine/process/kraft/kraft-server.ts';
import type { KRaftServerConfig, KRaftServerEffect, KRaftServerState } from '../../engine/process/kraft/kraft-state.ts';
import type { RequestFrame, ResponseFrame, WireMessage } from '../../engine/protocol/wire.ts';

type Input = SystemInput<WireMessage, never>;
export type ServerEvent = Extract<KRaftServerEffect, { type: 'trace' }>['event'];

export const CONTROLLER_PORT = 9093;
const MAX_DELIVERIES = 10_000;

interface Node {
  readonly config: KRaftServerConfig;
  readonly timers: Map<string, Extract<KRaftServerEffect, { type: 'setTimer' }>>;
  state: KRaftServerState | null;
  files: FileTree;
  nowUs: number;
}

interface Observer {
  onMessage(from: number, to: number, message: WireMessage): void;
  onEvent(nodeId: number, event: ServerEvent): void;
}

/**
 * Runs controller processes without machines. Messages and flushes take no time, and each node has a clock of its own
 * that only the test advances, so the test alone decides who times out.
 */
export class TestQuorum {
  /** The nodes that can neither open nor accept a connection to another node. */
  readonly isolated = new Set<number>();
  /** The nodes whose flushes do not complete. */
  readonly stalledDisks = new Set<number>();
  readonly #nodes = new Map<number, Node>();
  readonly #connections = new Map<number, { from: number; to: number; owner: string }>();
  readonly #requests = new Map<number, (response: ResponseFrame) => void>();
  readonly #observer: Observer;
  #queue: { from: number; to: number; input: Input }[] = [];
  #connectionCount = 0;
  #drawCount = 0;

  constructor(observer: Observer) {
    this.#observer = observer;
  }

  add(config: KRaftServerConfig): void {
    this.#nodes.set(config.nodeId, { config, timers: new Map(), state: null, files: emptyTree(), nowUs: 0 });
  }

  running(): number[] {
    return [...this.#nodes].flatMap(([id, { state }]) => (state === null ? [] : [id]));
  }

  stateOf(id: number): KRaftServerState {
    return required(this.#node(id).state, `node ${id} to be running`);
  }

  start(id: number): void {
    const { config, files } = this.#node(id);
    this.#apply(id, kraftServer.init({ config, files, incarnation: 1, host: config.host }, this.#context(id)));
  }

  kill(id: number): void {
    this.disconnect(id);
    this.#node(id).state = null;
    this.#node(id).timers.clear();
    this.#queue = this.#queue.filter(({ to }) => to !== id);
  }

  /** Resets the connections between a node and the other nodes. */
  disconnect(id: number): void {
    for (const [connection, { from, to }] of this.#connections) {
      if (from !== id && to !== id) continue;
      for (const end of [from, to]) this.#toPeer(end, connection, null);
      this.#connections.delete(connection);
    }
  }

  /** Sends a request from outside the quorum, on a new connection. */
  request(id: number, message: RequestFrame, onResponse: (response: ResponseFrame) => void): void {
    const connection = ++this.#connectionCount;
    this.#requests.set(connection, onResponse);
    this.step(id, { type: 'accepted', connection, port: CONTROLLER_PORT, peer: 'test' });
    this.step(id, { type: 'received', owner: ACCEPTED, connection, message });
  }

  nowUs(id: number): number {
    return this.#node(id).nowUs;
  }

  /** Sets a node's clock forward, and fires the timers that are then due. */
  advance(id: number, toUs: number): void {
    const node = this.#node(id);
    node.nowUs = toUs;
    for (const [key, { owner, name, atUs }] of node.timers) {
      if (atUs > toUs) continue;
      node.timers.delete(key);
      this.step(id, { type: 'timer', owner, name });
    }
  }

  /** Delivers messages and completes flushes, in order, until nothing more happens. */
  stabilize(): void {
    for (let count = 0; count < MAX_DELIVERIES; count++) {
      const next =
        this.#queue.find(({ to, input }) => input.type === 'diskDone' && !this.stalledDisks.has(to)) ??
        this.#queue.find(({ input }) => input.type !== 'diskDone');
      if (next === undefined) return;
      this.#queue.splice(this.#queue.indexOf(next), 1);
      if (next.input.type === 'received') this.#observer.onMessage(next.from, next.to, next.input.message);
      this.step(next.to, next.input);
    }
    throw new Error('the quorum does not stabilize');
  }

  step(id: number, input: Input): void {
    this.#apply(id, kraftServer.step(this.stateOf(id), input, this.#context(id)));
  }

  #apply(id: number, { state, effects }: ReturnType<typeof kraftServer.step>): void {
    this.#node(id).state = state;
    for (const effect of effects) this.#perform(id, effect);
  }

  #perform(id: number, effect: KRaftServerEffect): void {
    const node = this.#node(id);
    switch (effect.type) {
      case 'trace':
        return this.#observer.onEvent(id, effect.event);
      case 'setTimer':
        return void node.timers.set(`${effect.owner} ${effect.name}`, effect);
      case 'cancelTimer':
        return void node.timers.delete(`${effect.owner} ${effect.name}`);
      case 'connect':
        // The controllers' own registrations would add the same records to every trace, so they get no connection.
        if (effect.owner !== CONTROLLER_REGISTRATION) this.#connect(id, effect);
        return;
      case 'send':
        if (effect.message.kind === 'response') this.#requests.get(effect.connection)?.(effect.message);
        return this.#toPeer(id, effect.connection, effect.message);
      case 'close':
        this.#toPeer(id, effect.connection, null);
        return void this.#connections.delete(effect.connection);
      case 'flush':
        return void this.#queue.push({ from: id, to: id, input: { ...effect, type: 'diskDone', error: null } });
      case 'exit':
        return this.kill(id);
      case 'listen':
      case 'output':
        return;
      default:
        node.files = performEffect(node.files, effect);
    }
  }

  #connect(from: number, { host, owner, connection }: Extract<KRaftServerEffect, { type: 'connect' }>): void {
    const to = Number(host);
    if (this.#node(to).state === null || this.isolated.has(from) || this.isolated.has(to)) {
      this.#queue.push({ from: to, to: from, input: { type: 'closed', owner, connection, reason: 'refused' } });
      return;
    }
    this.#connections.set(connection, { from, to, owner });
    this.#queue.push(
      { from, to, input: { type: 'accepted', connection, port: CONTROLLER_PORT, peer: String(from) } },
      { from: to, to: from, input: { type: 'connected', owner, connection } },
    );
  }

  /** Queues a message for the other end of a connection. Null tells it that the connection was reset. */
  #toPeer(from: number, connection: number, message: WireMessage | null): void {
    const ends = this.#connections.get(connection);
    if (ends === undefined) return;
    const [to, owner] = ends.from === from ? [ends.to, ACCEPTED] : [ends.from, ends.owner];
    const input: Input =
      message === null
        ? { type: 'closed', owner, connection, reason: 'reset' }
        : { type: 'received', owner, connection, message };
    this.#queue.push({ from, to, input });
  }

  #node(id: number): Node {
    return required(this.#nodes.get(id), `a node ${id}`);
  }

  #context(id: number): StepContext {
    const { nowUs } = this.#node(id);
    return {
      nowUs,
      nowMs: 1_700_000_000_000 + Math.floor(nowUs / 1000),
      // A node without a leader always asks the first of the others.
      draw: (purpose) => (purpose.startsWith('raft') ? 0 : ++this.#drawCount),
      allocate: (size) => new Uint8Array(size),
      codecs: NO_CODECS,
      nextConnection: () => ++this.#connectionCount,
      ...HEALTHY_DISK,
    };
  }
}
