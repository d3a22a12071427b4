import { useEffect, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { focusPartition, isTimeAdvancing } from '../../app/store/selectors.ts';
import type { Sentence } from '../../projection/narration/sentence.ts';
import type { WhyQuestion } from '../../projection/why/why-view.ts';
import { usePage, usePlayground, useStrings, useModeStrings } from '../context/playground-context.tsx';
import { describeSituation, type Report } from './describe-situation.ts';
import { sentenceOf } from './narration-state.ts';
import { isStillTrue, narratorInputOf } from './select-event.ts';
import { outranksEvent, questionAbout, situationOf, waitingPreferredLeader, type Situation } from './situation.ts';
import { useNarration } from './use-narration.ts';

/** The narrator's content: the current situation, and an event if one matters more. */
export interface NarratorReport extends Report {
  readonly event: Sentence | null;
  /** The number of events skipped while the previous one was shown. */
  readonly skipped: number;
  readonly canExplain: boolean;
  explain(): void;
}

/**
 * The metadata changes shortly before the controller reports why. During playback, a routine status waits this long, so
 * that it does not flash between two steps of a failover.
 */
const SETTLE_MS = 900;

const LOADING = { headline: '', detail: '', hasEvent: false, canExplain: false, isRoutine: false };

export function useReport(level: 'simple' | 'detailed'): NarratorReport {
  const { playground } = usePage();
  const strings = useStrings().narrator.situation;
  const modeStrings = useModeStrings();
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
        isIntroduced && entry !== null && isStillTrue(entry, state.view) && !outranksEvent(situation, entry, level);
      const context = {
        preferred: waitingPreferredLeader(state.view, focusPartition(state)),
        userKillsUs: userKillsUs(state),
      };
      const isRoutine =
        !hasEvent && isTimeAdvancing(state) && (situation.kind === 'healthy' || situation.kind === 'underReplicated');
      return {
        ...describeSituation(situation, context, { ...strings, ...modeStrings }),
        hasEvent,
        isRoutine,
        canExplain: hasEvent || situation.kind !== 'empty',
      };
    }),
  );
  const [previous, setPrevious] = useState(current);
  useEffect(() => {
    const timer = setTimeout(() => setPrevious(current), current.isRoutine ? SETTLE_MS : 0);
    return () => clearTimeout(timer);
  }, [current]);
  const { hasEvent, canExplain } = current;
  const isSettling = current.isRoutine && !previous.isRoutine && !previous.hasEvent && previous !== LOADING;
  const { headline, detail } = isSettling ? previous : current;
  const question = (): WhyQuestion | null =>
    hasEvent && entry !== null
      ? { kind: 'event', id: entry.id }
      : questionAbout(currentSituation(playground.store.getState()));
  return {
    headline,
    detail,
    canExplain,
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
