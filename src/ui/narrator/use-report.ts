import { useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import type { Report } from '../../projection/story/narration/report.ts';
import { selectReport } from '../../projection/story/narration/select-report.ts';
import { usePage, usePlayground, useStrings, useModeStrings } from '../context/playground-context.tsx';
import { narrationInputOf } from './narration-input.ts';

export interface ShownReport extends Pick<Report, 'headline' | 'detail' | 'role' | 'priority'> {
  readonly canExplain: boolean;
  explain(): void;
}

const LOADING = { headline: '', detail: '', role: 'wait', priority: 'background', canExplain: false } as const;

/** Returns the report to show. */
export function useReport(): ShownReport {
  const { playground } = usePage();
  const { situation, application, record, steps } = useStrings().narrator;
  const modeStrings = useModeStrings();
  const strings = useMemo(
    () => ({ situation: { ...situation, ...modeStrings }, application, record, steps }),
    [situation, modeStrings, application, record, steps],
  );
  const reportOn = (state: PlaygroundState): Report =>
    selectReport({
      ...narrationInputOf(state),
      strings,
    });
  // The report is derived from every view, but the component renders only when its text changes.
  const shown = usePlayground(
    useShallow((state: PlaygroundState) => {
      if (state.phase === 'loading') return LOADING;
      const { headline, detail, role, priority, question } = reportOn(state);
      return { headline, detail, role, priority, canExplain: question !== null };
    }),
  );
  return { ...shown, explain: () => playground.requestExplanation(reportOn(playground.store.getState()).question) };
}
