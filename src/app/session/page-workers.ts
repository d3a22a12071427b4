import type { ToHistoryWorker } from '../../runtime/api/messages.ts';
import { crashMessageOf } from '../../runtime/workers/worker-port.ts';
import { RetriedWorker, type WorkerHandle } from '../../downloads/retried-worker.ts';

/** The run Worker and the page's ends of the two channels to the history Worker. */
export interface RunWorkers {
  readonly run: WorkerHandle;
  readonly conductor: MessagePort;
  readonly view: MessagePort;
}

/** Provides the Workers for each run. */
export interface PageWorkers {
  /** For the run that begins now; the history leaves the one before. Throws where the browser refuses Workers. */
  readonly take: (historyDied: (message: string) => void) => RunWorkers;
}

/** A history Worker that does not respond in this time is busy with the previous run and is replaced. */
const IDLE_TIMEOUT_MS = 300;

/** Creates a new run Worker for each run but reuses the history Worker, whose compiled engine replays twice as fast. */
export function pageWorkers(
  spawnRun: () => WorkerHandle = spawnRunWorker,
  spawnHistory: () => WorkerHandle = spawnHistoryWorker,
): PageWorkers {
  let history: WorkerHandle | null = null;
  /** Reports a crash to the run that the history Worker serves, if any. */
  let died: ((message: string) => void) | null = null;
  let waiting: ReturnType<typeof setTimeout> | undefined;
  let probeCount = 0;
  const newHistory = (): WorkerHandle => {
    history?.terminate();
    const worker = spawnHistory();
    worker.onerror = (event) => {
      if (history !== worker) return;
      history = null;
      worker.terminate();
      const message = crashMessageOf(event);
      died?.(message);
    };
    history = worker;
    return worker;
  };
  const take = (historyDied: (message: string) => void): RunWorkers => {
    const [conductor, view] = [new MessageChannel(), new MessageChannel()];
    const serve = (worker: WorkerHandle): void => {
      clearTimeout(waiting);
      worker.onmessage = null;
      died = historyDied;
      worker.postMessage({ conductor: conductor.port2, view: view.port2 } satisfies ToHistoryWorker, [
        conductor.port2,
        view.port2,
      ]);
    };
    const known = history;
    died = null;
    clearTimeout(waiting);
    if (known === null) serve(newHistory());
    else {
      const question = ++probeCount;
      // Use two timers, so that a response that arrived while the page was busy is handled first.
      waiting = setTimeout(
        () => (waiting = setTimeout(() => serve(newHistory()), IDLE_TIMEOUT_MS / 2)),
        IDLE_TIMEOUT_MS / 2,
      );
      known.onmessage = ({ data }) => (history === known && data === question ? serve(known) : undefined);
      known.postMessage({ isFree: question } satisfies ToHistoryWorker);
    }
    return { run: spawnRun(), conductor: conductor.port1, view: view.port1 };
  };
  return { take };
}

export function spawnRunWorker(): WorkerHandle {
  return new RetriedWorker(
    () =>
      new Worker(new URL('../../runtime/run-worker/run-worker.ts', import.meta.url), { type: 'module', name: 'run' }),
  );
}

export function spawnHistoryWorker(): WorkerHandle {
  return new RetriedWorker(
    () =>
      new Worker(new URL('../../runtime/history-worker/history-worker.ts', import.meta.url), {
        type: 'module',
        name: 'history',
      }),
  );
}
