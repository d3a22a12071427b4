import type { Counterexample } from '../../simulation/counterexample.ts';
import { type Fix, suggestFix } from '../../simulation/fixes.ts';
import { prepareSearch, type Search, SearchError, type SearchTopics, trySchedule } from '../../simulation/search.ts';
import { shrink } from '../../simulation/shrink.ts';
import { storyboardOf } from './storyboard.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import type { DrillPlan, DrillRow } from '../../simulation/drill/drill-result.ts';
import { type Drill, prepareDrill } from '../../simulation/drill/drill.ts';
import { prepareCheck, type CheckRequest, type CodeCheck } from '../../lessons/code/check-code.ts';
import type { CaseResult } from '../../lessons/code/check-result.ts';
import { explainRun } from '../../lessons/code/explain-run.ts';

export type SearchService = ReturnType<typeof searchService>;

/** Returns the functions that one search Worker serves. The page schedules all work, one call at a time. */
export function searchService() {
  let search: Search | null = null;
  let drill: Drill | null = null;
  let check: CodeCheck | null = null;
  let shrinking: ReturnType<typeof shrink> | null = null;
  return {
    /** Boots the cluster. Returns the topics that the search covers, or why the cluster cannot be searched. */
    prepare: (options: Parameters<typeof prepareSearch>[0]): SearchTopics | SearchError['reason'] =>
      orReason(() => (search = prepareSearch(options)).topics),
    prepareDrill: (scenario: Scenario): DrillPlan | SearchError['reason'] =>
      orReason(() => (drill = prepareDrill(scenario)).plan),
    playFailure: (index: number): DrillRow => {
      if (drill === null) throw new Error('expected a prepared drill');
      return drill.play(index);
    },
    /** Plays a learner's code without a fault. Returns the number of the check's cases. */
    prepareCheck: (request: CheckRequest): number => (check = prepareCheck(request)).faults.length,
    playCase: (index: number): CaseResult => {
      if (check === null) throw new Error('expected a prepared check');
      return check.play(index);
    },
    explainRun,
    trySchedule: (seed: number): Counterexample | null => {
      if (search === null) throw new Error('expected a prepared search');
      return trySchedule(search, seed);
    },
    startShrinking: (found: Counterexample): void => {
      shrinking = shrink(found);
    },
    /** Shrinks for about this many milliseconds, and returns the best counterexample so far. */
    shrink: (durationMs: number): { readonly best: Counterexample; readonly isDone: boolean } => {
      if (shrinking === null) throw new Error('expected a counterexample to shrink');
      const endMs = performance.now() + durationMs;
      for (;;) {
        const { value, done = false } = shrinking.next();
        if (done || performance.now() >= endMs) return { best: value, isDone: done };
      }
    },
    storyboardOf,
    suggestFix: (found: Counterexample): Fix | null => suggestFix(found, search?.request.scenario),
  };
}

function orReason<T>(boot: () => T): T | SearchError['reason'] {
  try {
    return boot();
  } catch (error) {
    if (error instanceof SearchError) return error.reason;
    throw error;
  }
}
