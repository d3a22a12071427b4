import { path as d3Path } from 'd3-path';
import type { Rect } from '../../layout/geometry.ts';

/** Returns the path of an open tank with rounded bottom corners, from its left rim to its right rim. */
export function tankPath(box: Rect, radius: number): string {
  const { x, y, width, height } = box;
  const path = d3Path();
  path.moveTo(x, y);
  path.lineTo(x, y + height - radius);
  path.quadraticCurveTo(x, y + height, x + radius, y + height);
  path.lineTo(x + width - radius, y + height);
  path.quadraticCurveTo(x + width, y + height, x + width, y + height - radius);
  path.lineTo(x + width, y);
  return path.toString();
}

/** Returns the path of a water surface with two waves across `width`, at y = 0. */
export function waveOpen(width: number, amplitude: number): string {
  const quarter = width / 4;
  return `M0 0q${quarter / 2} ${-amplitude * 2} ${quarter} 0t${quarter} 0 ${quarter} 0 ${quarter} 0`;
}

/** Returns the closed path of the water below the surface. */
export function waveClosed(width: number, amplitude: number, depth: number): string {
  return `${waveOpen(width, amplitude)}V${depth}H0z`;
}

/** Returns the subpath of a rounded rectangle. */
export function roundedBox({ x, y, width, height }: Rect, radius: number): string {
  const r = Math.min(radius, width / 2, height / 2);
  const [across, down] = [(width - 2 * r).toFixed(2), (height - 2 * r).toFixed(2)];
  return `M${x + r} ${y.toFixed(2)}h${across}q${r} 0 ${r} ${r}v${down}q0 ${r} -${r} ${r}h-${across}q-${r} 0 -${r} -${r}v-${down}q0 -${r} ${r} -${r}z`;
}

/** Returns the fillable path of a line across a tank with a wedge at each wall. */
export function segmentBoundaryPath(y: number, width: number): string {
  return `M0 ${y - 4}l5 3H${width - 5}l5 -3v8l-5 -3H5l-5 3z`;
}
