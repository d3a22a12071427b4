import { type SearchRequest, type SearchTopics, prepareSearch, trySchedule } from '../simulation/search.ts';
import type { ClusterMode } from '../engine/world/scenario.ts';
import { type Counterexample, EngineCrash } from '../simulation/counterexample.ts';
import { type SwarmFailure, playSwarmSeed } from '../simulation/swarm.ts';

/** What every process of a simulation does with its seeds. */
export type Job =
  | { readonly kind: 'search'; readonly request: SearchRequest }
  | { readonly kind: 'swarm'; readonly mode: ClusterMode | null; readonly needsHardware: boolean };

export interface SeedOutcome {
  readonly seed: number;
  /** The rare paths that a swarm seed reached. */
  readonly paths: readonly string[];
  /** The exemptions that a swarm seed needed. */
  readonly exemptions?: readonly string[];
  readonly failure: Counterexample | SwarmFailure | null;
}

export interface PreparedJob {
  /** Null for the swarm, and for a cluster that crashes the engine while it boots. */
  readonly topics: SearchTopics | null;
  readonly play: (seed: number) => SeedOutcome;
}

export function prepareJob(job: Job): PreparedJob {
  if (job.kind === 'swarm')
    return {
      topics: null,
      play: (seed) => {
        const { paths, exemptions, failure } = playSwarmSeed(seed, job.mode, { needsHardware: job.needsHardware });
        return { seed, paths, exemptions, failure };
      },
    };
  const search = orCrash(() => prepareSearch(job.request));
  if ('check' in search) return { topics: null, play: (seed) => ({ seed, paths: [], failure: search }) };
  return {
    topics: search.topics,
    play: (seed) => ({ seed, paths: [], failure: orCrash(() => trySchedule(search, seed)) }),
  };
}

/** Returns the result of `play`, or else the engine's exception as the failure that the swarm would report. */
export function orCrash<T>(play: () => T): T | SwarmFailure {
  try {
    return play();
  } catch (error) {
    if (error instanceof EngineCrash) return { check: 'crash', detail: error.message, scenario: error.scenario };
    throw error;
  }
}
