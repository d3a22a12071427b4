import { describe, expect, test } from 'vitest';
import { placeLegendItems, type LegendItem } from './legend-row.ts';

const MARKS: readonly LegendItem[] = [
  { markWidth: 10, text: 'committed: under water', short: 'committed' },
  { markWidth: 10, text: 'leader', short: 'leader' },
  { markWidth: 10, text: 'ZooKeeper', short: 'ZooKeeper' },
];
const measure = (text: string): number => text.length * 5;
const texts = (width: number): string[] => placeLegendItems(MARKS, { width, measure }).map((mark) => mark.text);

describe('legend row', () => {
  test('uses full names if they fit', () => {
    expect(placeLegendItems(MARKS, { width: 263, measure })).toEqual([
      { x: 0, text: 'committed: under water' },
      { x: 141, text: 'leader' },
      { x: 202, text: 'ZooKeeper' },
    ]);
  });

  test('shortens names, then narrows gaps, and only then drops the last entries', () => {
    expect(texts(262)).toEqual(['committed', 'leader', 'ZooKeeper']);
    expect(texts(190)).toEqual(['committed', 'leader', 'ZooKeeper']);
    expect(texts(180)).toEqual(['committed', 'leader']);
  });
});
