import { useLayoutEffect } from 'react';
import { setUiState } from '../../../app/store/playground-store.ts';
import { usePage, usePlayground } from '../../context/playground-context.tsx';
import { useMedia } from '../../interactions/use-media.ts';

/** The minimum viewport height for the stage with Files below it. */
const MIN_HEIGHT = { usual: 700, enlarged: 800 } as const;

/** Keeps the store's short viewport flag up to date. A phone never has room for Files below the stage. */
export function useShortViewport(layout: 'phone' | 'wide'): void {
  const { store } = usePage().playground;
  const min = usePlayground((state) => (state.preferences.projector === true ? MIN_HEIGHT.enlarged : MIN_HEIGHT.usual));
  const isShortViewport = useMedia(`(max-height: ${min - 1}px)`) || layout === 'phone';
  useLayoutEffect(() => setUiState(store, { isShortViewport }), [store, isShortViewport]);
}
