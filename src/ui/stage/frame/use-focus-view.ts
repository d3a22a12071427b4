import { useEffect } from 'react';
import { focusKey } from '../../../app/store/selectors.ts';
import { usePage, usePlayground } from '../../context/playground-context.tsx';

/** Keeps the records of the partition in focus in the store while the component is mounted. */
export function useFocusSubscription(): void {
  const { playground } = usePage();
  const key = usePlayground(focusKey);
  useEffect(() => (key === null ? undefined : playground.watchFocus(key)), [playground, key]);
}
