import { range } from 'd3-array';
import { bandsFrom, bandsOf, inCells, type Grid } from './bands.ts';
import { layoutCard } from './broker-card.ts';
import { DENSE_BROKER_COUNT, layoutDense, layoutPhoneDense } from './dense-layout.ts';
import { clamp, type Rect } from './geometry.ts';
import { fitsSideBySide, layoutPhone, MIN_PHONE_HEIGHT } from './phone-layout.ts';
import { layoutColumn } from './side-column.ts';
import { LEGEND, topicLoads, ZOOM_BUTTONS, type RowLanes, type StageInput, type StageLayout } from './stage-types.ts';
import { layoutStrip, SIDE_GUTTER, STRIP_HEIGHT, STRIP_TOP } from './strip-layout.ts';

const PHONE_WIDTH = 860;
const MARGIN = 14;
const TOP_LANES = 50;
const LANE = 17;
const SESSION_CHANNEL = 18;
const MIN_CARD_WIDTH = 166;
const MAX_CARD_WIDTH = 300;
const ADMIN_HEIGHT = 40;
/**
 * The dimensions of the client columns. The space around them shrinks before their width does, unless four or more
 * brokers need it for routes.
 */
const SIDES = {
  roomy: { margin: MARGIN, sideWidth: 124, gutter: SIDE_GUTTER },
  close: { margin: 10, sideWidth: 124, gutter: 38 },
  narrow: { margin: MARGIN, sideWidth: 108, gutter: SIDE_GUTTER },
} as const;
/** A shorter stage gives the legend's row to the tanks. */
const MIN_HEIGHT_FOR_LEGEND = 470;

/** The height of a broker's name, its counts and one line of marks. */
const MIN_CARD_HEIGHT = 60;
/** Text is unreadable below this scale. */
const MIN_SCALE = 0.5;
const SCALES = [1, 0.95, 0.9, 0.85, 0.8, 0.7, 0.6];

type Frame = Pick<StageInput, 'width' | 'height'>;

/**
 * Returns the size to lay the stage out at. A stage that is too short is laid out larger and scaled down by `scale`.
 */
export function fitStage(input: StageInput): Frame & { readonly scale: number } {
  const { width, height } = input;
  if (width >= PHONE_WIDTH) return fitWide(input);
  if (height >= MIN_PHONE_HEIGHT) return { width, height, scale: 1 };
  const scale = height / MIN_PHONE_HEIGHT;
  return { width: Math.min(PHONE_WIDTH - 1, Math.floor(width / scale)), height: MIN_PHONE_HEIGHT, scale };
}

function fitWide(input: StageInput): Frame & { readonly scale: number } {
  const at = (scale: number): Frame => ({
    width: Math.floor(input.width / scale),
    height: Math.floor(input.height / scale),
  });
  // Only the card height is needed, and it does not depend on the partitions.
  const holds = (scale: number): boolean =>
    layoutStage({ ...input, ...at(scale), partitions: [] }).card.height >= MIN_CARD_HEIGHT;
  const scale = SCALES.find(holds) ?? MIN_SCALE;
  return scale === 1 ? { width: input.width, height: input.height, scale } : { ...at(scale), scale };
}

export function layoutStage(input: StageInput): StageLayout {
  if (input.width < PHONE_WIDTH)
    return input.brokers.length < DENSE_BROKER_COUNT && fitsSideBySide(input)
      ? layoutPhone(input)
      : layoutPhoneDense(input);
  return input.brokers.length >= DENSE_BROKER_COUNT ? layoutDense(input) : layoutWide(input);
}

/** The column grid of a wide stage. */
interface Columns extends Omit<Grid, 'rows'> {
  readonly rowCount: number;
  readonly gap: number;
}

function layoutWide(input: StageInput): StageLayout {
  const { margin, sideWidth, gutter } =
    input.width >= 1000 ? SIDES.roomy : input.brokers.length <= 3 ? SIDES.close : SIDES.narrow;
  const middle = { x: margin + sideWidth + gutter, width: input.width - 2 * (margin + sideWidth + gutter) };
  const hasLegend = input.height >= MIN_HEIGHT_FOR_LEGEND;
  const legendHeight = hasLegend || input.isLegendRequested === true ? LEGEND : 0;
  const grid = layoutColumns(input.brokers.length, middle);
  const top = STRIP_TOP + STRIP_HEIGHT + TOP_LANES;
  const laneCount = lanesNeeded(input, grid);
  const laneHeight = 14 + laneCount.total * LANE;
  const rows = bandsOf(grid.rowCount, {
    from: top,
    length: input.height - top - legendHeight - laneHeight,
    gap: laneHeight,
    align: 0,
  });
  const { from: x, to, size } = grid.columns;
  const card = layoutCard({
    width: size,
    height: rows.size,
    partitions: input.partitions,
    loads: topicLoads(input.partitions),
    focus: input.focus,
  });
  // Widen the strip, because second-row sessions run up beside the first card.
  const beside = grid.rowCount > 1 ? SESSION_CHANNEL : 0;
  const strip = layoutStrip({
    x: x - beside,
    width: to - x + 2 * beside,
    servers: input.servers,
    hasDetails: input.mode === 'kraft',
    greatest: input.width - 2 * MARGIN,
  });
  // Routes run between the cards and the columns, so the columns can extend down to the legend.
  const sideRoom = { y: top + 36, height: input.height - LEGEND - 2 - top - 36 };
  const above = sideRoom.y - STRIP_TOP - STRIP_HEIGHT - 6;
  return {
    form: 'wide',
    serverHosts: input.servers,
    cardForm: 'wide',
    traffic: 'packets',
    matrix: null,
    width: input.width,
    height: input.height,
    ...strip,
    cards: inCells(input.brokers, { ...grid, rows }),
    card,
    rowCount: grid.rowCount,
    gap: grid.gap,
    ...layoutLeft(input, { x: margin, width: sideWidth, ...sideRoom }, above),
    right: layoutColumn(input.consumers, { x: input.width - margin - sideWidth, width: sideWidth, ...sideRoom }, above),
    ensembleLaneY: STRIP_TOP - 13,
    controlLaneY: top - 15,
    sessionTextY: STRIP_TOP + STRIP_HEIGHT + 17,
    lanes: range(grid.rowCount).map((row) => lanesBelow(rows.at(row) + rows.size, laneCount)),
    legend: hasLegend
      ? { x, y: input.height - LEGEND, width: input.width - x - MARGIN - ZOOM_BUTTONS, height: LEGEND }
      : null,
  };
}

/** Lays out the producers, and the admin clients below them unless they would displace a producer. */
function layoutLeft(
  { producers, admins }: StageInput,
  space: Rect,
  above: number,
): Pick<StageLayout, 'left' | 'admins'> {
  const alone = layoutColumn(producers, space, above);
  const left = layoutColumn(producers, { ...space, height: space.height - admins.length * (ADMIN_HEIGHT + 10) }, above);
  if (alone.hiddenCount < left.hiddenCount) return { left: alone, admins: [] };
  const { at, size } = bandsFrom(admins.length, {
    from: left.add.y + left.add.height + 16,
    size: ADMIN_HEIGHT,
    gap: 10,
  });
  return { left, admins: admins.map((host, i) => ({ ...space, host, y: at(i), height: size })) };
}

type Middle = Pick<Rect, 'x' | 'width'>;

function layoutColumns(count: number, middle: Middle): Columns {
  const oneRow = columnsOf(Math.max(1, count), 1, middle);
  return oneRow.columns.size >= MIN_CARD_WIDTH || count < 4 ? oneRow : columnsOf(Math.ceil(count / 2), 2, middle);
}

function columnsOf(columnCount: number, rowCount: number, middle: Middle): Columns {
  const gap = columnCount === 1 ? 0 : columnCount <= 3 ? clamp(Math.floor(middle.width / 13), 34, 78) : 18;
  return {
    columnCount,
    rowCount,
    gap,
    columns: bandsOf(columnCount, { from: middle.x, length: middle.width, gap, greatest: MAX_CARD_WIDTH }),
  };
}

interface LaneCount {
  readonly consumers: number;
  readonly producers: number;
  readonly brokers: number;
  readonly total: number;
}

function lanesNeeded(input: StageInput, grid: Columns): LaneCount {
  const lanesEach = grid.rowCount > 1 ? 1 : 2;
  const consumers = Math.min(lanesEach, Math.max(1, input.consumers.length));
  const producers = Math.min(lanesEach, Math.max(1, input.producers.length));
  const brokers = grid.rowCount > 1 ? 1 : grid.columnCount > 3 ? 2 : grid.columnCount > 2 ? 1 : 0;
  return { consumers, producers, brokers, total: consumers + producers + brokers };
}

/** Returns the lanes below a row of cards that ends at `bottom`. */
function lanesBelow(bottom: number, count: LaneCount): RowLanes {
  const lanes = range(count.total).map(bandsFrom(count.total, { from: bottom + 16, size: LANE, gap: 0 }).at);
  return {
    brokers: lanes.slice(0, count.brokers),
    consumers: lanes.slice(count.brokers, count.brokers + count.consumers),
    producers: lanes.slice(count.brokers + count.consumers),
  };
}
