import { knownIsrOf } from '../../projection/diagnosis/known-isr.ts';
import type { OpenLesson } from '../../lessons/open-lesson.ts';
import type { Playground } from '../playground.ts';
import type { PlaygroundState } from '../store/playground-store.ts';
import { focusPartition } from '../store/selectors.ts';
import { showMoment } from './show-moment.ts';
import { waitForState } from './wait-for-state.ts';

const MAX_WAIT_US = 2_000_000;

/** Pauses the run of a solved task, and then replays the moment that its verdict describes, if it has one. */
export async function showOutcome(playground: Playground, current: () => OpenLesson | null): Promise<void> {
  const solved = current();
  await pauseAtOutcome(playground);
  const isOnVerdict = current()?.lesson === solved?.lesson && current()?.at === solved?.at;
  if (isOnVerdict && solved?.lesson.prediction.replay !== undefined) await showMoment(playground, current);
}

/** Goals read the controller's ISR and the stage draws the leader's, so the run plays on until the leader knows of a new member. */
async function pauseAtOutcome({ session, store }: Playground): Promise<void> {
  const untilUs = store.getState().view.nowUs + MAX_WAIT_US;
  const playsOn = (state: PlaygroundState): boolean =>
    state.phase === 'playing' && state.view.nowUs < untilUs && isReplicaJoining(state);
  if (!playsOn(store.getState())) return session.pause();
  await waitForState(store, (state) => !playsOn(state));
  // The learner may have turned to a replay meanwhile.
  if (store.getState().phase === 'playing') session.pause();
}

function isReplicaJoining(state: PlaygroundState): boolean {
  const partition = focusPartition(state);
  return partition !== null && knownIsrOf(state.view, partition).length < partition.isr.length;
}
