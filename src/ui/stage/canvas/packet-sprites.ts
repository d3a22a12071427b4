import { canvasFont } from '../../interactions/measure.ts';
import type { Size } from '../../interactions/use-size.ts';
import type { PlacedTag } from '../../layout/tag-placement.ts';
import { pointAlong } from '../../layout/track.ts';
import { LayerCanvas } from './layer-canvas.ts';
import {
  paintPacket,
  paintTag,
  TAG_TEXT,
  TAIL_PIXELS,
  tailStyle,
  type DrawnPacket,
  type PacketColors,
} from './packet-painter.ts';
import { MAX_SVG_MARKS, SpritePool, type Sprite } from './sprites.ts';
import type { DrawingContext } from '../../layout/pen.ts';

/** The messages of one frame. */
export interface Frame {
  readonly packets: readonly DrawnPacket[];
  readonly tags: readonly PlacedTag[];
  readonly colors: PacketColors;
  /** Whether reduced motion is on. */
  readonly still: boolean;
}

/** The SVG elements per packet: its shape, five tail steps and its tag. */
const MARKS_PER_PACKET = 9;
/** Padding for stroke widths. */
const PADDING = 2;
/** Almost every tag fits in this width, so its sprite rarely needs resizing. */
const TAG_SPRITE_WIDTH = 200;
const TAG_FONT = canvasFont(TAG_TEXT);

/**
 * Draws packets with their tags above them. Each gets its own SVG element, or all go on one canvas if there are too
 * many.
 */
export class PacketSurface {
  private readonly packets: SpritePool;
  private readonly tags: SpritePool;
  private readonly canvas: LayerCanvas;

  constructor(layers: Readonly<Record<'packets' | 'tags', HTMLElement>>) {
    this.packets = new SpritePool(layers.packets);
    this.tags = new SpritePool(layers.tags);
    this.canvas = new LayerCanvas(layers.packets);
  }

  show(frame: Frame, stage: Size): void {
    const isSvg = frame.packets.length * MARKS_PER_PACKET <= MAX_SVG_MARKS;
    this.packets.show(isSvg ? packetSprites(frame) : []);
    this.tags.show(isSvg ? tagSprites(frame) : []);
    if (isSvg) this.canvas.remove();
    else this.canvas.paint(stage, (drawing) => paintFrame(drawing, frame));
  }
}

export function paintFrame(drawing: DrawingContext, frame: Frame): void {
  const tail = tailStyle(frame.packets.length, frame.still);
  for (const packet of frame.packets) paintPacket(drawing, packet, frame.colors, tail);
  for (const sprite of tagSprites(frame)) sprite.paint(drawing);
}

function packetSprites({ packets, colors, still }: Frame): Sprite[] {
  const tail = tailStyle(packets.length, still);
  const reach = TAIL_PIXELS + PADDING;
  return packets.map((packet) => {
    const { message, at, route, along } = packet;
    const behind = (pixels: number): string => {
      const { x, y } = pointAlong(route.track, along - pixels);
      return `${Math.round(x - at.x)},${Math.round(y - at.y)}`;
    };
    return {
      id: message.id,
      box: { x: at.x - reach, y: at.y - reach, width: 2 * reach, height: 2 * reach },
      appearance: `${colors.ground} ${message.kind} ${message.held} ${tail} ${behind(TAIL_PIXELS / 2)} ${behind(TAIL_PIXELS)}`,
      paint: (drawing) => paintPacket(drawing, packet, colors, tail),
    };
  });
}

function tagSprites({ packets, tags, colors }: Frame): Sprite[] {
  return tags.flatMap((tag): Sprite[] => {
    const packet = packets.find(({ message }) => message.id === tag.id);
    if (packet === undefined) return [];
    const { message, text } = packet;
    const { x, y, width, height } = tag.rect;
    const paint = (drawing: DrawingContext): void => {
      drawing.font = TAG_FONT;
      drawing.textBaseline = 'alphabetic';
      paintTag(drawing, { tag, message, text, colors });
    };
    const box = {
      x: x - PADDING,
      y: y - PADDING,
      width: Math.max(TAG_SPRITE_WIDTH, width + 2 * PADDING),
      height: height + 2 * PADDING,
    };
    return [
      { id: tag.id, box, appearance: `${colors.ground} ${message.kind} ${message.held} ${width} ${text}`, paint },
    ];
  });
}
