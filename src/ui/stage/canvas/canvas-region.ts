import { bottomOf, rightOf, type Rect } from '../../layout/geometry.ts';
import type { DrawingContext } from '../../layout/pen.ts';

/** A drawing context backed by a canvas, which can also clear and clip regions. */
export type CanvasDrawingContext = DrawingContext &
  Pick<CanvasRenderingContext2D, 'clearRect' | 'clip' | 'rect' | 'restore' | 'save'>;

/**
 * Repaints one region of a canvas. `paint` is clipped to the region, rounded out to device pixels; `ratio` is device
 * pixels per stage pixel.
 */
export function repaintRegion(drawing: CanvasDrawingContext, part: Rect, ratio: number, paint: () => void): void {
  const [x, y] = [Math.floor(part.x * ratio) / ratio, Math.floor(part.y * ratio) / ratio];
  const [width, height] = [Math.ceil(rightOf(part) * ratio) / ratio - x, Math.ceil(bottomOf(part) * ratio) / ratio - y];
  drawing.save();
  drawing.beginPath();
  drawing.rect(x, y, width, height);
  drawing.clip();
  drawing.clearRect(x, y, width, height);
  paint();
  drawing.restore();
}
