import { useCallback } from 'react';
import { taughtConcepts } from '../../app/store/selectors.ts';
import { usePlayground } from '../context/playground-context.tsx';
import { markTerms } from './mark-terms.ts';

/** Returns a function that checks whether a text has only terms that the open lesson has taught or assumes. */
export function useHasOnlyTaughtTerms(): (text: string) => boolean {
  const language = usePlayground(({ preferences }) => preferences.language);
  const taught = usePlayground(taughtConcepts);
  return useCallback(
    (text) => taught === null || markTerms(language, text).every(({ term }) => term === null || taught.includes(term)),
    [language, taught],
  );
}
