import type { View } from '../../projection/view.ts';
import type { Speed } from '../../runtime/api/session.ts';
import { activityOf, isSettled } from './activity.ts';

/** The page learns a few frames late that a wait has ended, and little time must pass in those frames. */
const HURRIED: Speed = 5;
/** A call that blocks for longer than this is a wait too. */
const LONG_CALL_US = 1_500_000;

/** Chooses Auto's speed in an exercise: real time while lines run, and faster while the application waits. */
export class ExercisePace {
  #lines = '';
  #sinceUs = 0;

  /** Until `hurriesUntilUs`, it also hurries while the application has nothing to do. */
  speedFor(view: View, hurriesUntilUs: number): Speed {
    const instances = view.applications?.instances ?? [];
    const activities = instances.map((one) => activityOf(view, one));
    const working = instances.filter((_, i) => activities[i] === 'working');
    const lines = working.map(({ execution }) => `${execution?.line} ${execution?.order}`).join();
    if (lines !== this.#lines || view.nowUs < this.#sinceUs) [this.#lines, this.#sinceUs] = [lines, view.nowUs];
    if (working.length > 0) return view.nowUs - this.#sinceUs > LONG_CALL_US ? HURRIED : 1;
    return activities.every(isSettled) && view.nowUs >= hurriesUntilUs ? 1 : HURRIED;
  }
}
