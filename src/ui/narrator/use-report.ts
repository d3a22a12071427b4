import { useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { focusPartition, isTimeAdvancing } from '../../app/store/selectors.ts';
import type { Sentence } from '../../projection/narration/sentence.ts';
import type { WhyQuestion } from '../../projection/why/why-view.ts';
import { usePage, usePlayground, useStrings, useModeStrings } from '../context/playground-context.tsx';
import { describeSituation, type Report, describeRepair } from './describe-situation.ts';
import { sentenceOf } from './narration-state.ts';
import { isStillTrue, narratorInputOf } from './select-event.ts';
import { outranksEvent, questionAbout, situationOf, waitingPreferredLeader, type Situation } from './situation.ts';
import { useNarration } from './use-narration.ts';
import { repairOf } from '../../projection/diagnosis/repair.ts';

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

const BLOCKED: ReadonlySet<Situation['kind']> = new Set([
  'leaderDown',
  'notifying',
  'deleting',
  'waiting',
  'belowMinIsr',
  'noQuorum',
]);

const LOADING = { headline: '', detail: '', hasEvent: false, canExplain: false, isBlocked: false };

export function useReport(level: 'simple' | 'detailed'): NarratorReport {
  const { playground } = usePage();
  const strings = useStrings().narrator.situation;
  const modeStrings = useModeStrings();
  const allStrings = useMemo(() => ({ ...strings, ...modeStrings }), [strings, modeStrings]);
  const language = usePlayground((state) => state.preferences.language);
  const servers = usePlayground((state) => state.view.run.servers);
  const narration = useNarration();
  const { entry } = narration;
  // The situation is derived from every view, but the component renders only when its text changes.
  const current = usePlayground(
    useShallow((state: PlaygroundState) => {
      if (state.phase === 'loading') return LOADING;
      const situation = currentSituation(state);
      // Events may concern clients that a lesson has not introduced yet.
      const isIntroduced = state.uiState.revealed?.consumers !== false;
      const hasEvent =
        isIntroduced &&
        entry !== null &&
        isStillTrue(entry, state.view) &&
        !outranksEvent(situation, entry, level, servers);
      const partition = focusPartition(state);
      // In a lesson, the task says what to do.
      const repair = partition === null || state.uiState.lesson !== null ? null : repairOf(partition, state.view);
      const context = {
        preferred: waitingPreferredLeader(state.view, partition),
        userKillsUs: userKillsUs(state),
        advice: describeRepair(repair, state.view, allStrings),
      };
      return {
        ...describeSituation(situation, context, allStrings),
        hasEvent,
        isBlocked: BLOCKED.has(situation.kind),
        canExplain: hasEvent || situation.kind !== 'empty',
      };
    }),
  );
  const { hasEvent, ...report } = current;
  const question = (): WhyQuestion | null =>
    hasEvent && entry !== null
      ? { kind: 'event', id: entry.id }
      : questionAbout(currentSituation(playground.store.getState()));
  return {
    ...report,
    event: hasEvent ? sentenceOf(servers, language, narration) : null,
    skipped: hasEvent ? narration.skipped : 0,
    explain: () => playground.requestExplanation(question()),
  };
}

function currentSituation(state: PlaygroundState): Situation {
  const { oldestUs } = narratorInputOf(state);
  return situationOf({
    view: state.view,
    partition: focusPartition(state),
    oldestUs,
    isPlaying: isTimeAdvancing(state),
  });
}

/** Returns the times of the user's kills. A user who has issued no command is watching another person's link. */
function userKillsUs({ time, lastEventBeforeCommand }: PlaygroundState): readonly number[] {
  return lastEventBeforeCommand === null
    ? []
    : time.userCommands.flatMap(({ type, atUs }) => (type === 'killProcess' ? [atUs] : []));
}
