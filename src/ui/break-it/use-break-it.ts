import { useStore } from 'zustand';
import { type BreakIt, type BreakItState, createBreakIt } from '../../app/break-it/break-it.ts';
import { spawnSearchers } from '../../app/break-it/search-pool.ts';
import type { Playground } from '../../app/playground.ts';
import { usePage, usePlayground } from '../context/playground-context.tsx';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import { encodeLink } from '../../scenario/links/link.ts';
import { pageAddress } from '../interactions/page-address.ts';
import { showNotice } from '../components/notices.ts';

const instances = new WeakMap<Playground, BreakIt>();

/** Returns the page's single search. */
export function useBreakIt(): BreakIt {
  const { playground } = usePage();
  const breakIt = instances.get(playground) ?? createBreakIt(playground, spawnSearchers);
  instances.set(playground, breakIt);
  return breakIt;
}

export function useBreakItState<T>(selector: (state: BreakItState) => T): T {
  return useStore(useBreakIt().store, selector);
}

/**
 * Returns a function that opens a run on the stage.
 * A lesson keeps the stage, so the run then plays in this view. A served cluster needs a new tab.
 */
export function useOpenRun(): (run: SharedRun) => void {
  const { playground } = usePage();
  const { store } = useBreakIt();
  const isInLesson = usePlayground((state) => state.uiState.lesson !== null || state.uiState.draftStartUs !== null);
  return (run) => {
    if (playground.session.can.manageRun && !isInLesson) return playground.openRun(run);
    const encoded = encodeLink(run);
    if (!encoded.ok) showNotice({ kind: 'refused', text: encoded.reason });
    else if (isInLesson) store.setState({ replayLink: encoded.link });
    else window.open(pageAddress() + encoded.link, '_blank', 'noopener');
  };
}
