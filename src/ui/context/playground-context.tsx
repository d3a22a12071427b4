import { createContext, useContext, useEffect, useRef, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Playground } from '../../app/playground.ts';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { loadStrings, stringsOf, withPanelStrings } from '../i18n/dictionary.ts';
import type { Dictionary } from '../i18n/en.ts';
import { ErrorBoundary } from './ErrorBoundary.tsx';
import type { FrameLoop, FrameWork } from './frame-loop.ts';
import type { ModeStrings } from '../i18n/mode-strings.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import type { Language } from '../../engine/kernel/language.ts';

export interface PageTools {
  readonly playground: Playground;
  readonly frames: FrameLoop;
  /** The time from which the run before a reload was memory-only, if it was. */
  readonly memoryOnlySinceUs: InstantUs | null;
}

export const PageContext = createContext<PageTools | null>(null);

export function usePage(): PageTools {
  const tools = useContext(PageContext);
  if (tools === null) throw new Error('expected to be rendered inside the page');
  return tools;
}

/** Selects part of the state. Selectors must return existing values, not build new ones. */
export function usePlayground<T>(selector: (state: PlaygroundState) => T): T {
  return useStore(usePage().playground.store, selector);
}

export const StringsContext = createContext<Dictionary | null>(null);

/** Provides the translations, also to the error boundary. The language switches once its dictionary has loaded. */
export function StringsProvider({ children }: { readonly children: ReactNode }) {
  const language = usePlayground((state) => state.preferences.language);
  const [, setArrived] = useState<Language | null>(null);
  useEffect(() => {
    void loadStrings(language).then(() => setArrived(language));
  }, [language]);
  const strings = stringsOf(language);
  if (strings === null) return null;
  return (
    <StringsContext value={strings}>
      <ErrorBoundary strings={strings}>{children}</ErrorBoundary>
    </StringsContext>
  );
}

export function useStrings(): Dictionary {
  const strings = useContext(StringsContext);
  if (strings === null) throw new Error('expected to be rendered inside the page');
  return strings;
}

/** Returns the translations including those that load with the first `lazyComponent`. Use it only inside one. */
export function usePanelStrings(): PanelDictionary {
  return withPanelStrings(useStrings());
}

/** Returns the strings of the open cluster's mode. */
export function useModeStrings(): ModeStrings {
  return useStrings().modes[usePlayground((state) => state.view.run.mode)];
}

/** Calls the latest `work` closure on every drawn frame. */
export function useFrame(work: FrameWork): void {
  const { frames } = usePage();
  const latest = useRef(work);
  useEffect(() => {
    latest.current = work;
    frames.wake();
  });
  useEffect(() => frames.add((nowUs) => latest.current(nowUs)), [frames]);
}
