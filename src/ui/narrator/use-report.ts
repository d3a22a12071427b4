import { useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import type { Sentence } from '../../projection/narration/sentence.ts';
import { usePage, usePlayground, useStrings, useModeStrings } from '../context/playground-context.tsx';
import { currentReport } from './current-report.ts';
import type { Report } from './describe-situation.ts';
import { sentenceOf } from './narration-state.ts';
import { useNarration } from './use-narration.ts';

/** The narrator's content: the current situation, and an event if one matters more. */
export interface NarratorReport extends Report {
  readonly event: Sentence | null;
  /** The number of events skipped while the previous one was shown. */
  readonly skipped: number;
  /** Whether the situation is a wait, which must stay in view beside an event. */
  readonly isBlocked: boolean;
  readonly canExplain: boolean;
  explain(): void;
}

const LOADING = { headline: '', detail: '', hasEvent: false, canExplain: false, isBlocked: false };

export function useReport(level: 'simple' | 'detailed'): NarratorReport {
  const { playground } = usePage();
  const { situation, application } = useStrings().narrator;
  const modeStrings = useModeStrings();
  const strings = useMemo(() => ({ ...situation, ...modeStrings, application }), [situation, modeStrings, application]);
  const language = usePlayground((state) => state.preferences.language);
  const servers = usePlayground((state) => state.view.run.servers);
  const narration = useNarration();
  const { entry } = narration;
  // The situation is derived from every view, but the component renders only when its text changes.
  const current = usePlayground(
    useShallow((state: PlaygroundState) => {
      if (state.phase === 'loading') return LOADING;
      const { question, ...shown } = currentReport(state, { entry, level, strings });
      return { ...shown, canExplain: question !== null };
    }),
  );
  const { hasEvent, ...report } = current;
  return {
    ...report,
    event: hasEvent ? sentenceOf(servers, language, narration) : null,
    skipped: hasEvent ? narration.skipped : 0,
    explain: () =>
      playground.requestExplanation(currentReport(playground.store.getState(), { entry, level, strings }).question),
  };
}
