import { enlargement } from '../app/text-size.ts';
import { bottomOf, rightOf, type Rect } from '../layout/geometry.ts';
import type { Pen } from './packet-painter.ts';

/** Canvas pixels for one of the stage. A projector's stage is enlarged; to ask by how much would make the browser work out styles in each frame. */
export function pixelRatio(): number {
  return window.devicePixelRatio * enlargement() * (document.documentElement.dataset['projector'] === 'true' ? 2 : 1);
}

/** One canvas over the whole stage, for marks that are too many for SVG. It is there from when it is first painted until it is taken away. */
export class LayerCanvas {
  private readonly parent: HTMLElement;
  private canvas: HTMLCanvasElement | null = null;

  constructor(parent: HTMLElement) {
    this.parent = parent;
  }

  /** All of it anew, as sharp as the screen. */
  paint(size: Pick<Rect, 'width' | 'height'>, paint: (pen: Pen) => void): void {
    const canvas = (this.canvas ??= this.parent.appendChild(document.createElement('canvas')));
    const context = canvas.getContext('2d');
    if (context === null) return;
    const ratio = pixelRatio();
    const [width, height] = [Math.ceil(size.width * ratio), Math.ceil(size.height * ratio)];
    if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
    Object.assign(canvas.style, { width: `${width / ratio}px`, height: `${height / ratio}px` });
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    context.clearRect(0, 0, width / ratio, height / ratio);
    paint(context);
  }

  /** Paints parts of it anew, and leaves the rest. `paint` is told the number of each part, and cannot paint outside it, grown to whole pixels. */
  touchUp(parts: readonly Rect[], paint: (pen: Pen, at: number) => void): void {
    const context = parts.length === 0 ? null : (this.canvas?.getContext('2d') ?? null);
    if (context === null) return;
    const ratio = pixelRatio();
    for (const [at, part] of parts.map((one) => onWholePixels(one, ratio)).entries()) {
      context.save();
      context.beginPath();
      context.rect(part.x, part.y, part.width, part.height);
      context.clip();
      context.clearRect(part.x, part.y, part.width, part.height);
      paint(context, at);
      context.restore();
    }
  }

  remove(): void {
    this.canvas?.remove();
    this.canvas = null;
  }
}

function onWholePixels(rect: Rect, ratio: number): Rect {
  const [x, y] = [Math.floor(rect.x * ratio) / ratio, Math.floor(rect.y * ratio) / ratio];
  return { x, y, width: Math.ceil(rightOf(rect) * ratio) / ratio - x, height: Math.ceil(bottomOf(rect) * ratio) / ratio - y };
}

/** Colours by the names of their tokens, as they hold at an element. */
export function readTokens<Name extends string>(element: Element, names: readonly Name[]): Readonly<Record<Name, string>> {
  const style = getComputedStyle(element);
  return Object.fromEntries(names.map((name) => [name, style.getPropertyValue(`--${name}`).trim()])) as Record<Name, string>;
}
