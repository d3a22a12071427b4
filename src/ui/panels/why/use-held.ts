import { useState } from 'react';
import type { SampleClock } from '../../context/use-sampled.ts';

/** Long enough to read a few sentences without lagging far behind the tanks. */
const HOLD_SECONDS = 4;

/**
 * Holds plain data for its reading time during playback and then shows the latest. When paused, it returns the latest
 * immediately.
 */
export function useHeld<T extends object>(latest: T, { second, speed }: SampleClock): T {
  const [held, setHeld] = useState({ value: latest, second, speed });
  // Convert the held second to the current speed.
  const isRead =
    second === null || (held.second !== null && Math.abs(second - (held.second * held.speed) / speed) >= HOLD_SECONDS);
  if (isRead && JSON.stringify(latest) !== JSON.stringify(held.value)) setHeld({ value: latest, second, speed });
  else if ((second === null) !== (held.second === null)) setHeld({ value: held.value, second, speed });
  return held.value;
}
