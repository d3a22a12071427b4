import type { Counterexample } from '../../simulation/counterexample.ts';
import type { Fix } from '../../simulation/fixes.ts';
import type { SearchError, SearchTopics } from '../../simulation/search.ts';
import type { Searcher } from './search-pool.ts';
import type { SearchService } from './search-service.ts';
import { stepsOf } from './steps.ts';
import type { Storyboard } from './storyboard.ts';
import type { DrillPlan, DrillRow } from '../../simulation/drill/drill-result.ts';

export type SearchRequest = Parameters<SearchService['prepare']>[0];

/** The progress and result of one search or drill. */
export interface SearchStatus {
  readonly phase: 'booting' | 'searching' | 'shrinking' | 'fixing' | 'done' | 'cancelled';
  /** Null until the cluster has booted. */
  readonly topics: SearchTopics | null;
  readonly triedCount: number;
  readonly perSecond: number;
  /** The schedule that failed, and its length before shrinking. */
  readonly failure: { readonly seed: number; readonly stepCount: number } | null;
  /** The best counterexample so far. */
  readonly result: { readonly counterexample: Counterexample; readonly storyboard: Storyboard } | null;
  readonly fix: Fix | null;
  /** A drill's plan, and the failures played so far. */
  readonly drill: { readonly plan: DrillPlan; readonly rows: readonly DrillRow[] } | null;
  readonly error: {
    readonly reason: SearchError['reason'] | 'crash';
    readonly message: string;
  } | null;
}

export const BOOTING: SearchStatus = {
  phase: 'booting',
  topics: null,
  triedCount: 0,
  perSecond: 0,
  failure: null,
  result: null,
  fix: null,
  drill: null,
  error: null,
};

/** The interval at which the storyboard follows the shrinking. Each update costs a replay. */
const SHRINK_SLICE_MS = 800;

export function isRunning({ phase }: SearchStatus): boolean {
  return phase !== 'done' && phase !== 'cancelled';
}

/** Tries schedules on all searchers until one fails, then shrinks it and looks for a fix on the searcher that found it. */
export async function runSearch(
  searchers: readonly Searcher[],
  { scheduleCount, ...request }: SearchRequest & { readonly scheduleCount: number },
  report: (change: Partial<SearchStatus>) => void,
): Promise<void> {
  const [prepared = null] = await Promise.all(searchers.map((one) => one.call('prepare', request)));
  if (typeof prepared === 'string') return report({ phase: 'done', error: { reason: prepared, message: '' } });
  report({ phase: 'searching', topics: prepared });
  const failure = await findFailure(searchers, scheduleCount, report);
  if (failure === null) return report({ phase: 'done' });

  const { searcher, seed, found } = failure;
  for (const other of searchers) if (other !== searcher) other.terminate();
  const show = async (counterexample: Counterexample): Promise<void> =>
    report({ result: { counterexample, storyboard: await searcher.call('storyboardOf', counterexample) } });
  report({ phase: 'shrinking', failure: { seed, stepCount: stepsOf(found).length } });
  await show(found);
  await searcher.call('startShrinking', found);
  let shown = found;
  for (let isDone = false; !isDone;) {
    const slice = await searcher.call('shrink', SHRINK_SLICE_MS);
    isDone = slice.isDone;
    if (!isDone && stepsOf(slice.best).length === stepsOf(shown).length) continue;
    shown = slice.best;
    await show(shown);
  }
  report({ phase: 'fixing' });
  report({ phase: 'done', fix: await searcher.call('suggestFix', shown) });
}

interface Failure {
  readonly searcher: Searcher;
  readonly seed: number;
  readonly found: Counterexample;
}

/** Returns the failing schedule with the lowest seed, so that the result does not depend on the number of Workers. */
async function findFailure(
  searchers: readonly Searcher[],
  scheduleCount: number,
  report: (change: Partial<SearchStatus>) => void,
): Promise<Failure | null> {
  const failures: Failure[] = [];
  let nextSeed = 1;
  let triedCount = 0;
  const startMs = performance.now();
  const work = async (searcher: Searcher): Promise<void> => {
    while (failures.length === 0 && nextSeed <= scheduleCount) {
      const seed = nextSeed++;
      const found = await searcher.call('trySchedule', seed);
      if (found !== null) {
        failures.push({ searcher, seed, found });
        report({ failure: { seed, stepCount: stepsOf(found).length } });
      }
      triedCount++;
      report({ triedCount, perSecond: (1000 * triedCount) / Math.max(1, performance.now() - startMs) });
    }
  };
  await Promise.all(searchers.map(work));
  return failures.sort((a, b) => a.seed - b.seed)[0] ?? null;
}
