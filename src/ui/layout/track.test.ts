import { describe, expect, test } from 'vitest';
import { pointAlong, progressOf, reverseTrack, sliceTrack, trackPath, trackThrough } from './track.ts';

const CORNER = trackThrough([
  { x: 0, y: 0 },
  { x: 100, y: 0 },
  { x: 100, y: 50 },
]);

describe('tracks', () => {
  test('keeps its end points and rounds its corners', () => {
    expect(pointAlong(CORNER, -5)).toEqual({ x: 0, y: 0 });
    expect(pointAlong(CORNER, 9999)).toEqual({ x: 100, y: 50 });
    expect(CORNER.length).toBeLessThan(150);
    expect(CORNER.length).toBeGreaterThan(140);
    expect(trackPath(CORNER).startsWith('M0,0L')).toBe(true);
  });

  test('is parameterised by distance', () => {
    const straight = trackThrough([
      { x: 10, y: 5 },
      { x: 110, y: 5 },
    ]);
    expect(pointAlong(straight, 25)).toEqual({ x: 35, y: 5 });
    expect(pointAlong(reverseTrack(straight), 25)).toEqual({ x: 85, y: 5 });
  });

  test("bends a packet's tail around a corner", () => {
    const tail = sliceTrack(CORNER, 80, CORNER.length - 10);
    expect(tail[0]).toEqual(pointAlong(CORNER, 80));
    expect(tail.length).toBeGreaterThan(3);
    expect(tail.every((point) => point.x <= 100 && point.y <= 50)).toBe(true);
  });

  test('merges duplicate points', () => {
    expect(
      trackThrough([
        { x: 0, y: 0 },
        { x: 0, y: 0 },
        { x: 10, y: 0 },
      ]).points,
    ).toHaveLength(2);
  });
});

describe('message progress', () => {
  const message = { sentUs: 1000, arrivesUs: 3000 };

  test.each([
    [500, 0],
    [1000, 0],
    [2000, 0.5],
    [3000, 1],
    [9000, 1],
  ])('at %i is %f', (nowUs, progress) => {
    expect(progressOf(message, nowUs)).toBe(progress);
  });

  test('is 0 or 1 for an instantaneous message', () => {
    expect(progressOf({ sentUs: 5, arrivesUs: 5 }, 4)).toBe(0);
    expect(progressOf({ sentUs: 5, arrivesUs: 5 }, 5)).toBe(1);
  });
});
