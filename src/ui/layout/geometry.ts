/** A point in CSS pixels from the stage's top left corner. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Rect {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export function rightOf(rect: Rect): number {
  return rect.x + rect.width;
}

export function bottomOf(rect: Rect): number {
  return rect.y + rect.height;
}

/** Returns whether the rectangles overlap by more than `slack` pixels on both axes. */
export function overlaps(a: Rect, b: Rect, slack = 0): boolean {
  return a.x < rightOf(b) - slack && b.x < rightOf(a) - slack && a.y < bottomOf(b) - slack && b.y < bottomOf(a) - slack;
}

export function clamp(value: number, min: number, max: number): number {
  return Math.max(min, Math.min(max, value));
}
