import type { Lane } from '../../../projection/lanes/lane.ts';
import type { TopicSection } from '../../../projection/lanes/topic-sections.ts';

/** The heights of a lane's rows in pixels. `header` includes the card's padding and the gap below it. */
export const LANE_ROWS = { header: 36, brackets: 16, offsets: 16, track: 44, marks: 18, shareStates: 77 } as const;

/** From this many partitions, only the consumer of the open lane has links. */
export const MANY_PARTITIONS = 12;

/** A phone scrolls, so it opens this many lanes whatever its height. Other stages scroll a little to do the same. */
const ALWAYS_OPEN = 3;

/** Returns the lanes that show their records. If they do not all fit, the others become rows. */
export function openLanesOf(sections: readonly TopicSection[], focus: string | null, height: number): readonly Lane[] {
  const all = sections.flatMap(({ lanes }) => lanes);
  const { header, offsets, track } = LANE_ROWS;
  const hasStates = all.some(({ progress }) => progress.some(({ share }) => share !== undefined));
  const marks = hasStates ? LANE_ROWS.shareStates : LANE_ROWS.marks;
  if (
    all.length <=
    Math.max(
      ALWAYS_OPEN - Number(hasStates),
      Math.min(MANY_PARTITIONS - 1, height / (header + offsets + track + marks)),
    )
  )
    return all;
  return sections.flatMap(({ lanes }) => lanes.find(({ key }) => key === focus) ?? lanes.slice(0, 1));
}
