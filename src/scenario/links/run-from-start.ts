import type { Scenario } from '../../engine/world/scenario.ts';
import { openingTimeOf } from '../built-in/opening-time.ts';
import type { SharedRun, SharedUiState } from './shared-run.ts';

/** Returns the run of a scenario at its opening time, before the user has done anything. */
export function runFromStart(scenario: Scenario, look: SharedUiState): SharedRun {
  return {
    scenario,
    seed: scenario.seed,
    script: 'played',
    commands: [],
    momentUs: openingTimeOf(scenario),
    engineVersion: null,
    traceHash: null,
    branch: null,
    look,
  };
}
