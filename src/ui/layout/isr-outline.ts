import { path as d3Path } from 'd3-path';
import { bottomOf, rightOf, type Point, type Rect } from './geometry.ts';
import type { SimpleLayout } from './simple-layout.ts';

const MARGIN = 5;
const RADIUS = 18;
const TAB_HEIGHT = 38;

/** Returns the tab that names the ISR. It follows the last card, or in a small embed lies below all of them. */
export function isrTab({ form, gutter, strip }: SimpleLayout): Rect {
  if (form === 'narrow') return gutter;
  if (form === 'small') return { ...strip, y: bottomOf(gutter) + 2, height: bottomOf(strip) - bottomOf(gutter) - 2 };
  const width = Math.min(104, gutter.width - 8);
  return { x: gutter.x + 2, y: bottomOf(gutter) + MARGIN - TAB_HEIGHT, width, height: TAB_HEIGHT };
}

/** A stretch of the outline along the row of cards, and the position of its far edge across the row. */
interface Span {
  readonly from: number;
  readonly to: number;
  readonly top: number;
}

/** Returns the corners of the outline around the members' cards and the tab. It dips under the cards between them. */
export function isrCorners(layout: SimpleLayout, members: readonly string[]): readonly Point[] {
  const { cards, gutter, form } = layout;
  // A narrow stage has the cards in a column, so the same outline is drawn with the axes swapped.
  const turned = (box: Rect): Rect =>
    form === 'narrow' ? { x: box.y, y: box.x, width: box.height, height: box.width } : box;
  const [row, tab] = [turned(gutter), turned(isrTab(layout))];
  const [top, dip, bottom] = [
    row.y - MARGIN,
    bottomOf(row) + 1,
    form === 'small' ? bottomOf(tab) : bottomOf(row) + MARGIN,
  ];
  const spans: Span[] = [];
  let isInRun = false;
  for (const card of cards) {
    const box = turned(card);
    const from = (isInRun ? spans.at(-1)?.from : undefined) ?? box.x - MARGIN;
    if (members.includes(card.host))
      spans.splice(isInRun ? -1 : spans.length, 1, { from, to: rightOf(box) + MARGIN, top });
    isInRun = members.includes(card.host);
  }
  const tabFrom = (isInRun ? spans.at(-1)?.to : undefined) ?? tab.x + 2;
  if (form === 'small') {
    const [first, last] = [spans[0]?.from ?? rightOf(tab), spans.at(-1)?.to ?? rightOf(tab)];
    if (first > tab.x + RADIUS) spans.unshift({ from: tab.x, to: first, top: dip });
    if (last < rightOf(tab) - RADIUS) spans.push({ from: last, to: rightOf(tab), top: dip });
  } else spans.push({ from: tabFrom, to: rightOf(tab), top: form === 'narrow' ? top : tab.y });
  const corners = spans.flatMap(({ from, to, top: y }, i) => [
    ...(i === 0 ? [{ x: from, y: bottom }] : spans[i - 1]?.to === from ? [] : [{ x: from, y: dip }]),
    { x: from, y },
    { x: to, y },
    ...(i === spans.length - 1 ? [{ x: to, y: bottom }] : spans[i + 1]?.from === to ? [] : [{ x: to, y: dip }]),
  ]);
  return form === 'narrow' ? corners.map(({ x, y }) => ({ x: y, y: x })) : corners;
}

/** Returns the SVG path of a polygon with rounded corners. */
export function roundedPolygon(corners: readonly Point[]): string {
  const path = d3Path();
  corners.forEach((corner, i) => {
    const [before = corner, next = corner] = [corners.at(i - 1), corners[(i + 1) % corners.length]];
    const lengths = [before, next].map(({ x, y }) => Math.hypot(x - corner.x, y - corner.y));
    if (i === 0) path.moveTo((before.x + corner.x) / 2, (before.y + corner.y) / 2);
    path.arcTo(corner.x, corner.y, next.x, next.y, Math.min(RADIUS, ...lengths.map((length) => length / 2.5)));
  });
  path.closePath();
  return path.toString();
}
