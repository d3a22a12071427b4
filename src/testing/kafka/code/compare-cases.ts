import type { Violation } from '../../../lessons/code/check-result.ts';
import { difference } from '../report.ts';
import { RACES } from './cases.ts';
import { describePlace, type RealOutcome } from './real-case.ts';
import type { SimulatedCase } from './simulate.ts';

/** Returns a case's name with the place of its fault. */
export function titleOf({ name, fault, spec }: SimulatedCase): string {
  if (fault.kind === 'none') return name;
  if ('api' in fault) return `${name} with ${fault.api} ${fault.first} to ${fault.last} in flight`;
  return `${name} before ${spec.program[fault.at.line - 1]} with ${fault.at.received} orders received`;
}

export function verdictOf(violation: Violation | null): string {
  return violation === null ? 'passed' : `failed: ${violation.kind} in ${describePlace(violation.place)}`;
}

/** Returns the first difference between a real and a simulated case in anything that no race decides, or null. */
export function compareCase(real: RealOutcome, simulated: SimulatedCase): string | null {
  const { name, exercise, result, reading, thrown } = simulated;
  if (result.outcome === 'inconclusive') return 'The simulation has no outcome.';
  const describe = (outcome: RealOutcome): string => {
    const { violation } = outcome;
    if (RACES[name] === 'rows') return verdictOf(violation);
    const lines = [`${verdictOf(violation)} ${violation?.order ?? ''}`];
    // A duplicate row ends both runs while they are still going on.
    if (violation?.kind === 'duplicate' && 'table' in violation.place) return lines.join('\n');
    for (const rule of exercise.guarantee) lines.push(`${describePlace(rule)}: ${outcome.ordersIn(rule).join(', ')}`);
    if (RACES[name] === 'exceptions') return lines.join('\n');
    return [...lines, `exceptions: ${[...new Set(outcome.thrown)].sort().join(', ')}`].join('\n');
  };
  return difference(describe(real), describe({ violation: result.violation, ordersIn: reading.ordersIn, thrown }));
}
