// @vitest-environment happy-dom
// @vitest-environment-options { "width": 1440, "height": 900 }
import { expect, onTestFinished, test } from 'vitest';
import { stackRows } from './stack-rows.ts';

/** An element that is drawn `zoom` times as large, from `top` in the window downwards. */
function drawn(zoom: number, top: number): HTMLElement {
  return Object.assign(document.createElement('div'), {
    currentCSSZoom: zoom,
    getBoundingClientRect: () => new DOMRect(0, top, 10, 10),
  });
}

/** Each is 100 of its own pixels high, and enters `moved` when it glides. */
function newRows(count: number, moved: Set<HTMLElement>): HTMLElement[] {
  return Array.from({ length: count }, () => {
    const row = drawn(1, 0);
    return Object.defineProperties(row, { offsetHeight: { value: 100 }, animate: { value: () => moved.add(row) } });
  });
}

test.each([
  [1, 9],
  [2, 5],
  [0.5, 17],
])(
  'drawn %s times as large, the %s rows that reach into the window glide, and no others',
  async (zoom, count) => {
    const moved = new Set<HTMLElement>();
    const stack = drawn(zoom, 100);
    onTestFinished(stackRows(stack));
    stack.append(...newRows(30, moved));
    await new Promise((resolve) => setTimeout(resolve));
    expect(moved.size).toBe(count);
  },
);

test.each([
  [2, 2, 100],
  [2, 1, 50],
])(
  'in a box zoomed by %s, a stack zoomed by %s stays where it is seen when a row comes above',
  async (boxZoom, stackZoom, scrolled) => {
    const moved = new Set<HTMLElement>();
    const [box, stack, rows] = [drawn(boxZoom, 0), drawn(stackZoom, -50), newRows(3, moved)];
    box.appendChild(stack).append(...rows);
    box.scrollTop = 25;
    onTestFinished(stackRows(stack));
    moved.clear();
    stack.prepend(...newRows(1, moved));
    await new Promise((resolve) => setTimeout(resolve));
    expect(box.scrollTop).toBe(25 + scrolled);
    expect(rows.filter((row) => moved.has(row))).toEqual([]);
  },
);
