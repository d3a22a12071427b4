import { useEffect } from 'react';
import type { LaneWatch } from '../../../projection/focus/lanes-view.ts';
import { usePage } from '../../context/playground-context.tsx';

/** Keeps the records of the open lanes in the store. */
export function useLaneRecords(focus: string | null, watches: readonly LaneWatch[]): void {
  const { playground } = usePage();
  const text = JSON.stringify(watches);
  useEffect(
    () => (focus === null ? undefined : playground.watchFocus(focus, JSON.parse(text) as LaneWatch[])),
    [playground, focus, text],
  );
}
