import type { ResolvedTarget } from '../../lessons/target.ts';
import type { StageMark } from '../../app/store/playground-store.ts';
import type { Rect } from './geometry.ts';
import type { PlacedCard, StageLayout } from './stage-types.ts';

export const MARK_RADIUS = 10;
/** The spacing between markers on the same target. */
const STEP = 2 * MARK_RADIUS + 3;

export interface PlacedLessonMark {
  readonly number: number;
  readonly x: number;
  readonly y: number;
}

/**
 * Positions a lesson's numbered markers at the corner of their targets, or in a text-free part of a tank. Markers on
 * the same target are placed side by side, or stacked in a narrow tank.
 */
export function placeLessonMarks(layout: StageLayout, marks: readonly StageMark[]): readonly PlacedLessonMark[] {
  const taken = new Map<string, number>();
  return marks.flatMap(({ number, target }) =>
    placesOf(layout, target).map(({ x, y, stackDirection }) => {
      const key = `${x} ${y}`;
      const offset = (taken.get(key) ?? 0) * STEP;
      taken.set(key, (taken.get(key) ?? 0) + 1);
      return stackDirection === 'right'
        ? { number, x: x + offset, y }
        : { number, x, y: stackDirection === 'down' ? y + offset : y - offset };
    }),
  );
}

interface MarkerAnchor {
  readonly x: number;
  readonly y: number;
  readonly stackDirection: 'up' | 'right' | 'down';
}

function placesOf(layout: StageLayout, target: ResolvedTarget): readonly MarkerAnchor[] {
  const corner = ({ x, y }: Rect): MarkerAnchor => ({
    x: Math.max(MARK_RADIUS, x + 4),
    y: Math.max(MARK_RADIUS, y),
    stackDirection: 'right',
  });
  switch (target.kind) {
    case 'zookeeper':
      return [corner(layout.strip)];
    case 'machine':
      return machinesOf(layout)
        .filter(({ host }) => host === target.host)
        .map(corner);
    case 'partition':
      return layout.cards
        .filter(({ host }) => host === target.host)
        .map((card) => inTank(layout, card, target.key) ?? corner(card));
    default:
      return [];
  }
}

export function machinesOf({
  cards,
  servers,
  left,
  right,
}: StageLayout): readonly (Rect & { readonly host: string })[] {
  return [...cards, ...servers, ...left.boxes, ...right.boxes];
}

/** Returns the marker position in a partition's tank, or null if the card has no tank for it. */
function inTank({ card, cardForm }: StageLayout, placed: PlacedCard, key: string): MarkerAnchor | null {
  const slot = card.slots.find((one) => one.key === key);
  if (slot === undefined) return null;
  if (slot.form !== 'focus')
    return { x: placed.x + slot.x + slot.width / 2, y: placed.y + slot.top + MARK_RADIUS + 4, stackDirection: 'down' };
  const { hit } = slot;
  return {
    x: placed.x + hit.x + hit.width - MARK_RADIUS,
    // On a phone, tags reach the bottom of the tank, so the marker goes below it.
    y:
      placed.y +
      (cardForm === 'phone'
        ? slot.top + slot.height + MARK_RADIUS + 2
        : Math.min(hit.y + hit.height, card.height) - MARK_RADIUS - 2),
    stackDirection: card.slots.length === 1 ? 'right' : 'up',
  };
}
