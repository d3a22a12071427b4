import { useState } from 'react';
import type { ReaderClock } from '../../context/use-sampled.ts';

/** Long enough for a few short sentences; any longer, and they would be far behind the tanks beside them. */
const HOLD_SECONDS = 4;

/** Plain data that is put into words. While time runs, each stays until one can have read it, and the latest follows; while it stands still, it is exact. */
export function useHeld<T extends object>(latest: T, { second, speed }: ReaderClock): T {
  const [held, setHeld] = useState({ value: latest, second, speed });
  // At another speed the same moment is another second.
  const isRead =
    second === null || (held.second !== null && Math.abs(second - (held.second * held.speed) / speed) >= HOLD_SECONDS);
  if (isRead && JSON.stringify(latest) !== JSON.stringify(held.value)) setHeld({ value: latest, second, speed });
  else if ((second === null) !== (held.second === null)) setHeld({ value: held.value, second, speed });
  return held.value;
}
