import { playVisit, type Failure, type Step, type Visit } from './learner.ts';

/** Removes steps, and then waits, for as long as the same property fails. */
export async function shrinkVisit(failure: Failure): Promise<Failure> {
  let smallest = failure;
  const replacements: readonly ((step: Step) => Step[])[] = [() => [], (step) => [{ ...step, waitMs: 0 }]];
  for (const replace of replacements) {
    for (let i = smallest.visit.steps.length - 1; i >= 0; i--) {
      const steps = smallest.visit.steps.flatMap((step, at) => (at === i ? replace(step) : [step]));
      const again = await playVisit({ ...smallest.visit, steps });
      if (again?.property === failure.property) smallest = again;
    }
  }
  return smallest;
}

export function describeFailure({ property, detail, visit, link }: Failure): string {
  const steps = visit.steps.map(({ action, waitMs }) => (waitMs === 0 ? action : `${action}, wait ${waitMs} ms`));
  return [
    `Expected that ${property}: ${detail}`,
    `${visit.cluster}, ${visit.mode}, ${visit.stage ?? visit.level}: ${steps.join('; ')}`,
    link,
  ].join('\n  ');
}

/** Plays a visit, and describes its shrunk failure. Returns null if it has none. */
export async function failureReport(visit: Visit): Promise<string | null> {
  const failure = await playVisit(visit);
  return failure === null ? null : describeFailure(await shrinkVisit(failure));
}
