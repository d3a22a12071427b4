import { useEffect, type ReactNode } from 'react';
import { changeLook } from '../../../app/store/playground-store.ts';
import { usePage } from '../../context/playground-context.tsx';

/** What accompanies the stage at its left, in a fixed width. While it stands, a panel opens at the right only where both have room, or when it is asked for. */
export function LeftDock({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  const { playground } = usePage();
  useEffect(() => {
    changeLook(playground.store, { hasLeft: true, panelOpen: null });
    return () => changeLook(playground.store, { hasLeft: false, panelOpen: null });
  }, [playground]);
  return (
    <aside className="left-dock" aria-label={label}>
      {children}
    </aside>
  );
}
