import { bandsOf, type Bands } from './bands.ts';
import { layoutCard, MIN_HEIGHT_FOR_TANKS, type CardLayout } from './broker-card.ts';
import { bottomOf, clamp, type Rect } from './geometry.ts';
import { layoutCellsWithAdd } from './side-column.ts';
import { topicLoads, type StageInput, type StageLayout } from './stage-types.ts';

/**
 * The vertical layout on a phone. The ZooKeeper strip and controller lane are above the cards, and one traffic lane and
 * the clients are below. A short stage uses tighter spacing.
 */
const HEIGHTS = {
  roomy: { strip: { y: 10, height: 40 }, top: 92, lane: 19, line: 38, below: 88 },
  low: { strip: { y: 2, height: 28 }, top: 70, lane: 13, line: 26, below: 72 },
} as const;
const CLIENT_HEIGHT = 44;
/** The height of a card whose tank has four rows. */
const MIN_PHONE_CARD_HEIGHT = 140;
export const MIN_PHONE_HEIGHT = HEIGHTS.low.top + MIN_PHONE_CARD_HEIGHT + HEIGHTS.low.below;
const MIN_ROOMY_HEIGHT = 360;
/** A narrower card uses smaller padding. */
export const ROOMY_PHONE_CARD = 104;
/** A narrower card cannot fit a tank and its tags. */
const MIN_PHONE_CARD_WIDTH = 80;
const SPACINGS = { roomy: { margin: 12, gap: 9 }, tight: { margin: 8, gap: 5 } } as const;

function columnsOf(
  { width, brokers }: StageInput,
  { margin, gap }: { readonly margin: number; readonly gap: number },
): Bands {
  return bandsOf(brokers.length, { from: margin, length: width - 2 * margin, gap, greatest: 180 });
}

export function fitsSideBySide(input: StageInput): boolean {
  return columnsOf(input, SPACINGS.tight).size >= MIN_PHONE_CARD_WIDTH;
}

/**
 * Lays out the phone stage, with brokers side by side, cluster metadata above and clients below. Items are omitted as
 * space shrinks.
 */
export function layoutPhone(input: StageInput): StageLayout {
  const { margin, gap } = columnsOf(input, SPACINGS.roomy).size >= ROOMY_PHONE_CARD ? SPACINGS.roomy : SPACINGS.tight;
  const heights = input.height < MIN_ROOMY_HEIGHT ? HEIGHTS.low : HEIGHTS.roomy;
  const { top } = heights;
  const columns = columnsOf(input, { margin, gap });
  const width = columns.size;
  const height = Math.floor(input.height - top - heights.below);
  const strip = { x: margin, width: input.width - 2 * margin, ...heights.strip };
  const lane = [top + height + heights.lane];
  return {
    form: 'phone',
    cardForm: 'phone',
    traffic: 'packets',
    matrix: null,
    width: input.width,
    height: input.height,
    strip,
    servers: [],
    serverHosts: input.servers,
    metadataArea: strip,
    cards: input.brokers.map((broker, column) => ({
      ...broker,
      row: 0,
      column,
      x: columns.at(column),
      y: top,
      width,
      height,
    })),
    card: phoneCard({ ...input, width, height }),
    rowCount: 1,
    gap,
    ...layoutCellsWithAdd(
      { left: input.producers, right: input.consumers },
      { ...strip, y: top + height + heights.line, height: CLIENT_HEIGHT },
    ),
    lanes: [{ brokers: lane, consumers: lane, producers: lane }],
    admins: [],
    ensembleLaneY: 0,
    controlLaneY: top - 13,
    sessionTextY: bottomOf(strip) + 14,
    legend: null,
  };
}

/** Lays out a phone card with name, leader icon, tank and, if it is tall enough, the replica's role. */
export function phoneCard({ width, height, partitions, focus }: StageInput): CardLayout {
  const focused = partitions.filter((partition) => partition.key === focus);
  // A phone card always has a tank, however short it is.
  const card = {
    ...layoutCard({
      width,
      height: Math.max(height, MIN_HEIGHT_FOR_TANKS),
      partitions: focused,
      loads: topicLoads(focused),
      focus,
    }),
    height,
  };
  const tankTop = 64;
  const hasRole = card.height >= MIN_HEIGHT_FOR_ROLE;
  const tankHeight = Math.max(28, card.height - tankTop - (hasRole ? 92 : 24));
  const tank: Partial<Rect> = card.width < ROOMY_PHONE_CARD ? { x: 7, width: 32 } : {};
  return {
    ...card,
    density: 'compact',
    tankTop,
    tankHeight,
    rows: clamp(Math.floor(tankHeight / MIN_ROW_HEIGHT), 2, 14),
    slots: card.slots.map((slot) => ({ ...slot, ...tank, top: tankTop, height: tankHeight })),
    roleTop: tankTop + tankHeight + (hasRole ? 30 : 20),
    roleHeight: hasRole ? 50 : 0,
    diskTop: null,
  };
}

/** The minimum row height at which an offset is readable. */
const MIN_ROW_HEIGHT = 13;
const MIN_HEIGHT_FOR_ROLE = 250;
