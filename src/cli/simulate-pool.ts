import { fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { type Job, type SeedOutcome, prepareJob } from './simulate-job.ts';
import type { SearchTopics } from '../simulation/search.ts';

/** In the built package, the worker is a bundle next to this one. */
const WORKER_FILE = import.meta.url.endsWith('.ts') ? './simulate-worker.ts' : './simulate-worker.js';

/**
 * Plays seeds in `processCount` processes until `nextSeed` returns null. Every seed that was
 * handed out is finished, so the lowest failing seed does not depend on the number of cores. Returns a search's topics.
 */
export async function playSeeds(
  job: Job,
  processCount: number,
  nextSeed: () => number | null,
  onOutcome: (outcome: SeedOutcome) => void,
): Promise<SearchTopics | null> {
  // A cluster that cannot be searched is reported before any process starts.
  const { topics, play } = prepareJob(job);
  if (processCount > 1) {
    const stop = new AbortController();
    const workers = Array.from({ length: processCount }, () => runWorker(job, stop.signal, nextSeed, onOutcome));
    await Promise.all(workers).finally(() => stop.abort());
  } else for (let seed = nextSeed(); seed !== null; seed = nextSeed()) onOutcome(play(seed));
  return topics;
}

function runWorker(
  job: Job,
  signal: AbortSignal,
  nextSeed: () => number | null,
  onOutcome: (outcome: SeedOutcome) => void,
): Promise<void> {
  const child = fork(fileURLToPath(new URL(WORKER_FILE, import.meta.url)), { signal });
  let seed: number | null = null;
  return new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('exit', (code) => reject(new Error(`the process that played seed ${seed} exited with status ${code}`)));
    child.on('message', (message: SeedOutcome | 'ready') => {
      if (message !== 'ready') onOutcome(message);
      seed = nextSeed();
      if (seed === null) resolve();
      else child.send(seed);
    });
    child.send(job);
  });
}
