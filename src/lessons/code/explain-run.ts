import type { ApplicationSpec } from '../../engine/client/application/application-spec.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import type { FailureStep, Violation } from './check-result.ts';
import { failureSteps } from './failure-steps.ts';

export interface ExplainRequest {
  /** The run with the application and the learner's commands. */
  readonly scenario: Scenario;
  readonly spec: ApplicationSpec;
  readonly violation: Violation;
  readonly untilUs: InstantUs;
}

/** Replays a learner's own run, and returns what has happened to the order of a violation. */
export function explainRun({ scenario, spec, violation, untilUs }: ExplainRequest): readonly FailureStep[] {
  const trace: TraceRecord[] = [];
  const player = newPlayer(scenario, { unchecked: true, onTrace: (record) => void trace.push(record) });
  playUntil(player, untilUs / 1000);
  return failureSteps(spec, violation, { trace, world: player.world });
}
