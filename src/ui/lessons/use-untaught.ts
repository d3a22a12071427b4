import { useLayoutEffect } from 'react';
import '../theme/untaught.css';
import { taughtConcepts } from '../../app/store/selectors.ts';
import { CONCEPTS } from '../../lessons/format/concepts.ts';
import { usePlayground } from '../context/playground-context.tsx';

/** Lists the concepts that are still to come on the document, where `untaught.css` hides their parts. */
export function useUntaught(): void {
  const taught = usePlayground(taughtConcepts);
  useLayoutEffect(() => {
    if (taught === null) return undefined;
    document.body.setAttribute('data-untaught', CONCEPTS.filter((one) => !taught.includes(one)).join(' '));
    return () => document.body.removeAttribute('data-untaught');
  }, [taught]);
}
