import { createContext, memo, type ReactNode } from 'react';
import { partitionsByKey } from '../../../projection/lookup.ts';
import { isDown } from '../../../projection/leading-replica.ts';
import type { View } from '../../../projection/view.ts';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { Glyph } from '../../components/Icon.tsx';
import { legendTerm } from '../../glossary/legend-terms.ts';
import type { Dictionary } from '../../i18n/en.ts';
import { measure } from '../../interactions/measure.ts';
import type { Rect } from '../../layout/geometry.ts';
import { MARK_TO_TEXT, placeLegendItems } from '../../layout/legend-row.ts';
import type { ReplicaGrid } from '../../layout/replica-grid.ts';
import type { ReplicaAppearance } from '../shared/appearance.ts';
import { HoleMark } from '../tank/Holes.tsx';
import { LostMark } from '../tank/LostMark.tsx';
import { PacketShape } from '../shared/PacketShape.tsx';
import { ReplicaCap } from '../tank/ReplicaCap.tsx';
import { segmentBoundaryPath, waveOpen } from '../tank/shapes.ts';
import { SvgText } from '../shared/SvgText.tsx';

interface Entry {
  readonly text: string;
  readonly short?: string;
  readonly mark: (y: number) => ReactNode;
  readonly markWidth: number;
}

/** The stage's legend, in one row. */
export const Legend = memo(function Legend({
  bounds,
  field,
}: {
  readonly bounds: Rect;
  readonly field: ReplicaGrid['form'] | null;
}) {
  const strings = useStrings();
  return field === null ? (
    <TankLegend bounds={bounds} />
  ) : (
    <Entries bounds={bounds} entries={gridEntries(strings, field)} />
  );
});

/**
 * The element of the phone menu that the legend is rendered into while it is open. The stage fills it, because only the
 * stage knows which symbols it draws.
 */
export const LegendPortalContext = createContext<HTMLElement | null>(null);

/** The complete legend as a vertical list. */
export function LegendList({ field }: { readonly field: ReplicaGrid['form'] | null }) {
  const strings = useStrings();
  const ofTanks = useTankEntries();
  return (
    <ul className="legend-list" aria-label={strings.stage.legend.label}>
      {(field === null ? ofTanks : gridEntries(strings, field)).map(({ text, mark, markWidth }) => (
        <li key={text}>
          <svg width={20} height={20} viewBox={`${markWidth / 2 - 10} 0 20 20`} aria-hidden="true">
            {mark(10)}
          </svg>
          {text}
        </li>
      ))}
    </ul>
  );
}

function TankLegend({ bounds }: { readonly bounds: Rect }) {
  return <Entries bounds={bounds} entries={useTankEntries()} />;
}

function Entries({ bounds, entries }: { readonly bounds: Rect; readonly entries: readonly Entry[] }) {
  const strings = useStrings();
  const { legend } = strings.stage;
  const y = bounds.y + bounds.height / 2;
  const placed = placeLegendItems(
    entries.map(({ markWidth, text, short }) => ({ markWidth, text, short: short ?? text })),
    { width: bounds.width, measure: (text) => measure(text, { size: 11 }) },
  );
  return (
    <g role="group" aria-label={legend.label} data-control={legend.label} tabIndex={-1}>
      {placed.map((place, i) => {
        const entry = entries[i];
        return entry === undefined ? null : (
          <g key={entry.text} transform={`translate(${bounds.x + place.x} 0)`}>
            {entry.mark(y)}
            <SvgText
              x={entry.markWidth + MARK_TO_TEXT}
              y={y + 4}
              text={place.text}
              term={legendTerm(legend, entry.text)}
              size={11}
              color="var(--ink-2)"
            />
          </g>
        );
      })}
    </g>
  );
}

/** Returns the legend entries for replicas drawn as bars or cells. */
function gridEntries({ stage: { crowd, legend } }: Dictionary, form: ReplicaGrid['form']): Entry[] {
  const isCell = form === 'cells';
  const block = (rect: { readonly top: number; readonly height: number; readonly fill: string }) => (y: number) => (
    <rect x={1} y={y + rect.top} width={isCell ? 9 : 5} height={rect.height} fill={rect.fill} />
  );
  const bar = (y: number): ReactNode => (
    <>
      {block({ top: -6, height: 4, fill: 'var(--dry)' })(y)}
      {block({ top: -2, height: 8, fill: 'var(--water-1)' })(y)}
    </>
  );
  const cell = block({ top: -4.5, height: 9, fill: 'var(--water-1)' });
  const markWidth = isCell ? 10 : 6;
  return [
    {
      text: isCell ? crowd.cell : crowd.bar,
      short: isCell ? crowd.cellShort : crowd.barShort,
      markWidth,
      mark: isCell ? cell : bar,
    },
    {
      text: legend.leader,
      markWidth,
      mark: isCell
        ? block({ top: -4.5, height: 9, fill: 'var(--leader-rim)' })
        : block({ top: -6, height: 4, fill: 'var(--leader-rim)' }),
    },
    {
      text: isCell ? crowd.hollow : crowd.striped,
      short: legend.out,
      markWidth,
      mark: (y) =>
        isCell ? (
          <rect x={2} y={y - 3.5} width={7} height={7} fill="none" stroke="var(--out)" strokeWidth={2} />
        ) : (
          <path d={`M1 ${y - 5}h5m-5 4h5m-5 4h5m-5 3h5`} stroke="var(--out)" strokeWidth={1.4} />
        ),
    },
    {
      text: crowd.grey,
      short: crowd.greyShort,
      markWidth,
      mark: isCell
        ? block({ top: -2, height: 4, fill: 'var(--dead)' })
        : (y) => <path d={`M3.5 ${y + 6}v-12`} stroke="var(--dead)" strokeWidth={5} strokeDasharray="2.4 1.6" />,
    },
  ];
}

const CAP_WIDTH = 17;

/**
 * Checks for a live broker that still acts as leader after another was elected. Dead brokers do not count, as their
 * crown is grey.
 */
function hasStaleLeader({ brokers, partitions }: Pick<View, 'brokers' | 'partitions'>): boolean {
  const committed = partitionsByKey(partitions);
  return brokers.some(
    (broker) =>
      !isDown(broker) &&
      broker.replicas.some(({ key, role }) => role === 'leader' && committed.get(key)?.leader !== broker.brokerId),
  );
}

function useTankEntries(): Entry[] {
  const strings = useStrings();
  const showsStaleLeader = usePlayground(({ view }) => hasStaleLeader(view));
  const mode = usePlayground((state) => state.view.run.mode);
  const hasHoles = usePlayground(({ view }) =>
    view.brokers.some((broker) => broker.replicas.some((replica) => replica.holes.count > 0)),
  );
  const hasOpen = usePlayground(({ view }) =>
    view.brokers.some((broker) => broker.replicas.some((one) => one.lastStableOffset < one.highWatermark)),
  );
  const hasSeams = usePlayground(({ view }) =>
    view.brokers.some((broker) => broker.replicas.some((replica) => replica.rolledAt.length > 0)),
  );
  const hasLost = usePlayground(({ view }) => view.losses.length > 0);
  const isMoving = usePlayground(({ view }) =>
    view.partitions.some(({ adding, removing }) => adding.length + removing.length > 0),
  );
  const { legend } = strings.stage;
  const caps: readonly ReplicaAppearance[] = [
    'leader',
    ...(showsStaleLeader ? (['ghost'] as const) : []),
    'isr',
    'out',
    ...(isMoving ? (['coming', 'going'] as const) : []),
  ];
  return [
    { text: legend.committed, short: legend.committedShort, markWidth: 16, mark: (y) => <WaterMark y={y} /> },
    {
      text: legend.uncommitted,
      short: legend.uncommittedShort,
      markWidth: 16,
      mark: (y) => (
        <rect
          x={0.5}
          y={y - 5}
          width={15}
          height={10}
          rx={2}
          fill="var(--dry-fill)"
          stroke="var(--dry)"
          strokeDasharray="3 2"
        />
      ),
    },
    ...(hasLost
      ? [{ text: legend.lost, short: legend.lostShort, markWidth: 16, mark: (y: number) => <LostMark x={1} y={y} /> }]
      : []),
    ...(hasOpen
      ? [{ text: legend.open, short: legend.openShort, markWidth: 16, mark: (y: number) => <OpenMark y={y} /> }]
      : []),
    ...(hasSeams
      ? [
          {
            text: legend.segment,
            markWidth: 16,
            mark: (y: number) => <path d={segmentBoundaryPath(y, 16)} fill="var(--ink)" />,
          },
        ]
      : []),
    ...(hasHoles
      ? [
          {
            text: legend.cleaned,
            short: legend.cleanedShort,
            markWidth: 16,
            mark: (y: number) => <HoleMark x={8} y={y} color="var(--ink-2)" dots={3} />,
          },
        ]
      : []),
    ...caps.map((appearance) => ({
      text: legend[appearance],
      markWidth: CAP_WIDTH,
      mark: (y: number) => <ReplicaCap appearance={appearance} x={0} y={y - 9} width={CAP_WIDTH} />,
    })),
    { text: legend.produce, markWidth: 12, mark: (y) => <PacketShape kind="produce" x={6} y={y} /> },
    { text: legend.fetch, markWidth: 12, mark: (y) => <PacketShape kind="fetch" x={6} y={y} /> },
    {
      text: legend.data,
      markWidth: 12,
      mark: (y) => <Glyph name="drop" x={-2} y={y - 8} size={16} color="var(--fetch)" />,
    },
    { text: legend.control, markWidth: 14, mark: (y) => <PacketShape kind="control" x={7} y={y} /> },
    ...(mode === 'zookeeper'
      ? [{ text: legend.zk, markWidth: 12, mark: (y: number) => <PacketShape kind="zk" x={6} y={y} /> }]
      : []),
  ];
}

function OpenMark({ y }: { readonly y: number }) {
  return (
    <g>
      <rect x={0.5} y={y - 5} width={15} height={10} rx={2} fill="url(#water)" />
      <rect x={0.5} y={y - 5} width={15} height={10} rx={2} fill="url(#hatch-open)" />
    </g>
  );
}

function WaterMark({ y }: { readonly y: number }) {
  return (
    <g>
      <path d={`M0 ${y - 7}V${y + 6}h16V${y - 7}`} fill="none" stroke="var(--line-2)" />
      <rect x={1} y={y - 3} width={14} height={8.5} fill="url(#water)" />
      <path
        d={waveOpen(16, 1)}
        transform={`translate(0 ${y - 3})`}
        stroke="var(--surf)"
        strokeWidth={1.6}
        fill="none"
      />
    </g>
  );
}
