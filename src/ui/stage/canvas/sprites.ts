import type { Rect } from '../../layout/geometry.ts';
import { pixelRatio } from './layer-canvas.ts';
import { svgMarksOf, type SvgMark } from './svg-marks.ts';
import type { DrawingContext } from '../../layout/pen.ts';

/** Up to this many bars, cells or packet parts are drawn as SVG. More are painted on a canvas. */
export const MAX_SVG_MARKS = 300;

/** Something that is drawn in its own small SVG element. */
export interface Sprite {
  readonly id: number;
  /** Its bounds on the stage. */
  readonly box: Rect;
  /** A cache key that stays equal while its appearance is unchanged. Null always redraws. */
  readonly appearance: string | null;
  /** Paints in stage coordinates. */
  paint(drawing: DrawingContext): void;
}

interface Slot {
  readonly svg: SVGSVGElement;
  readonly group: SVGGElement;
  id: number | null;
  appearance: string | null;
  marks: readonly SvgMark[];
}

const SVG = 'http://www.w3.org/2000/svg';

/**
 * A pool of SVG elements that the compositor moves and that are redrawn only when their appearance changes. Moving part
 * of the stage's SVG would repaint all of it.
 */
export class SpritePool {
  private readonly parent: HTMLElement;
  private readonly slots: Slot[] = [];

  constructor(parent: HTMLElement) {
    this.parent = parent;
  }

  /** Shows these sprites and hides all others. */
  show(sprites: readonly Sprite[]): void {
    for (const slot of this.slots) if (!sprites.some(({ id }) => id === slot.id)) slot.id = null;
    for (const sprite of sprites) place(this.slotFor(sprite), sprite);
    for (const slot of this.slots.filter(({ id, marks }) => id === null && marks.length > 0))
      draw(slot, { appearance: null, marks: [] });
  }

  private slotFor({ id }: Sprite): Slot {
    const known = this.slots.find((slot) => slot.id === id) ?? this.slots.find((slot) => slot.id === null);
    if (known !== undefined) return known;
    const svg = this.parent.appendChild(document.createElementNS(SVG, 'svg'));
    const slot = { svg, group: svg.appendChild(document.createElementNS(SVG, 'g')), id, appearance: null, marks: [] };
    this.slots.push(slot);
    return slot;
  }
}

function place(slot: Slot, sprite: Sprite): void {
  const { x, y, width, height } = sprite.box;
  const ratio = pixelRatio();
  // Snap to device pixels to avoid blur.
  const snapped = (pixels: number): string => `${Math.round(pixels * ratio) / ratio}px`;
  slot.id = sprite.id;
  slot.svg.style.transform = `translate(${snapped(x)}, ${snapped(y)})`;
  if (sprite.appearance !== null && sprite.appearance === slot.appearance) return;
  Object.assign(slot.svg.style, { width: snapped(width), height: snapped(height) });
  slot.group.setAttribute('transform', `translate(${-x} ${-y})`);
  draw(slot, { appearance: sprite.appearance, marks: svgMarksOf((drawing) => sprite.paint(drawing)) });
}

/** Updates only the elements and attributes that changed. */
function draw(slot: Slot, { appearance, marks }: Pick<Slot, 'appearance' | 'marks'>): void {
  const { group } = slot;
  const elements = Array.from(group.children);
  for (const [i, { tag, attributes, text }] of marks.entries()) {
    const [before, old] = [slot.marks[i], elements[i]];
    const isReused = old !== undefined && before?.tag === tag;
    const element = isReused ? old : document.createElementNS(SVG, tag);
    const had = isReused ? before.attributes : {};
    for (const name of Object.keys(had)) if (!(name in attributes)) element.removeAttribute(name);
    for (const [name, value] of Object.entries(attributes))
      if (had[name] !== value) element.setAttribute(name, String(value));
    if (tag === 'text' && element.textContent !== text) element.textContent = text;
    if (old === undefined) group.append(element);
    else if (!isReused) old.replaceWith(element);
  }
  for (const element of elements.slice(marks.length)) element.remove();
  Object.assign(slot, { appearance, marks });
}
