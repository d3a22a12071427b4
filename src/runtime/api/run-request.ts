import { openingTimeOf } from '../../scenario/built-in/opening-time.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import type { RunRequest } from './messages.ts';

/**
 * Converts the run from a link or file into a run request. A scripted run without a time opens at the default opening
 * time.
 */
export function toRunRequest({
  scenario,
  seed,
  script,
  commands,
  momentUs,
  traceHash,
  branch,
  startsPaused = false,
  intro,
}: SharedRun): RunRequest {
  return {
    scenario,
    seed,
    script,
    commands,
    momentUs: momentUs === 0 && script === 'played' ? openingTimeOf(scenario) : momentUs,
    traceHash,
    branch,
    startsPaused,
    ...(intro === undefined ? {} : { intro }),
  };
}
