import { clamp, type Rect } from './geometry.ts';
import { layoutReplicaGrid, type ReplicaGrid, type TopicLoad } from './replica-grid.ts';
import { MIN_WIDTH_FOR_VALUES } from './record-box.ts';

/** The layout of a broker's card, relative to its top left corner. All cards on a stage share it. */
export interface CardLayout {
  readonly width: number;
  readonly height: number;
  /**
   * `full` has chips, topic names and a disk bar. `compact` omits items without shrinking them. `dense` has a header
   * and all replicas as bars or cells.
   */
  readonly density: 'full' | 'compact' | 'dense';
  readonly tankTop: number;
  readonly tankHeight: number;
  /** The number of record rows in a tank. */
  readonly rows: number;
  readonly slots: readonly TankSlot[];
  readonly groups: readonly TopicGroup[];
  /** The gap between the tanks of two topics. */
  readonly groupGap: number;
  /** The grid of replicas without their own tank, or null if all have one. */
  readonly field: ReplicaGrid | null;
  readonly roleTop: number;
  /** 0 if there is no space for it. */
  readonly roleHeight: number;
  /** Null if there is no space for it. */
  readonly diskTop: number | null;
}

export interface TankSlot {
  readonly key: string;
  readonly partition: number;
  /** The bounds of the tank. */
  readonly x: number;
  readonly width: number;
  readonly top: number;
  readonly height: number;
  readonly form: 'focus' | 'narrow' | 'bar';
  /** The partition's click target. */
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
  /** The maximum number of replicas per broker for each topic. */
  readonly loads: readonly TopicLoad[];
  readonly focus: string | null;
}

export const CARD_PAD = 10;
const GROUP_GAP = 8;
const MAX_GROUP_GAP = 32;
const MAX_SLOT = 24;
const WIDE_SLOT = 116;
const MAX_VALUES_SLOT = 220;
/** The width of a slot that is left for the offset tags beside a tank with values. */
const TAG_WIDTH = 72;
const TAGGED_SLOT = 98;
const TAGLESS_SLOT = 62;
const MIN_NUMBERED_SLOT = 14;
const MIN_SLOT = 6;
const ROW_PIXELS = 13.4;
const MAX_ROWS = 24;
const FULL_HEIGHT = 380;
/** The space below a narrow tank for its partition number and high watermark. */
const NUMBERS_HEIGHT = 24;

/** The pixel dimensions for each density. */
const FULL = { tankTop: 108, fieldTop: 60, belowTank: 126, roleText: 42, roleHeight: 38, disk: 98 } as const;
const COMPACT = { tankTop: 62, fieldTop: 41, belowTank: 66, roleText: 34, roleHeight: 24, disk: null } as const;
const TINY = { tankTop: 62, fieldTop: 41, belowTank: 28, roleText: 28, roleHeight: 0, disk: null } as const;
const MIN_HEIGHT_FOR_ROLE = 176;
/** A shorter card cannot show a tank with distinguishable records. */
export const MIN_HEIGHT_FOR_TANKS = 150;
/** The minimum card size for a wide tank beside a replica grid. */
const MIN_SIZE_FOR_TANK_AND_GRID = { width: 180, height: 330 } as const;
const DENSE = { roomy: { top: 52, pad: 9 }, tight: { top: 45, pad: 6 } } as const;
/** A narrower card uses tight padding. */
const MIN_WIDTH_FOR_PADDING = 100;

export function layoutCard(input: CardInput): CardLayout {
  const inOneRow = fitsTanks(input);
  if (!fitsDetail(input, inOneRow)) return denseCard(input);
  const density = input.height >= FULL_HEIGHT ? 'full' : 'compact';
  const sizes = density === 'full' ? FULL : input.height < MIN_HEIGHT_FOR_ROLE ? TINY : COMPACT;
  const tankHeight = Math.max(30, Math.floor(input.height - sizes.tankTop - sizes.belowTank));
  const rows = clamp(Math.floor(tankHeight / ROW_PIXELS), 3, MAX_ROWS);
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
    ...(inOneRow ? layoutSlots(input, band) : layoutTankAndGrid(input, band)),
    roleTop: tankBottom + sizes.roleText,
    roleHeight: sizes.roleHeight,
    diskTop: sizes.disk === null ? null : tankBottom + sizes.disk,
  };
}

/** A short card uses the dense layout if the broker hosts less than this share of the partitions. */
const MIN_SHARE = 0.6;

function fitsDetail({ width, height, partitions, loads }: CardInput, inOneRow: boolean): boolean {
  if (!inOneRow) return width >= MIN_SIZE_FOR_TANK_AND_GRID.width && height >= MIN_SIZE_FOR_TANK_AND_GRID.height;
  const own = loads.reduce((sum, load) => sum + load.count, 0);
  return height >= FULL_HEIGHT || (height >= MIN_HEIGHT_FOR_TANKS && own >= MIN_SHARE * partitions.length);
}

/** Lays out a dense card with a two-line header above all replicas. */
export function denseCard(input: CardInput): CardLayout {
  const { top, pad } = input.width < MIN_WIDTH_FOR_PADDING ? DENSE.tight : DENSE.roomy;
  const space = { x: pad, y: top, width: input.width - 2 * pad, height: Math.max(8, input.height - top - pad + 1) };
  return {
    width: input.width,
    height: input.height,
    density: 'dense',
    tankTop: space.y,
    tankHeight: space.height,
    rows: MAX_ROWS,
    slots: [],
    groups: [],
    groupGap: 0,
    field: layoutReplicaGrid(space, input.loads),
    roleTop: input.height,
    roleHeight: 0,
    diskTop: null,
  };
}

interface Band {
  /** The vertical extent of the tanks. */
  readonly tankTop: number;
  readonly tankHeight: number;
  /** The vertical extent of the click target, including the cap and numbers. */
  readonly top: number;
  readonly height: number;
  /** The top of the replica grid beside the wide tank. */
  readonly fieldTop: number;
}

type Slots = Pick<CardLayout, 'slots' | 'groups' | 'field'>;

interface RowSpace {
  readonly topics: readonly string[];
  readonly others: number;
  /** The width of the wide tank, or 0 if there is none. */
  readonly focusWidth: number;
  /** The width remaining for the other tanks. */
  readonly left: number;
}

function rowSpace(input: CardInput): RowSpace {
  const space = input.width - 2 * CARD_PAD;
  const topics = distinctTopics(input.partitions);
  const hasFocus = input.partitions.some((partition) => partition.key === input.focus);
  const others = input.partitions.length - (hasFocus ? 1 : 0);
  const gaps = GROUP_GAP * Math.max(0, topics.length - 1);
  const focusWidth = hasFocus ? focusSlotWidth(space, { others, gaps }) : 0;
  return { topics, others, focusWidth, left: space - focusWidth - gaps };
}

/** Returns whether all partitions fit as tanks in one row. */
function fitsTanks(input: CardInput): boolean {
  const { others, left } = rowSpace(input);
  return others * MIN_SLOT <= left;
}

/** Lays out a wide tank for the focused partition and narrow ones for the rest, in partition order. */
function layoutSlots(input: CardInput, band: Band): Slots & Pick<CardLayout, 'groupGap'> {
  const { topics, others, focusWidth, left } = rowSpace(input);
  const slot = others === 0 ? MAX_SLOT : clamp(Math.floor(left / others), MIN_SLOT, MAX_SLOT);
  // Spare width goes to the gaps, which leaves space for topic names.
  const groupGap = Math.min(MAX_GROUP_GAP, GROUP_GAP + Math.floor(Math.max(0, left - others * slot) / topics.length));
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

/** Lays out the wide tank with a replica grid beside it, for partitions that do not fit in one row. */
function layoutTankAndGrid(input: CardInput, band: Band): Slots {
  const focus = input.partitions.find((partition) => partition.key === input.focus);
  const focusWidth = focus === undefined ? 0 : TAGGED_SLOT;
  const x = CARD_PAD + focusWidth + 3;
  const field = layoutReplicaGrid(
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

/**
 * Returns the width for the wide tank and its labels. On a narrow card, the other partitions take priority over the
 * labels.
 */
function focusSlotWidth(space: number, beside: { readonly others: number; readonly gaps: number }): number {
  if (space < 110) return beside.others === 0 ? space : Math.min(space, TAGLESS_SLOT);
  const slotWith = (width: number): number => (space - width - beside.gaps) / Math.max(1, beside.others);
  const forValues = Math.min(MAX_VALUES_SLOT, space - beside.gaps - beside.others * MAX_SLOT);
  if (forValues >= TAG_WIDTH + MIN_WIDTH_FOR_VALUES) return forValues;
  // Narrow the labels if that leaves space for the other tanks' numbers.
  return space < 170 || (slotWith(WIDE_SLOT) < MIN_NUMBERED_SLOT && slotWith(TAGGED_SLOT) >= MIN_NUMBERED_SLOT)
    ? TAGGED_SLOT
    : WIDE_SLOT;
}

function focusSlot(partition: { key: string; partition: number }, x: number, width: number, band: Band): TankSlot {
  const tank = width >= TAG_WIDTH + MIN_WIDTH_FOR_VALUES ? width - TAG_WIDTH : width < 110 ? 34 : 40;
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
  const gap = slot >= MIN_NUMBERED_SLOT ? 6 : slot >= 8 ? 2 : 1;
  const form = slot >= MIN_NUMBERED_SLOT ? 'narrow' : 'bar';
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
