import type { Size } from '../../../interactions/use-size.ts';
import { bottomOf, clamp, rightOf, type Rect } from '../../../layout/geometry.ts';

/** `wide` has the servers in a column, and `medium` in a row. An embed is `small`. */
export type EnsembleForm = 'wide' | 'medium' | 'small' | 'stacked';

/** The place of every part of the ZooKeeper close-up. */
export interface EnsembleFrame {
  readonly form: EnsembleForm;
  readonly width: number;
  readonly height: number;
  readonly ensemble: Rect;
  readonly head: Rect;
  readonly servers: readonly Rect[];
  /** The line with the buttons. */
  readonly tools: Rect;
  readonly ids: Rect;
  readonly controllerZnode: Rect;
  readonly epochZnode: Rect | null;
  readonly stateZnode: Rect;
  /** One for each broker that has room, with its znode above it. */
  readonly columns: readonly { readonly znode: Rect; readonly card: Rect }[];
  readonly controller: Rect;
  readonly caption: Rect | null;
  /** The height of the link between the controller and the brokers. */
  readonly linkY: number;
}

export interface EnsembleContent {
  readonly serverCount: number;
  readonly brokerCount: number;
}

const GAP = 10;
const MAX_COLUMN = 176;

export function ensembleFrame(size: Size, content: EnsembleContent, isEmbedded: boolean): EnsembleFrame {
  if (size.width >= 1240 && content.serverCount <= 3 && content.brokerCount <= 4 && size.height >= 420)
    return inRows('wide', size, content);
  if (size.width >= 760 && !(isEmbedded && size.height < 400)) return inRows('medium', size, content);
  return isEmbedded && size.width >= 560 ? inRows('small', size, content) : stacked(size, content);
}

/** The heights of the parts from top to bottom, and the widths of the two znodes on the right. */
const SIZES = {
  wide: { head: 44, znodes: 172, sessions: 94, cards: 92, link: 22, controller: 204, state: 244, column: 120 },
  medium: { head: 94, znodes: 134, sessions: 90, cards: 92, link: 22, controller: 196, state: 226, column: 104 },
  small: { head: 68, znodes: 92, sessions: 56, cards: 88, link: 14, controller: 128, state: 132, column: 88 },
} as const;

function inRows(form: keyof typeof SIZES, size: Size, { serverCount, brokerCount }: EnsembleContent): EnsembleFrame {
  const sizes = SIZES[form];
  const margin = size.width >= 1200 ? Math.max(24, (size.width - 1560) / 2) : form === 'small' ? 4 : 8;
  const padding = form === 'small' ? 5 : GAP;
  const needed = 1 + sizes.head + sizes.znodes + padding + sizes.sessions + sizes.cards + sizes.link + 14;
  const spare = clamp(size.height - needed, 0, 150);
  const znodes = { y: 1 + sizes.head, height: sizes.znodes + Math.round(spare / 3) };
  const ensemble = { x: margin, y: 1, width: size.width - 2 * margin, height: sizes.head + znodes.height + padding };
  const [left, right] = [margin + padding, rightOf(ensemble) - padding];
  const stateZnode = { ...znodes, x: right - sizes.state, width: sizes.state };
  const controllerZnode = { ...znodes, x: stateZnode.x - padding - sizes.controller, width: sizes.controller };
  const idsX = form === 'wide' ? left + 236 : left;
  const ids = { ...znodes, x: idsX, width: controllerZnode.x - padding - idsX };
  const cards = { y: bottomOf(ensemble) + sizes.sessions + Math.round((2 * spare) / 3), height: sizes.cards };
  const childHeight = form === 'wide' ? 82 : form === 'medium' ? 66 : 42;
  const area = { x: ids.x + padding, width: ids.width - 2 * padding - (form === 'small' ? 14 : 30) };
  const columns = columnsOf(area, brokerCount, sizes.column, padding).map((column) => ({
    znode: { ...column, y: bottomOf(ids) - padding - childHeight, height: childHeight },
    card: { ...column, ...cards },
  }));
  const controllerX = area.x + area.width + padding;
  const serverRow = { x: left, y: form === 'small' ? 26 : 36, width: right - left, height: form === 'small' ? 28 : 42 };
  const serverHeight = Math.min(56, (znodes.height + 6) / serverCount - 6);
  const toolsWidth = form === 'small' ? 0 : 440;
  return {
    form,
    width: size.width,
    height: bottomOf({ ...ids, ...cards }) + sizes.link + 14,
    ensemble,
    head:
      form === 'wide'
        ? { x: left, y: 5, width: 232, height: 38 }
        : { x: left, y: 3, width: right - left - toolsWidth, height: form === 'small' ? 22 : 30 },
    servers:
      form === 'wide'
        ? Array.from({ length: serverCount }, (_, i) => ({
            x: left + 16,
            y: znodes.y + i * (serverHeight + 6),
            width: 210,
            height: serverHeight,
          }))
        : columnsOf(serverRow, serverCount, 0, padding, 230).map((column) => ({ ...serverRow, ...column })),
    tools:
      form === 'wide'
        ? { x: idsX, y: 8, width: right - idsX, height: 30 }
        : { x: right - toolsWidth, y: 4, width: toolsWidth, height: 28 },
    ids,
    ...(form === 'small' ? { controllerZnode, epochZnode: null } : withEpoch(controllerZnode)),
    stateZnode,
    columns,
    controller: { ...cards, x: controllerX, width: rightOf(ensemble) - controllerX },
    caption: form === 'wide' ? { ...cards, x: left, width: 220 } : null,
    linkY: cards.y + cards.height + sizes.link - 3,
  };
}

function withEpoch(area: Rect): Pick<EnsembleFrame, 'controllerZnode' | 'epochZnode'> {
  return {
    epochZnode: { ...area, height: 24 },
    controllerZnode: { ...area, y: area.y + 29, height: area.height - 29 },
  };
}

/** Returns as many of `count` columns as fit into an area. */
function columnsOf(
  area: Pick<Rect, 'x' | 'width'>,
  count: number,
  minWidth: number,
  gap: number,
  maxWidth = MAX_COLUMN,
): readonly Pick<Rect, 'x' | 'width'>[] {
  const length = clamp(Math.floor((area.width + gap) / (minWidth + gap)), 1, Math.max(1, count));
  const width = Math.floor(Math.min(maxWidth, (area.width + gap) / length - gap));
  return Array.from({ length: Math.min(length, count) }, (_, i) => ({ x: area.x + i * (width + gap), width }));
}

function stacked({ width }: Size, { serverCount, brokerCount }: EnsembleContent): EnsembleFrame {
  const [x, inner] = [10, width - 20];
  let bottom = 0;
  const next = (height: number): Rect => {
    const box = { x, y: bottom + 6, width: inner, height };
    bottom = bottomOf(box);
    return box;
  };
  const head = next(40);
  const servers = Array.from({ length: serverCount }, () => ({ ...next(48), x: x + 18, width: inner - 18 }));
  const tools = next(44);
  const pair = next(138);
  const half = Math.floor((inner - 6) / 2);
  const ids = next(104);
  const ensemble = { x: 4, y: 1, width: width - 8, height: bottom + 5 };
  bottom += 58;
  const cards = next(124);
  const columns = columnsOf({ x: x + 5, width: inner - 24 }, brokerCount, 100, 5).map((column) => ({
    znode: { ...column, y: bottomOf(ids) - 51, height: 46 },
    card: { ...cards, ...column },
  }));
  bottom += 22;
  const controller = next(128);
  return {
    form: 'stacked',
    width,
    height: bottom + 8,
    ensemble,
    head,
    servers,
    tools,
    ids,
    ...withEpoch({ ...pair, width: half }),
    stateZnode: { ...pair, x: x + inner - half, width: half },
    columns,
    controller,
    caption: null,
    linkY: bottomOf(cards) + 14,
  };
}
