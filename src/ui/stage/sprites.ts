import { bottomOf, rightOf, type Point, type Rect } from '../layout/geometry.ts';
import { fitCanvas, pixelRatio } from './layer-canvas.ts';
import type { Pen } from './packet-painter.ts';

/** Something that is painted on a canvas of its own. */
export interface Sprite {
  readonly id: number;
  /** Its place on the stage; nothing of it lies outside. */
  readonly box: Rect;
  /** The same for as long as it looks the same within its box; null when that cannot be said. */
  readonly look: string | null;
  /** In the coordinates of the stage. */
  paint(pen: Pen): void;
}

interface Slot {
  readonly canvas: HTMLCanvasElement;
  id: number | null;
  look: string | null;
}

/** Out of sight. To hide a canvas in any other way makes the browser work out the layers of the page anew. */
const PARKED = 'translate(-100%, -100%)';

/**
 * Canvases that the compositor moves, each painted only when it looks otherwise than before. What moves gets a small one of its own, as a large one would be
 * painted and copied whole in each frame; what stands shares one, and is touched up.
 */
export class SpritePool {
  private readonly parent: HTMLElement;
  private readonly slots: Slot[] = [];

  constructor(parent: HTMLElement) {
    this.parent = parent;
  }

  /** These, and no others. */
  show(sprites: readonly Sprite[]): void {
    for (const slot of this.slots) {
      if (slot.id === null || sprites.some(({ id }) => id === slot.id)) continue;
      slot.id = null;
      slot.canvas.style.transform = PARKED;
    }
    for (const sprite of sprites) place(this.slotFor(sprite), sprite);
  }

  /** Paints parts of one that is there anew, and leaves the rest of it. `paint` is told the number of each part, and cannot paint outside it, grown to whole pixels. */
  touchUp({ id, box }: Pick<Sprite, 'id' | 'box'>, parts: readonly Rect[], paint: (pen: Pen, at: number) => void): void {
    if (parts.length === 0) return;
    const context = this.slots.find((slot) => slot.id === id)?.canvas.getContext('2d') ?? null;
    if (context === null) return;
    const ratio = pixelRatio();
    for (const [at, part] of parts.map((one) => onWholePixels(one, box, ratio)).entries()) {
      context.save();
      context.beginPath();
      context.rect(part.x, part.y, part.width, part.height);
      context.clip();
      context.clearRect(part.x, part.y, part.width, part.height);
      paint(context, at);
      context.restore();
    }
  }

  private slotFor({ id }: Sprite): Slot {
    const known = this.slots.find((slot) => slot.id === id) ?? this.slots.find((slot) => slot.id === null);
    if (known !== undefined) return known;
    const slot = { canvas: this.parent.appendChild(document.createElement('canvas')), id, look: null };
    this.slots.push(slot);
    return slot;
  }
}

/** Of the canvas whose corner is at `corner`. */
function onWholePixels(rect: Rect, corner: Point, ratio: number): Rect {
  const snap = (at: number, from: number, round: (pixels: number) => number): number => from + round((at - from) * ratio) / ratio;
  const [x, y] = [snap(rect.x, corner.x, Math.floor), snap(rect.y, corner.y, Math.floor)];
  return { x, y, width: snap(rightOf(rect), corner.x, Math.ceil) - x, height: snap(bottomOf(rect), corner.y, Math.ceil) - y };
}

function place(slot: Slot, sprite: Sprite): void {
  const { canvas } = slot;
  const { x, y, width, height } = sprite.box;
  const ratio = pixelRatio();
  // Between two pixels it would be blurred.
  const whole = (pixels: number): string => `${Math.round(pixels * ratio) / ratio}px`;
  slot.id = sprite.id;
  canvas.style.transform = `translate(${whole(x)}, ${whole(y)})`;
  const look = sprite.look === null ? null : `${ratio} ${sprite.look}`;
  const context = look !== null && look === slot.look ? null : canvas.getContext('2d');
  if (context === null) return;
  slot.look = look;
  fitCanvas(canvas, context, sprite.box);
  Object.assign(canvas.style, { width: whole(width), height: whole(height) });
  context.translate(-x, -y);
  sprite.paint(context);
}
