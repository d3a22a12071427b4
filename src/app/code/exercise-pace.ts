import { hasConsumer } from '../../engine/client/application/application-spec.ts';
import type { InstanceView } from '../../projection/applications-view.ts';
import type { View } from '../../projection/view.ts';
import type { Speed } from '../../runtime/api/session.ts';
import { activityOf, isSettled } from './activity.ts';

/** The page learns a few frames late that a wait has ended, and little time must pass in those frames. */
const HURRIED: Speed = 5;
/** A call that blocks for longer than this is a wait too. */
const LONG_CALL_US = 3_500_000;

/** Chooses Auto's speed in an exercise: real time while lines run, and faster while the application waits. */
export class ExercisePace {
  #lines = '';
  #sinceUs = 0;

  /** Until `hurriesUntilUs`, it also hurries while the application has nothing to do. */
  speedFor(view: View, hurriesUntilUs: number): Speed {
    const instances = view.applications?.instances ?? [];
    const activities = instances.map((one) => activityOf(view, one));
    const working = instances.filter((_, i) => activities[i] === 'working');
    const lines = working.map(progressOf).join();
    if (lines !== this.#lines || view.nowUs < this.#sinceUs) [this.#lines, this.#sinceUs] = [lines, view.nowUs];
    if (working.length > 0) return view.nowUs - this.#sinceUs > LONG_CALL_US ? HURRIED : 1;
    return activities.every(isSettled) && view.nowUs >= hurriesUntilUs ? 1 : HURRIED;
  }
}

/** Returns a text that changes when an instance gets on. Empty polls move it from line to line, but are no progress. */
function progressOf({ execution, spec }: InstanceView): string {
  if (execution === null) return '';
  const { line, order, polled, tasks, unsent } = execution;
  const pendingCount = tasks.length + unsent.length;
  return hasConsumer(spec) && polled.length === 0 && pendingCount > 0 ? `${pendingCount}` : `${line} ${order}`;
}
