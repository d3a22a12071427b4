import type { Size } from '../../interactions/use-size.ts';
import { clamp, type Rect } from '../../layout/geometry.ts';

export interface GridBroker {
  readonly host: string;
  readonly brokerId: number;
  /** Null unless the cluster has several zones. */
  readonly rack: string | null;
}

export interface FrameInput {
  readonly size: Size;
  readonly isEmbedded: boolean;
  readonly isFigure?: boolean;
  readonly brokers: readonly GridBroker[];
  /** The number of characters in the longest partition name. */
  readonly nameLength: number;
  readonly hasStrip: boolean;
  /** Under load, gauges and charts take the place of the strip. */
  readonly isLoaded?: boolean;
  /** The indexes of the brokers that have a wall at their left. */
  readonly walls: readonly number[];
}

/** The parts of the Cluster level that do not scroll, in pixels from the drawing's corner. */
export interface GridFrame {
  readonly form: 'desktop' | 'embed' | 'phone';
  readonly clients: 'cards' | 'names' | 'menus';
  readonly cells: 'numbers' | 'words' | 'icons';
  /** A `full` head has the leader count and Kill below the name. */
  readonly heads: 'full' | 'names' | 'ids';
  readonly width: number;
  readonly height: number;
  readonly producers: Rect;
  readonly readers: Rect;
  /** From the rows' names to their statuses, and from the zones' headings to the foot of the columns. */
  readonly grid: Rect;
  readonly columnsX: number;
  readonly columnsTop: number;
  readonly rowsTop: number;
  readonly statusX: number;
  readonly columnCount: number;
  readonly columnWidth: number;
  readonly columnGap: number;
  readonly strip: Rect;
  /** The rows end here, above the gauges if there are any. */
  readonly rowsBottom: number;
  /** This is null unless the run is under load. */
  readonly load: LoadFrame | null;
}

export interface LoadFrame {
  /** With `busiest`, each broker has room for only one gauge. */
  readonly gauges: 'all' | 'busiest';
  readonly charts: Rect;
  readonly chartsForm: GridFrame['form'];
}

export interface GridColumn extends GridBroker {
  /** Its place among all brokers. */
  readonly index: number;
  readonly x: number;
  readonly width: number;
}

const MAX_COLUMNS = 12;
const MIN_MANY_BROKERS = 7;
const MAX_PITCH = 230;
const MIN_PITCH = 46;
const ZONE_GAP = 14;
const WALL_GAP = 18;
const ZONE_HEAD = 31;
export const SCROLLBAR = 12;
/** The room above the columns for faulty links. */
const FAULTS = 18;

interface Widths {
  readonly margin: number;
  readonly producers: number;
  readonly readers: number;
  readonly gutter: number;
  readonly names: number;
  readonly status: number;
  /** The narrowest column with which this arrangement is used. */
  readonly pitch: number;
}

const WIDTHS = {
  cards: { margin: 24, producers: 164, readers: 164, gutter: 28, names: 138, status: 124, pitch: 128 },
  names: { margin: 10, producers: 92, readers: 92, gutter: 14, names: 108, status: 116, pitch: 86 },
  menus: { margin: 14, producers: 0, readers: 0, gutter: 0, names: 140, status: 124, pitch: 0 },
  embed: { margin: 14, producers: 0, readers: 0, gutter: 0, names: 106, status: 92, pitch: 0 },
  phone: { margin: 8, producers: 0, readers: 0, gutter: 0, names: 108, status: 0, pitch: 0 },
} as const satisfies Record<string, Widths>;

/** Under load, a producer's card has its slider and configs. */
const LOADED_WIDTHS = {
  ...WIDTHS,
  cards: { ...WIDTHS.cards, producers: 192, names: 124, status: 156 },
  names: { ...WIDTHS.names, producers: 128, names: 112, status: 124, pitch: 82 },
  menus: { ...WIDTHS.menus, status: 156 },
} as const satisfies Record<string, Widths>;

export function gridFrameOf(input: FrameInput): GridFrame {
  const { size, isEmbedded, brokers, nameLength, isLoaded = false } = input;
  const allWidths = isLoaded ? LOADED_WIDTHS : WIDTHS;
  const form = size.width < (isEmbedded ? 480 : 600) ? 'phone' : isEmbedded ? 'embed' : 'desktop';

  const namesOf = ({ names }: Widths): number => clamp(nameLength * 7 + 30, names, Math.max(names, size.width / 6));
  const roomOf = (w: Widths): number =>
    size.width - 2 * (w.margin + w.gutter) - w.producers - w.readers - namesOf(w) - w.status;
  const fits = (name: 'cards' | 'names'): boolean =>
    form === 'desktop' &&
    brokers.length < MIN_MANY_BROKERS &&
    roomOf(allWidths[name]) >= brokers.length * allWidths[name].pitch + gapsAmong(input, brokers.length);
  const clients = fits('cards') ? 'cards' : fits('names') ? 'names' : 'menus';
  const widths = allWidths[form === 'desktop' ? clients : form];
  const { columnCount, gaps, room } = fitColumns(input, roomOf(widths) - (form === 'phone' ? 0 : SCROLLBAR / 2));
  const pitch = Math.min(MAX_PITCH, Math.floor(room / columnCount));
  const columnGap = pitch < 80 ? 4 : 8;
  const hasIcons = form === 'phone' || brokers.length >= MIN_MANY_BROKERS || pitch < 86;
  const heads = hasIcons ? 'ids' : form === 'embed' ? 'names' : 'full';
  const chartsForm = chartsFormOf(input, form);
  const margin = widths.margin + Math.floor((room - pitch * columnCount) / 2);
  const gridX = margin + widths.producers + widths.gutter;
  const gridWidth = size.width - gridX - margin - widths.readers - widths.gutter;
  const rows = (isLoaded ? loadedHeightsOf : heightsOf)(input, { form, clients, heads }, columnCount);
  const { top, bottom, height } = rows;
  const side = (x: number, width: number, menusY: number): Rect =>
    clients === 'menus'
      ? { x: margin, y: menusY, width: size.width - 2 * margin, height: form === 'phone' ? 44 : 28 }
      : { x, y: top, width, height: bottom - top };
  return {
    form,
    clients,
    cells: hasIcons ? 'icons' : pitch >= 145 ? 'numbers' : 'words',
    heads,
    width: size.width,
    height,
    producers: side(margin, widths.producers, rows.producersY),
    readers: side(size.width - margin - widths.readers, widths.readers, rows.readersY),
    grid: { x: gridX, y: top, width: gridWidth, height: bottom - top },
    columnsX: gridX + namesOf(widths),
    columnsTop: rows.columnsTop,
    rowsTop: rows.rowsTop,
    statusX: gridX + namesOf(widths) + pitch * columnCount + gaps,
    columnCount,
    columnWidth: pitch - columnGap,
    columnGap,
    strip: { x: margin, y: rows.stripY, width: size.width - 2 * margin, height: rows.stripHeight },
    rowsBottom: rows.rowsBottom,
    load: isLoaded
      ? {
          gauges: form === 'desktop' ? 'all' : 'busiest',
          charts: { x: margin, y: rows.stripY, width: size.width - 2 * margin, height: CHARTS_HEIGHTS[chartsForm] },
          chartsForm,
        }
      : null,
  };
}

/** Returns how many columns fit, and how the width is divided between them and the gaps at zones and walls. */
function fitColumns(input: FrameInput, width: number) {
  let columnCount = clamp(input.brokers.length, 1, MAX_COLUMNS);
  while (columnCount > 1 && columnCount * MIN_PITCH + gapsAmong(input, columnCount) > width) columnCount--;
  const gaps = gapsAmong(input, columnCount);
  return { columnCount, gaps, room: Math.max(MIN_PITCH, width - gaps) };
}

/** Returns the most that the gaps among this many neighbouring columns add up to. */
function gapsAmong(input: FrameInput, count: number): number {
  const gaps = input.brokers.map((_, i) => gapBefore(input, i));
  return Math.max(
    0,
    ...gaps.map((_, first) => gaps.slice(first + 1, first + count).reduce((sum, gap) => sum + gap, 0)),
  );
}

/** The columns keep at least this much room for rows. A lower stage scrolls. */
const MIN_ROWS_HEIGHT = 120;

function heightsOf(
  { size, brokers, hasStrip }: FrameInput,
  { form, clients, heads }: Pick<GridFrame, 'form' | 'clients' | 'heads'>,
  columnCount: number,
) {
  const zoneHead = brokers.some(({ rack }) => rack !== null) ? ZONE_HEAD : 0;
  // The clients' menus have the corners beside the zones' headings, or else a row of their own.
  const top =
    form === 'phone' ? 76 + FAULTS : clients === 'menus' && (zoneHead === 0 || form === 'embed') ? 36 : FAULTS;
  const columnsTop = top + zoneHead;
  const rowsTop = columnsTop + (form === 'phone' ? 50 : heads === 'full' ? 62 : 32);
  const stripHeight = !hasStrip ? 0 : { desktop: 34, embed: 28, phone: 44 }[form];
  const stripGap = (hasStrip && heads === 'full' ? 28 : 10) + (columnCount < brokers.length ? SCROLLBAR : 0);
  // A phone has the groups and the legend below the strip.
  const foot = form === 'phone' ? 80 : 6;
  const height = Math.max(size.height, rowsTop + MIN_ROWS_HEIGHT + stripGap + stripHeight + foot);
  const stripY = height - foot - stripHeight;
  const producersY = top === FAULTS ? top : 2;
  const readersY = form === 'phone' ? stripY + stripHeight + 8 : producersY;
  const bottom = stripY - stripGap;
  return { top, columnsTop, rowsTop, rowsBottom: bottom, bottom, stripY, stripHeight, height, producersY, readersY };
}

export const GAUGE_HEIGHT = 24;
const CHARTS_HEIGHTS = { desktop: 120, embed: 28, phone: 170 };
const GAUGES_HEIGHTS = { desktop: 4 * GAUGE_HEIGHT + 8, embed: 44, phone: 52 };

/** A figure has only the two rates, even on a phone. */
function chartsFormOf({ isFigure }: FrameInput, form: GridFrame['form']): GridFrame['form'] {
  return isFigure === true ? 'embed' : form;
}

function loadedHeightsOf(
  input: FrameInput,
  { form, clients, heads }: Pick<GridFrame, 'form' | 'clients' | 'heads'>,
  columnCount: number,
): ReturnType<typeof heightsOf> {
  const { size, brokers, isFigure = false } = input;
  const chartsHeight = CHARTS_HEIGHTS[chartsFormOf(input, form)];
  // A phone has a row for the slider, and one for the configs.
  const top = form === 'phone' ? (isFigure ? 56 : 96 + FAULTS) : clients === 'menus' ? 42 : FAULTS / 2;
  const columnsTop = top + (brokers.some(({ rack }) => rack !== null) ? ZONE_HEAD : 0);
  const rowsTop = columnsTop + (form === 'phone' ? 50 : heads === 'full' ? 62 : 32);
  const gap = 6 + (columnCount < brokers.length ? SCROLLBAR : 0);
  // A phone has the groups, the machines' menu and the legend below the chart.
  const below = chartsHeight + (form !== 'phone' ? 4 : isFigure ? 58 : 130);
  const rowsHeight = form === 'phone' && !isFigure ? 160 : MIN_ROWS_HEIGHT;
  const height = Math.max(size.height, rowsTop + rowsHeight + GAUGES_HEIGHTS[form] + gap + below);
  const stripY = height - below;
  const bottom = stripY - gap;
  const readersY = form === 'phone' ? stripY + chartsHeight + 8 : 2;
  const rowsBottom = bottom - GAUGES_HEIGHTS[form];
  return { top, columnsTop, rowsTop, rowsBottom, bottom, stripY, stripHeight: 0, height, producersY: 2, readersY };
}

function gapBefore({ brokers, walls }: Pick<FrameInput, 'brokers' | 'walls'>, index: number): number {
  const startsZone = index > 0 && brokers[index]?.rack !== brokers[index - 1]?.rack;
  return (startsZone ? ZONE_GAP : 0) + (walls.includes(index) ? WALL_GAP : 0);
}

/** Places the columns that are in view, starting with the broker at `first`. */
export function columnsOf(
  frame: GridFrame,
  input: Pick<FrameInput, 'brokers' | 'walls'>,
  first: number,
): readonly GridColumn[] {
  let x = frame.columnsX;
  return input.brokers.slice(first, first + frame.columnCount).map((broker, i) => {
    if (i > 0) x += frame.columnWidth + frame.columnGap + gapBefore(input, first + i);
    return { ...broker, index: first + i, x, width: frame.columnWidth };
  });
}

export function middleOf({ x, width }: Pick<GridColumn, 'x' | 'width'>): number {
  return x + width / 2;
}

/** Returns the indexes of the columns that begin another side of a split, or none unless each side is in one piece. */
export function wallsOf(brokers: readonly GridBroker[], sides: readonly (readonly string[])[]): readonly number[] {
  const places = brokers.map(({ host }) => sides.findIndex((side) => side.includes(host)));
  const walls = places.flatMap((place, i) => (i > 0 && place !== places[i - 1] ? [i] : []));
  return walls.length === sides.length - 1 && walls.length <= 2 ? walls : [];
}
