import { useEffect, useState } from 'react';

/** Long enough for a few short sentences; any longer, and they would be far behind the tanks beside them. */
export const HOLD_MS = 4000;

/** Plain data that is put into words. While time runs, each stays until one can have read it, and the latest follows; while it stands still, it is exact. */
export function useHeld<T extends object>(latest: T, time: 'playing' | 'still'): T {
  const [held, setHeld] = useState(latest);
  const [read, setRead] = useState<T | null>(null);
  useEffect(() => {
    const timer = setTimeout(() => setRead(held), HOLD_MS);
    return () => clearTimeout(timer);
  }, [held]);
  if ((time === 'still' || read === held) && JSON.stringify(latest) !== JSON.stringify(held)) setHeld(latest);
  return held;
}
