import type { Lane } from '../../../projection/lanes/lane.ts';
import type { TopicSection } from '../../../projection/lanes/topic-sections.ts';
import type { Size } from '../../interactions/use-size.ts';
import { clamp } from '../../layout/geometry.ts';
import { LANE_ROWS, MANY_PARTITIONS, type LaneForm } from './lane-sizes.ts';

/** What the stage has to show. */
export interface StageContent {
  readonly sections: readonly TopicSection[];
  readonly hasProducer: boolean;
  readonly hasBrokers: boolean;
  readonly hasReaders: boolean;
  readonly isInLesson: boolean;
  /** Whether the language needs more width for a member's three buttons. */
  readonly hasWideControls: boolean;
  readonly transactionCount: number;
  /** The measured height of the producer's cards, which counts when they are above the lanes. */
  readonly producerHeight: number;
  /** The partitions whose lanes must be open, most important first. */
  readonly wanted: readonly (string | null)[];
}

/** How the Partitions level divides the stage. The widths are in pixels. */
export interface StagePlan {
  /** A narrow stage is one scrolling column. */
  readonly isNarrow: boolean;
  readonly isTall: boolean;
  /** The brokers are listed under a producer at the side, and otherwise under the lanes. */
  readonly producer: 'side' | 'above' | null;
  readonly widths: Readonly<Record<'side' | 'gutter' | 'readers', number>>;
  readonly laneForm: LaneForm;
  readonly canGrow: boolean;
  /** Whether the lanes and coordinators have the height for more padding. */
  readonly isRoomy: boolean;
  /** The lanes that show their records. The others become rows. */
  readonly open: readonly Lane[];
  /** The number of rows that a coordinator has for its sessions. With 0, a processor's lanes need its place. */
  readonly sessionRows: number;
  /** Whether the members put their partitions on one line, and their groups' tallies too. */
  readonly isDense: boolean;
}

const MIN_WIDTH = { columns: 590, sideProducer: 940, spacious: 1200, wideLane: 880, coordinatorHeader: 480 } as const;
const MAX_WIDTH = 1560;
const MIN_TALL_HEIGHT = 580;
const PADDING = 32;
const SIDE_GAP = 24;
/** These heights mirror the style sheet. */
const HEIGHTS = {
  bar: 38,
  group: 104,
  member: 74,
  reads: 44,
  legend: 56,
  brokers: 38,
  row: 30,
  coordinator: 32,
  session: 20,
  transaction: 36,
} as const;
const GAP = { low: 4, tall: 24 } as const;
/** The lanes of two topics are a little higher than their rows add up to. */
const TOPICS_MARGIN = 8;
const MAX_SESSION_ROWS = 3;
/** A phone and a lesson scroll, if they must, to open this many lanes. */
const ALWAYS_OPEN = 3;

/** Decides the columns of the Partitions level, and which lanes are open. */
export function planStage(size: Size, content: StageContent): StagePlan {
  const { sections, hasProducer, hasBrokers, hasReaders, isInLesson, transactionCount } = content;
  const lanes = sections.flatMap((section) => section.lanes);
  const readers = hasReaders ? sections.flatMap((section) => section.readers) : [];
  const isNarrow = size.width < MIN_WIDTH.columns;
  const isSpacious = size.width >= MIN_WIDTH.spacious;
  const isTall = size.height >= MIN_TALL_HEIGHT;
  const fitsAtSide = size.width >= MIN_WIDTH.sideProducer && (isSpacious || lanes.length > 1);
  const producer = hasProducer ? (fitsAtSide ? 'side' : 'above') : null;
  const isCramped = size.width < MIN_WIDTH.sideProducer || (producer === 'side' && !isSpacious);
  const widths = {
    side: producer === 'side' ? (isSpacious ? 208 : 164) + SIDE_GAP : 0,
    gutter:
      readers.length === 0
        ? 0
        : clamp(Math.round(size.width * (isCramped ? 0.11 : isSpacious ? 0.125 : 0.16)), 84, 200),
    readers:
      readers.length === 0
        ? 0
        : isSpacious
          ? content.hasWideControls
            ? 308
            : 268
          : size.width < 700
            ? 184
            : isInLesson && isCramped
              ? 220
              : 260,
  };
  const laneWidth = Math.min(size.width - PADDING, MAX_WIDTH) - widths.side - widths.gutter - widths.readers;
  const isWide = !isNarrow && laneWidth >= MIN_WIDTH.wideLane && readers.length > 0;

  const gap = GAP[isTall ? 'tall' : 'low'];
  const coordinators = hasReaders ? (sections[0]?.readers ?? []).filter(({ coordinator }) => coordinator !== null) : [];
  // In a narrow coordinator, the state of a rebalance takes a second line.
  const headerHeight = HEIGHTS.coordinator + (laneWidth < MIN_WIDTH.coordinatorHeader ? HEIGHTS.session : 0);
  const roomWith = (sessionRows: number): number =>
    size.height -
    HEIGHTS.bar -
    (isTall ? HEIGHTS.legend : 0) -
    (producer === 'above' ? content.producerHeight + gap : 0) -
    (hasBrokers && producer !== 'side' ? HEIGHTS.brokers : 0) -
    transactionCount * HEIGHTS.transaction -
    (sessionRows === 0 ? [] : coordinators)
      .map(({ share }) => headerHeight + (sessionRows - Number(share !== undefined)) * HEIGHTS.session + gap)
      .reduce((sum, height) => sum + height, 0);
  const minOpen = isNarrow || isInLesson ? ALWAYS_OPEN : 0;
  const open = openLanesOf(content, { room: roomWith(1), gap, minOpen });
  const spare = (sessionRows: number): number => roomWith(sessionRows) - heightOf(sections, open, gap);
  const minRows = sections.length > 1 ? 0 : 1;
  const sessionRows = isNarrow
    ? MAX_SESSION_ROWS
    : ([MAX_SESSION_ROWS, 2, 1].find((rows) => spare(rows) >= (rows > 1 && sections.length > 1 ? TOPICS_MARGIN : 0)) ??
      minRows);
  const openReaders = readers.filter(({ isOpen }) => isOpen);
  const memberCount = openReaders.reduce((sum, { members }) => sum + members.length, 0);
  const fullHeight =
    HEIGHTS.group * openReaders.length +
    HEIGHTS.row * (readers.length - openReaders.length) +
    HEIGHTS.member * memberCount +
    HEIGHTS.reads * openReaders.filter(({ members }) => members.length === 1).length +
    HEIGHTS.session * Math.min(lanes.length * openReaders.length, 3 * memberCount);
  return {
    isNarrow,
    isTall,
    producer,
    widths,
    laneForm: isWide ? 'wide' : 'stacked',
    canGrow: lanes.length === 1 && !isNarrow && spare(sessionRows) >= 40,
    isRoomy: !isNarrow && spare(sessionRows) >= 40 + 28 * (open.length + coordinators.length),
    open,
    sessionRows,
    isDense: !isNarrow && fullHeight > size.height - HEIGHTS.bar,
  };
}

function hasShareStates({ progress }: Lane): boolean {
  return progress.some(({ share }) => share !== undefined);
}

/** Opens one lane of each topic, and then as many more as fit. */
function openLanesOf(
  { sections, wanted }: StageContent,
  { room, gap, minOpen }: Readonly<Record<'room' | 'gap' | 'minOpen', number>>,
): readonly Lane[] {
  const all = sections.flatMap(({ lanes }) => lanes);
  if (all.length <= minOpen) return all;
  const byImportance = (lanes: readonly Lane[]): readonly Lane[] => [
    ...wanted.flatMap((key) => lanes.filter((lane) => lane.key === key)),
    ...lanes,
  ];
  const open = new Set(sections.flatMap(({ lanes }) => byImportance(lanes).slice(0, 1)));
  for (const lane of all.length < MANY_PARTITIONS ? byImportance(all) : [])
    if (heightOf(sections, [...open, lane], gap) <= room) open.add(lane);
  return all.filter((lane) => open.has(lane));
}

function heightOf(sections: readonly TopicSection[], open: readonly Lane[], gap: number): number {
  const { header, brackets, offsets, track, marks, shareStates } = LANE_ROWS;
  const heights = sections.flatMap(({ role, lanes }) =>
    lanes.map((lane) =>
      open.includes(lane)
        ? header +
          (role === 'output' || lane.rolledAt !== null ? brackets : 0) +
          offsets +
          track +
          marks * Math.max(1, lane.progress.length) +
          (hasShareStates(lane) ? shareStates : 0) +
          gap
        : HEIGHTS.row,
    ),
  );
  return heights.reduce((sum, height) => sum + height, 0);
}
