import { useEffect, useEffectEvent } from 'react';
import { teachingDialogFor } from '../../app/files/teaching-files.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { usePage, usePlayground } from '../context/playground-context.tsx';

/** Passes on, once, the text of a dropped file or a link that is meant for the open dialog. */
export function useGivenText(onText: (text: string) => void): void {
  const { store } = usePage().playground;
  const given = usePlayground(({ uiState }) => uiState.given);
  const take = useEffectEvent(onText);
  useEffect(() => {
    const { uiState } = store.getState();
    if (given !== uiState.given || teachingDialogFor(given) !== uiState.dialog) return;
    setUiState(store, { given: '' });
    take(given);
  }, [store, given]);
}
