import { clamp, overlaps, type Point, type Rect } from './geometry.ts';

/** A request for a packet's tag. */
export interface TagRequest {
  readonly id: number;
  readonly at: Point;
  readonly width: number;
  readonly tag: 'above' | 'beside' | 'none';
  readonly bounds: Rect | null;
  /** Tags with a higher weight are placed first. */
  readonly weight: number;
  /** The previous frame's position, which is kept while it is free. */
  readonly before: TagPlace | undefined;
}

export type TagPlace = 'above' | 'right' | 'left';

export interface PlacedTag {
  readonly id: number;
  readonly place: TagPlace;
  readonly rect: Rect;
}

export interface TagLimits {
  readonly maxInLane?: number;
  /** The bounds of other labels in the lanes. */
  readonly texts?: readonly Rect[];
}

export const TAG_HEIGHT = 18;
/** The edge of a card has no text, so a tag that is wider than its gutter may overlap it by this much. */
export const CARD_EDGE = 7;
const BESIDE = 11;
/** More tags would not fit or be readable. */
const MAX_TAGS = 40;

/** Places each tag in its first free position. A tag that would cover text or another tag is omitted. */
export function placeTags(
  requests: readonly TagRequest[],
  { maxInLane = MAX_TAGS, texts = [] }: TagLimits = {},
): PlacedTag[] {
  const placed: PlacedTag[] = [];
  const inOrder = requests
    .filter((request) => request.tag !== 'none')
    .sort((a, b) => b.weight - a.weight || a.id - b.id)
    .slice(0, MAX_TAGS);
  for (const request of inOrder) {
    const place = placesFor(request).find((candidate) => {
      const rect = rectOf(request, candidate);
      return (
        rect !== null &&
        texts.every((text) => !overlaps(text, rect, -1)) &&
        placed.filter((other) => Math.abs(other.rect.y - rect.y) < TAG_HEIGHT / 2).length < maxInLane &&
        placed.every((other) => !overlaps(other.rect, rect, -1)) &&
        requests.every((other) => other.id === request.id || !overlaps(packetRect(other.at), rect, 0))
      );
    });
    const rect = place === undefined ? null : rectOf(request, place);
    if (place !== undefined && rect !== null) placed.push({ id: request.id, place, rect });
  }
  return placed;
}

function placesFor(request: TagRequest): TagPlace[] {
  if (request.tag === 'above') return ['above'];
  const places: TagPlace[] = ['right', 'left'];
  return request.before === 'left' ? ['left', 'right'] : places;
}

/** Returns the tag's bounds, or null if it would leave its allowed area. */
function rectOf(request: TagRequest, place: TagPlace): Rect | null {
  const { bounds, at, width } = request;
  if (bounds === null || width > bounds.width) return null;
  if (place === 'above') {
    const spared = Math.min(CARD_EDGE, (bounds.width - width) / 2);
    return {
      x: clamp(at.x - width / 2, bounds.x + spared, bounds.x + bounds.width - spared - width),
      y: bounds.y,
      width,
      height: TAG_HEIGHT,
    };
  }
  if (Math.abs(at.y - (bounds.y + bounds.height / 2)) > 2) return null;
  const x = place === 'right' ? at.x + BESIDE : at.x - BESIDE - width;
  return x < bounds.x || x + width > bounds.x + bounds.width
    ? null
    : { x, y: at.y - TAG_HEIGHT / 2, width, height: TAG_HEIGHT };
}

function packetRect(at: Point): Rect {
  return { x: at.x - 6, y: at.y - 6, width: 12, height: 12 };
}
