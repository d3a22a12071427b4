import { useCallback } from 'react';
import { isSimple } from '../../app/store/selectors.ts';
import { usePlayground } from '../context/playground-context.tsx';
import { markTerms } from './mark-terms.ts';

/** Returns a function that tells whether a text has only terms that the open lesson has taught or assumes. */
export function useIsUnderstood(): (text: string) => boolean {
  const language = usePlayground(({ preferences }) => preferences.language);
  const taught = usePlayground((state) => (isSimple(state) ? (state.uiState.revealed?.taught ?? null) : null));
  return useCallback(
    (text) =>
      taught === null ||
      markTerms(language, text).every(({ term }) => term === null || taught.some((one) => one === term)),
    [language, taught],
  );
}
