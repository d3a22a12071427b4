import { useEffect } from 'react';
import { createStore, useStore, type StoreApi } from 'zustand';
import type { PlaygroundState, PlaygroundStore } from '../../app/store/playground-store.ts';
import { usePage, usePlayground } from '../context/playground-context.tsx';
import { withSighting, type Sighting, type Step } from './story-steps.ts';
import type { ReportSource } from './use-report.ts';

export type StoryStep = Step<PlaygroundState>;

interface Collected {
  readonly stories: ReadonlyMap<string, readonly StoryStep[]>;
}

/** The steps of this many actions are kept, so that they are still there after a rewind. */
const MAX_STORIES = 12;
const NO_STEPS: readonly StoryStep[] = [];

/** The steps refer to earlier states of the page's store, so they are kept beside it. */
const collections = new WeakMap<PlaygroundStore, StoreApi<Collected>>();

function collectionOf(store: PlaygroundStore): StoreApi<Collected> {
  const collection = collections.get(store) ?? createStore<Collected>(() => ({ stories: new Map() }));
  collections.set(store, collection);
  return collection;
}

function storyKeyOf({ view, time }: PlaygroundState): string | null {
  const { action } = view.commands;
  if (action === null) return null;
  return [view.run.scenario, view.run.seed, view.run.mode, time.openBranch, action.atUs, action.commandIds[0]].join();
}

/** Collects what the narrator says about each action. */
export function useStepCollection(source: ReportSource): void {
  const { store } = usePage().playground;
  useEffect(() => {
    const collection = collectionOf(store);
    collection.setState(({ stories }) => ({ stories: reworded(stories, source, store.getState()) }));
    const add = ({ key, sighting }: Shown): void =>
      collection.setState(({ stories }) => {
        const steps = withSighting(stories.get(key) ?? NO_STEPS, sighting);
        return { stories: new Map([...new Map(stories).set(key, steps)].slice(-MAX_STORIES)) };
      });
    let shown: Shown | null = null;
    const look = (state: PlaygroundState): void => {
      const now = shownIn(state, source);
      if (shown !== null && now !== null && isSameText(shown, now)) {
        shown = {
          ...shown,
          sighting: { ...shown.sighting, untilUs: Math.max(shown.sighting.untilUs, now.sighting.atUs) },
        };
        return;
      }
      // The text that has just ended is added again, now that its end is known.
      for (const text of [shown, now]) if (text !== null) add(text);
      shown = now;
    };
    look(store.getState());
    return store.subscribe(look);
  }, [store, source]);
}

interface Shown {
  readonly key: string;
  readonly sighting: Sighting<PlaygroundState>;
}

function shownIn(state: PlaygroundState, source: ReportSource): Shown | null {
  const key = storyKeyOf(state);
  if (key === null || state.phase === 'loading' || state.uiState.lesson !== null) return null;
  const { headline, detail, role, about = [] } = source(state);
  const atUs = state.view.nowUs;
  return role === 'state'
    ? null
    : { key, sighting: { headline, detail, subject: JSON.stringify(about), atUs, untilUs: atUs, state } };
}

function isSameText(a: Shown, b: Shown): boolean {
  return a.key === b.key && a.sighting.headline === b.sighting.headline && a.sighting.detail === b.sighting.detail;
}

/** Says the same things again, because the language has changed. */
function reworded(
  stories: Collected['stories'],
  source: ReportSource,
  { preferences }: PlaygroundState,
): Collected['stories'] {
  const reword = (sighting: Sighting<PlaygroundState>): Sighting<PlaygroundState> => {
    const { headline, detail } = source({ ...sighting.state, preferences });
    return { ...sighting, headline, detail };
  };
  const rewordStep = ([first, ...rest]: StoryStep): StoryStep => [reword(first), ...rest.map(reword)];
  return new Map([...stories].map(([key, steps]) => [key, steps.map(rewordStep)]));
}

/** Returns the steps of the latest action at the displayed time, including those that a rewind has left ahead. */
export function useSteps(): readonly StoryStep[] {
  const key = usePlayground(storyKeyOf);
  const collection = collectionOf(usePage().playground.store);
  return useStore(collection, ({ stories }) => (key === null ? undefined : stories.get(key)) ?? NO_STEPS);
}
