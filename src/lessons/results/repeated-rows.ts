import { cached } from '../cached.ts';
import type { ResultRow } from './class-results.ts';

/** How many of a learner's repeats of one link a table lists. */
const MAX_LISTED_REPEATS = 3;

/** Returns the rows of one learner that a table lists, each with the number of later repeats that are left out. */
export function listedRows(rows: readonly ResultRow[]): ReadonlyMap<ResultRow, number> {
  const listed = new Map<ResultRow, number>();
  const listedByLink = new Map<string, ResultRow[]>();
  for (const row of rows) {
    const same = cached(listedByLink, `${row.linkId} ${row.repeatsLine}`, () => []);
    const last = same[MAX_LISTED_REPEATS - 1];
    if (last === undefined) {
      same.push(row);
      listed.set(row, 0);
    } else listed.set(last, (listed.get(last) ?? 0) + 1);
  }
  return listed;
}
