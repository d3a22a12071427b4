import type { InstantUs } from '../../engine/kernel/units.ts';
import type { ReportText } from '../../projection/story/narration/report.ts';

/** An interval in which the narrator said one thing. `state` lets it say the same again, in any language. */
export interface Sighting<State> extends ReportText {
  readonly atUs: InstantUs;
  readonly untilUs: InstantUs;
  /** What the headline is about, as a key. */
  readonly subject: string;
  readonly state: State;
}

/** One headline of a story, with each of the explanations that were shown under it, oldest first. */
export type Step<State> = readonly [Sighting<State>, ...Sighting<State>[]];

const MAX_STEPS = 20;
const MAX_DETAILS = 4;

/**
 * Returns the steps with one more sighting. A replay shows the same headlines again, at slightly different times, so a
 * sighting joins the step before or after it if it has the same headline.
 */
export function withSighting<State>(steps: readonly Step<State>[], sighting: Sighting<State>): readonly Step<State>[] {
  const next = steps.filter(([first]) => first.atUs <= sighting.atUs).length;
  const at = [next - 1, next].find(
    (i) => steps[i]?.[0].subject === sighting.subject && isSameWording(steps[i][0].headline, sighting.headline),
  );
  const step = at === undefined ? undefined : steps[at];
  if (at === undefined || step === undefined)
    return steps.length < MAX_STEPS ? steps.toSpliced(next, 0, [sighting]) : steps;
  const known = step.find(({ detail }) => isSameWording(detail, sighting.detail));
  if (known === undefined && step.length >= MAX_DETAILS) return steps;
  const earlier = known !== undefined && known.atUs <= sighting.atUs ? known : sighting;
  const merged = { ...earlier, untilUs: Math.max(known?.untilUs ?? 0, sighting.untilUs) };
  const [first = merged, ...rest] = [...step.filter((seen) => seen !== known), merged].sort((a, b) => a.atUs - b.atUs);
  return steps.with(at, [first, ...rest]);
}

/** A sentence with a count that keeps growing, such as a lag, is still the same sentence. */
function isSameWording(a: string, b: string): boolean {
  return a.replaceAll(/\d+/g, '') === b.replaceAll(/\d+/g, '');
}
