import type { CheckRequest } from '../../lessons/code/check-code.ts';
import { reportOf, type CaseResult, type CheckReport } from '../../lessons/code/check-result.ts';
import type { Searcher } from '../break-it/search-pool.ts';

const WARM_UP_CASE_COUNT = 8;

export interface CheckProgress {
  readonly playedCount: number;
  /** This is null until the run without a fault has been played, from which the cases are planned. */
  readonly caseCount: number | null;
}

/** Plays each case of a check on whichever searcher is free. */
export async function runCheck(
  searchers: readonly Searcher[],
  request: CheckRequest,
  report: (progress: CheckProgress) => void,
): Promise<CheckReport> {
  const results: CaseResult[] = [];
  let [nextIndex, playedCount] = [0, 0];
  const work = async (searcher: Searcher): Promise<void> => {
    const caseCount = await searcher.call('prepareCheck', request);
    while (nextIndex < caseCount) {
      const index = nextIndex++;
      // The order of the cases decides between equally short failures, so it must not depend on the Workers' speed.
      results[index] = await searcher.call('playCase', index);
      report({ playedCount: ++playedCount, caseCount });
    }
  };
  await Promise.all(searchers.map(work));
  return reportOf(request.exercise.faults, results);
}

/** Plays a few cases on every searcher and discards the results, so that the engine is compiled before the first check. */
export async function warmUp(
  searchers: readonly Searcher[],
  request: CheckRequest,
  isWanted: () => boolean,
): Promise<void> {
  const work = async (searcher: Searcher): Promise<void> => {
    const caseCount = Math.min(await searcher.call('prepareCheck', request), WARM_UP_CASE_COUNT);
    for (let index = 0; index < caseCount && isWanted(); index++) await searcher.call('playCase', index);
  };
  await Promise.all(searchers.map(work));
}
