import type { BrokerView } from '../../../projection/view.ts';
import { byteSize } from '../../../projection/narration/format.ts';
import { Glyph } from '../../components/Icon.tsx';
import type { Dictionary } from '../../i18n/en.ts';
import { measure } from '../../interactions/measure.ts';
import { CARD_PAD } from '../../layout/broker-card.ts';
import { diskFaultOf, type DiskFault } from '../../../app/store/disk-fault.ts';
import { SvgText } from './SvgText.tsx';

interface DiskBarProps {
  readonly broker: BrokerView;
  readonly isDead: boolean;
  readonly top: number;
  readonly width: number;
  readonly strings: Dictionary;
}

/** The initial scale is twice what a small run writes, and it doubles as the logs grow. */
const DISK_SCALE_BYTES = 4096;

export function faultColor({ kind }: DiskFault): string {
  return kind === 'slow' ? 'var(--dirty)' : 'var(--out)';
}

/**
 * Draws the disk usage with flushed bytes in blue and dirty bytes hatched. A faulty disk shows the effect on its
 * replicas instead.
 */
export function DiskBar({ broker, isDead, top, width, strings }: DiskBarProps) {
  const { flushedBytes, dirtyBytes } = broker.disk;
  const fault = diskFaultOf(broker);
  const all = flushedBytes + dirtyBytes;
  let scale = DISK_SCALE_BYTES;
  while (scale < all * 1.15) scale *= 2;
  const space = width - 2 * CARD_PAD;
  const flushed = (flushedBytes / scale) * (space - 4);
  const dirty = dirtyBytes === 0 ? 0 : Math.max(3, (dirtyBytes / scale) * (space - 4));
  return (
    <g>
      {fault === null ? (
        <Amounts broker={broker} isDead={isDead} top={top} width={width} strings={strings} />
      ) : (
        <g>
          <Glyph name="warning" x={CARD_PAD} y={top - 10} size={12} color={faultColor(fault)} />
          <SvgText
            x={CARD_PAD + 16}
            y={top}
            text={strings.stage.diskFault.meaning(fault)}
            size={11}
            bold
            color={faultColor(fault)}
            maxWidth={space - 16}
          />
        </g>
      )}
      <rect
        x={CARD_PAD + 0.5}
        y={top + 6.5}
        width={space - 1}
        height={8}
        rx={4}
        fill="var(--well)"
        stroke="var(--line)"
      />
      <rect
        x={CARD_PAD + 1}
        y={top + 7}
        width={Math.max(0, flushed)}
        height={7}
        rx={3}
        fill={isDead ? 'var(--dead)' : 'var(--disk)'}
      />
      {dirtyBytes > 0 ? (
        <rect
          x={CARD_PAD + 2 + flushed}
          y={top + 7}
          width={dirty}
          height={7}
          rx={1}
          fill="url(#hatch-dirty)"
          stroke="var(--dirty)"
          strokeWidth={0.8}
        />
      ) : null}
      {fault === null ? null : (
        <FaultShape fault={fault} x={CARD_PAD} y={top + 6.5} width={space} used={flushed + dirty + 3} />
      )}
    </g>
  );
}

/** The minimum gap between the two amounts. */
const MIN_GAP = 6;

/** Shows the flushed and unflushed bytes. Narrower cards drop the first label and then the first amount. */
function Amounts({ broker, isDead, top, width, strings }: DiskBarProps) {
  const { flushedBytes, dirtyBytes } = broker.disk;
  const { stage } = strings;
  const space = width - 2 * CARD_PAD;
  const right =
    dirtyBytes === 0
      ? stage.allFlushed
      : isDead
        ? stage.inPageCache(byteSize(dirtyBytes))
        : stage.notFlushed(byteSize(dirtyBytes));
  const full = isDead ? stage.diskKeeps(byteSize(flushedBytes)) : stage.disk(byteSize(flushedBytes));
  const widthOf = (text: string): number => measure(text, { size: 11 });
  const left = [full, byteSize(flushedBytes)].find((text) => widthOf(text) + widthOf(right) + MIN_GAP <= space) ?? '';
  return (
    <>
      <SvgText x={CARD_PAD} y={top} text={left} size={11} color="var(--ink-2)" />
      <SvgText
        x={width - CARD_PAD}
        y={top}
        text={right}
        size={11}
        color={isDead ? 'var(--ink-3)' : 'var(--ink-2)'}
        anchor="end"
        maxWidth={space - widthOf(left) - MIN_GAP}
      />
    </>
  );
}

interface FaultShapeProps {
  readonly fault: DiskFault;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  /** The used width of the bar in pixels. */
  readonly used: number;
}

/** Draws a disk fault: a filled bar if full, a crossed bar if failed or offline, and a dashed outline if slow. */
function FaultShape({ fault, x, y, width, used }: FaultShapeProps) {
  const color = faultColor(fault);
  switch (fault.kind) {
    case 'full':
      return (
        <rect
          x={x + used}
          y={y}
          width={Math.max(0, width - used)}
          height={8}
          rx={2}
          fill="url(#hatch-out)"
          stroke={color}
        />
      );
    case 'slow':
      return (
        <rect
          x={x + 0.5}
          y={y}
          width={width - 1}
          height={8}
          rx={4}
          fill="none"
          stroke={color}
          strokeWidth={1.4}
          strokeDasharray="2 4"
        />
      );
    case 'broken':
    case 'offline':
      return (
        <g fill="none" stroke={color} strokeWidth={1.4}>
          <rect x={x + 0.5} y={y} width={width - 1} height={8} rx={4} strokeDasharray="5 3" />
          <path d={`M${x + width - 18} ${y - 1}l12 10m0 -10l-12 10`} strokeWidth={2} />
        </g>
      );
  }
}
