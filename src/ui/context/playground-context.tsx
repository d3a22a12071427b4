import { createContext, useContext, useEffect, useRef, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Playground } from '../../app/playground.ts';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import type { Language } from '../../projection/narration/sentence.ts';
import { fetchWords, wordsOf } from '../i18n/dictionary.ts';
import type { Dictionary } from '../i18n/en.ts';
import { ErrorBoundary } from './ErrorBoundary.tsx';
import type { FrameLoop, FrameWork } from './frame-loop.ts';
import type { Pen } from '../layout/pen.ts';

export interface PageTools {
  readonly playground: Playground;
  readonly frames: FrameLoop;
  /** Since when the run before a reload had been in memory only; null when it was not. */
  readonly memoryOnlySinceUs: InstantUs | null;
  readonly packets: PaintedPackets;
}

/** What the animation loop draws of the stage, for who draws a picture of it: with another pen, in the colours that hold at an element. */
export interface PaintedPackets {
  /** Replicas that are too many for tanks. */
  paintFields(pen: Pen, element: Element): void;
  /** The messages of the last frame. */
  paint(pen: Pen, element: Element): void;
}

/** For each stage its own: where two futures stand side by side, a picture is of the open one. */
export function nothingPainted(): PaintedPackets {
  return { paintFields: () => undefined, paint: () => undefined };
}

export const PageContext = createContext<PageTools | null>(null);

export function usePage(): PageTools {
  const tools = useContext(PageContext);
  if (tools === null) throw new Error('expected to be rendered inside the page');
  return tools;
}

/** A part of the state; selectors give something that already is there. */
export function usePlayground<T>(selector: (state: PlaygroundState) => T): T {
  return useStore(usePage().playground.store, selector);
}

const WordsContext = createContext<Dictionary | null>(null);

/** The page in the reader's language, also when it fails. Another one is taken once its words have been fetched. */
export function InWords({ children }: { readonly children: ReactNode }) {
  const language = usePlayground((state) => state.preferences.language);
  const [, setArrived] = useState<Language | null>(null);
  useEffect(() => {
    fetchWords(language).then(
      () => setArrived(language),
      // Without a network the page stays in the language it has.
      () => undefined,
    );
  }, [language]);
  const words = wordsOf(language);
  if (words === null) return null;
  return (
    <WordsContext value={words}>
      <ErrorBoundary words={words}>{children}</ErrorBoundary>
    </WordsContext>
  );
}

export function useWords(): Dictionary {
  const words = useContext(WordsContext);
  if (words === null) throw new Error('expected to be rendered inside the page');
  return words;
}

/** Virtual time in coarse steps, for texts such as "4 s ago"; renders once a step. */
export function useCoarseNow(stepUs: number): number {
  return usePlayground((state) => Math.floor(state.view.nowUs / stepUs) * stepUs);
}

/** Runs in each frame that is drawn; the newest closure is used. */
export function useFrame(work: FrameWork): void {
  const { frames } = usePage();
  const latest = useRef(work);
  useEffect(() => {
    latest.current = work;
    frames.wake();
  });
  useEffect(() => frames.add((nowUs) => latest.current(nowUs)), [frames]);
}
