import type { CSSProperties } from 'react';
import type { Point, Rect } from '../../layout/geometry.ts';

/** Returns the style of an absolutely positioned box, inside a parent whose corner is at `origin`. */
export function boxStyle({ x, y, width, height }: Rect, origin: Point = { x: 0, y: 0 }): CSSProperties {
  return { left: x - origin.x, top: y - origin.y, width, height };
}
