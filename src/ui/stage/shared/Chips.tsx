import { memo } from 'react';
import { Glyph } from '../../components/Icon.tsx';
import type { IconName } from '../../components/icons.ts';
import { measure } from '../../interactions/measure.ts';
import { fitText } from '../../layout/text-measure.ts';

export interface Chip {
  readonly text: string;
  readonly icon?: IconName;
  readonly color: string;
  readonly ground?: string;
  readonly bold?: boolean;
}

const HEIGHT = 20;
const GAP = 5;
const ICON_WIDTH = 16;
const PAD = 14;
const MIN_WIDTH = 34;

/** Draws chips in one row. The last one that fits is reduced to its icon or truncated, and the rest are omitted. */
export const Chips = memo(function Chips({
  chips,
  x,
  y,
  maxWidth: space,
}: {
  readonly chips: readonly Chip[];
  readonly x: number;
  readonly y: number;
  readonly maxWidth: number;
}) {
  return (
    <g>
      {layoutChips(chips, space).map((chip) => (
        <ChipShape key={chip.text + chip.x} chip={chip} x={x + chip.x} y={y} />
      ))}
    </g>
  );
});

interface PlacedChip extends Chip {
  readonly whole: string;
  readonly x: number;
  readonly width: number;
}

function layoutChips(chips: readonly Chip[], space: number): PlacedChip[] {
  const placed: PlacedChip[] = [];
  let x = 0;
  for (const chip of chips) {
    const rest = PAD + (chip.icon === undefined ? 0 : ICON_WIDTH);
    const style = { size: 11, bold: chip.bold === true };
    if (space - x < MIN_WIDTH) break;
    const fitted = fitText(chip.text, style, { width: space - x - rest, measure });
    const text = fitted === chip.text || chip.icon === undefined ? fitted : '';
    const width = text === '' ? PAD + 12 : measure(text, style) + rest;
    placed.push({ ...chip, whole: chip.text, text, x, width });
    x += width + GAP;
  }
  return placed;
}

function ChipShape({ chip, x, y }: { readonly chip: PlacedChip; readonly x: number; readonly y: number }) {
  return (
    <g>
      {chip.text === chip.whole ? null : <title>{chip.whole}</title>}
      <rect
        x={x + 0.5}
        y={y + 0.5}
        width={chip.width - 1}
        height={HEIGHT - 1}
        rx={HEIGHT / 2}
        fill={chip.ground ?? 'transparent'}
        stroke={chip.color}
        strokeOpacity={0.8}
      />
      {chip.icon === undefined ? null : <Glyph name={chip.icon} x={x + 7} y={y + 4} size={12} color={chip.color} />}
      <text
        x={x + 7 + (chip.icon === undefined ? 0 : ICON_WIDTH)}
        y={y + HEIGHT / 2 + 4}
        style={{ fontSize: 11, fill: chip.color, fontWeight: chip.bold === true ? 700 : 400 }}
      >
        {chip.text}
      </text>
    </g>
  );
}
