import { useEffect } from 'react';
import { usePage } from '../context/playground-context.tsx';
import { handleKey } from './shortcuts.ts';

/** Installs the keyboard shortcuts. */
export function useShortcuts(page: 'whole' | 'embedded'): void {
  const { playground } = usePage();
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => handleKey(playground, event, page === 'whole');
    window.addEventListener('keydown', onKeyDown);
    return () => window.removeEventListener('keydown', onKeyDown);
  }, [playground, page]);
}
