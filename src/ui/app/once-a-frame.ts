import { createStore } from 'zustand/vanilla';
import type { PlaygroundState, PlaygroundStore } from '../../app/store/playground-store.ts';
import { playsOn } from '../../app/store/selectors.ts';

/** The store as the page sees it. */
export interface ShownStore {
  /** Only to be read. */
  readonly store: PlaygroundStore;
  /** Shows what has come since. Called at the beginning of a frame. */
  readonly catchUp: () => void;
  readonly stop: () => void;
}

/** What a run that plays keeps telling, each part in a message of its own. */
const FEEDS: ReadonlySet<string> = new Set<keyof PlaygroundState>([
  'view',
  'compared',
  'files',
  'znodes',
  'controllers',
  'clients',
  'metrics',
  'flow',
]);

/** While the run plays, its news wait for the frame that draws them: one rendering for all that came. Anything else is shown at once, and the news with it. */
export function onceAFrame(source: PlaygroundStore): ShownStore {
  const shown = createStore(() => source.getState());
  const catchUp = (): void => shown.setState(source.getState(), true);
  const stop = source.subscribe((state, before) => {
    if (!playsOn(state) || !onlyFeedsDiffer(state, before)) catchUp();
  });
  return { store: shown, catchUp, stop };
}

function onlyFeedsDiffer(state: PlaygroundState, before: PlaygroundState): boolean {
  return (Object.keys(state) as (keyof PlaygroundState)[]).every(
    (part) => state[part] === before[part] || FEEDS.has(part),
  );
}
