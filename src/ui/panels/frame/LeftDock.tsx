import { useEffect, type ReactNode } from 'react';
import { setUiState } from '../../../app/store/playground-store.ts';
import { usePage } from '../../context/playground-context.tsx';

/**
 * A fixed-width dock left of the stage. While it is shown, the side panel opens only if both fit or the user requests
 * it.
 */
export function LeftDock({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  const { playground } = usePage();
  useEffect(() => {
    setUiState(playground.store, { hasLeft: true, panelOpen: null });
    return () => setUiState(playground.store, { hasLeft: false, panelOpen: null });
  }, [playground]);
  return (
    <aside className="left-dock" aria-label={label}>
      {children}
    </aside>
  );
}
