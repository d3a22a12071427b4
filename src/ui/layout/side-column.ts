import { bandsOf } from './bands.ts';
import type { Rect } from './geometry.ts';

/** The box of a client. */
export interface ColumnBox extends Rect {
  readonly host: string;
  /** `line` shows only the title and one line. */
  readonly form: 'full' | 'line';
}

export interface ColumnClient {
  readonly host: string;
  /** The height of the full box. */
  readonly height: number;
  /** The client's consumer group. */
  readonly group?: string | null;
}

/** The frame and header around a consumer group's boxes. */
export interface GroupFrame extends Rect {
  readonly group: string;
}

export interface ColumnLayout {
  /** Absent if the clients are in a row. */
  readonly frames?: readonly GroupFrame[];
  readonly boxes: readonly ColumnBox[];
  /** The add button, or null if it does not fit. */
  readonly add: Rect | null;
  readonly hiddenCount: number;
  /** The position of the hidden client count if there is no add button to show it. */
  readonly more?: Rect;
}

const GAP = 14;
const LINE_HEIGHT = 48;
const ADD_HEIGHT = 34;
const LINE_GAP = 8;
const MAX_LINE_WIDTH = 128;

/** The width of the add button at the end of a row, without and with the hidden client count. */
const LINE_ADD = { plain: 96, counting: 160 } as const;

/**
 * Lays out one-line boxes in a row and counts those that do not fit. With `from: 'right'`, the first is at the right
 * end.
 */
export function layoutLine(
  boxes: readonly { readonly host: string }[],
  space: Rect,
  end: { readonly from: 'left' | 'right'; readonly least: number },
): ColumnLayout {
  const { least: min } = end;
  const fitting = (width: number): number => Math.max(1, Math.floor((width + LINE_GAP) / (min + LINE_GAP)));
  const isAllShown = fitting(space.width - LINE_ADD.plain - LINE_GAP) >= boxes.length;
  const addWidth = isAllShown ? LINE_ADD.plain : LINE_ADD.counting;
  const left = space.width - addWidth - LINE_GAP;
  const shown = boxes.slice(0, fitting(left));
  const { size: width, at } = bandsOf(shown.length, {
    from: 0,
    length: left,
    gap: LINE_GAP,
    greatest: MAX_LINE_WIDTH,
    align: 0,
  });
  const placeAt = (offset: number, itsWidth: number): number =>
    end.from === 'left' ? space.x + offset : space.x + space.width - itsWidth - offset;
  const placed = shown.map(({ host }, i): ColumnBox => ({
    host,
    form: 'line',
    x: placeAt(at(i), width),
    y: space.y,
    width,
    height: space.height,
  }));
  const add = {
    x: placeAt(shown.length * (width + LINE_GAP), addWidth),
    y: space.y + (space.height - ADD_HEIGHT) / 2,
    width: addWidth,
    height: ADD_HEIGHT,
  };
  return { boxes: placed, add, hiddenCount: boxes.length - placed.length };
}

type Hosts = readonly { readonly host: string }[];

const CELL = { least: 68, gap: 4 } as const;

/**
 * Lays out a phone's clients in equal cells from left to right. Each side can use the cells that the other does not
 * need.
 */
export function layoutCells(
  { left, right }: Readonly<Record<'left' | 'right', Hosts>>,
  space: Rect,
): Record<'left' | 'right', ColumnLayout> {
  const count = Math.max(2, Math.floor((space.width + CELL.gap) / (CELL.least + CELL.gap)));
  const leftCount = Math.min(left.length, Math.max(Math.floor(count / 2), count - right.length));
  const rightCount = Math.min(right.length, count - leftCount);
  const cellsAt = (align: 0 | 1): Rect[] => {
    const { size, at } = bandsOf(leftCount + rightCount, {
      from: space.x,
      length: space.width,
      gap: CELL.gap,
      greatest: MAX_LINE_WIDTH,
      align,
    });
    return Array.from({ length: leftCount + rightCount }, (_, i) => ({ ...space, x: at(i), width: size }));
  };
  return {
    left: fillCells(left, cellsAt(0).slice(0, leftCount)),
    right: fillCells(right, cellsAt(1).slice(leftCount)),
  };
}

/** The add button has a text label if client names still fit, and otherwise only an icon. */
const CELL_ADDS = [
  { width: LINE_ADD.plain, minCell: 104 },
  { width: 44, minCell: CELL.least },
] as const;

/** Like `layoutCells`, with an add consumer button at the end if it displaces no client. */
export function layoutCellsWithAdd(
  hosts: Readonly<Record<'left' | 'right', Hosts>>,
  space: Rect,
): Record<'left' | 'right', ColumnLayout> {
  const count = hosts.left.length + hosts.right.length;
  const width = CELL_ADDS.find((one) => count * (one.minCell + CELL.gap) + one.width <= space.width)?.width;
  if (width === undefined) return layoutCells(hosts, space);
  const { left, right } = layoutCells(hosts, { ...space, width: space.width - width - CELL.gap });
  return { left, right: { ...right, add: { ...space, x: space.x + space.width - width, width } } };
}

/** Fills the cells. If there are too few, the last shows the number of hidden clients. */
function fillCells(hosts: Hosts, cells: readonly Rect[]): ColumnLayout {
  const more = hosts.length > cells.length ? cells.at(-1) : undefined;
  const boxes = hosts.flatMap(({ host }, i): ColumnBox[] => {
    const cell = cells[i];
    return cell === undefined || cell === more ? [] : [{ ...cell, host, form: 'line' }];
  });
  return { boxes, add: null, hiddenCount: hosts.length - boxes.length, ...(more === undefined ? {} : { more }) };
}

/** The height of a group's header. */
export const GROUP_HEAD = 36;
const FRAME_PAD = 4;
/** The gap between boxes, the gap within a group, and the height of a one-line box. */
const SPACINGS = {
  full: { form: 'full', gap: GAP, within: 6, line: LINE_HEIGHT },
  line: { form: 'line', gap: GAP, within: 6, line: LINE_HEIGHT },
  close: { form: 'line', gap: 6, within: 3, line: 44 },
} as const;

type Column = ColumnLayout & { readonly add: Rect };

/**
 * Stacks boxes from the top, framing each group. If they do not fit, it uses one-line boxes, then tighter spacing
 * starting up to `above` pixels higher, and finally hides the last ones.
 */
export function layoutColumn(clients: readonly ColumnClient[], space: Rect, above = 0): Column {
  const roomy = [SPACINGS.full, SPACINGS.line]
    .map((spacing) => stack(clients, space, spacing))
    .find((column) => column.hiddenCount === 0);
  return roomy ?? stack(clients, { ...space, y: space.y - above, height: space.height + above }, SPACINGS.close);
}

function stack(
  clients: readonly ColumnClient[],
  space: Rect,
  { form, gap, within, line }: (typeof SPACINGS)[keyof typeof SPACINGS],
): Column {
  const { x, width } = space;
  const lowest = space.y + space.height - ADD_HEIGHT - gap;
  const boxes: ColumnBox[] = [];
  const frames: GroupFrame[] = [];
  let y = space.y;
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

/** Groups the clients at the position of each group's first member. Clients without a group stay separate. */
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
