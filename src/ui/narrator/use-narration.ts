import { useEffect, useState } from 'react';
import type { PlaygroundStore } from '../../app/store/playground-store.ts';
import { focusKey, isTimeAdvancing } from '../../app/store/selectors.ts';
import { usePage, usePlayground } from '../context/playground-context.tsx';
import { narratorInputOf, selectNarratedEvent } from './select-event.ts';
import { NO_NARRATION, nextNarration, type NarrationState } from './narration-state.ts';

/** Returns the current narration, which changes no faster than it can be read. */
export function useNarration(): NarrationState {
  const { store } = usePage().playground;
  const latest = usePlayground((state) => selectNarratedEvent(narratorInputOf(state)));
  const eventCount = usePlayground((state) => state.view.events.length);
  const arrivedUs = usePlayground((state) => state.arrivedUs);
  const focus = usePlayground(focusKey);
  const isPlaying = usePlayground(isTimeAdvancing);
  const [reading, setReading] = useState(() => currentNarration(store, NO_NARRATION));
  useEffect(() => {
    const read = (): void => setReading((before) => currentNarration(store, before));
    read();
    const timer = setTimeout(read, Math.max(0, reading.untilMs - performance.now()) + 1);
    return () => clearTimeout(timer);
  }, [store, arrivedUs, latest, eventCount, focus, isPlaying, reading]);
  return reading;
}

function currentNarration(store: PlaygroundStore, before: NarrationState): NarrationState {
  const state = store.getState();
  if (state.phase === 'loading') return NO_NARRATION;
  const { language } = state.preferences;
  return nextNarration(before, {
    ...narratorInputOf(state),
    language,
    nowMs: performance.now(),
    isPlaying: isTimeAdvancing(state),
  });
}
