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

/** A range of the line and the width of its label. */
interface Named {
  readonly x: number;
  readonly width: number;
  readonly textWidth: number;
}

/**
 * Places labels so that each centre stays above its range. If that is impossible, the longest are narrowed and the
 * caller truncates them.
 */
export function spreadOver(things: readonly Named[], line: Line): LabelSpan[] {
  for (let limit = Math.ceil(Math.max(0, ...things.map((thing) => thing.textWidth))); limit > 0; limit--) {
    const places = placesOver(
      things.map((thing) => ({ ...thing, textWidth: Math.min(thing.textWidth, Math.max(limit, thing.width - limit)) })),
      line,
    );
    if (places !== null) return places;
  }
  return things.map(({ x, width }) => ({ centre: x + width / 2, width: 0 }));
}

/** Returns null if a label would be pushed off its range. */
function placesOver(things: readonly Named[], line: Line): LabelSpan[] | null {
  let edge = line.from;
  const leftmost = things.map((thing) => {
    const min = Math.max(thing.x, edge + thing.textWidth / 2);
    edge = min + thing.textWidth / 2 + line.gap;
    return { ...thing, least: min };
  });
  const places: LabelSpan[] = [];
  edge = line.to;
  for (const { x, width, textWidth, least: min } of leftmost.toReversed()) {
    if (min > Math.min(x + width, line.to - textWidth / 2)) return null;
    const centre = Math.max(min, Math.min(x + width / 2, edge - textWidth / 2));
    places.unshift({ centre, width: textWidth });
    edge = centre - textWidth / 2 - line.gap;
  }
  return places;
}
