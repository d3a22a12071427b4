import type { Counterexample } from '../../simulation/counterexample.ts';
import { suggestFix } from '../../simulation/fixes.ts';
import { prepareSearch, type Search, SearchError, type SearchTopics, trySchedule } from '../../simulation/search.ts';
import { shrink } from '../../simulation/shrink.ts';
import { storyboardOf } from './storyboard.ts';

export type SearchService = ReturnType<typeof searchService>;

/** Returns the functions that one search Worker serves. The page schedules all work, one call at a time. */
export function searchService() {
  let search: Search | null = null;
  let shrinking: ReturnType<typeof shrink> | null = null;
  return {
    /** Boots the cluster. Returns the topics that the search covers, or why the cluster cannot be searched. */
    prepare: (options: Parameters<typeof prepareSearch>[0]): SearchTopics | SearchError['reason'] => {
      try {
        search = prepareSearch(options);
        return search.topics;
      } catch (error) {
        if (error instanceof SearchError) return error.reason;
        throw error;
      }
    },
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
    suggestFix,
  };
}
