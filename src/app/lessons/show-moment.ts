import { replayOf, type OpenLesson } from '../../lessons/open-lesson.ts';
import type { Playground } from '../playground.ts';
import { waitForState } from './wait-for-state.ts';

/** Replays the moment that the page of a solved lesson describes. Any other page shows the present. */
export async function showMoment(playground: Playground, current: () => OpenLesson | null): Promise<void> {
  const { session, store } = playground;
  const open = current();
  if (open === null || open.end === null) return;
  const step = open.steps[open.at];
  const span = replayOf(
    open,
    step?.kind === 'explanation' ? step.text : step?.kind === 'reply' ? open.lesson.prediction : {},
  );
  if (span === null) return session.returnToLive();
  const { openBranch, branches } = store.getState().time;
  const { solvedBranch = openBranch } = open;
  if (solvedBranch !== openBranch) {
    if (!branches.some(({ id }) => id === solvedBranch)) return;
    session.openBranch(solvedBranch);
    await waitForState(store, ({ time }) => time.mode !== 'branching');
    if (current()?.lesson !== open.lesson || current()?.at !== open.at) return;
  }
  playground.replayInterval(span.fromUs, span.untilUs);
}
