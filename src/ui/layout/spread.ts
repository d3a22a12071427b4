/** A label's preferred centre and width along a line. */
export interface LabelSpan {
  readonly centre: number;
  readonly width: number;
}

interface Line {
  readonly from: number;
  readonly to: number;
  readonly gap: number;
}

/**
 * Places labels in a row as close to their preferred positions as possible without overlap. If they do not fit, all are
 * narrowed proportionally and the caller truncates them.
 */
export function spreadAlong(preferred: readonly LabelSpan[], line: Line): LabelSpan[] {
  const space = line.to - line.from - line.gap * Math.max(0, preferred.length - 1);
  const wanted = preferred.reduce((sum, span) => sum + span.width, 0);
  const scale = wanted > space ? Math.max(0, space) / wanted : 1;
  const placed = preferred.map((span) => ({ centre: span.centre, width: span.width * scale }));
  let edge = line.from;
  for (const item of placed) {
    item.centre = Math.max(item.centre, edge + item.width / 2);
    edge = item.centre + item.width / 2 + line.gap;
  }
  edge = line.to;
  for (let i = placed.length - 1; i >= 0; i--) {
    const item = placed[i];
    if (item === undefined) continue;
    item.centre = Math.min(item.centre, edge - item.width / 2);
    edge = item.centre - item.width / 2 - line.gap;
  }
  return placed;
}
