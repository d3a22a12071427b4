import { fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { Scenario } from '../engine/world/scenario.ts';
import type { Job } from './simulate-job.ts';

/** In the built package, the worker is a bundle next to this one. */
const WORKER_FILE = import.meta.url.endsWith('.ts') ? './simulate-worker.ts' : './simulate-worker.js';

export const PROGRESS_EVERY_MS = 5000;

/** A job consists of numbered runs: the seeds of a simulation, or the failures of a drill. */
export type PoolJob = Job | { readonly kind: 'drill'; readonly scenario: Scenario };

interface Work<Outcome> {
  readonly job: PoolJob;
  /** Plays one run in this process. */
  readonly play: (run: number) => Outcome;
  readonly processCount: number;
}

/**
 * Plays runs until `nextRun` returns null. Every run that was handed out is finished, so the lowest failing seed does not
 * depend on the number of cores.
 */
export async function playAll<Outcome extends object>(
  { job, play, processCount }: Work<Outcome>,
  nextRun: () => number | null,
  onOutcome: (outcome: Outcome) => void,
): Promise<void> {
  if (processCount > 1) await playInChildren({ job, processCount }, nextRun, onOutcome);
  else for (let run = nextRun(); run !== null; run = nextRun()) onOutcome(play(run));
}

/** Plays runs in child processes until `nextRun` returns null. */
export async function playInChildren<Outcome extends object>(
  { job, processCount }: Omit<Work<Outcome>, 'play'>,
  nextRun: () => number | null,
  onOutcome: (outcome: Outcome) => void,
): Promise<void> {
  const stop = new AbortController();
  const runWorker = (): Promise<void> => {
    const child = fork(fileURLToPath(new URL(WORKER_FILE, import.meta.url)), { signal: stop.signal });
    let run: number | null = null;
    return new Promise((resolve, reject) => {
      child.on('error', reject);
      child.on('exit', (code) =>
        reject(
          new Error(
            `the process that played ${job.kind === 'drill' ? 'failure' : 'seed'} ${run} exited with status ${code}`,
          ),
        ),
      );
      child.on('message', (message: Outcome | 'ready') => {
        if (message !== 'ready') onOutcome(message);
        run = nextRun();
        if (run === null) resolve();
        else child.send(run);
      });
      child.send(job);
    });
  };
  await Promise.all(Array.from({ length: processCount }, runWorker)).finally(() => stop.abort());
}
