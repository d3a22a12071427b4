import { isDeepStrictEqual } from 'node:util';
import { printLine, type Checks } from '../report.ts';
import { COORDINATOR_LOSS, playCoordinatorLoss, simulateCoordinatorLoss } from './coordinator-loss.ts';
import { playJava } from './play-java.ts';
import { playSimulated } from './play-simulated.ts';
import type { ClientEvent, Row } from './row.ts';
import { ROWS } from './table.ts';

export interface JavaClientsOptions {
  readonly folder: string;
  /** Selects the rows by name. */
  readonly pattern: RegExp;
  readonly printsEvents: boolean;
}

/** Plays the rows on the Java clients and on the simulated ones, and compares both outcomes with the expected one. */
export async function checkJavaClients(
  { folder, pattern, printsEvents }: JavaClientsOptions,
  checks: Checks,
): Promise<void> {
  const rows = ROWS.filter(({ name }) => pattern.test(name));
  const losesCoordinator = pattern.test(COORDINATOR_LOSS.name);
  if (rows.length === 0 && !losesCoordinator) throw new Error(`No row has a name that matches ${pattern.source}.`);
  const compare = (row: Row, java: readonly ClientEvent[], simulated: readonly ClientEvent[]): void => {
    if (printsEvents) for (const event of java) printLine(`    ${JSON.stringify(event).slice(0, 300)}`);
    const outcomes = { Expected: row.expected, Java: row.outcome(java), Highwater: row.outcome(simulated) };
    const agrees = Object.values(outcomes).every((outcome) => isDeepStrictEqual(outcome, row.expected));
    const lines = Object.entries(outcomes).map(([side, outcome]) => `${side}:`.padEnd(11) + JSON.stringify(outcome));
    checks.check(row.name, agrees ? null : lines.join('\n'));
  };
  const played = rows.length === 0 ? [] : await playJava(rows, folder);
  rows.forEach((row, i) => compare(row, played[i] ?? [], playSimulated(row)));
  if (losesCoordinator) compare(COORDINATOR_LOSS, await playCoordinatorLoss(folder), simulateCoordinatorLoss());
}
