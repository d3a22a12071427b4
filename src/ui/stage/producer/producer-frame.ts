import type { SenderView } from '../../../projection/producer/sender-view.ts';
import type { Size } from '../../interactions/use-size.ts';
import { bottomOf, clamp, rightOf, type Rect } from '../../layout/geometry.ts';

/** `compact` has no room for labels on its messages. An embed is `small`, and has no application. A narrow page is `stacked`. */
export type ProducerForm = 'wide' | 'medium' | 'compact' | 'small' | 'stacked';

/** The place of every part of the Producer close-up. A part that a form omits is null. */
export interface ProducerFrame {
  readonly form: ProducerForm;
  readonly width: number;
  readonly height: number;
  /** Whether the heads of the columns have room for their configs. */
  readonly hasConfigs: boolean;
  /** The outline of the producer's process. */
  readonly process: Rect;
  readonly applicationHead: Rect | null;
  readonly application: Rect | null;
  readonly partitioner: Rect | null;
  readonly name: Rect | null;
  readonly rowsHead: Rect;
  /** One for each row of the view. With no rows, there is one for a note. */
  readonly rows: readonly Rect[];
  readonly folded: Rect | null;
  readonly memory: Rect | null;
  readonly lanesHead: Rect;
  readonly lanes: readonly { readonly requests: Rect; readonly broker: Rect }[];
  readonly lanesFoot: Rect | null;
  readonly fault: Rect | null;
}

/** What the layout depends on. Each lane has the number of rows that its broker leads. */
export interface FrameContent {
  readonly rowCount: number;
  readonly hasFolded: boolean;
  readonly laneRowCounts: readonly number[];
  /** A figure has only the batches, the requests and the brokers. */
  readonly isFigure?: boolean;
}

export function frameContentOf({ rows, folded, lanes }: SenderView): FrameContent {
  return {
    rowCount: rows.length,
    hasFolded: folded !== null,
    laneRowCounts: lanes.map(({ partitions }) => partitions.length),
  };
}

const GAP = 8;
const PADDING = 8;
const FOLDED_HEIGHT = 30;
const FOOT_HEIGHT = 28;
const APPLICATION_HEIGHT = 176;
const MIN_ROW_HEIGHT = 88;
const MIN_LANE_HEIGHT = 70;

/** The widths of the columns and of the gaps between them, except that of the rows, which take the rest. */
const COLUMNS = {
  wide: { margin: 24, application: 190, beforeRows: 30, beforeLanes: 30, lanes: 272, link: 150, brokers: 160 },
  medium: { margin: 8, application: 136, beforeRows: 18, beforeLanes: 16, lanes: 190, link: 140, brokers: 116 },
  compact: { margin: 8, application: 136, beforeRows: 18, beforeLanes: 16, lanes: 190, link: 36, brokers: 116 },
  small: { margin: 4, application: 0, beforeRows: 0, beforeLanes: 12, lanes: 172, link: 32, brokers: 104 },
} as const;

export function producerFrame(size: Size, content: FrameContent, isEmbedded: boolean): ProducerFrame {
  if (content.isFigure === true && size.width >= 520) return inColumns('small', size, content);
  if (size.width >= 940) return inColumns(size.width >= 1240 ? 'wide' : 'medium', size, content);
  if (size.width >= 830) return inColumns('compact', size, content);
  return isEmbedded && size.width >= 520 ? inColumns('small', size, content) : stacked(size, content);
}

function inColumns(form: keyof typeof COLUMNS, { width, height }: Size, content: FrameContent): ProducerFrame {
  const { margin, ...columns } = COLUMNS[form];
  const grown = form === 'wide' ? clamp(width / 1366, 1, 1.3) : 1;
  const [lanesWidth, brokersWidth] = [Math.round(columns.lanes * grown), Math.round(columns.brokers * grown)];
  const rowsX = margin + PADDING + columns.application + columns.beforeRows;
  const brokersX = width - margin - brokersWidth;
  const lanesX = brokersX - columns.link - lanesWidth;
  const rowsWidth = lanesX - columns.beforeLanes - rowsX;
  const { isFigure = false } = content;
  const hasConfigs = form !== 'small' || isFigure;
  const top = hasConfigs ? 66 : 26;
  const footSpace = isFigure ? 0 : FOOT_HEIGHT + GAP;
  const foldedSpace = content.hasFolded ? FOLDED_HEIGHT + GAP : 0;
  const rowWeights = Array.from({ length: Math.max(1, content.rowCount) }, () => 1);
  const bodyHeight = Math.max(
    Math.min(height, 720) - top - footSpace - 2 * GAP,
    rowWeights.length * ((form === 'small' ? 74 : MIN_ROW_HEIGHT) + GAP) - GAP + foldedSpace,
    content.laneRowCounts.length * (MIN_LANE_HEIGHT + GAP) - GAP,
    form === 'small' ? 0 : APPLICATION_HEIGHT + 110,
  );
  const footY = top + bodyHeight + GAP;
  const band =
    (y: number, bandHeight: number) =>
    (x: number, bandWidth: number): Rect => ({ x, y, width: bandWidth, height: bandHeight });
  const [head, body, foot] = [band(5, top - 5 - GAP / 2), band(top, bodyHeight), band(footY, FOOT_HEIGHT)];
  const left = form === 'small' ? null : body(margin + PADDING, columns.application);
  const lanes = divide(
    body(lanesX, lanesWidth),
    // Up to two lanes line up with their rows. More share the height by what their brokers' cards need.
    content.laneRowCounts.map((count, _, all) => (all.length > 2 ? 1 + Math.max(1, count) : Math.max(1, count))),
  );
  return {
    form,
    width,
    height: footY + footSpace,
    hasConfigs,
    process: { x: margin, y: 0, width: lanesX + lanesWidth + PADDING - margin, height: footY + footSpace },
    applicationHead: left && head(left.x, left.width),
    application: left && { ...left, height: APPLICATION_HEIGHT },
    partitioner: left && {
      ...left,
      y: top + APPLICATION_HEIGHT + 16,
      height: Math.min(130, bodyHeight - APPLICATION_HEIGHT - 16),
    },
    name: left && foot(left.x, left.width + columns.beforeRows - GAP),
    rowsHead: head(rowsX, rowsWidth + columns.beforeLanes - 2),
    rows: divide({ ...body(rowsX, rowsWidth), height: bodyHeight - foldedSpace }, rowWeights),
    folded: content.hasFolded ? band(footY - foldedSpace, FOLDED_HEIGHT)(rowsX, rowsWidth) : null,
    memory: isFigure ? null : foot(rowsX, form === 'small' ? lanesX + lanesWidth - rowsX : rowsWidth),
    lanesHead: head(lanesX, lanesWidth + 4),
    lanes: lanes.map((requests) => ({ requests, broker: { ...requests, x: brokersX, width: brokersWidth } })),
    lanesFoot: form === 'small' ? null : foot(lanesX, lanesWidth),
    fault:
      form === 'small' || form === 'compact'
        ? null
        : foot(lanesX + lanesWidth + 2 * PADDING, width - margin - lanesX - lanesWidth - 2 * PADDING),
  };
}

/** Divides a column into boxes whose heights are in proportion to their weights. */
function divide(column: Rect, weights: readonly number[]): readonly Rect[] {
  const unit = (column.height + GAP) / weights.reduce((sum, weight) => sum + weight, 0);
  const edgeAt = (i: number): number =>
    Math.round(column.y + unit * weights.slice(0, i).reduce((sum, weight) => sum + weight, 0));
  return weights.map((_, i) => ({ ...column, y: edgeAt(i), height: edgeAt(i + 1) - edgeAt(i) - GAP }));
}

function stacked(
  { width }: Size,
  { rowCount, hasFolded, laneRowCounts, isFigure = false }: FrameContent,
): ProducerFrame {
  const x = 4 + PADDING;
  const inner = width - 2 * x;
  let bottom = 0;
  const next = (height: number): Rect => {
    const box = { x, y: bottom + GAP, width: inner, height };
    bottom = bottomOf(box);
    return box;
  };
  const unlessFigure = (height: number): Rect | null => (isFigure ? null : next(height));
  const name = unlessFigure(FOOT_HEIGHT);
  const applicationHead = unlessFigure(FOOT_HEIGHT);
  const first = unlessFigure(APPLICATION_HEIGHT);
  const applicationWidth = Math.round(inner * 0.55);
  const rowsHead = next(inner >= 350 || isFigure ? 54 : 86);
  const rows = Array.from({ length: Math.max(1, rowCount) }, () => next(rowCount > 1 ? 108 : 150));
  const folded = hasFolded ? next(FOLDED_HEIGHT) : null;
  const memory = unlessFigure(inner >= 480 ? FOOT_HEIGHT : 58);
  const processHeight = bottom + GAP / 2;
  const lanesHead = next(isFigure ? 22 : 54);
  const lanes = laneRowCounts.map((count) => {
    const box = next(48 + 64 * Math.max(1, count));
    const requests = { ...box, width: Math.round(inner * 0.52) };
    return { requests, broker: { ...box, x: rightOf(requests) + 30, width: inner - requests.width - 30 } };
  });
  const [lanesFoot, fault] = [unlessFigure(FOOT_HEIGHT), unlessFigure(FOOT_HEIGHT)];
  return {
    form: 'stacked',
    width,
    height: bottom + GAP,
    hasConfigs: true,
    process: { x: 4, y: 0, width: width - 8, height: processHeight },
    applicationHead,
    application: first && { ...first, width: applicationWidth },
    partitioner: first && { ...first, x: x + applicationWidth + GAP, width: inner - applicationWidth - GAP },
    name,
    rowsHead,
    rows,
    folded,
    memory,
    lanesHead,
    lanes,
    lanesFoot,
    fault,
  };
}
