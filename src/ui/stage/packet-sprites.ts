import { canvasFont } from '../interactions/measure.ts';
import type { Size } from '../interactions/use-size.ts';
import type { PlacedTag } from '../layout/tag-placement.ts';
import { pointAlong } from '../layout/track.ts';
import { paintPacket, paintTag, TAG_TEXT, TAIL_PIXELS, tailAmong, type DrawnPacket, type PacketColors, type Pen } from './packet-painter.ts';
import type { Sprite } from './sprites.ts';

/** The messages of one frame. */
export interface Frame {
  readonly packets: readonly DrawnPacket[];
  readonly tags: readonly PlacedTag[];
  readonly colors: PacketColors;
  /** Reduced motion. */
  readonly still: boolean;
}

/** More layers than these cost more than one canvas over the whole stage. */
const MOST_SPRITES = 32;
/** Room for the width of lines. */
const RIM = 2;
/** Nearly every tag fits into a canvas of this width, which then keeps its size. */
const TAG_ROOM = 200;
const TAG_FONT = canvasFont(TAG_TEXT);

/** Each packet and each tag by itself; very many of them as one. */
export function spritesOf(frame: Frame, { width, height }: Size): { readonly packets: readonly Sprite[]; readonly tags: readonly Sprite[] } {
  if (frame.packets.length <= MOST_SPRITES) return { packets: packetSprites(frame), tags: tagSprites(frame) };
  return { packets: [{ id: -1, box: { x: 0, y: 0, width, height }, look: null, paint: (pen) => paintFrame(pen, frame) }], tags: [] };
}

export function paintFrame(pen: Pen, frame: Frame): void {
  const tail = tailAmong(frame.packets.length, frame.still);
  for (const packet of frame.packets) paintPacket(pen, packet, frame.colors, tail);
  for (const sprite of tagSprites(frame)) sprite.paint(pen);
}

function packetSprites({ packets, colors, still }: Frame): Sprite[] {
  const tail = tailAmong(packets.length, still);
  const reach = TAIL_PIXELS + RIM;
  return packets.map((packet) => {
    const { message, at, route, along } = packet;
    const behind = (pixels: number): string => {
      const { x, y } = pointAlong(route.track, along - pixels);
      return `${Math.round(x - at.x)},${Math.round(y - at.y)}`;
    };
    return {
      id: message.id,
      box: { x: at.x - reach, y: at.y - reach, width: 2 * reach, height: 2 * reach },
      look: `${colors.ground} ${message.kind} ${message.held} ${tail} ${behind(TAIL_PIXELS / 2)} ${behind(TAIL_PIXELS)}`,
      paint: (pen) => paintPacket(pen, packet, colors, tail),
    };
  });
}

function tagSprites({ packets, tags, colors }: Frame): Sprite[] {
  return tags.flatMap((tag): Sprite[] => {
    const packet = packets.find(({ message }) => message.id === tag.id);
    if (packet === undefined) return [];
    const { message, text } = packet;
    const { x, y, width, height } = tag.rect;
    const paint = (pen: Pen): void => {
      pen.font = TAG_FONT;
      pen.textBaseline = 'alphabetic';
      paintTag(pen, { tag, message, text, colors });
    };
    const box = { x: x - RIM, y: y - RIM, width: Math.max(TAG_ROOM, width + 2 * RIM), height: height + 2 * RIM };
    return [{ id: tag.id, box, look: `${colors.ground} ${message.kind} ${message.held} ${width} ${text}`, paint }];
  });
}
