import type { Size } from '../../interactions/use-size.ts';
import type { CanvasDrawingContext } from './canvas-region.ts';

/**
 * Returns canvas pixels per stage pixel. Projector mode uses a fixed factor, because reading the real scale would force
 * a style recalculation every frame.
 */
export function pixelRatio(): number {
  return window.devicePixelRatio * (document.documentElement.dataset['projector'] === 'true' ? 2 : 1);
}

/** A canvas that covers the stage, for marks that are too many for SVG. Its element is created on the first paint. */
export class LayerCanvas {
  private readonly parent: HTMLElement;
  private canvas: HTMLCanvasElement | null = null;

  constructor(parent: HTMLElement) {
    this.parent = parent;
  }

  /** Clears and repaints the whole canvas. */
  paint(size: Size, paint: (drawing: CanvasDrawingContext) => void): void {
    const canvas = this.fitted(size);
    const context = canvas.getContext('2d');
    if (context === null) return;
    const ratio = pixelRatio();
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    context.clearRect(0, 0, canvas.width / ratio, canvas.height / ratio);
    paint(context);
  }

  /** Returns the canvas element, resized for the given size and the device pixel ratio. */
  private fitted(size: Size): HTMLCanvasElement {
    const canvas = (this.canvas ??= this.parent.appendChild(document.createElement('canvas')));
    const ratio = pixelRatio();
    const [width, height] = [Math.ceil(size.width * ratio), Math.ceil(size.height * ratio)];
    if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
    Object.assign(canvas.style, { width: `${width / ratio}px`, height: `${height / ratio}px` });
    return canvas;
  }

  remove(): void {
    this.canvas?.remove();
    this.canvas = null;
  }
}

/** Reads the computed values of colour tokens at an element. */
export function readTokens<Name extends string>(
  element: Element,
  names: readonly Name[],
): Readonly<Record<Name, string>> {
  const style = getComputedStyle(element);
  return Object.fromEntries(names.map((name) => [name, style.getPropertyValue(`--${name}`).trim()])) as Record<
    Name,
    string
  >;
}
