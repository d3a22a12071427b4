import type { SearchService } from './search-service.ts';
import type { FromSearchWorker, ToSearchWorker } from './search-worker.ts';
import { crashMessageOf } from '../../runtime/workers/worker-port.ts';

/** A search Worker, which handles one call at a time. A call never settles once the Worker is terminated. */
export interface Searcher {
  call<Method extends keyof SearchService>(
    method: Method,
    argument: Parameters<SearchService[Method]>[0],
  ): Promise<ReturnType<SearchService[Method]>>;
  terminate(): void;
}

/** Each Worker holds its own copy of the cluster, so their number is bounded. */
const MAX_WORKERS = 8;

/** Returns the number of search Workers. With more than two cores, one is left for the page. */
export function workerCountFor(cores: number): number {
  return Math.min(MAX_WORKERS, cores > 2 ? cores - 1 : Math.max(1, cores));
}

export function spawnSearchers(): readonly Searcher[] {
  return Array.from({ length: workerCountFor(navigator.hardwareConcurrency) }, spawnSearcher);
}

function spawnSearcher(): Searcher {
  const worker = new Worker(new URL('./search-worker.ts', import.meta.url), { type: 'module', name: 'search' });
  const crashed = new Promise<never>((_, reject) => {
    worker.onerror = (event) => reject(new Error(crashMessageOf(event)));
  });
  const send = async (message: ToSearchWorker): Promise<unknown> => {
    await whenVisible();
    worker.postMessage(message);
    return new Promise((resolve, reject) => {
      worker.onmessage = ({ data }: MessageEvent<FromSearchWorker>) =>
        'error' in data ? reject(new Error(data.error)) : resolve(data.result);
    });
  };
  return {
    call: (method, argument) => Promise.race([send({ method, argument }), crashed]) as Promise<never>,
    terminate: () => worker.terminate(),
  };
}

/** Resolves once the tab is visible, so that a search in a hidden tab waits instead of draining the battery. */
async function whenVisible(): Promise<void> {
  while (document.hidden)
    await new Promise((resolve) => document.addEventListener('visibilitychange', resolve, { once: true }));
}
