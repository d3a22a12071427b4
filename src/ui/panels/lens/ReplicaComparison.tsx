import { isDown, leadingReplica, type ReplicaRow } from '../../../projection/leading-replica.ts';
import { memoize } from '../../../projection/memoize.ts';
import type { LossView, PartitionView, ReplicaView } from '../../../projection/view.ts';
import { useStrings } from '../../context/playground-context.tsx';
import { levelOf, offsetInRow, ownWindow, tankWindow, type TankWindow } from '../../layout/tank-window.ts';
import { replicaAppearance } from '../../stage/shared/appearance.ts';
import { SvgText } from '../../components/SvgText.tsx';
import { EpochStripes } from '../../stage/tank/Records.tsx';
import { Tank } from '../../stage/tank/Tank.tsx';
import { LensLines, LABELS_WIDTH, LENS_HEIGHT, LENS_TOP } from './LensLines.tsx';
import { committedOffsetOf } from '../../../projection/committed.ts';

const LENS_ROWS = 11;

const LENS_LEFT = 34;

const LENS_WIDTH = 292;

/** Memoised, so that a tank renders again only when its own replica changes. */
const windowOf = memoize((_partition: PartitionView, maxEndOffset: number, watermark: number) =>
  tankWindow(maxEndOffset, LENS_ROWS, watermark),
);

interface ReplicaComparisonProps {
  readonly partition: PartitionView;
  readonly rows: readonly ReplicaRow[];
  readonly loss: LossView | undefined;
}

/** Draws a partition's replicas side by side on one offset axis. */
export function ReplicaComparison({ partition, rows, loss }: ReplicaComparisonProps) {
  const strings = useStrings();
  const maxEndOffset = rows.reduce((end, row) => Math.max(end, row.replica.logEndOffset), 0);
  const window = windowOf(partition, maxEndOffset, Math.max(0, ...rows.map((row) => committedOffsetOf(row.replica))));
  const leading = leadingReplica(rows, partition);
  const step = Math.min(64, (LENS_WIDTH - LENS_LEFT - LABELS_WIDTH) / Math.max(1, rows.length));
  const tankWidth = Math.min(52, step - 10);
  const rowHeight = LENS_HEIGHT / LENS_ROWS;
  const heightIn = (shown: TankWindow) => (offset: number) =>
    LENS_TOP + LENS_HEIGHT - (levelOf(shown, offset) - shown.base) * rowHeight;
  // After scrolling, the bottom row represents all earlier records and has no offset label.
  const axis = Array.from({ length: Math.ceil(LENS_ROWS / 2) }, (_, i) =>
    i === 0 && window.base > 0 ? [] : (offsetInRow(window, i * 2) ?? []),
  ).flat();
  const epochs = epochsOf(rows.map((row) => row.replica));
  const right = LENS_LEFT + rows.length * step;
  return (
    <svg
      width={LENS_WIDTH}
      height={LENS_TOP + LENS_HEIGHT + 30}
      role="img"
      aria-label={`${partition.key}: ${rows.map((row) => `${strings.panel.lensBroker(row.broker.brokerId)} HW ${row.replica.highWatermark} LEO ${row.replica.logEndOffset}`).join(', ')}`}
    >
      {axis.map((offset) => (
        <SvgText
          key={offset}
          x={26}
          y={heightIn(window)(offset) - rowHeight / 2 + 4}
          text={String(offset)}
          size={11}
          mono
          anchor="end"
          color="var(--ink-3)"
        />
      ))}
      {rows.map(({ broker, replica }, i) => {
        const isDead = isDown(broker) || replica.role === 'failed';
        const appearance = replicaAppearance(replica, partition, broker, isDead);
        return (
          <g key={broker.host}>
            <SvgText
              x={LENS_LEFT + i * step + tankWidth / 2}
              y={14}
              text={step < 60 ? String(broker.brokerId) : strings.panel.lensBroker(broker.brokerId)}
              size={12}
              bold={appearance === 'leader'}
              anchor="middle"
              color={isDead ? 'var(--ink-2)' : 'var(--ink)'}
            />
            <Tank
              replica={replica}
              appearance={appearance}
              isDead={isDead}
              window={window}
              x={LENS_LEFT + i * step}
              y={LENS_TOP}
              width={tankWidth}
              height={LENS_HEIGHT}
              numbered={tankWidth >= 24}
            />
          </g>
        );
      })}
      {leading === undefined ? null : (
        <LensLines
          leading={leading}
          loss={loss}
          rows={rows.map((row) => row.replica)}
          x0={28}
          x1={right}
          heightOf={heightIn(ownWindow(window, leading))}
        />
      )}
      {epochs.slice(-4).map((epoch, i) => (
        <g key={epoch}>
          <EpochStripes
            epoch={epoch}
            boxes={[{ x: 36 + i * 62, y: LENS_TOP + LENS_HEIGHT + 13, width: 4, height: 13 }]}
          />
          <SvgText
            x={45 + i * 62}
            y={LENS_TOP + LENS_HEIGHT + 24}
            text={strings.stage.epoch(epoch)}
            size={11}
            color="var(--ink-2)"
          />
        </g>
      ))}
    </svg>
  );
}

function epochsOf(replicas: readonly ReplicaView[]): number[] {
  const epochs: number[] = [];
  for (const replica of replicas)
    for (const span of replica.epochs) if (!epochs.includes(span.epoch)) epochs.push(span.epoch);
  return epochs.sort((a, b) => a - b);
}
