import { segmentAt, type Pace } from '../../projection/story/play-plan.ts';
import type { PaceSegment } from '../../projection/story/pace-plan.ts';
import type { Session } from '../../runtime/api/session.ts';
import type { PlaygroundState, PlaygroundStore } from './playground-store.ts';
import { showsLoad } from './under-load.ts';

/** Faster than this, the machines' Workers could not keep up. */
const MAX_SPEED = 30;
/** The page learns a few frames late that a task needs the learner, and little time must pass in those frames. */
const MAX_LESSON_SPEED = 5;
const CAPTION_READING_US = 6_000_000;

/** Returns whether Auto sets the pace. A served cluster stays in real time. */
export function isAutoPace({ chosenSpeed, offersAutoPace, status }: PlaygroundState): boolean {
  return chosenSpeed === null && offersAutoPace && status?.host !== 'served';
}

/** Under load, Cluster has no message to slow down for and its charts need real time, so Auto needs no plan. */
function followsPlan(state: PlaygroundState): boolean {
  return isAutoPace(state) && !showsLoad(state);
}

/** Returns the part of Auto's plan that changes the speed at the displayed time, if any. */
export function currentPaceSegment(state: PlaygroundState): PaceSegment | null {
  return segmentAt(paceOf(state), state.baseSpeed, state.view.nowUs);
}

/** Keeps the session at the speed that the user chose, or on Auto's plan. Returns an unsubscribe function. */
export function followPace(store: PlaygroundStore, session: Session): () => void {
  let pace: Pace | null = null;
  let isWatched = false;
  return store.subscribe((state, before) => {
    const hasOpened = before.phase === 'loading' && state.phase !== 'loading';
    const speed = state.chosenSpeed ?? state.baseSpeed;
    const [next, needsPlan] = [paceOf(state), followsPlan(state)];
    const isNewPace = hasOpened || next?.segments !== pace?.segments || next?.maxSpeed !== pace?.maxSpeed;
    const isNewWatch = needsPlan !== isWatched;
    [pace, isWatched] = [next, needsPlan];
    if (isNewWatch) session.watchPace(needsPlan);
    if (isNewPace) session.setPace(next);
    if (speed !== (hasOpened ? (state.status?.speed ?? 1) : (before.chosenSpeed ?? before.baseSpeed)))
      session.setSpeed(speed);
  });
}

/** Returns Auto's plan with its speed limit, or null if playback follows none. */
export function paceOf(state: PlaygroundState): Pace | null {
  const { pacePlan, stageStory } = state;
  return pacePlan === null || stageStory === null || !followsPlan(state)
    ? null
    : { ...pacePlan, maxSpeed: maxSpeedOf(state) };
}

function maxSpeedOf({ uiState, story, view }: PlaygroundState): number {
  const caption = story?.captions.findLast(({ atMs }) => atMs * 1000 <= view.nowUs);
  const isReading =
    caption !== undefined && caption.text.en !== '' && view.nowUs - caption.atMs * 1000 < CAPTION_READING_US;
  if (isReading || uiState.awaitsLearner) return 1;
  return uiState.lesson === null ? MAX_SPEED : MAX_LESSON_SPEED;
}
