import { bottomOf, rightOf, type Rect } from '../layout/geometry.ts';
import type { Pen } from '../layout/pen.ts';

/** The pen of a canvas, which unlike that of SVG can wipe a part of what it drew. */
export type CanvasPen = Pen & Pick<CanvasRenderingContext2D, 'clearRect' | 'clip' | 'rect' | 'restore' | 'save'>;

/** Paints a part of a canvas anew, and leaves the rest. `paint` cannot paint outside it, grown to whole pixels of which `ratio` make one of the stage. */
export function touchUp(pen: CanvasPen, part: Rect, ratio: number, paint: () => void): void {
  const [x, y] = [Math.floor(part.x * ratio) / ratio, Math.floor(part.y * ratio) / ratio];
  const [width, height] = [Math.ceil(rightOf(part) * ratio) / ratio - x, Math.ceil(bottomOf(part) * ratio) / ratio - y];
  pen.save();
  pen.beginPath();
  pen.rect(x, y, width, height);
  pen.clip();
  pen.clearRect(x, y, width, height);
  paint();
  pen.restore();
}
