import { greatest, range } from 'd3-array';
import { bandsOf, inCells, type Grid } from './bands.ts';
import { denseCard, layoutCard } from './broker-card.ts';
import { clamp, type Rect } from './geometry.ts';
import { layoutCells, layoutLine } from './side-column.ts';
import { LEGEND, topicLoads, ZOOM_BUTTONS, type StageInput, type StageLayout } from './stage-types.ts';
import { layoutStrip, STRIP_HEIGHT } from './strip-layout.ts';

/** From this many brokers on, messages are shown as a table. */
export const DENSE_BROKER_COUNT = 7;
const MARGIN = 14;
const TOP = 12;
const GAP = 10;
const CLIENT_LINE = 44;
/** The minimum width at which numbered client names are readable. */
const MIN_CLIENT_WIDTH = 118;

/** Lays out a large cluster without message lanes, with the clients in a row below the brokers. */
export function layoutDense(input: StageInput): StageLayout {
  const space = { x: MARGIN, width: input.width - 2 * MARGIN };
  const strip = layoutStrip({ ...space, servers: input.servers, greatest: space.width, top: TOP });
  const top = TOP + STRIP_HEIGHT + GAP;
  const lineY = input.height - LEGEND - CLIENT_LINE - 2;
  const line = { y: lineY, height: CLIENT_LINE };
  const free = space.width - 3 * GAP;
  // Each side's width is proportional to its client count, including the add button.
  const left = Math.round(
    free * clamp((input.producers.length + 1) / (input.producers.length + input.consumers.length + 2), 0.25, 0.75),
  );
  return {
    ...grid(input, { ...space, y: top, height: lineY - GAP - top }, { width: 170, height: 250, cardOf: layoutCard }),
    ...strip,
    serverHosts: input.servers,
    form: 'wide',
    matrix: null,
    left: layoutLine(input.producers, { ...line, x: space.x, width: left }, { from: 'left', least: MIN_CLIENT_WIDTH }),
    right: layoutLine(
      input.consumers,
      { ...line, x: space.x + space.width - free + left, width: free - left },
      { from: 'right', least: MIN_CLIENT_WIDTH },
    ),
    legend: { x: space.x + 2, y: input.height - LEGEND, width: space.width - ZOOM_BUTTONS - 2, height: LEGEND },
  };
}

const PHONE = { margin: 12, strip: { y: 10, height: 40 }, top: 58, box: 42, boxGap: 6 } as const;

/** Lays out a large cluster on a phone, with the replication table and clients below the brokers. */
export function layoutPhoneDense(input: StageInput): StageLayout {
  const width = input.width - 2 * PHONE.margin;
  const strip = { x: PHONE.margin, ...PHONE.strip, width };
  const size = matrixSize(input.brokers.length);
  const below = Math.max(size, 2 * PHONE.box + PHONE.boxGap);
  const matrix = { x: PHONE.margin, y: input.height - below - 6, width: size, height: size };
  const clients = {
    x: matrix.x + size + 14,
    width: input.width - PHONE.margin - matrix.x - size - 14,
    height: PHONE.box,
  };
  const gridAbove = (y: number): Cards =>
    grid(
      input,
      { x: PHONE.margin, width, y: PHONE.top, height: y - 8 - PHONE.top },
      { width: 110, height: 150, cardOf: denseCard },
    );
  const withMatrix = gridAbove(matrix.y - MATRIX_CAPTION);
  const hasMatrix =
    input.brokers.length < DENSE_BROKER_COUNT ||
    (matrix.y - MATRIX_CAPTION - PHONE.top > MIN_GRID_HEIGHT && hasClearMarks(withMatrix));
  const line = { ...strip, y: input.height - PHONE.box - 4, height: PHONE.box };
  return {
    ...(hasMatrix ? withMatrix : gridAbove(line.y)),
    form: 'phone',
    strip,
    servers: [],
    serverHosts: input.servers,
    metadataArea: strip,
    matrix: hasMatrix ? matrix : null,
    ...(hasMatrix
      ? {
          left: layoutCells({ left: input.producers, right: [] }, { ...clients, y: matrix.y }).left,
          right: layoutCells(
            { left: input.consumers, right: [] },
            { ...clients, y: matrix.y + PHONE.box + PHONE.boxGap },
          ).left,
        }
      : layoutCells({ left: input.producers, right: input.consumers }, line)),
    legend: null,
  };
}

function hasClearMarks({ card: { field } }: Cards): boolean {
  return field?.form !== 'cells' || field.mark.width >= MIN_CELL;
}

/** In a smaller cell, hollow and filled look the same. */
const MIN_CELL = 3.5;
/**
 * If the cards would be shorter than this or their cells too small, the table moves to the Partition panel and the
 * clients form one row.
 */
const MIN_GRID_HEIGHT = 170;
/** The height of the table's caption on a phone. */
const MATRIX_CAPTION = 18;
/** The size of the table's headers, which show broker ids. */
export const MATRIX_HEAD = 15;

/** Returns the side length of the square table. */
function matrixSize(brokerCount: number): number {
  return MATRIX_HEAD + brokerCount * clamp(Math.floor(112 / brokerCount), 9, 18);
}

type Cards = Omit<
  StageLayout,
  'form' | 'strip' | 'servers' | 'serverHosts' | 'metadataArea' | 'matrix' | 'left' | 'right' | 'legend'
>;

/** Chooses the column count that brings the cards closest to the preferred size. */
function grid(
  input: StageInput,
  space: Rect,
  good: { readonly width: number; readonly height: number; readonly cardOf: typeof layoutCard },
): Cards {
  const count = input.brokers.length;
  const gridOf = (columnCount: number): Grid => ({
    columnCount,
    columns: bandsOf(columnCount, { from: space.x, length: space.width, gap: GAP, align: 0 }),
    rows: bandsOf(Math.ceil(count / columnCount), { from: space.y, length: space.height, gap: GAP, align: 0 }),
  });
  const best =
    greatest(range(1, count + 1).map(gridOf), ({ columns, rows }) =>
      Math.min(columns.size / good.width, rows.size / good.height),
    ) ?? gridOf(1);
  const size = { width: best.columns.size, height: best.rows.size };
  return {
    cardForm: 'wide',
    traffic: 'matrix',
    width: input.width,
    height: input.height,
    cards: inCells(input.brokers, best),
    card: good.cardOf({
      ...size,
      partitions: input.partitions,
      loads: topicLoads(input.partitions),
      focus: input.focus,
    }),
    rowCount: Math.ceil(count / best.columnCount),
    gap: GAP,
    admins: [],
    ensembleLaneY: 0,
    controlLaneY: 0,
    sessionTextY: 0,
    lanes: [],
  };
}
