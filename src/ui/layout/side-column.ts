import type { Rect } from './geometry.ts';

/** A client's box, or the box of what there was no room for. */
export interface ColumnBox extends Rect {
  readonly host: string;
  /** `line`: title and one line only. */
  readonly form: 'full' | 'line';
}

export interface ColumnLayout {
  readonly boxes: readonly ColumnBox[];
  /** Null where there is no room for a button that adds one more. */
  readonly add: Rect | null;
  readonly hiddenCount: number;
  /** Where those that found no room are counted, when there is no button to do it. */
  readonly more?: Rect;
}

const GAP = 14;
const LINE_HEIGHT = 48;
const ADD_HEIGHT = 34;
const LINE_GAP = 8;
const GREATEST_LINE_WIDTH = 128;

/** For the button at the end of a line; the greater where it also counts those that found no room. */
const LINE_ADD = { plain: 96, counting: 160 } as const;

/** Boxes side by side, as lines; those that do not fit are only counted. With `from` right the first stands at the right end. */
export function layoutLine(
  boxes: readonly { readonly host: string }[],
  room: Rect,
  end: { readonly from: 'left' | 'right'; readonly least: number },
): ColumnLayout {
  const { least } = end;
  const fitting = (width: number): number => Math.max(1, Math.floor((width + LINE_GAP) / (least + LINE_GAP)));
  const isAllShown = fitting(room.width - LINE_ADD.plain - LINE_GAP) >= boxes.length;
  const addWidth = isAllShown ? LINE_ADD.plain : LINE_ADD.counting;
  const left = room.width - addWidth - LINE_GAP;
  const shown = boxes.slice(0, fitting(left));
  const width = Math.min(GREATEST_LINE_WIDTH, Math.floor((left - (shown.length - 1) * LINE_GAP) / Math.max(1, shown.length)));
  const placeAt = (offset: number, itsWidth: number): number => (end.from === 'left' ? room.x + offset : room.x + room.width - itsWidth - offset);
  const placed = shown.map(({ host }, i): ColumnBox => ({
    host,
    form: 'line',
    x: placeAt(i * (width + LINE_GAP), width),
    y: room.y,
    width,
    height: room.height,
  }));
  const add = { x: placeAt(shown.length * (width + LINE_GAP), addWidth), y: room.y + (room.height - ADD_HEIGHT) / 2, width: addWidth, height: ADD_HEIGHT };
  return { boxes: placed, add, hiddenCount: boxes.length - placed.length };
}

type Hosts = readonly { readonly host: string }[];

const CELL = { least: 68, gap: 4 } as const;

/** A phone's line of clients in equal cells: one side takes what the other leaves, and both read from left to right. */
export function layoutCells({ left, right }: Readonly<Record<'left' | 'right', Hosts>>, room: Rect): Record<'left' | 'right', ColumnLayout> {
  const count = Math.max(2, Math.floor((room.width + CELL.gap) / (CELL.least + CELL.gap)));
  const leftCount = Math.min(left.length, Math.max(Math.floor(count / 2), count - right.length));
  const rightCount = Math.min(right.length, count - leftCount);
  const step = Math.min(GREATEST_LINE_WIDTH + CELL.gap, Math.floor((room.width + CELL.gap) / Math.max(1, leftCount + rightCount)));
  const cellsFrom = (x: number, length: number): Rect[] => Array.from({ length }, (_, i) => ({ ...room, x: x + i * step, width: step - CELL.gap }));
  return {
    left: fillCells(left, cellsFrom(room.x, leftCount)),
    right: fillCells(right, cellsFrom(room.x + room.width + CELL.gap - rightCount * step, rightCount)),
  };
}

/** With its word, or as a sign alone. */
const CELL_ADDS = [LINE_ADD.plain, 44] as const;

/** The same, and at its end the button that adds a consumer, as long as that takes nobody's place. */
export function layoutCellsWithAdd(hosts: Readonly<Record<'left' | 'right', Hosts>>, room: Rect): Record<'left' | 'right', ColumnLayout> {
  const taken = (hosts.left.length + hosts.right.length) * (CELL.least + CELL.gap);
  const width = CELL_ADDS.find((one) => taken + one <= room.width);
  if (width === undefined) return layoutCells(hosts, room);
  const { left, right } = layoutCells(hosts, { ...room, width: room.width - width - CELL.gap });
  return { left, right: { ...right, add: { ...room, x: room.x + room.width - width, width } } };
}

/** Where cells are too few, the last one counts the rest. */
function fillCells(hosts: Hosts, cells: readonly Rect[]): ColumnLayout {
  const more = hosts.length > cells.length ? cells.at(-1) : undefined;
  const boxes = hosts.flatMap(({ host }, i): ColumnBox[] => {
    const cell = cells[i];
    return cell === undefined || cell === more ? [] : [{ ...cell, host, form: 'line' }];
  });
  return { boxes, add: null, hiddenCount: hosts.length - boxes.length, ...(more === undefined ? {} : { more }) };
}

/** Boxes from the top down. When they do not fit they become lines, and when those do not fit the last ones are only counted. */
export function layoutColumn(boxes: readonly { readonly host: string; readonly height: number }[], room: Rect): ColumnLayout & { readonly add: Rect } {
  const left = room.height - ADD_HEIGHT;
  const wanted = boxes.reduce((sum, box) => sum + box.height + GAP, 0);
  const form = wanted <= left ? 'full' : 'line';
  const placed: ColumnBox[] = [];
  let y = room.y;
  for (const box of boxes) {
    const height = form === 'full' ? box.height : LINE_HEIGHT;
    if (y + height + GAP > room.y + left) break;
    placed.push({ host: box.host, form, x: room.x, y, width: room.width, height });
    y += height + GAP;
  }
  return { boxes: placed, add: { x: room.x, y, width: room.width, height: ADD_HEIGHT }, hiddenCount: boxes.length - placed.length };
}
