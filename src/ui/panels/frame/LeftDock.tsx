import { useEffect, type ReactNode } from 'react';
import { setUiState } from '../../../app/store/playground-store.ts';
import { usePage } from '../../context/playground-context.tsx';

/** A fixed-width dock left of the stage, which the Inspector covers while it is open. */
export function LeftDock({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  const { playground } = usePage();
  useEffect(() => {
    setUiState(playground.store, { hasLeft: true });
    return () => setUiState(playground.store, { hasLeft: false });
  }, [playground]);
  return (
    <aside className="left-dock" aria-label={label}>
      {children}
    </aside>
  );
}
