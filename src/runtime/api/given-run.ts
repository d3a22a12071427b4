import { OPENING_MOMENT_US } from '../../scenario/built-in/opening-moment.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import type { GivenRun } from './messages.ts';

/** The run of a link or a file. Where it names no moment, that at which a scenario opens. */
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
