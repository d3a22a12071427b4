import type { Hardware } from '../../../engine/kernel/hardware.ts';
import type { SharedRun } from '../../../scenario/links/shared-run.ts';

/** Returns a run with the same commands, at the same time, on machines with other limits. */
export function withHardware(run: SharedRun, change: Hardware): SharedRun {
  // The captions, the text and the claims were written for the old machines.
  const { captions: _captions, text: _text, ...scenario } = run.scenario;
  const cluster = { ...scenario.cluster, hardware: { ...scenario.cluster.hardware, ...change } };
  return {
    ...run,
    // With a built-in scenario's name, Restart run would open that one again.
    scenario: { ...scenario, name: 'my-cluster', cluster, claims: [] },
    engineVersion: null,
    traceHash: null,
    branch: null,
    look: { stage: 'cluster' },
  };
}
