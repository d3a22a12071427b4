import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { Glyph } from '../../components/Icon.tsx';
import type { IconName } from '../../components/icons.ts';
import type { BrokerAppearance } from '../shared/appearance.ts';
import { SvgText } from '../shared/SvgText.tsx';

interface Frame {
  readonly fill: string;
  readonly stroke: string;
  readonly weight: number;
  readonly dash?: string;
  readonly icon: IconName | null;
}

/** Each state has its own outline and icon, so it does not rely on colour. */
const FRAMES: Readonly<Record<BrokerAppearance, Frame>> = {
  live: { fill: 'var(--card)', stroke: 'var(--line)', weight: 1.2, icon: null },
  dead: { fill: 'var(--bg-2)', stroke: 'var(--dead)', weight: 1.5, dash: '6 5', icon: 'cross' },
  zombie: { fill: 'var(--card)', stroke: 'var(--stale)', weight: 1.5, icon: 'ghost' },
  isolated: { fill: 'var(--card)', stroke: 'var(--out)', weight: 1.5, icon: 'cut' },
  paused: { fill: 'var(--card)', stroke: 'var(--ink-3)', weight: 1.2, icon: 'pause' },
  starting: { fill: 'var(--card)', stroke: 'var(--dirty)', weight: 1.2, dash: '2 4', icon: 'clock' },
  recovering: { fill: 'var(--card)', stroke: 'var(--dirty)', weight: 1.2, dash: '2 4', icon: 'disk' },
};

/** The text colour for each state. */
export const STATE_COLORS: Readonly<Record<BrokerAppearance, string>> = {
  live: 'var(--ink-3)',
  dead: 'var(--out)',
  zombie: 'var(--stale)',
  isolated: 'var(--out)',
  paused: 'var(--ink-2)',
  starting: 'var(--dirty)',
  recovering: 'var(--dirty)',
};

interface CardFrameProps {
  readonly appearance: BrokerAppearance;
  readonly width: number;
  readonly height: number;
  readonly isSelected: boolean;
}

export function CardFrame({ appearance, width, height, isSelected }: CardFrameProps) {
  const { fill, stroke, weight, dash } = FRAMES[appearance];
  return (
    <g>
      {isSelected ? (
        <rect
          x={-3}
          y={-3}
          width={width + 6}
          height={height + 6}
          rx={17}
          fill="none"
          stroke="var(--focus)"
          strokeWidth={1.5}
        />
      ) : null}
      <rect
        x={0.5}
        y={0.5}
        width={width - 1}
        height={height - 1}
        rx={14}
        fill={fill}
        stroke={stroke}
        strokeWidth={weight}
        strokeDasharray={dash}
      />
      <FrameShape appearance={appearance} width={width} height={height} />
    </g>
  );
}

const GAP = 26;

/**
 * Draws the state's frame: a hatched edge for zombie and recovering, an inner line for paused, and gaps at both sides
 * for isolated.
 */
export function FrameShape({ appearance, width, height }: Omit<CardFrameProps, 'isSelected'>) {
  const gap = Math.min(GAP, height * 0.4);
  const inset = height < 60 ? 3 : 4;
  switch (appearance) {
    case 'zombie':
    case 'recovering':
      return (
        <path
          d={`M14 1H${width - 14}Q${width - 1} 1 ${width - 1} 14V8H1V14Q1 1 14 1z`}
          fill={appearance === 'zombie' ? 'url(#hatch-stale)' : 'url(#hatch-dirty)'}
          opacity={appearance === 'zombie' ? 1 : 0.55}
        />
      );
    case 'paused':
      return (
        <rect
          x={inset}
          y={inset}
          width={width - 2 * inset}
          height={height - 2 * inset}
          rx={Math.min(11, height / 6)}
          fill="none"
          stroke="var(--ink-3)"
          strokeWidth={1.2}
        />
      );
    case 'isolated':
      return (
        <g fill="none">
          {[0.5, width - 0.5].map((x) => (
            <g key={x}>
              <path d={`M${x} ${height / 2 - gap / 2}v${gap}`} stroke="var(--bg)" strokeWidth={4} />
              <path
                d={`M${x - 4} ${height / 2 - gap / 2}h8m-8 ${gap}h8`}
                stroke="var(--out)"
                strokeWidth={2}
                strokeLinecap="round"
              />
            </g>
          ))}
        </g>
      );
    default:
      return null;
  }
}

/** Draws a dot for a healthy machine and an icon for any other state. */
export function StateGlyph({ appearance }: { readonly appearance: BrokerAppearance }) {
  const { icon } = FRAMES[appearance];
  if (icon === null) return <circle cx={18} cy={20} r={5} fill="var(--isr)" />;
  return <Glyph name={icon} x={10} y={12} size={16} color={STATE_COLORS[appearance]} weight={2} />;
}

/** Draws the controller icon, pink and struck through if ZooKeeper names another controller or none. */
export function ControllerMark({
  brokerId,
  ...place
}: {
  readonly brokerId: number;
  readonly x: number;
  readonly y: number;
  readonly size: number;
}) {
  const isStale = usePlayground(({ view: { metadata } }) => metadata.known && metadata.controller !== brokerId);
  return (
    <>
      <Glyph name="hexagon" {...place} color={isStale ? 'var(--stale)' : 'var(--control)'} />
      {isStale ? (
        <path
          d={`M${place.x + place.size} ${place.y}l${-place.size} ${place.size}`}
          stroke="var(--stale)"
          strokeWidth={1.8}
        />
      ) : null}
    </>
  );
}

/** Marks a broker that differs in the compared branch. */
export function DiffersMark({ width, height }: { readonly width: number; readonly height: number }) {
  const strings = useStrings();
  return (
    <g>
      <title>{strings.time.differs}</title>
      <rect
        x={-5}
        y={-5}
        width={width + 10}
        height={height + 10}
        rx={18}
        fill="none"
        stroke="var(--control)"
        strokeWidth={2}
        strokeDasharray="5 3"
      />
      <path d={`M${width / 2 - 9} -5h18`} stroke="var(--bg)" strokeWidth={6} />
      <SvgText x={width / 2} y={-1} text="≠" size={14} color="var(--control)" anchor="middle" bold />
    </g>
  );
}
