import { expect, test } from 'vitest';
import { createPrng } from '../../../simulation/prng.ts';
import { clearOf, covers, type LabelBox } from './avoid-overlap.ts';

test('labels that are placed one after another never cover each other', () => {
  const prng = createPrng(1, 'labels');
  for (let round = 0; round < 500; round++) {
    const placed: LabelBox[] = [];
    for (let i = 0; i < 6; i++) {
      const label = { at: { x: prng.below(300), y: prng.below(80) }, width: 60 + prng.below(140), height: 24 };
      const moved = { ...label, at: clearOf(label, placed) };
      expect(placed.filter((other) => covers(moved, other))).toEqual([]);
      placed.push(moved);
    }
  }
});

test('a label in its own row stays there', () => {
  const label = { at: { x: 100, y: 28 }, width: 120, height: 24 };
  expect(clearOf(label, [{ ...label, at: { x: 100, y: 0 } }])).toEqual(label.at);
});

test('a label at the top of the stage gives way downwards', () => {
  const label = { at: { x: 100, y: 32 }, width: 80, height: 24 };
  expect(clearOf(label, [{ ...label, at: { x: 100, y: 33 } }]).y).toBeGreaterThan(33);
});
