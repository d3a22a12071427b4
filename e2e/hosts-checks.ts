import type { HostReport, HostRun } from '../src/testing/host-runs.ts';
import { describeHostDivergence, hostRunOf, playHostRun } from './bundled.ts';
import type { LiveReport } from './hosts-page.ts';

/** A run and its reference result from Node. */
export interface Reference {
  readonly run: HostRun;
  readonly expected: HostReport;
}

export function playReference(seed: number): Reference {
  const run = hostRunOf(seed);
  return { run, expected: playHostRun(run, { digests: true }) };
}

/** Checks a run that a browser played in one thread. Returns the error, or null. */
export function validateInThreadRun({ run, expected }: Reference, report: HostReport): string | null {
  if (report.marks.some((mark) => mark.digest === null)) return `seed ${run.seed}: no hash of whole states`;
  return describeHostDivergence(run, expected, report);
}

/** Checks a run that was played by Workers. Returns the error, or null. */
export function validateLiveRun({ run, expected }: Reference, report: LiveReport): string | null {
  const failure = report.failures[0];
  if (failure !== undefined)
    return `seed ${run.seed}: ${failure.kind} in ${failure.where} at ${failure.atUs} µs: ${failure.message}`;
  const difference = describeHostDivergence(run, expected, report);
  if (difference !== null) return difference;
  if (report.historySyncPoints < 10)
    return `seed ${run.seed}: the history compared hashes ${report.historySyncPoints} times only`;
  const powerCuts =
    run.commands.filter(({ command }) => command.type === 'powerOff').length + (expected.closedClients ?? 0);
  if (report.workersEnded !== powerCuts)
    return `seed ${run.seed}: ${powerCuts} power cuts ended ${report.workersEnded} Workers`;
  return report.bootsFromDisk > 0 ? null : `seed ${run.seed}: nobody booted from IndexedDB`;
}
