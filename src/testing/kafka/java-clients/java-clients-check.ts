import { isDeepStrictEqual } from 'node:util';
import { printLine, type Checks } from '../report.ts';
import { playJava } from './play-java.ts';
import { playSimulated } from './play-simulated.ts';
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
  if (rows.length === 0) throw new Error(`No row has a name that matches ${pattern.source}.`);
  const played = await playJava(rows, folder);
  rows.forEach((row, i) => {
    const events = played[i] ?? [];
    if (printsEvents) for (const event of events) printLine(`    ${JSON.stringify(event).slice(0, 300)}`);
    const outcomes = { Expected: row.expected, Java: row.outcome(events), Highwater: row.outcome(playSimulated(row)) };
    const agrees = Object.values(outcomes).every((outcome) => isDeepStrictEqual(outcome, row.expected));
    const lines = Object.entries(outcomes).map(([side, outcome]) => `${side}:`.padEnd(11) + JSON.stringify(outcome));
    checks.check(row.name, agrees ? null : lines.join('\n'));
  });
}
