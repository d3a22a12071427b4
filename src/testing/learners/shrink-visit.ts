import { playVisit, type Failure } from './learner.ts';
import type { Step, Visit } from './visits.ts';

/** Removes steps, then waits and then the seeds of values, for as long as the same property fails. */
export async function shrinkVisit(failure: Failure): Promise<Failure> {
  // Removing the earlier steps would only hide why an action is missing.
  if (failure.property === 'a stored action is still offered') return failure;
  let smallest = failure;
  const replacements: readonly ((step: Step) => Step[])[] = [
    () => [],
    (step) => [{ ...step, waitMs: 0 }],
    ({ action = 'wait', waitMs }) => [{ action, waitMs }],
  ];
  for (const replace of replacements) {
    for (let i = smallest.visit.steps.length - 1; i >= 0; i--) {
      const steps = smallest.visit.steps.flatMap((step, at) => (at === i ? replace(step) : [step]));
      const again = await playVisit({ ...smallest.visit, steps });
      if (again?.property === failure.property) smallest = again;
    }
  }
  return smallest;
}

/** Describes a failure, with its visit in the form that `regressions.json` takes. */
export function describeFailure({ property, detail, visit, link }: Failure): string {
  return [`Expected that ${property}: ${detail}`, JSON.stringify(visit), link].join('\n  ');
}

/** Plays a visit, and describes its shrunk failure. Returns null if it has none. */
export async function failureReport(visit: Visit): Promise<string | null> {
  const failure = await playVisit(visit);
  return failure === null ? null : describeFailure(await shrinkVisit(failure));
}
