import type { Scenario } from '../../engine/world/scenario.ts';
import type { DrillRow } from '../../simulation/drill/drill-result.ts';
import type { SearchStatus } from './run-search.ts';
import type { Searcher } from './search-pool.ts';

/** Plays each failure of a drill on whichever searcher is free. */
export async function runDrill(
  searchers: readonly Searcher[],
  scenario: Scenario,
  report: (change: Partial<SearchStatus>) => void,
): Promise<void> {
  const [plan = 'not-ready'] = await Promise.all(searchers.map((one) => one.call('prepareDrill', scenario)));
  if (typeof plan === 'string') return report({ phase: 'done', error: { reason: plan, message: '' } });
  const rows: DrillRow[] = [];
  report({ phase: 'searching', drill: { plan, rows: [] } });
  const waiting = plan.failures.keys();
  const work = async (searcher: Searcher): Promise<void> => {
    for (const index of waiting) {
      rows.push(await searcher.call('playFailure', index));
      report({ triedCount: rows.filter(({ isPlayed }) => isPlayed).length, drill: { plan, rows: [...rows] } });
    }
  };
  await Promise.all(searchers.map(work));
  report({ phase: 'done' });
}
