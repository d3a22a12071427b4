import { bandsOf } from './bands.ts';
import type { Rect } from './geometry.ts';

/** A client's box, or the box of what there was no room for. */
export interface ColumnBox extends Rect {
  readonly host: string;
  /** `line`: title and one line only. */
  readonly form: 'full' | 'line';
}

export interface ColumnClient {
  readonly host: string;
  /** Of its box in full. */
  readonly height: number;
  /** The consumer group that it is of. */
  readonly group?: string | null;
}

/** Around the boxes of a consumer group, with a head above them. */
export interface GroupFrame extends Rect {
  readonly group: string;
}

export interface ColumnLayout {
  /** Absent where clients stand in a line. */
  readonly frames?: readonly GroupFrame[];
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
  const { size: width, at } = bandsOf(shown.length, {
    from: 0,
    length: left,
    gap: LINE_GAP,
    greatest: GREATEST_LINE_WIDTH,
    align: 0,
  });
  const placeAt = (offset: number, itsWidth: number): number =>
    end.from === 'left' ? room.x + offset : room.x + room.width - itsWidth - offset;
  const placed = shown.map(({ host }, i): ColumnBox => ({
    host,
    form: 'line',
    x: placeAt(at(i), width),
    y: room.y,
    width,
    height: room.height,
  }));
  const add = {
    x: placeAt(shown.length * (width + LINE_GAP), addWidth),
    y: room.y + (room.height - ADD_HEIGHT) / 2,
    width: addWidth,
    height: ADD_HEIGHT,
  };
  return { boxes: placed, add, hiddenCount: boxes.length - placed.length };
}

type Hosts = readonly { readonly host: string }[];

const CELL = { least: 68, gap: 4 } as const;

/** A phone's line of clients in equal cells: one side takes what the other leaves, and both read from left to right. */
export function layoutCells(
  { left, right }: Readonly<Record<'left' | 'right', Hosts>>,
  room: Rect,
): Record<'left' | 'right', ColumnLayout> {
  const count = Math.max(2, Math.floor((room.width + CELL.gap) / (CELL.least + CELL.gap)));
  const leftCount = Math.min(left.length, Math.max(Math.floor(count / 2), count - right.length));
  const rightCount = Math.min(right.length, count - leftCount);
  const cellsAt = (align: 0 | 1): Rect[] => {
    const { size, at } = bandsOf(leftCount + rightCount, {
      from: room.x,
      length: room.width,
      gap: CELL.gap,
      greatest: GREATEST_LINE_WIDTH,
      align,
    });
    return Array.from({ length: leftCount + rightCount }, (_, i) => ({ ...room, x: at(i), width: size }));
  };
  return {
    left: fillCells(left, cellsAt(0).slice(0, leftCount)),
    right: fillCells(right, cellsAt(1).slice(leftCount)),
  };
}

/** With its word, while that leaves the clients room for their names, or as a sign alone. */
const CELL_ADDS = [
  { width: LINE_ADD.plain, leastCell: 104 },
  { width: 44, leastCell: CELL.least },
] as const;

/** The same, and at its end the button that adds a consumer, as long as that takes nobody's place. */
export function layoutCellsWithAdd(
  hosts: Readonly<Record<'left' | 'right', Hosts>>,
  room: Rect,
): Record<'left' | 'right', ColumnLayout> {
  const count = hosts.left.length + hosts.right.length;
  const width = CELL_ADDS.find((one) => count * (one.leastCell + CELL.gap) + one.width <= room.width)?.width;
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

/** Height of a group's name and state. */
export const GROUP_HEAD = 36;
const FRAME_PAD = 4;
/** Between boxes, between those of one group, and the height of a box as a line. */
const SPACINGS = {
  full: { form: 'full', gap: GAP, within: 6, line: LINE_HEIGHT },
  line: { form: 'line', gap: GAP, within: 6, line: LINE_HEIGHT },
  close: { form: 'line', gap: 6, within: 3, line: 44 },
} as const;

type Column = ColumnLayout & { readonly add: Rect };

/**
 * Boxes from the top down, those of a group together in a frame. When they do not fit they become lines; those move closer and begin up to `above` pixels higher,
 * and when that is not enough the last ones are only counted.
 */
export function layoutColumn(clients: readonly ColumnClient[], room: Rect, above = 0): Column {
  const roomy = [SPACINGS.full, SPACINGS.line]
    .map((spacing) => stack(clients, room, spacing))
    .find((column) => column.hiddenCount === 0);
  return roomy ?? stack(clients, { ...room, y: room.y - above, height: room.height + above }, SPACINGS.close);
}

function stack(
  clients: readonly ColumnClient[],
  room: Rect,
  { form, gap, within, line }: (typeof SPACINGS)[keyof typeof SPACINGS],
): Column {
  const { x, width } = room;
  const lowest = room.y + room.height - ADD_HEIGHT - gap;
  const boxes: ColumnBox[] = [];
  const frames: GroupFrame[] = [];
  let y = room.y;
  for (const { group, members } of byGroup(clients)) {
    const [head, pad] = group === null ? [0, 0] : [GROUP_HEAD, FRAME_PAD];
    const before = boxes.length;
    let next = y + head;
    for (const member of members) {
      const height = form === 'full' ? member.height : line;
      if (next + height + pad > lowest) break;
      boxes.push({ host: member.host, form, x, y: next, width, height });
      next += height + within;
    }
    if (boxes.length === before) break;
    const bottom = next - within + pad;
    if (group !== null) frames.push({ group, x: x - pad, y, width: width + 2 * pad, height: bottom - y });
    y = bottom + gap;
  }
  return { boxes, frames, add: { x, y, width, height: ADD_HEIGHT }, hiddenCount: clients.length - boxes.length };
}

/** A group stands where its first member does; whoever is of none stands alone. */
function byGroup(
  clients: readonly ColumnClient[],
): readonly { readonly group: string | null; readonly members: readonly ColumnClient[] }[] {
  const runs: { readonly group: string | null; readonly members: ColumnClient[] }[] = [];
  for (const client of clients) {
    const group = client.group ?? null;
    const known = group === null ? undefined : runs.find((run) => run.group === group);
    if (known === undefined) runs.push({ group, members: [client] });
    else known.members.push(client);
  }
  return runs;
}
