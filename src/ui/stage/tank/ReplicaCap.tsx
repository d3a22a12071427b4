import type { ReactNode } from 'react';
import { Glyph } from '../../components/Icon.tsx';
import type { ReplicaAppearance } from '../shared/appearance.ts';

const CAP_HEIGHT = 18;

interface CapProps {
  readonly appearance: ReplicaAppearance;
  /** A dead leader's crown is grey. */
  readonly isDead?: boolean;
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

/** The cap above a tank, which shows the replica's role by shape as well as colour. */
export function ReplicaCap({ appearance, isDead = false, x, y, width }: CapProps) {
  const size = Math.min(13, width - 2);
  const iconX = x + width / 2 - size / 2;
  const iconY = y + (CAP_HEIGHT - size) / 2;
  const centreX = x + width / 2;
  const centreY = y + CAP_HEIGHT / 2;
  const radius = Math.min(7.5, (width + 1) / 2);
  const markSize = radius * (10 / 7.5);
  switch (appearance) {
    case 'leader':
      return (
        <g>
          <rect x={x} y={y} width={width} height={CAP_HEIGHT} rx={5} fill="var(--leader-fill)" />
          <Glyph name="crown" x={iconX} y={iconY} size={size} color="var(--on-leader)" />
        </g>
      );
    case 'ghost':
      return (
        <g>
          <rect
            x={x}
            y={y}
            width={width}
            height={CAP_HEIGHT}
            rx={5}
            fill={isDead ? 'none' : 'url(#hatch-stale)'}
            stroke={isDead ? 'var(--dead)' : 'var(--leader-rim)'}
            strokeWidth={1.4}
            strokeDasharray="3 2"
          />
          <Glyph name="crown" x={iconX} y={iconY} size={size} color={isDead ? 'var(--dead)' : 'var(--leader)'} />
        </g>
      );
    case 'isr':
      return (
        <g>
          <circle cx={centreX} cy={centreY} r={radius} fill="var(--isr-soft)" stroke="var(--isr)" strokeWidth={1.3} />
          <Glyph
            name="check"
            x={centreX - markSize / 2}
            y={centreY - markSize / 2}
            size={markSize}
            color="var(--isr)"
            weight={2}
          />
        </g>
      );
    case 'coming':
    case 'going':
      return (
        <g>
          <circle
            cx={centreX}
            cy={centreY}
            r={radius}
            fill="none"
            stroke="var(--accent)"
            strokeWidth={1.4}
            strokeDasharray={appearance === 'coming' ? '2.5 2' : undefined}
          />
          <Glyph
            name={appearance === 'coming' ? 'plus' : 'minus'}
            x={centreX - markSize / 2}
            y={centreY - markSize / 2}
            size={markSize}
            color="var(--accent)"
            weight={2}
          />
        </g>
      );
    default:
      return (
        <g>
          <circle
            cx={centreX}
            cy={centreY}
            r={radius}
            fill="none"
            stroke="var(--out)"
            strokeWidth={1.4}
            strokeDasharray="2.5 2"
          />
          <Glyph
            name="slash"
            x={centreX - markSize / 2}
            y={centreY - markSize / 2}
            size={markSize}
            color="var(--out)"
            weight={2}
          />
        </g>
      );
  }
}

/**
 * The cap for a narrow bar: a thick line for the leader, two thin lines for a stale leader, one for out of sync, and a
 * dot for reassignment.
 */
export function BarCap({ appearance, isDead = false, x, y, width }: CapProps) {
  if (appearance === 'isr') return null;
  const isLeader = appearance === 'leader' || appearance === 'ghost';
  const isMoving = appearance === 'coming' || appearance === 'going';
  const line = (above: number, height: number, inset = -0.2): ReactNode => (
    <rect x={x + inset} y={y + CAP_HEIGHT - above} width={width - 2 * inset} height={height} rx={1} />
  );
  return (
    <g fill={isLeader ? (isDead ? 'var(--dead)' : 'var(--leader-rim)') : isMoving ? 'var(--accent)' : 'var(--out)'}>
      {appearance === 'leader' ? line(5, 4) : isMoving ? line(4, 3, width / 4) : line(3, 2)}
      {appearance === 'ghost' ? line(6, 2) : null}
    </g>
  );
}
