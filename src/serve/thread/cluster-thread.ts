import { types } from 'node:util';
import { Worker } from 'node:worker_threads';
import { ClusterError, type ClusterDescription } from '../run/api.ts';
import type { MethodName } from '../run/methods.ts';
import type { FromCluster, Outcome, ToCluster } from './messages.ts';

export type Check = (description: ClusterDescription) => Promise<boolean>;

/** The caller's side of a cluster's worker thread. It uses no timer and no clock, because a test may have faked them. */
export class ClusterThread {
  /** The brokers' addresses as of the last call, which is when they change. */
  bootstrapServers: readonly string[] = [];
  private readonly worker: Worker;
  private readonly post: (message: ToCluster) => void;
  private readonly log: (line: string) => void;
  private readonly calls = new Map<
    number,
    { readonly settle: (outcome: Outcome) => void; readonly check: Check | undefined }
  >();
  private nextId = 0;
  /** The outcome of every call once the thread has ended. */
  private end: Outcome | null = null;

  constructor(script: string, log: (line: string) => void) {
    this.log = log;
    // The test runner's flags and preloaded modules are not meant for the cluster.
    this.worker = new Worker(script, { execArgv: [], env: { ...process.env, NODE_OPTIONS: '' } });
    this.post = this.worker.postMessage.bind(this.worker);
    this.worker.on('message', (message: FromCluster) => this.receive(message));
    this.worker.on('error', (error: Error) => {
      this.finish(`The cluster failed: ${error.message}`);
      log(`The cluster has stopped after an internal error: ${error.stack}`);
    });
  }

  get hasEnded(): boolean {
    return this.end !== null;
  }

  /** Calls a method in the thread. An error is created here, so its stack leads to the caller and not into the engine. */
  async call(method: MethodName | 'start', args: readonly unknown[], check?: Check): Promise<unknown> {
    const outcome = this.end ?? (await this.send(method, args, check));
    if (outcome.ok) return localCopy(outcome.value);
    const { message, cause } = outcome;
    throw cause === null ? new ClusterError(message) : new Error(message, { cause });
  }

  async terminate(): Promise<void> {
    this.finish('The cluster has been stopped.');
    await this.worker.terminate();
  }

  private send(method: MethodName | 'start', args: readonly unknown[], check?: Check): Promise<Outcome> {
    const id = this.nextId++;
    try {
      this.post({ type: 'call', id, method, args });
    } catch (error) {
      throw new ClusterError(`The arguments of ${method} must be plain data: ${(error as Error).message}`);
    }
    return new Promise((settle) => this.calls.set(id, { settle, check }));
  }

  private receive(message: FromCluster): void {
    if (message.type === 'log') return this.log(message.line);
    const { id } = message;
    const call = this.calls.get(id);
    if (message.type === 'check') {
      void call
        ?.check?.(localCopy(message.description) as ClusterDescription)
        .then((isDone) => this.post({ type: 'checked', id, isDone }));
      return;
    }
    this.bootstrapServers = message.bootstrapServers;
    this.calls.delete(id);
    call?.settle(message.outcome);
  }

  private finish(message: string): void {
    this.end ??= { ok: false, message, cause: null };
    for (const { settle } of this.calls.values()) settle(this.end);
    this.calls.clear();
  }
}

/** Restores a message's Buffers. It also gives objects the prototypes of Jest's sandbox, which strict equality compares. */
function localCopy(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (types.isUint8Array(value)) return Buffer.from(value.buffer, value.byteOffset, value.length);
  if (Array.isArray(value)) return Array.from(value, localCopy);
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, localCopy(inner)]));
}
