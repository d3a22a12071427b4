import type { Point } from './geometry.ts';

/** A rotated rectangle, given by its centre, half extents and direction. */
export interface RotatedBox {
  readonly middle: Point;
  readonly halfWidth: number;
  readonly halfHeight: number;
  /** The unit vector along its width. */
  readonly along: Point;
}

export function uprightBox(x: number, y: number, width: number, height: number): RotatedBox {
  return {
    middle: { x: x + width / 2, y: y + height / 2 },
    halfWidth: width / 2,
    halfHeight: height / 2,
    along: { x: 1, y: 0 },
  };
}

/** Returns whether two boxes intersect, by the separating axis theorem. */
export function boxesIntersect(a: RotatedBox, b: RotatedBox): boolean {
  const between = { x: b.middle.x - a.middle.x, y: b.middle.y - a.middle.y };
  const reach = a.halfWidth + a.halfHeight + b.halfWidth + b.halfHeight;
  if (Math.abs(between.x) > reach || Math.abs(between.y) > reach) return false;
  return [a.along, across(a.along), b.along, across(b.along)].every(
    (axis) => Math.abs(dot(between, axis)) < extent(a, axis) + extent(b, axis),
  );
}

function across({ x, y }: Point): Point {
  return { x: -y, y: x };
}

function dot(a: Point, b: Point): number {
  return a.x * b.x + a.y * b.y;
}

/** Returns half the length of a box's projection onto an axis. */
function extent({ halfWidth, halfHeight, along }: RotatedBox, axis: Point): number {
  return halfWidth * Math.abs(dot(along, axis)) + halfHeight * Math.abs(dot(across(along), axis));
}
