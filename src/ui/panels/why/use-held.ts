import { useState } from 'react';

/** Long enough for a few short sentences; any longer, and they would be far behind the tanks beside them. */
const HOLD_SECONDS = 4;

/**
 * Plain data that is put into words. While time runs, each stays until one can have read it, and the latest follows; while it stands still, it is exact.
 * `second` is that of `useSecond`.
 */
export function useHeld<T extends object>(latest: T, second: number | null): T {
  const [held, setHeld] = useState({ value: latest, second });
  const isRead = second === null || (held.second !== null && Math.abs(second - held.second) >= HOLD_SECONDS);
  if (isRead && JSON.stringify(latest) !== JSON.stringify(held.value)) setHeld({ value: latest, second });
  else if ((second === null) !== (held.second === null)) setHeld({ value: held.value, second });
  return held.value;
}
