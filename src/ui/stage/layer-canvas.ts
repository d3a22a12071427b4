import type { Size } from '../interactions/use-size.ts';
import type { CanvasPen } from './canvas-parts.ts';

/** Canvas pixels for one of the stage. A projector's stage is enlarged; to ask by how much would make the browser work out styles in each frame. */
export function pixelRatio(): number {
  return window.devicePixelRatio * (document.documentElement.dataset['projector'] === 'true' ? 2 : 1);
}

/** One canvas over the whole stage, for marks that are too many for SVG. It is there from when it is first painted until it is taken away. */
export class LayerCanvas {
  private readonly parent: HTMLElement;
  private canvas: HTMLCanvasElement | null = null;

  constructor(parent: HTMLElement) {
    this.parent = parent;
  }

  /** All of it anew. */
  paint(size: Size, paint: (pen: CanvasPen) => void): void {
    const canvas = this.fitted(size);
    const context = canvas.getContext('2d');
    if (context === null) return;
    const ratio = pixelRatio();
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    context.clearRect(0, 0, canvas.width / ratio, canvas.height / ratio);
    paint(context);
  }

  /** Its element, of that size and as sharp as the screen. */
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

/** Colours by the names of their tokens, as they hold at an element. */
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
