import { OPENING_MOMENT_US } from '../../scenario/built-in/opening-moment.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import type { GivenRun } from './messages.ts';

/**
 * Converts the run from a link or file into a run request. A scripted run without a time opens at the default opening
 * time.
 */
export function givenRun({
  scenario,
  seed,
  script,
  commands,
  momentUs,
  traceHash,
  branch,
  standsStill = false,
}: SharedRun): GivenRun {
  return {
    scenario,
    seed,
    script,
    commands,
    momentUs: momentUs === 0 && script === 'played' ? OPENING_MOMENT_US : momentUs,
    traceHash,
    branch,
    standsStill,
  };
}
