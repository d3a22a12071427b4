import { useMemo } from 'react';
import { currentRequest, inspected } from '../../app/store/inspected.ts';
import type { InspectorSection, PlaygroundState } from '../../app/store/playground-store.ts';
import type { Selected } from '../../scenario/links/view-state.ts';
import { usePlayground } from '../context/playground-context.tsx';
import { hostsOf } from './subjects.ts';

/** Selects a small value that is built anew each time, and keeps its identity while its JSON stays the same. */
export function useDerived<T extends object | null>(selector: (state: PlaygroundState) => T): T {
  const text = usePlayground((state) => JSON.stringify(selector(state)));
  return useMemo(() => JSON.parse(text) as T, [text]);
}

/** Returns the thing that the Inspector shows, or null for the whole cluster. */
export function useInspected(): Selected | null {
  return useDerived(inspected);
}

/** Returns the machines that a thing consists of, or null if it is not tied to any. */
export function useHostsOf(subject: Selected | null): readonly string[] | null {
  return useDerived(({ view }) => hostsOf(view, subject));
}

export function useRequestedSection(): InspectorSection | undefined {
  return usePlayground((state) => currentRequest(state)?.section);
}
