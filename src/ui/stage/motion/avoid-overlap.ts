import { clamp, type Point } from '../../layout/geometry.ts';

/** A label starts to give way when it is this close to another, so that it does not jump. */
const APPROACH = 24;
const GAP = 2;

export interface LabelBox {
  /** Its centre. */
  readonly at: Point;
  readonly width: number;
  readonly height: number;
}

export function covers(a: LabelBox, b: LabelBox): boolean {
  return gapX(a, b) < 0 && Math.abs(a.at.y - b.at.y) < (a.height + b.height) / 2;
}

/** Returns the place above or below its own at which a label clears the others. */
export function clearOf(label: LabelBox, others: readonly LabelBox[], side?: 'above' | 'below'): Point {
  const near = others.filter((other) => gapX(label, other) < APPROACH);
  const reach = (other: LabelBox): number =>
    ((label.height + other.height) / 2 + GAP) * clamp(1 - gapX(label, other) / APPROACH, 0, 1);
  const isFree = (y: number): boolean => near.every((other) => Math.abs(y - other.at.y) >= reach(other) - 0.01);
  const { x, y: own } = label.at;
  // A label that may go either way does not leave the stage at its top.
  const isAllowed = (place: number): boolean =>
    side === 'above' ? place <= own : place >= (side === 'below' ? own : Math.min(own, label.height / 2));
  const [y = own] = [own, ...near.flatMap((other) => [other.at.y - reach(other), other.at.y + reach(other)])]
    .filter((place) => isFree(place) && isAllowed(place))
    .sort((a, b) => Math.abs(a - own) - Math.abs(b - own));
  return { x, y };
}

function gapX(a: LabelBox, b: LabelBox): number {
  return Math.abs(a.at.x - b.at.x) - (a.width + b.width) / 2;
}
