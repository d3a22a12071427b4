import { useEffect, useState } from 'react';
import { useLessons } from './use-lesson.ts';

const REACTION_MS = 1000;

/**
 * Returns true for a moment after a task ends whose moves were shown. The key and the place of the button that show a
 * move now turn the page, so a press that was meant for the next move would pass the verdict.
 */
export function useIsJustSolved(): boolean {
  const isSolved = useLessons(({ open }) => open !== null && open.end !== null && open.shownMoves > 0);
  const [isNoticed, setIsNoticed] = useState(isSolved);
  if (isNoticed && !isSolved) setIsNoticed(false);
  useEffect(() => {
    if (!isSolved) return undefined;
    const timer = setTimeout(() => setIsNoticed(true), REACTION_MS);
    return () => clearTimeout(timer);
  }, [isSolved]);
  return isSolved && !isNoticed;
}
