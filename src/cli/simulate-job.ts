import { type SearchRequest, prepareSearch, trySchedule } from '../simulation/search.ts';
import type { ClusterMode } from '../engine/world/scenario.ts';
import type { Counterexample } from '../simulation/counterexample.ts';
import { type SwarmFailure, playSwarmSeed } from '../simulation/swarm.ts';

/** What every process of a simulation does with its seeds. */
export type Job =
  | { readonly kind: 'search'; readonly request: SearchRequest }
  | { readonly kind: 'swarm'; readonly mode: ClusterMode | null };

export interface SeedOutcome {
  readonly seed: number;
  /** The rare paths that a swarm seed reached. */
  readonly paths: readonly string[];
  readonly failure: Counterexample | SwarmFailure | null;
}

/** Prepares a job, and returns the function that plays one of its seeds. */
export function seedPlayerOf(job: Job): (seed: number) => SeedOutcome {
  if (job.kind === 'swarm') return (seed) => ({ seed, ...playSwarmSeed(seed, job.mode) });
  const search = prepareSearch(job.request);
  return (seed) => {
    try {
      return { seed, paths: [], failure: trySchedule(search, seed) };
    } catch (error) {
      throw new Error(`seed ${seed}: ${error instanceof Error ? error.message : String(error)}`, { cause: error });
    }
  };
}
