import { useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { memoize } from '../../projection/memoize.ts';
import type { NarrationStrings, Report } from '../../projection/story/narration/report.ts';
import { selectReport } from '../../projection/story/narration/select-report.ts';
import { usePage, usePlayground, useStrings, useModeStrings } from '../context/playground-context.tsx';
import { narrationInputOf } from './narration-input.ts';

/** Derives what the narrator says from the page's state. Each kind of stage has one source. */
export type ReportSource = (state: PlaygroundState) => Report;

export interface ShownReport extends Pick<Report, 'headline' | 'detail' | 'role' | 'priority'> {
  readonly claim?: string | undefined;
  readonly emphasis?: string | undefined;
  readonly canExplain: boolean;
  explain(): void;
}

const LOADING = { headline: '', detail: '', role: 'wait', priority: 'background', canExplain: false } as const;

export function useNarrationStrings(): NarrationStrings {
  const { narrator } = useStrings();
  const modeStrings = useModeStrings();
  return useMemo(
    () => ({ ...narrator, situation: { ...narrator.situation, ...modeStrings } }),
    [narrator, modeStrings],
  );
}

/** Returns the source of the reports on a cluster, on every level of the stage. */
export function useClusterReports(): ReportSource {
  const strings = useNarrationStrings();
  // The narrator and the list of steps both ask for the report on each state.
  return useMemo(
    () => memoize((state: PlaygroundState) => selectReport({ ...narrationInputOf(state), strings })),
    [strings],
  );
}

/** Returns the report to show. */
export function useReport(source: ReportSource): ShownReport {
  const { playground } = usePage();
  // The report is derived from every view, but the component renders only when its text changes.
  const shown = usePlayground(
    useShallow((state: PlaygroundState) => {
      if (state.phase === 'loading') return LOADING;
      const { headline, detail, role, priority, question, claim, emphasis } = source(state);
      return { headline, detail, role, priority, claim, emphasis, canExplain: question !== null };
    }),
  );
  return { ...shown, explain: () => playground.requestExplanation(source(playground.store.getState()).question) };
}
