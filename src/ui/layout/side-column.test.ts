import { expect, test } from 'vitest';
import { bottomOf, overlaps } from './geometry.ts';
import { GROUP_HEAD, layoutColumn } from './side-column.ts';

const CLIENTS = ['a', 'b', null, 'a', 'b', 'a'].map((group, i) => ({ host: `c${i}`, height: 90, group }));

test.each([900, 500, 420, 250, 130])(
  "keeps group members together below their frame's header in %i pixels",
  (height) => {
    const { boxes, frames = [], add, hiddenCount } = layoutColumn(CLIENTS, { x: 10, y: 0, width: 124, height });
    expect(boxes.map(({ host }) => host)).toEqual(
      ['c0', 'c3', 'c5', 'c1', 'c4', 'c2'].slice(0, CLIENTS.length - hiddenCount),
    );
    expect(boxes.length).toBeGreaterThan(0);
    for (const box of boxes) {
      const group = CLIENTS.find(({ host }) => host === box.host)?.group ?? null;
      const around = frames.filter((frame) => overlaps(frame, box));
      expect(around.map((frame) => frame.group)).toEqual(group === null ? [] : [group]);
      expect(
        around.every(
          (frame) => box.y >= frame.y + GROUP_HEAD && bottomOf(box) < bottomOf(frame) && bottomOf(frame) < add.y,
        ),
      ).toBe(true);
    }
    expect(bottomOf(add)).toBeLessThanOrEqual(height);
  },
);
