import type { Playground } from '../../app/playground.ts';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { ANY_EVENT } from '../../runtime/api/time.ts';
import type { MenuAction } from '../components/ActionMenu.tsx';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { isRunStored } from '../../app/store/selectors.ts';
import { showNotice } from '../components/notices.ts';
import { required } from '../../engine/kernel/assert.ts';
import { stringsOf } from '../i18n/dictionary.ts';
import { sameChoice, timingChoice } from '../context/timing-choice.ts';

/** Returns whether the run cannot take playback commands at the moment. */
export function isTransportOff({ phase, status }: PlaygroundState): boolean {
  return phase === 'loading' || phase === 'failed' || phase === 'branching' || status?.served?.isConnected === false;
}

/** Plays to the story's next step. A served cluster cannot be played ahead, so it steps through its past events. */
export function nextEvent({ session }: Playground): void {
  if (session.can.manageRun) session.playToNextStep();
  else session.stepToNextEvent(ANY_EVENT);
}

/** Starts the current scenario from the beginning. */
export function restartRun(playground: Playground): void {
  if (playground.restartInPlace()) return;
  const state = playground.store.getState();
  if (state.uiState.draftStartUs !== null) return playground.session.seekTo(state.uiState.draftStartUs);
  const { runs } = required(stringsOf(state.preferences.language), 'loaded strings');
  const isChanged = state.time.userCommands.length > 0;
  if (isChanged && !isRunStored(state) && !window.confirm(runs.notStored)) return;
  playground.openScenario(sameChoice(state));
  if (isChanged && isRunStored(state)) showNotice({ kind: 'done', text: runs.kept });
}

/** Returns the menu items that restart the run in slow motion or real time. */
export function useTimingActions(): readonly MenuAction[] {
  const { playground } = usePage();
  const strings = useStrings();
  const timing = usePlayground((state) => state.view.run.timing);
  return (['classroom', 'kafka'] as const).map((name, i) => ({
    ...(i === 0 ? { heading: strings.timeline.timingHeading } : {}),
    text: strings.timing[name],
    isChosen: name === timing,
    isOff: name !== timing && !playground.session.can.changeTiming,
    press: () =>
      name === timing ? undefined : playground.openScenario(timingChoice(playground.store.getState(), name)),
  }));
}
