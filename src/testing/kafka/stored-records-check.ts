import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { runProgram } from './java-process.ts';
import { difference, type Checks } from './report.ts';

const RECORDS = fileURLToPath(new URL('../goldens/coordinators/records.jsonl', import.meta.url));
const PROGRAM = fileURLToPath(new URL('StoredRecords.java', import.meta.url));
const RUN_MS = 120_000;

/**
 * Compares the recorded keys and values of the coordinators' topics with those that Kafka's classes write. With
 * `records`, it re-records them.
 */
export function checkStoredRecords(
  site: { readonly classPath: string; readonly records: boolean },
  checks: Checks,
): void {
  const { status, out, err } = runProgram('java', ['-cp', site.classPath, PROGRAM], { timeoutMs: RUN_MS });
  if (status !== 0) throw new Error(`StoredRecords: ${err.split('\n').slice(0, 8).join('\n')}`);
  if (site.records) writeFileSync(RECORDS, out);
  checks.check(
    'the recorded keys and values are those that its coordinators write',
    difference(out, readFileSync(RECORDS, 'utf8')),
  );
}
