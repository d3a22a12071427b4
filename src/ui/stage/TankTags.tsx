import { Glyph } from '../components/Icon.tsx';
import type { IconName } from '../components/icons.ts';
import type { TermId } from '../glossary/terms.ts';
import { measure } from '../interactions/measure.ts';
import { centreLabels } from '../layout/tank-window.ts';
import { Eased } from './Eased.tsx';

export interface TankTag {
  /** What it marks: it stays the same tag wherever that goes. */
  readonly id: string;
  readonly at: number;
  readonly text: string;
  /** For where the text does not fit. */
  readonly short: string;
  readonly color: string;
  readonly icon?: IconName;
  readonly term?: TermId;
  /** Of the tag before it, whose tie serves both. */
  readonly isSecondLine?: boolean;
}

interface TankTagsProps {
  readonly tags: readonly TankTag[];
  /** The tank's right wall. */
  readonly x: number;
  /** Pixels to the right of the wall. */
  readonly room: number;
  /** Where offset 0 would be, and how high a record is: what is in the tank moves by the same measure. */
  readonly zeroY: number;
  readonly rowHeight: number;
  readonly lowest: number;
  readonly highest: number;
}

const APART = 16;
const LEAST_TAGS = 2;

/**
 * Tags at the right wall of a tank, kept apart, each tied to its level. When the window of the tank moves on they go with the records as one. Those that come last are left out where the tank is too low for all.
 */
export function TankTags({ tags, x, room, zeroY, rowHeight, lowest, highest }: TankTagsProps) {
  const fitting = Math.max(LEAST_TAGS, Math.floor((lowest - highest) / APART) + 1);
  const inOrder = tags.slice(0, fitting).sort((a, b) => b.at - a.at);
  const levels = inOrder.map((tag) => Math.max(highest, Math.min(lowest, zeroY - tag.at * rowHeight)));
  const heights = centreLabels(levels, { apart: APART, highest, lowest });
  const scale = `${x} ${rowHeight}`;
  return (
    <Eased x={x} y={zeroY} scale={scale}>
      {inOrder.map((tag, i) => {
        const level = (levels[i] ?? 0) - zeroY;
        const y = (heights[i] ?? 0) - zeroY;
        const textX = 12 + (tag.icon === undefined ? 0 : 11);
        return (
          <Eased key={tag.id} x={0} y={y} scale={scale}>
            {tag.isSecondLine === true ? null : <path d={`M1 ${level - y}L7 0h3`} stroke={tag.color} strokeWidth={1.4} fill="none" />}
            {tag.icon === undefined ? null : <Glyph name={tag.icon} x={11} y={-5} size={10} color={tag.color} />}
            <text x={textX} y={3.9} data-term={tag.term} style={{ fontSize: 11, fontWeight: 700, fill: tag.color }}>
              {measure(tag.text, { size: 11, bold: true }) > room - textX ? tag.short : tag.text}
            </text>
          </Eased>
        );
      })}
    </Eased>
  );
}
