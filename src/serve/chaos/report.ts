import { violationsOf } from '../../engine/invariants/checker.ts';
import type { ToleratedKind } from '../../simulation/tolerated-faults.ts';
import type { ServedRun } from '../run/served-run.ts';
import { Chaos, type AppliedFault } from './chaos.ts';
import { ClientOutcomes, type ClientOutcome } from './client-outcomes.ts';

export interface ChaosReport {
  readonly lines: readonly string[];
  /** Whether an acknowledged record was lost or an invariant was violated. */
  readonly hasFailed: boolean;
}

const FAULT_TEXTS: Readonly<Record<ToleratedKind, string>> = {
  kill: 'was killed',
  stop: 'was shut down',
  pause: 'was paused',
  isolate: 'was isolated',
  power: 'lost power',
  replaceDisk: 'lost its disk',
};
const MAX_LISTED = 20;

/** Starts to apply faults to a run, and returns the function that ends them and reports. */
export function startChaos(run: ServedRun, seed: number): () => ChaosReport {
  const outcomes = new ClientOutcomes(run);
  const chaos = new Chaos(run, seed);
  return () => {
    chaos.finish();
    const clients = [...outcomes.clients.values()];
    const violations = violationsOf(run.checker);
    return {
      hasFailed: violations.length > 0 || clients.some(({ lost }) => lost.length > 0),
      lines: [
        chaos.faults.length > 0
          ? `Faults of chaos seed ${seed}:`
          : 'No fault was applied. Either no client produced or fetched for long enough, or the settings tolerate no failure.',
        ...listed(chaos.faults.map(faultLine)),
        ...clients.flatMap(clientLines),
        ...(violations.length > 0 ? ['Violated invariants:'] : []),
        ...listed(violations.map(({ invariant, detail }) => `${invariant}: ${detail}`)),
      ],
    };
  };
}

function faultLine({ kind, machine, fromUs, untilUs }: AppliedFault): string {
  const end = untilUs === null ? 'the end' : `${(untilUs / 1e6).toFixed(1)} s`;
  return `${(fromUs / 1e6).toFixed(1)} s to ${end}: ${machine} ${FAULT_TEXTS[kind]}`;
}

function clientLines({ clientId, acknowledgedCount, errors, lost }: ClientOutcome): string[] {
  const lostCount = lost.reduce((sum, { count }) => sum + count, 0);
  return [
    `Client ${JSON.stringify(clientId)}: ${lostCount} of ${acknowledgedCount} acknowledged records lost${errors.size === 0 ? ', no errors' : ''}`,
    ...listed(
      lost.map(
        ({ partition, acks, fromOffset, count }) =>
          `lost ${partition} offsets ${fromOffset} to ${fromOffset + count - 1} (acks=${acks === 1 ? 1 : 'all'})`,
      ),
    ),
    ...listed([...errors].map(([what, count]) => `${count} x ${what}`)),
  ];
}

function listed(lines: readonly string[]): string[] {
  const more = lines.length > MAX_LISTED ? [`and ${lines.length - MAX_LISTED} more`] : [];
  return [...lines.slice(0, MAX_LISTED), ...more].map((line) => `  ${line}`);
}
