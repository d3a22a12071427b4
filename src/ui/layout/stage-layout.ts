import { layoutCard } from './broker-card.ts';
import { CROWD, layoutCrowd, layoutPhoneCrowd } from './crowd-layout.ts';
import { clamp } from './geometry.ts';
import { hasRoomSideBySide, layoutPhone, LEAST_PHONE_HEIGHT } from './phone-layout.ts';
import { layoutColumn } from './side-column.ts';
import { LEGEND, topicLoads, ZOOM_BUTTONS, type RowLanes, type StageInput, type StageLayout } from './stage-types.ts';
import { layoutStrip, SIDE_GUTTER, STRIP_HEIGHT, STRIP_TOP } from './strip-layout.ts';

export const PHONE_WIDTH = 860;
const MARGIN = 14;
const TOP_LANES = 50;
const LANE = 17;
const SESSION_CHANNEL = 18;
const LEAST_CARD = 166;
const GREATEST_CARD = 300;
const ADMIN_HEIGHT = 40;
/** Of the columns of clients. Their names need the width, so the space around them gives way first; four brokers and more need that for their ways. */
const SIDES = {
  roomy: { margin: MARGIN, sideWidth: 124, gutter: SIDE_GUTTER },
  close: { margin: 10, sideWidth: 124, gutter: 38 },
  narrow: { margin: MARGIN, sideWidth: 108, gutter: SIDE_GUTTER },
} as const;
/** On a lower stage the tanks get the legend's line. */
const LEAST_FOR_LEGEND = 470;

/** The size that a stage is laid out for. A phone's that is too low for its lanes and clients is laid out larger, and drawn by `scale` smaller. */
export function fitStage(frame: Pick<StageInput, 'width' | 'height'>): Pick<StageInput, 'width' | 'height'> & { readonly scale: number } {
  if (frame.width >= PHONE_WIDTH || frame.height >= LEAST_PHONE_HEIGHT) return { ...frame, scale: 1 };
  const scale = frame.height / LEAST_PHONE_HEIGHT;
  return { width: Math.min(PHONE_WIDTH - 1, Math.floor(frame.width / scale)), height: LEAST_PHONE_HEIGHT, scale };
}

export function layoutStage(input: StageInput): StageLayout {
  if (input.width < PHONE_WIDTH) return input.brokers.length < CROWD && hasRoomSideBySide(input) ? layoutPhone(input) : layoutPhoneCrowd(input);
  return input.brokers.length >= CROWD ? layoutCrowd(input) : layoutWide(input);
}

/** Where the columns, rows and cards of a wide stage are. */
interface Grid {
  readonly columns: number;
  readonly rowCount: number;
  readonly gap: number;
  readonly cardWidth: number;
  readonly x: number;
}

function layoutWide(input: StageInput): StageLayout {
  const { margin, sideWidth, gutter } = input.width >= 1000 ? SIDES.roomy : input.brokers.length <= 3 ? SIDES.close : SIDES.narrow;
  const middle = { x: margin + sideWidth + gutter, width: input.width - 2 * (margin + sideWidth + gutter) };
  const legendHeight = input.height >= LEAST_FOR_LEGEND ? LEGEND : 0;
  const grid = layoutGrid(input.brokers.length, middle);
  const top = STRIP_TOP + STRIP_HEIGHT + TOP_LANES;
  const laneCount = lanesNeeded(input, grid);
  const laneHeight = 14 + laneCount.total * LANE;
  const cardHeight = Math.floor((input.height - top - legendHeight - grid.rowCount * laneHeight) / grid.rowCount);
  const card = layoutCard({ width: grid.cardWidth, height: cardHeight, partitions: input.partitions, loads: topicLoads(input.partitions), focus: input.focus });
  const cards = input.brokers.map((broker, i) => {
    const row = Math.floor(i / grid.columns);
    const column = i % grid.columns;
    return {
      ...broker,
      row,
      column,
      x: grid.x + column * (grid.cardWidth + grid.gap),
      y: top + row * (cardHeight + laneHeight),
      width: grid.cardWidth,
      height: cardHeight,
    };
  });
  const span = grid.columns * grid.cardWidth + (grid.columns - 1) * grid.gap;
  // Sessions of a second row go up beside the first card, and still end at the strip.
  const beside = grid.rowCount > 1 ? SESSION_CHANNEL : 0;
  const strip = layoutStrip({ x: grid.x - beside, width: span + 2 * beside, servers: input.servers, greatest: input.width - 2 * MARGIN });
  // Ways run between the cards and these columns, so beside them there is room down to the legend.
  const sideRoom = { y: top + 36, height: input.height - LEGEND - 2 - top - 36 };
  const adminRoom = input.admins.length * (ADMIN_HEIGHT + 10);
  const left = layoutColumn(input.producers, { x: margin, width: sideWidth, y: sideRoom.y, height: sideRoom.height - adminRoom });
  return {
    form: 'wide',
    cardForm: 'wide',
    traffic: 'packets',
    matrix: null,
    width: input.width,
    height: input.height,
    ...strip,
    cards,
    card,
    rowCount: grid.rowCount,
    gap: grid.gap,
    left,
    right: layoutColumn(input.consumers, { x: input.width - margin - sideWidth, width: sideWidth, ...sideRoom }, sideRoom.y - STRIP_TOP - STRIP_HEIGHT - 6),
    admins: input.admins.map((host, i) => ({
      host,
      x: margin,
      width: sideWidth,
      height: ADMIN_HEIGHT,
      y: left.add.y + left.add.height + 16 + i * (ADMIN_HEIGHT + 10),
    })),
    ensembleLaneY: STRIP_TOP - 13,
    controlLaneY: top - 15,
    sessionTextY: STRIP_TOP + STRIP_HEIGHT + 17,
    lanes: rowsOfLanes({ count: laneCount, rowCount: grid.rowCount, top, cardHeight, laneHeight }),
    legend: legendHeight === 0 ? null : { x: grid.x, y: input.height - LEGEND, width: input.width - grid.x - MARGIN - ZOOM_BUTTONS, height: LEGEND },
  };
}

function layoutGrid(count: number, middle: { readonly x: number; readonly width: number }): Grid {
  const brokers = Math.max(1, count);
  const oneRow = gridOf(brokers, 1, middle);
  const grid = oneRow.cardWidth >= LEAST_CARD || brokers < 4 ? oneRow : gridOf(Math.ceil(brokers / 2), 2, middle);
  const span = grid.columns * grid.cardWidth + (grid.columns - 1) * grid.gap;
  return { ...grid, x: Math.round(middle.x + Math.max(0, (middle.width - span) / 2)) };
}

function gridOf(columns: number, rowCount: number, middle: { readonly x: number; readonly width: number }): Grid {
  const gap = columns <= 3 ? clamp(Math.floor(middle.width / 13), 34, 78) : 18;
  const cardWidth = Math.min(GREATEST_CARD, Math.floor((middle.width - gap * (columns - 1)) / columns));
  return { columns, rowCount, gap: columns > 1 ? gap : 0, cardWidth, x: middle.x };
}

interface LaneCount {
  readonly consumers: number;
  readonly producers: number;
  readonly brokers: number;
  readonly total: number;
}

function lanesNeeded(input: StageInput, grid: Grid): LaneCount {
  const lanesEach = grid.rowCount > 1 ? 1 : 2;
  const consumers = Math.min(lanesEach, Math.max(1, input.consumers.length));
  const producers = Math.min(lanesEach, Math.max(1, input.producers.length));
  const brokers = grid.rowCount > 1 ? 1 : grid.columns > 3 ? 2 : grid.columns > 2 ? 1 : 0;
  return { consumers, producers, brokers, total: consumers + producers + brokers };
}

function rowsOfLanes(input: { count: LaneCount; rowCount: number; top: number; cardHeight: number; laneHeight: number }): RowLanes[] {
  const { count } = input;
  const rows: RowLanes[] = [];
  for (let row = 0; row < input.rowCount; row++) {
    const first = input.top + row * (input.cardHeight + input.laneHeight) + input.cardHeight + 16;
    const lanes = (from: number, many: number): number[] => Array.from({ length: many }, (_, i) => first + (from + i) * LANE);
    rows.push({
      brokers: lanes(0, count.brokers),
      consumers: lanes(count.brokers, count.consumers),
      producers: lanes(count.brokers + count.consumers, count.producers),
    });
  }
  return rows;
}
