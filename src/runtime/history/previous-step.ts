import type { InstantUs } from '../../engine/kernel/units.ts';
import type { World } from '../../engine/world/world-state.ts';
import { isPaced } from '../../projection/story/disk-steps.ts';
import { outcomeUsOf } from '../../projection/story/pace-plan.ts';
import type { StoryView } from '../../projection/story/story-view.ts';
import type { BranchStory } from './branch-story.ts';

/**
 * Returns the time just after the story's previous arrival, decision or action. From the start of a story, that is the end of the
 * story before it. Returns null if neither has a step.
 */
export function previousStepUs(story: BranchStory, world: World): InstantUs | null {
  const { nowUs } = world;
  const lastStopOf = ({ cause, steps }: StoryView): InstantUs | null => {
    const stopsUs = [
      ...(cause === null ? [] : [cause.atUs]),
      ...steps.filter((step) => isPaced(story.watch, step)).map(outcomeUsOf),
    ]
      .map((atUs) => Math.ceil(atUs) + 1)
      .filter((atUs) => atUs < nowUs);
    return stopsUs.length === 0 ? null : Math.max(...stopsUs);
  };
  const view = story.viewAt(world);
  const startUs = view.cause?.atUs ?? view.steps[0]?.atUs ?? null;
  return lastStopOf(view) ?? (startUs === null ? null : lastStopOf(story.viewAt(story.line.worldAt(startUs))));
}
