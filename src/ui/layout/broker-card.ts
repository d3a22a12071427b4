import { clamp, type Rect } from './geometry.ts';
import { layoutField, type ReplicaField, type TopicLoad } from './replica-field.ts';

/** Where things stand inside a broker's card, from the card's own top left corner. Every card of a stage has the same. */
export interface CardLayout {
  readonly width: number;
  readonly height: number;
  /** `full`: chips, topic names, disk bar. `compact`: fewer things, not smaller ones. `dense`: a head, and all replicas as bars or cells. */
  readonly density: 'full' | 'compact' | 'dense';
  readonly tankTop: number;
  readonly tankHeight: number;
  /** Rows of records in a tank. */
  readonly rows: number;
  readonly slots: readonly TankSlot[];
  readonly groups: readonly TopicGroup[];
  /** Between the tanks of two topics. */
  readonly groupGap: number;
  /** The replicas that have no tank of their own; null when all have one. */
  readonly field: ReplicaField | null;
  readonly beliefTop: number;
  /** 0 when there is no room for it. */
  readonly beliefHeight: number;
  /** Null when there is no room for it. */
  readonly diskTop: number | null;
}

export interface TankSlot {
  readonly key: string;
  readonly partition: number;
  /** The tank itself. */
  readonly x: number;
  readonly width: number;
  readonly top: number;
  readonly height: number;
  readonly form: 'focus' | 'narrow' | 'bar';
  /** What a click on the partition reaches. */
  readonly hit: Rect;
}

export interface TopicGroup {
  readonly topic: string;
  readonly x: number;
  readonly width: number;
}

export interface CardInput {
  readonly width: number;
  readonly height: number;
  readonly partitions: readonly { readonly key: string; readonly topic: string; readonly partition: number }[];
  /** How many replicas of each topic one broker has at most. */
  readonly loads: readonly TopicLoad[];
  readonly focus: string | null;
}

export const CARD_PAD = 10;
const GROUP_GAP = 8;
const GREATEST_GROUP_GAP = 32;
const GREATEST_SLOT = 24;
const WIDE_SLOT = 116;
const TAGGED_SLOT = 98;
const TAGLESS_SLOT = 62;
const LEAST_NUMBERED_SLOT = 14;
const LEAST_SLOT = 6;
const ROW_PIXELS = 13.4;
const GREATEST_ROWS = 24;
const FULL_HEIGHT = 380;
/** Below a narrow tank: its number and its high watermark. */
const NUMBERS_HEIGHT = 24;

/** Numbers that differ with the room there is, in pixels. */
const FULL = { tankTop: 108, fieldTop: 60, belowTank: 126, belief: 42, beliefHeight: 38, disk: 98 } as const;
const COMPACT = { tankTop: 62, fieldTop: 41, belowTank: 66, belief: 34, beliefHeight: 24, disk: null } as const;
const TINY = { tankTop: 62, fieldTop: 41, belowTank: 28, belief: 28, beliefHeight: 0, disk: null } as const;
const LEAST_HEIGHT_FOR_BELIEF = 176;
/** A lower card has no room for a tank whose records can be told apart. */
export const LEAST_HEIGHT_FOR_TANKS = 150;
/** A wide tank and a field of bars stand side by side from here on. */
const LEAST_FOR_BOTH = { width: 180, height: 330 } as const;
const DENSE = { roomy: { top: 52, pad: 9 }, tight: { top: 45, pad: 6 } } as const;
/** On a narrower card the marks need every pixel. */
const LEAST_ROOMY_DENSE = 100;

export function layoutCard(input: CardInput): CardLayout {
  const inOneRow = hasRoomForTanks(input);
  if (!hasRoomForDetail(input, inOneRow)) return denseCard(input);
  const density = input.height >= FULL_HEIGHT ? 'full' : 'compact';
  const sizes = density === 'full' ? FULL : input.height < LEAST_HEIGHT_FOR_BELIEF ? TINY : COMPACT;
  const tankHeight = Math.max(30, Math.floor(input.height - sizes.tankTop - sizes.belowTank));
  const rows = clamp(Math.floor(tankHeight / ROW_PIXELS), 3, GREATEST_ROWS);
  const tankBottom = sizes.tankTop + tankHeight;
  const band = {
    tankTop: sizes.tankTop,
    tankHeight,
    top: sizes.tankTop - 26,
    height: tankHeight + 26 + NUMBERS_HEIGHT + 10,
    fieldTop: sizes.fieldTop,
  };
  return {
    width: input.width,
    height: input.height,
    density,
    tankTop: sizes.tankTop,
    tankHeight,
    rows,
    groupGap: 0,
    ...(inOneRow ? layoutSlots(input, band) : layoutTankAndField(input, band)),
    beliefTop: tankBottom + sizes.belief,
    beliefHeight: sizes.beliefHeight,
    diskTop: sizes.disk === null ? null : tankBottom + sizes.disk,
  };
}

/** A low card on which most tanks would be missing, as their partitions are elsewhere, shows marks by topic instead. */
const LEAST_SHARE = 0.6;

function hasRoomForDetail({ width, height, partitions, loads }: CardInput, inOneRow: boolean): boolean {
  if (!inOneRow) return width >= LEAST_FOR_BOTH.width && height >= LEAST_FOR_BOTH.height;
  const own = loads.reduce((sum, load) => sum + load.count, 0);
  return height >= FULL_HEIGHT || (height >= LEAST_HEIGHT_FOR_TANKS && own >= LEAST_SHARE * partitions.length);
}

/** A head of two lines, and below it every replica. */
export function denseCard(input: CardInput): CardLayout {
  const { top, pad } = input.width < LEAST_ROOMY_DENSE ? DENSE.tight : DENSE.roomy;
  const room = { x: pad, y: top, width: input.width - 2 * pad, height: Math.max(8, input.height - top - pad + 1) };
  return {
    width: input.width,
    height: input.height,
    density: 'dense',
    tankTop: room.y,
    tankHeight: room.height,
    rows: GREATEST_ROWS,
    slots: [],
    groups: [],
    groupGap: 0,
    field: layoutField(room, input.loads),
    beliefTop: input.height,
    beliefHeight: 0,
    diskTop: null,
  };
}

interface Band {
  /** Of the tanks themselves. */
  readonly tankTop: number;
  readonly tankHeight: number;
  /** Of what a click reaches: cap and numbers too. */
  readonly top: number;
  readonly height: number;
  /** Of what stands beside the wide tank. */
  readonly fieldTop: number;
}

type Slots = Pick<CardLayout, 'slots' | 'groups' | 'field'>;

interface RowRoom {
  readonly topics: readonly string[];
  readonly others: number;
  /** Of the wide tank; 0 without one. */
  readonly focusWidth: number;
  /** What is left for the other tanks. */
  readonly left: number;
}

function rowRoom(input: CardInput): RowRoom {
  const room = input.width - 2 * CARD_PAD;
  const topics = distinctTopics(input.partitions);
  const hasFocus = input.partitions.some((partition) => partition.key === input.focus);
  const others = input.partitions.length - (hasFocus ? 1 : 0);
  const gaps = GROUP_GAP * Math.max(0, topics.length - 1);
  const focusWidth = hasFocus ? focusSlotWidth(room, { others, gaps }) : 0;
  return { topics, others, focusWidth, left: room - focusWidth - gaps };
}

/** Every partition can have a tank of its own beside the others. */
function hasRoomForTanks(input: CardInput): boolean {
  const { others, left } = rowRoom(input);
  return others * LEAST_SLOT <= left;
}

/** One wide tank for the partition in focus, the others side by side in the room that is left; they keep their order. */
function layoutSlots(input: CardInput, band: Band): Slots & Pick<CardLayout, 'groupGap'> {
  const { topics, others, focusWidth, left } = rowRoom(input);
  const slot = others === 0 ? GREATEST_SLOT : clamp(Math.floor(left / others), LEAST_SLOT, GREATEST_SLOT);
  // What the tanks leave is for the names of their topics.
  const groupGap = Math.min(
    GREATEST_GROUP_GAP,
    GROUP_GAP + Math.floor(Math.max(0, left - others * slot) / topics.length),
  );
  const slots: TankSlot[] = [];
  const groups: TopicGroup[] = [];
  let x = CARD_PAD;
  for (const topic of topics) {
    const start = x;
    for (const partition of input.partitions) {
      if (partition.topic !== topic) continue;
      const isFocus = partition.key === input.focus;
      const width = isFocus ? focusWidth : slot;
      slots.push(isFocus ? focusSlot(partition, x, width, band) : narrowSlot(partition, x, width, band));
      x += width;
    }
    if (x > start) {
      groups.push({ topic, x: start, width: x - start - (x - start > 30 ? 4 : 0) });
      x += groupGap;
    }
  }
  return { slots, groups, groupGap, field: null };
}

/** Too many for one row: the wide tank first, and beside it all replicas as bars. */
function layoutTankAndField(input: CardInput, band: Band): Slots {
  const focus = input.partitions.find((partition) => partition.key === input.focus);
  const focusWidth = focus === undefined ? 0 : TAGGED_SLOT;
  const x = CARD_PAD + focusWidth + 3;
  const field = layoutField(
    { x, y: band.fieldTop, width: input.width - CARD_PAD - x, height: band.top + band.height - band.fieldTop },
    input.loads,
  );
  if (focus === undefined) return { slots: [], groups: [], field };
  return {
    slots: [focusSlot(focus, CARD_PAD, focusWidth, band)],
    groups: [{ topic: focus.topic, x: CARD_PAD, width: focusWidth - 4 }],
    field,
  };
}

/** Room for the wide tank and the tags at its right wall; on a narrow card the other partitions come before the tags. */
function focusSlotWidth(room: number, beside: { readonly others: number; readonly gaps: number }): number {
  if (room < 110) return beside.others === 0 ? room : Math.min(room, TAGLESS_SLOT);
  const slotWith = (width: number): number => (room - width - beside.gaps) / Math.max(1, beside.others);
  // A little less for the tags, where that gives the others their numbers.
  return room < 170 || (slotWith(WIDE_SLOT) < LEAST_NUMBERED_SLOT && slotWith(TAGGED_SLOT) >= LEAST_NUMBERED_SLOT)
    ? TAGGED_SLOT
    : WIDE_SLOT;
}

function focusSlot(partition: { key: string; partition: number }, x: number, width: number, band: Band): TankSlot {
  const tank = width < 110 ? 34 : 40;
  return {
    key: partition.key,
    partition: partition.partition,
    x: x + 4,
    width: tank,
    top: band.tankTop,
    height: band.tankHeight,
    form: 'focus',
    hit: { x: x - 3, y: band.top, width, height: band.height },
  };
}

function narrowSlot(partition: { key: string; partition: number }, x: number, slot: number, band: Band): TankSlot {
  const gap = slot >= LEAST_NUMBERED_SLOT ? 6 : slot >= 8 ? 2 : 1;
  const form = slot >= LEAST_NUMBERED_SLOT ? 'narrow' : 'bar';
  return {
    key: partition.key,
    partition: partition.partition,
    x: x + gap / 2,
    width: slot - gap,
    top: band.tankTop,
    height: band.tankHeight,
    form,
    hit: { x, y: band.top, width: slot, height: band.height },
  };
}

function distinctTopics(partitions: CardInput['partitions']): string[] {
  const topics: string[] = [];
  for (const partition of partitions) if (!topics.includes(partition.topic)) topics.push(partition.topic);
  return topics;
}
