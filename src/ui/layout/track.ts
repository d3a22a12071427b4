import { path as d3Path } from 'd3-path';
import type { Point } from './geometry.ts';

/** An orthogonal path with rounded corners that packets travel along, in lanes and gutters. */
export interface Track {
  readonly points: readonly Point[];
  /** The distance along the track to each point. */
  readonly lengths: readonly number[];
  readonly length: number;
}

const CORNER_RADIUS = 10;
const CORNER_STEPS = 4;

/** Builds a flattened track through the corner points, merging duplicates. */
export function trackThrough(corners: readonly Point[], radius = CORNER_RADIUS): Track {
  const points: Point[] = [];
  const push = (point: Point): void => {
    const last = points[points.length - 1];
    if (last === undefined || Math.abs(last.x - point.x) + Math.abs(last.y - point.y) > 0.01) points.push(point);
  };
  corners.forEach((corner, i) => {
    const before = corners[i - 1];
    const after = corners[i + 1];
    if (before === undefined || after === undefined) push(corner);
    else for (const point of roundCorner(before, corner, after, radius)) push(point);
  });
  return trackOf(points);
}

function roundCorner(before: Point, corner: Point, after: Point, maxRadius: number): Point[] {
  const radius = Math.min(maxRadius, distance(before, corner) / 2, distance(corner, after) / 2);
  if (radius < 0.5) return [corner];
  const enter = towards(corner, before, radius);
  const leave = towards(corner, after, radius);
  const points: Point[] = [];
  for (let step = 0; step <= CORNER_STEPS; step++) {
    const t = step / CORNER_STEPS;
    const u = 1 - t;
    points.push({
      x: u * u * enter.x + 2 * u * t * corner.x + t * t * leave.x,
      y: u * u * enter.y + 2 * u * t * corner.y + t * t * leave.y,
    });
  }
  return points;
}

function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}

function towards(from: Point, to: Point, by: number): Point {
  const whole = distance(from, to);
  return whole === 0
    ? from
    : { x: from.x + ((to.x - from.x) / whole) * by, y: from.y + ((to.y - from.y) / whole) * by };
}

function trackOf(points: readonly Point[]): Track {
  const lengths: number[] = [];
  let length = 0;
  points.forEach((point, i) => {
    const before = points[i - 1];
    if (before !== undefined) length += distance(before, point);
    lengths.push(length);
  });
  return { points, lengths, length };
}

/** Returns the point `at` pixels along the track, clamped to its ends. */
export function pointAlong(track: Track, at: number): Point {
  const first = track.points[0] ?? { x: 0, y: 0 };
  if (at <= 0) return first;
  let low = 0;
  let high = track.points.length - 1;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((track.lengths[middle] ?? 0) < at) low = middle + 1;
    else high = middle;
  }
  const end = track.points[low] ?? first;
  const start = track.points[low - 1] ?? end;
  const from = track.lengths[low - 1] ?? 0;
  const span = (track.lengths[low] ?? 0) - from;
  const t = span === 0 ? 1 : Math.min(1, (at - from) / span);
  return { x: start.x + (end.x - start.x) * t, y: start.y + (end.y - start.y) * t };
}

/** Returns the points between two distances along the track, inclusive, for a packet's tail. */
export function sliceTrack(track: Track, from: number, to: number): Point[] {
  const points = [pointAlong(track, from)];
  track.points.forEach((point, i) => {
    const at = track.lengths[i] ?? 0;
    if (at > from && at < to) points.push(point);
  });
  points.push(pointAlong(track, to));
  return points;
}

/** Returns the track with every point transformed by `place`. */
export function transformTrack(track: Track, place: (point: Point) => Point): Track {
  return trackOf(track.points.map(place));
}

export function reverseTrack(track: Track): Track {
  return trackOf(track.points.slice().reverse());
}

/** Returns the track as SVG path data. */
export function trackPath(track: Track): string {
  const path = d3Path();
  track.points.forEach((point, i) =>
    i === 0 ? path.moveTo(round(point.x), round(point.y)) : path.lineTo(round(point.x), round(point.y)),
  );
  return path.toString();
}

function round(value: number): number {
  return Math.round(value * 100) / 100;
}

/**
 * Returns a message's progress from 0 at the sender to 1 at the receiver. It depends only on virtual time, so pausing
 * and seeking need no extra state.
 */
export function progressOf(message: { readonly sentUs: number; readonly arrivesUs: number }, nowUs: number): number {
  const flight = message.arrivesUs - message.sentUs;
  if (flight <= 0) return nowUs < message.sentUs ? 0 : 1;
  return Math.max(0, Math.min(1, (nowUs - message.sentUs) / flight));
}
