import type { Rect } from './geometry.ts';
import { haveGutter, routeOf } from './routes.ts';
import type { PlacedCard, StageLayout } from './stage-types.ts';
import { centreLabels } from './tank-window.ts';
import type { Measure } from './text-measure.ts';
import { pointAlong } from './track.ts';

export interface CutLabel extends Rect {
  readonly text: string;
  readonly hosts: readonly [string, string];
}

const GAP = 4;
/** The width of the cross icon and the rounded ends. */
const BESIDE_TEXT = 28;

/** Returns the labels of cut network links. Labels in one lane are placed side by side, as far as they fit. */
export function cutLabels(layout: StageLayout, isCut: (a: string, b: string) => boolean, measure: Measure): CutLabel[] {
  const each = brokerPairs(layout).flatMap((pair) =>
    isCut(pair[0].host, pair[1].host) ? (cutLabel(layout, pair, measure) ?? []) : [],
  );
  const preferred = layout.form === 'phone' ? joined(each, measure) : each;
  return [...new Set(preferred.map(({ y }) => y))].flatMap((y) => {
    const all = preferred.filter((label) => label.y === y);
    const apart = Math.max(...all.map(({ width }) => width)) + GAP;
    const inLane = all.slice(0, Math.floor((layout.width - GAP) / apart)).sort((a, b) => a.x - b.x);
    const lefts = centreLabels(
      inLane.map(({ x }) => x),
      { apart, highest: GAP, lowest: layout.width - apart },
    );
    return inLane.map((label, i) => ({ ...label, x: lefts[i] ?? label.x }));
  });
}

/** Merges labels that share a broker into one that opens the first link, because a phone has a single lane. */
function joined(labels: readonly CutLabel[], measure: Measure): readonly CutLabel[] {
  const [first, second] = labels;
  const shared = first?.hosts.find((host) => labels.every(({ hosts }) => hosts.includes(host)));
  if (first === undefined || second === undefined || shared === undefined) return labels;
  const text = `${shared} ↔ ${labels.flatMap(({ hosts }) => hosts.filter((host) => host !== shared)).join(', ')}`;
  const width = measure(text, { size: 11 }) + BESIDE_TEXT;
  const middle = labels.reduce((sum, label) => sum + label.x + label.width / 2, 0) / labels.length;
  return [{ ...first, text, x: middle - width / 2, width }];
}

/**
 * Returns a label naming both ends, because the middle of a long link is next to an unrelated broker. Returns null for
 * neighbours and links that are not drawn.
 */
function cutLabel(layout: StageLayout, [a, b]: readonly [PlacedCard, PlacedCard], measure: Measure): CutLabel | null {
  const route = haveGutter(layout, a, b) ? null : routeOf(layout, a.host, b.host, 'fetch');
  if (route === null) return null;
  const { x, y } = pointAlong(route.track, route.track.length / 2);
  const text = `${a.host} ↔ ${b.host}`;
  const width = measure(text, { size: 11 }) + BESIDE_TEXT;
  return { text, hosts: [a.host, b.host], x: x - width / 2, y: y - 8, width, height: 16 };
}

export function brokerPairs(layout: StageLayout): [PlacedCard, PlacedCard][] {
  return layout.cards.flatMap((a, i) => layout.cards.slice(i + 1).map((b): [PlacedCard, PlacedCard] => [a, b]));
}
