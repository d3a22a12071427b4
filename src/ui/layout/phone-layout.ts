import { layoutCard, type CardLayout } from './broker-card.ts';
import { clamp, type Rect } from './geometry.ts';
import { layoutCellsWithAdd } from './side-column.ts';
import { topicLoads, type StageInput, type StageLayout } from './stage-types.ts';

/** Below the cards of a phone: a lane between brokers, one for consumers, one for producers, and the line of clients. */
const PHONE_LANES = { first: 13, apart: 16, line: 58, lineHeight: 44, height: 108 } as const;
/** Tanks shrink first, to four rows: only where cards would be lower than this are the lanes and clients left out. */
const LEAST_PHONE_CARD = 144;
/** A narrower card has everything closer to its edges. */
export const ROOMY_PHONE_CARD = 104;
/** A narrower one has no room for a tank and its tags. */
const LEAST_PHONE_WIDTH = 80;
const SPACINGS = { roomy: { margin: 12, gap: 9 }, tight: { margin: 8, gap: 5 } } as const;

function cardWidth({ width, brokers }: StageInput, { margin, gap }: { readonly margin: number; readonly gap: number }): number {
  const columns = Math.max(1, brokers.length);
  return Math.min(180, Math.floor((width - 2 * margin - gap * (columns - 1)) / columns));
}

export function hasRoomSideBySide(input: StageInput): boolean {
  return cardWidth(input, SPACINGS.tight) >= LEAST_PHONE_WIDTH;
}

/** Brokers side by side, the truth in one line above, clients in one line below: less room shows fewer things. */
export function layoutPhone(input: StageInput): StageLayout {
  const { margin, gap } = cardWidth(input, SPACINGS.roomy) >= ROOMY_PHONE_CARD ? SPACINGS.roomy : SPACINGS.tight;
  const top = 92;
  const columns = Math.max(1, input.brokers.length);
  const width = cardWidth(input, { margin, gap });
  const hasLanes = input.height - top - PHONE_LANES.height >= LEAST_PHONE_CARD;
  const height = Math.floor(input.height - top - (hasLanes ? PHONE_LANES.height : 10));
  const start = Math.round((input.width - columns * width - (columns - 1) * gap) / 2);
  const focused = input.partitions.filter((partition) => partition.key === input.focus);
  const strip = { x: margin, y: 10, width: input.width - 2 * margin, height: 40 };
  return {
    form: 'phone',
    cardForm: 'phone',
    traffic: 'packets',
    matrix: null,
    width: input.width,
    height: input.height,
    strip,
    servers: [],
    truth: strip,
    cards: input.brokers.map((broker, column) => ({ ...broker, row: 0, column, x: start + column * (width + gap), y: top, width, height })),
    card: phoneCard(layoutCard({ width, height, partitions: focused, loads: topicLoads(focused), focus: input.focus })),
    rowCount: 1,
    gap,
    ...(hasLanes ? phoneClients(input, { top: top + height, margin }) : { left: null, right: null, lanes: [] }),
    admins: [],
    ensembleLaneY: 0,
    controlLaneY: 79,
    sessionTextY: 64,
    legend: null,
  };
}

function phoneClients(input: StageInput, below: { readonly top: number; readonly margin: number }): Pick<StageLayout, 'left' | 'right' | 'lanes'> {
  const lane = (index: number): number[] => [below.top + PHONE_LANES.first + index * PHONE_LANES.apart];
  const line = { x: below.margin, y: below.top + PHONE_LANES.line, width: input.width - 2 * below.margin, height: PHONE_LANES.lineHeight };
  return {
    ...layoutCellsWithAdd({ left: input.producers, right: input.consumers }, line),
    lanes: [{ brokers: lane(0), consumers: lane(1), producers: lane(2) }],
  };
}

/** The card of a phone: name, crown, tank, and, where it is high enough, belief. */
export function phoneCard(card: CardLayout): CardLayout {
  const tankTop = 64;
  const hasBelief = card.height >= LEAST_HEIGHT_FOR_BELIEF;
  const tankHeight = Math.max(28, card.height - tankTop - (hasBelief ? 92 : 24));
  const tank: Partial<Rect> = card.width < ROOMY_PHONE_CARD ? { x: 7, width: 32 } : {};
  return {
    ...card,
    density: 'compact',
    tankTop,
    tankHeight,
    rows: clamp(Math.floor(tankHeight / LEAST_ROW_HEIGHT), 2, 14),
    slots: card.slots.map((slot) => ({ ...slot, ...tank, top: tankTop, height: tankHeight })),
    beliefTop: tankTop + tankHeight + (hasBelief ? 30 : 20),
    beliefHeight: hasBelief ? 50 : 0,
    diskTop: null,
  };
}

/** A record's offset can still be read in it. */
const LEAST_ROW_HEIGHT = 13;
const LEAST_HEIGHT_FOR_BELIEF = 250;
