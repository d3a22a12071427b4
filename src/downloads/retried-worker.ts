import { waitForRetry } from './download.ts';
import { DOWNLOAD_FAILED, RETRY_DOWNLOADS, WORKER_STARTED } from './worker-signals.ts';

/** What the page uses of a Worker. */
export interface WorkerHandle {
  onmessage: ((event: MessageEvent) => void) | null;
  onerror: ((event: ErrorEvent) => void) | null;
  postMessage(message: unknown, transfer?: Transferable[]): void;
  terminate(): void;
}

/**
 * A Worker whose downloads can be retried: its own script, and whatever it loads with `download`. Its entry point must call
 * `connectToParent`. Messages wait here until then, because a Worker that fails to load would lose them.
 */
export class RetriedWorker implements WorkerHandle {
  onmessage: WorkerHandle['onmessage'] = null;
  onerror: WorkerHandle['onerror'] = null;
  readonly #spawn: () => Worker;
  #worker: Worker;
  /** The messages for a Worker that has not started yet, or null once it has. */
  #held: (readonly [message: unknown, transfer: Transferable[]])[] | null = [];
  #isTerminated = false;

  constructor(spawn: () => Worker) {
    this.#spawn = spawn;
    this.#worker = this.#start();
  }

  postMessage(message: unknown, transfer: Transferable[] = []): void {
    if (this.#held === null) this.#worker.postMessage(message, transfer);
    else this.#held.push([message, transfer]);
  }

  terminate(): void {
    this.#isTerminated = true;
    this.#worker.terminate();
  }

  #start(): Worker {
    const worker = this.#spawn();
    worker.onmessage = (event) => this.#receive(event);
    worker.onerror = (event) => {
      // An exception has a message, and a script that could not be downloaded has none.
      if (this.#held === null || 'message' in event) return this.onerror?.(event);
      this.#afterRetry('The script of a Worker could not be downloaded.', () => (this.#worker = this.#start()));
    };
    return worker;
  }

  #receive(event: MessageEvent): void {
    const signal = typeof event.data === 'string' ? event.data : '';
    if (signal === WORKER_STARTED) this.#sendHeld();
    else if (signal.startsWith(DOWNLOAD_FAILED))
      this.#afterRetry(signal.slice(DOWNLOAD_FAILED.length), () => this.#worker.postMessage(RETRY_DOWNLOADS));
    else this.onmessage?.(event);
  }

  #sendHeld(): void {
    for (const [message, transfer] of this.#held ?? []) this.#worker.postMessage(message, transfer);
    this.#held = null;
  }

  #afterRetry(reason: string, retry: () => void): void {
    if (this.#isTerminated) return;
    void waitForRetry(reason).then(() => (this.#isTerminated ? undefined : retry()));
  }
}
