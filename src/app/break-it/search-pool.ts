import type { SearchService } from './search-service.ts';
import { serviceClient, workerCountFor, type ServiceClient } from '../workers/service-client.ts';
import { RetriedWorker } from '../../downloads/retried-worker.ts';

export type Searcher = ServiceClient<SearchService>;

export function spawnSearchers(): readonly Searcher[] {
  return Array.from({ length: workerCountFor(navigator.hardwareConcurrency) }, spawnSearcher);
}

function spawnSearcher(): Searcher {
  const worker = new RetriedWorker(
    () => new Worker(new URL('./search-worker.ts', import.meta.url), { type: 'module', name: 'search' }),
  );
  const client = serviceClient<SearchService>(worker);
  return { ...client, call: (method, argument) => whenVisible().then(() => client.call(method, argument)) };
}

/** Resolves once the tab is visible, so that a search in a hidden tab waits instead of draining the battery. */
async function whenVisible(): Promise<void> {
  while (document.hidden)
    await new Promise((resolve) => document.addEventListener('visibilitychange', resolve, { once: true }));
}
