import type { Rect } from './geometry.ts';
import { haveGutter, routeOf } from './routes.ts';
import type { PlacedCard, StageLayout } from './stage-types.ts';
import type { Measure } from './text-measure.ts';
import { pointAlong } from './track.ts';

export interface CutLabel extends Rect {
  readonly text: string;
}

/** The middle of a long cable lies by a broker that has no part in it, so a cut says whose it is. Null between neighbours, and where no cable is drawn. */
export function cutLabel(layout: StageLayout, [a, b]: readonly [PlacedCard, PlacedCard], measure: Measure): CutLabel | null {
  const route = haveGutter(layout, a, b) ? null : routeOf(layout, a.host, b.host, 'fetch');
  if (route === null) return null;
  const { x, y } = pointAlong(route.track, route.track.length / 2);
  const text = `${a.host} ↔ ${b.host}`;
  const width = measure(text, { size: 11 }) + 28;
  return { text, x: x - width / 2, y: y - 8, width, height: 16 };
}

export function brokerPairs(layout: StageLayout): [PlacedCard, PlacedCard][] {
  return layout.cards.flatMap((a, i) => layout.cards.slice(i + 1).map((b): [PlacedCard, PlacedCard] => [a, b]));
}
