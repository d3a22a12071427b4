// @vitest-environment dom
import { expect, test } from 'vitest';
import { measureAnchors } from './use-anchors.ts';

function place(element: Element | null, zoom: number, [x = 0, y = 0, width = 0, height = 0]: number[]): void {
  Object.defineProperties(element, {
    offsetWidth: { value: width },
    getBoundingClientRect: { value: () => new DOMRect(x * zoom, y * zoom, width * zoom, height * zoom) },
  });
}

test.each([1, 1.25, 1.5])(
  'measures in the pixels of the stage at a zoom of %d, without what is scrolled away',
  (zoom) => {
    const area = document.createElement('div');
    area.innerHTML = '<p data-link-end="producer"></p><ul data-scrolls><li data-anchor="hidden"></li></ul>';
    place(area, zoom, [100, 40, 800, 400]);
    place(area.querySelector('p'), zoom, [120, 80, 200, 60]);
    place(area.querySelector('ul'), zoom, [400, 40, 200, 100]);
    place(area.querySelector('li'), zoom, [400, 160, 200, 20]);
    expect(Object.fromEntries(measureAnchors(area))).toEqual({
      '': { x: 0, y: 0, width: 800, height: 400 },
      producer: { x: 20, y: 40, width: 200, height: 60 },
    });
  },
);
