import { useEffect, useState } from 'react';
import type { PlaygroundStore } from '../../app/store/playground-store.ts';
import { focusKey, playsOn } from '../../app/store/selectors.ts';
import { usePage, usePlayground } from '../context/playground-context.tsx';
import { heardIn, newsOf } from './news.ts';
import { NOTHING_READ, readOn, type Reading } from './reading.ts';

/** Returns the current narration, which changes no faster than it can be read. */
export function useReading(): Reading {
  const { store } = usePage().playground;
  const latest = usePlayground((state) => newsOf(heardIn(state)));
  const eventCount = usePlayground((state) => state.view.events.length);
  const focus = usePlayground(focusKey);
  const isPlaying = usePlayground(playsOn);
  const [reading, setReading] = useState(() => readNow(store, NOTHING_READ));
  useEffect(() => {
    const read = (): void => setReading((before) => readNow(store, before));
    read();
    const timer = setTimeout(read, Math.max(0, reading.untilMs - performance.now()) + 1);
    return () => clearTimeout(timer);
  }, [store, latest, eventCount, focus, isPlaying, reading]);
  return reading;
}

function readNow(store: PlaygroundStore, before: Reading): Reading {
  const state = store.getState();
  const { language } = state.preferences;
  return readOn(before, { ...heardIn(state), language, nowMs: performance.now(), isPlaying: playsOn(state) });
}
